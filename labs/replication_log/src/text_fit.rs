//! Fits a log entry or a statement into two lines of a box, by estimating the width of its text.

use faultline_viz::shapes::SMALL;

/// The font size of text that has room.
const NORMAL: i32 = 13;

/// Two lines of text that fit their box.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FittedText {
    pub lines: [String; 2],
    pub font_size: i32,
    /// The index of the line that has the reserved room at its end.
    pub shorter: usize,
}

/// Estimates the width of text in the pictures' font, in SVG units.
pub fn width(text: &str, font_size: i32) -> i32 {
    let hundredths = |letter: char| match letter {
        'm' | 'w' | 'M' | 'W' | '…' => 74,
        'A'..='Z' => 55,
        ' ' | '\'' | ',' | ':' | 'i' | 'l' => 25,
        '(' | ')' => 36,
        _ => 48,
    };
    text.chars().map(hundredths).sum::<i32>() * font_size / 100
}

/// Fits the lines into `available` units, and keeps `reserved` units free at the end of one of them. It prefers a smaller
/// font to another line break, and cuts text off only if neither helps.
pub fn fit([first, second]: &[String; 2], available: i32, reserved: i32) -> FittedText {
    let whole = format!("{first} {second}");
    let rewrapped = whole.rmatch_indices(' ').map(|(at, _)| ([&whole[..at], &whole[at + 1..]], SMALL));
    let given = [NORMAL, SMALL].map(|font_size| ([first.as_str(), second.as_str()], font_size));
    let fitted = given.into_iter().chain(rewrapped).find_map(|(lines, font_size)| {
        let widths = lines.map(|line| width(line, font_size));
        let shorter = usize::from(widths[1] <= widths[0]);
        let fits = widths[1 - shorter] <= available && widths[shorter] + reserved <= available;
        fits.then(|| FittedText { lines: lines.map(str::to_owned), font_size, shorter })
    });
    fitted.unwrap_or_else(|| {
        let shorter = usize::from(second.len() <= first.len());
        let cut = |nth: usize| ellipsise([first, second][nth], available - if nth == shorter { reserved } else { 0 });
        FittedText { lines: [cut(0), cut(1)], font_size: SMALL, shorter }
    })
}

fn ellipsise(text: &str, available: i32) -> String {
    let shortened = text.char_indices().rev().map(|(at, _)| format!("{}…", &text[..at]));
    std::iter::once(text.to_owned()).chain(shortened).find(|it| width(it, SMALL) <= available).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn long_text_is_rewrapped_before_it_is_cut_off() {
        let lines = |first: &str, available| fit(&[first.to_owned(), "WHERE id = 1".to_owned()], available, 50).lines;
        let update = "UPDATE posts SET author = 'Ben', likes = likes + 10";
        assert_eq!(lines(update, 400), [update, "WHERE id = 1"]);
        assert_eq!(lines(update, 210).join(" "), format!("{update} WHERE id = 1"));
        assert!(lines(update, 130)[0].ends_with('…'));
        assert!([210, 130].iter().all(|&room| lines(update, room).iter().all(|line| width(line, SMALL) <= room)));
    }
}
