//! Writes the texts of cards and answers so that none can be taken for a report's own words, and reads them back.

/// What a report gives in place of a missing answer.
pub const NO_ANSWER: &str = "nothing";
/// The words that start a report if a colon follows, even in the middle of a line.
const OPENING_WORDS: [&str; 2] = ["Faultline", "Name"];

/// Puts [`NO_ANSWER`] in quotation marks, and a backslash between an opening word and its colon.
pub fn escape(text: &str) -> String {
    if looks_like_no_answer(text) {
        return format!("“{text}”");
    }

    let mut text = text.to_owned();
    for word in OPENING_WORDS {
        text = text.replace(&format!("{word}\\"), &format!("{word}\\\\"));
        text = text.replace(&format!("{word}:"), &format!("{word}\\:"));
    }
    text
}

/// Reverses [`escape`].
pub fn unescape(text: &str) -> String {
    let quoted = text.strip_prefix('“').and_then(|rest| rest.strip_suffix('”'));
    if let Some(inner) = quoted.filter(|inner| looks_like_no_answer(inner)) {
        return inner.to_owned();
    }

    let mut text = text.to_owned();
    for word in OPENING_WORDS {
        text = text.replace(&format!("{word}\\"), word);
    }
    text
}

fn looks_like_no_answer(text: &str) -> bool {
    text.trim_matches(|c: char| c.is_whitespace() || "“”".contains(c)) == NO_ANSWER
}
