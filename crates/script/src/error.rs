//! What is wrong with a program: the line, the cause and the cure, in a sentence or two.

use std::fmt;

/// Something that is wrong.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fault {
    /// Counted from 1; 0 where it is about the whole program.
    pub line: u16,
    pub text: String,
}

/// A fault is rare, so what may have one carries a pointer.
pub type Sound<T> = Result<T, Box<Fault>>;

impl Fault {
    pub fn new(line: u16, text: impl Into<String>) -> Fault {
        Fault { line, text: text.into() }
    }
}

/// Ends what is done here with a fault.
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

/// The known name that is spelt almost like this one: one letter may differ, or two in a long name.
pub fn nearest<'a>(name: &str, known: impl Iterator<Item = &'a str>) -> Option<&'a str> {
    let letters: Vec<char> = name.chars().collect();
    let near = known.map(|word| (distance(&letters, word), word)).min()?;
    let allowed = if letters.len() > 5 { 2 } else { 1 };
    Some(near).filter(|(far, word)| *far <= allowed && *far < word.len()).map(|(_, word)| word)
}

/// How many letters have to be changed, added or left out; two that have changed places count once (Damerau 1964).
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
