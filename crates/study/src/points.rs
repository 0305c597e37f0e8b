//! Splits a model answer into the points that a student ticks, and turns the ticks into a rating.

use faultline_platform::content::{Inline, plain};

use crate::progress::Rating;

/// A shorter sentence, such as "Yes.", is not a point of its own.
const POINT_CHARS_MIN: usize = 20;
/// A longer answer has several sentences or lines to a point.
const POINTS_MAX: usize = 6;
const BULLET: &str = "- ";

/// Splits an answer into one to six points: by its lines if it has several, and otherwise by its sentences.
pub fn points(answer: &[Inline]) -> Vec<Vec<Inline>> {
    let lines = split(answer, '\n', is_line_break);
    let is_list = lines.len() > 1;
    let leads_in = |text: &str| if is_list { text.trim_end().ends_with(':') } else { text.len() < POINT_CHARS_MIN };

    let mut points: Vec<Vec<Inline>> = Vec::new();
    for part in if is_list { lines } else { sentences(answer) } {
        match points.last_mut() {
            Some(last) if leads_in(&plain(last)) => last.extend(part),
            _ => points.push(part),
        }
    }

    let n_per_point = points.len().div_ceil(POINTS_MAX).max(1);
    points.chunks(n_per_point).map(|parts| trimmed(parts.concat())).collect()
}

/// Removes a point's last line break, and its bullet unless it is a list itself.
fn trimmed(mut point: Vec<Inline>) -> Vec<Inline> {
    let is_single_item = !plain(&point).trim_end().contains(&format!("\n{BULLET}"));
    if let Some(Inline::Text(first)) = point.first_mut()
        && is_single_item
        && first.starts_with(BULLET)
    {
        first.drain(..BULLET.len());
    }
    if let Some(Inline::Text(last)) = point.last_mut() {
        last.truncate(last.trim_end().len());
    }
    point
}

/// Rates all points as Good, at least half as Hard, and fewer as Again.
pub fn rating(n_ticked: usize, n_points: usize) -> Rating {
    if n_ticked >= n_points {
        Rating::Good
    } else if 2 * n_ticked >= n_points {
        Rating::Hard
    } else {
        Rating::Again
    }
}

/// Splits text after each sentence. Joining the parts restores the text.
pub fn sentences(text: &[Inline]) -> Vec<Vec<Inline>> {
    split(text, ' ', is_sentence_break)
}

/// Splits text after each `separator` that `is_break` between the texts around it, except inside formatting and links.
fn split(text: &[Inline], separator: char, is_break: fn(&str, &str) -> bool) -> Vec<Vec<Inline>> {
    let mut parts = Vec::new();
    let mut current = Vec::new();
    for inline in text {
        let Inline::Text(text) = inline else {
            current.push(inline.clone());
            continue;
        };

        let mut start = 0;
        for (at, _) in text.match_indices(separator) {
            let (before, after) = text.split_at(at + 1);
            if is_break(before, after) {
                current.push(Inline::Text(before[start..].to_owned()));
                parts.push(std::mem::take(&mut current));
                start = before.len();
            }
        }
        if start < text.len() {
            current.push(Inline::Text(text[start..].to_owned()));
        }
    }

    if !current.is_empty() {
        parts.push(current);
    }
    parts
}

/// Returns whether a line starts a point, rather than being indented or going on with a wrapped sentence.
fn is_line_break(before: &str, after: &str) -> bool {
    let ends_mid_sentence = before.trim_end().ends_with(|last: char| last.is_alphanumeric() || last == ',');
    let is_lettered = after.get(1..3).is_some_and(|rest| rest == ") " || rest == ". ");
    let is_wrapped = ends_mid_sentence && after.starts_with(char::is_lowercase) && !is_lettered;
    !after.starts_with(char::is_whitespace) && !is_wrapped
}

fn is_sentence_break(before: &str, after: &str) -> bool {
    let words = before.trim_end_matches([' ', '”', ')']);
    let is_abbreviation = ["e.g.", "i.e.", " vs."].iter().any(|short| words.ends_with(short));
    let is_continued = after.starts_with(|first: char| first.is_ascii_lowercase() || first == ' ');
    words.ends_with(['.', '?', '!']) && !is_abbreviation && !is_continued
}

#[cfg(test)]
mod tests {
    use super::*;

    fn points_of(answer: &str) -> Vec<String> {
        points(&[Inline::Text(answer.to_owned())]).iter().map(|point| plain(point)).collect()
    }

    #[test]
    fn a_short_sentence_joins_the_next_point() {
        assert_eq!(
            points_of("Yes. Users cannot reach it. That is downtime."),
            ["Yes. Users cannot reach it.", "That is downtime."]
        );
        assert_eq!(points_of("Yes. Users cannot reach it."), ["Yes. Users cannot reach it."]);
    }

    #[test]
    fn a_list_has_a_point_for_each_item_with_what_is_indented_under_it() {
        assert_eq!(points_of("- Lag\n\u{a0}\u{a0}- in ms\n- Loss. Rare."), ["Lag\n\u{a0}\u{a0}- in ms", "Loss. Rare."]);
        assert_eq!(points_of("Two steps:\n1. Detect\n2. Elect"), ["Two steps:\n1. Detect", "2. Elect"]);
        assert_eq!(points_of(&"- Item\n".repeat(20)).len(), 5);
    }

    #[test]
    fn a_wrapped_sentence_is_one_point() {
        assert_eq!(points_of("The replicas that must\nanswer, at least,\nin time. Most are enough.").len(), 2);
        assert_eq!(points_of("a) Lag\nb) Loss\nCost").len(), 3);
    }

    #[test]
    fn the_ticks_are_the_rating() {
        let ratings = [(1, 1), (3, 3), (2, 3), (1, 2), (1, 3), (0, 1)].map(|(n_ticked, n)| rating(n_ticked, n));
        assert_eq!(ratings, [Rating::Good, Rating::Good, Rating::Hard, Rating::Hard, Rating::Again, Rating::Again]);
    }
}
