//! Script errors (line, cause and fix), and "did you mean" suggestions.

use std::fmt;

/// A syntax or runtime error in a script.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ScriptError {
    /// The one-based line, or 0 for the whole script.
    pub line: u16,
    pub text: String,
}

impl ScriptError {
    pub fn new(line: u16, text: impl Into<String>) -> ScriptError {
        ScriptError { line, text: text.into() }
    }
}

impl fmt::Display for ScriptError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.line {
            0 => f.write_str(&self.text),
            line => write!(f, "Line {line}: {}", self.text),
        }
    }
}

impl std::error::Error for ScriptError {}

/// Returns the closest known name within an edit distance of 1, or 2 for a long name.
pub fn nearest<'a>(name: &str, known: impl Iterator<Item = &'a str>) -> Option<&'a str> {
    let near = known.map(|word| (strsim::osa_distance(name, word), word)).min()?;
    let allowed = if name.chars().count() > 5 { 2 } else { 1 };
    Some(near).filter(|(n_edits, word)| *n_edits <= allowed && *n_edits < word.len()).map(|(_, word)| word)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn typos_get_a_suggestion_and_other_words_do_not() {
        let check = |name: &str, expect: Option<&str>| {
            let known = ["disk", "memory", "reply", "ask"].into_iter();
            assert_eq!(nearest(name, known), expect, "{name}");
        };
        check("disc", Some("disk"));
        check("repyl", Some("reply"));
        check("memroy", Some("memory"));
        check("asking", None);
        check("x", None);
    }
}
