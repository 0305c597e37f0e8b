//! Script errors (line, cause and fix), and "did you mean" suggestions.

use std::fmt;

/// A syntax or runtime error in a script.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fault {
    /// The one-based line, or 0 for the whole script.
    pub line: u16,
    pub text: String,
}

/// A result with a script error. The error is boxed because it is rare, which keeps the result small.
pub type Sound<T> = Result<T, Box<Fault>>;

impl Fault {
    pub fn new(line: u16, text: impl Into<String>) -> Fault {
        Fault { line, text: text.into() }
    }
}

/// Returns an `Err` with a [`ScriptError`].
pub fn fault<T>(line: u16, text: impl Into<String>) -> Sound<T> {
    Err(Box::new(Fault::new(line, text)))
}

impl fmt::Display for Fault {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.line {
            0 => f.write_str(&self.text),
            line => write!(f, "Line {line}: {}", self.text),
        }
    }
}

impl std::error::Error for Fault {}

/// Returns the closest known name within an edit distance of 1, or 2 for a long name.
pub fn nearest<'a>(name: &str, known: impl Iterator<Item = &'a str>) -> Option<&'a str> {
    let letters: Vec<char> = name.chars().collect();
    let near = known.map(|word| (distance(&letters, word), word)).min()?;
    let allowed = if letters.len() > 5 { 2 } else { 1 };
    Some(near).filter(|(far, word)| *far <= allowed && *far < word.len()).map(|(_, word)| word)
}

/// Returns the edit distance, counting a transposition of adjacent characters as one edit (Damerau 1964).
fn distance(from: &[char], to: &str) -> usize {
    let to: Vec<char> = to.chars().collect();
    let mut rows: [Vec<usize>; 3] = [Vec::new(), Vec::new(), (0..=to.len()).collect()];
    for i in 1..=from.len() {
        rows.rotate_left(1);
        let mut row = vec![i];
        for j in 1..=to.len() {
            let changed = rows[1][j - 1] + usize::from(from[i - 1] != to[j - 1]);
            let mut least = changed.min(rows[1][j] + 1).min(row[j - 1] + 1);
            if i > 1 && j > 1 && from[i - 1] == to[j - 2] && from[i - 2] == to[j - 1] {
                least = least.min(rows[0][j - 2] + 1);
            }
            row.push(least);
        }
        rows[2] = row;
    }
    rows[2][to.len()]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_slip_is_recognised_and_another_word_is_not() {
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
