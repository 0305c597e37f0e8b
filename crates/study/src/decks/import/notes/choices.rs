//! Reads a question's lettered options as a multiple-choice card, if the notes say which is right.

use super::label::after_key_label;
use super::line::Line;

/// What people write after the right option.
const TICKS: [&str; 4] = ["✓", "✔", "✅", "(correct)"];

/// The lines below a question, split at its options.
pub struct Choices<'a> {
    /// The rest of the question.
    pub above: &'a [Line],
    pub options: Vec<&'a str>,
    /// The letter of the right option.
    pub key: char,
    /// The explanation.
    pub below: &'a [Line],
}

/// Returns `None` without a key, because the options may then be the points of a written answer.
pub fn choices(body: &[Line]) -> Option<Choices<'_>> {
    let start = body.iter().position(|line| after_letter(&line.text, 'a').is_some())?;
    let lettered = body[start..].iter().zip('a'..='i').map_while(|(line, letter)| after_letter(&line.text, letter));
    let texts: Vec<&str> = lettered.collect();
    let (lines, rest) = body[start..].split_at(texts.len());

    let is_ticked = |line: &Line| line.text.starts_with('*') || TICKS.iter().any(|tick| line.text.ends_with(tick));
    let ticked: Vec<char> = lines.iter().zip('a'..).filter(|(line, _)| is_ticked(line)).map(|(_, it)| it).collect();
    let stated = rest.first().and_then(|line| stated_letter(&line.text));
    let (key, below) = match (stated, &ticked[..]) {
        (Some(key), _) => (key, &rest[1..]),
        (None, &[key]) => (key, rest),
        (None, _) => return None,
    };

    let options: Vec<&str> = texts.into_iter().map(without_tick).collect();
    (options.len() > 1).then_some(Choices { above: &body[..start], options, key, below })
}

/// Returns the text of an option such as `b) Raft`, `(B) Raft` or `*B: Raft`.
fn after_letter(text: &str, letter: char) -> Option<&str> {
    let text = text.trim_start_matches(['*', '(']).strip_prefix([letter, letter.to_ascii_uppercase()])?;
    Some(text.strip_prefix(['.', ')', ':'])?.strip_prefix(' ')?.trim())
}

/// Reads the letter in `Answer: b` or `Correct: B) Raft`.
fn stated_letter(text: &str) -> Option<char> {
    let key = after_key_label(text)?.trim_start_matches('(');
    let letter = key.chars().next().filter(char::is_ascii_alphabetic)?;
    (key.len() == 1 || key[1..].starts_with(['.', ')', ':'])).then(|| letter.to_ascii_lowercase())
}

fn without_tick(text: &str) -> &str {
    TICKS.iter().find_map(|tick| text.strip_suffix(tick)).unwrap_or(text).trim_end()
}
