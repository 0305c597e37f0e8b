//! Fits text into its room. It is shortened or left out, but never set smaller than [`FONT_MIN`].

pub const FONT_MIN: f64 = 12.0;

/// Estimates the width of a text in the labels' typeface.
pub fn width_of(text: &str, font_size: f64) -> f64 {
    let em = |c: char| match c {
        ' ' | '\u{a0}' | '.' | ',' | 'i' | 'j' | 'l' | '’' => 0.25,
        '1' | 'f' | 'r' | 't' | '(' | ')' | '/' | '²' | '³' => 0.38,
        'm' | 'w' | 'M' | 'W' | '%' | '…' => 0.82,
        'A'..='Z' => 0.64,
        '\u{2e80}'.. => 1.0,
        _ => 0.55,
    };
    text.chars().map(em).sum::<f64>() * font_size
}

/// Returns the largest font size up to `largest` at which a text fits.
pub fn size_to_fit(text: &str, room: f64, largest: f64) -> Option<f64> {
    let size = (room / width_of(text, 1.0)).min(largest).floor();
    (size >= FONT_MIN).then_some(size)
}

/// Returns the first of some texts that fits, with its font size.
pub fn first_to_fit(texts: impl IntoIterator<Item = String>, room: f64, largest: f64) -> Option<(String, f64)> {
    texts.into_iter().find_map(|text| size_to_fit(&text, room, largest).map(|size| (text, size)))
}

/// Shortens a name until it fits, and keeps its number: `web server 2`, `web 2`, `we…2`.
pub fn shortened(name: &str, room: f64, largest: f64) -> (String, f64) {
    let stem = name.trim_end_matches(|c: char| c.is_ascii_digit()).trim_end_matches(['#', ' ']);
    let number = &name[stem.len()..];
    let first_word = stem.split_once(' ').filter(|_| !number.is_empty()).map(|(word, _)| format!("{word}{number}"));

    let ends = stem.char_indices().skip(1).map(|(at, _)| at).collect::<Vec<_>>();
    let cuts = ends.into_iter().rev().map(|end| format!("{}…{}", stem[..end].trim_end(), number.trim()));
    first_to_fit([name.to_owned()], room, largest)
        .or_else(|| first_to_fit(first_word.into_iter().chain(cuts), room, FONT_MIN))
        .unwrap_or_else(|| (name.to_owned(), FONT_MIN))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_shortened_name_keeps_its_number() {
        let names = ["db", "web server 2", "database #12", "Überweisungsdienst"];
        assert_eq!(names.map(|name| shortened(name, 50.0, 16.0).0), ["db", "web 2", "dat…#12", "Überw…"]);
    }
}
