//! The parts of a line by what they are, for pages that show a program in colours.
//!
//! A text and a comment end with their line, so a line needs no other one. Whatever is typed has parts: a program that
//! is half written has colours, too.

use crate::ast::{Verb, Word};

/// What a part of a line is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// A name that the program gives, signs, and blanks.
    Plain,
    /// A word of JavaScript, such as `function`.
    Keyword,
    /// A word of the servers, such as `disk` or `reply`.
    Server,
    Text,
    Number,
    Comment,
}

const KEYWORDS: [&str; 28] = [
    "function",
    "fn",
    "def",
    "func",
    "let",
    "const",
    "var",
    "if",
    "else",
    "for",
    "of",
    "in",
    "while",
    "return",
    "break",
    "continue",
    "true",
    "false",
    "True",
    "False",
    "nothing",
    "null",
    "undefined",
    "None",
    "nil",
    "and",
    "or",
    "not",
];

/// The parts of a line. Together they are the line.
pub fn parts(line: &str) -> Vec<(Kind, &str)> {
    let mut parts: Vec<(Kind, &str)> = Vec::new();
    let (mut rest, mut plain) = (line, 0);
    while let Some(first) = rest[plain..].chars().next() {
        let (kind, length) = part(first, &rest[plain..]);
        if kind == Kind::Plain {
            plain += length;
            continue;
        }
        if plain > 0 {
            parts.push((Kind::Plain, &rest[..plain]));
        }
        parts.push((kind, &rest[plain..plain + length]));
        (rest, plain) = (&rest[plain + length..], 0);
    }
    if plain > 0 {
        parts.push((Kind::Plain, rest));
    }
    parts
}

/// What stands first here, and how long it is.
fn part(first: char, rest: &str) -> (Kind, usize) {
    let until = |is_end: &dyn Fn(char) -> bool| rest.find(is_end).unwrap_or(rest.len());
    let is_letter = |c: char| c.is_alphanumeric() || c == '_' || c == '$';
    match first {
        '#' => (Kind::Comment, rest.len()),
        '/' if rest.starts_with("//") => (Kind::Comment, rest.len()),
        '"' | '\'' | '`' => (Kind::Text, text(first, rest)),
        _ if first.is_ascii_digit() => (Kind::Number, until(&|c| !is_letter(c))),
        _ if is_letter(first) => {
            let length = until(&|c| !is_letter(c));
            let name = &rest[..length];
            let is_server = Word::ALL.iter().any(|(word, _)| *word == name);
            let kind = match name {
                _ if KEYWORDS.contains(&name) => Kind::Keyword,
                _ if is_server || Verb::ALL.iter().any(|(verb, ..)| *verb == name) => Kind::Server,
                _ => Kind::Plain,
            };
            (kind, length)
        }
        _ => (Kind::Plain, first.len_utf8()),
    }
}

/// How long a text is, with both its quotes; without an end it goes on to the end of the line.
fn text(quote: char, rest: &str) -> usize {
    let mut is_escaped = false;
    for (at, letter) in rest.char_indices().skip(1) {
        if letter == quote && !is_escaped {
            return at + 1;
        }
        is_escaped = letter == '\\' && !is_escaped;
    }
    rest.len()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::challenges::LADDER;

    fn shown(line: &str) -> String {
        parts(line).iter().map(|(kind, text)| format!("{kind:?}:{text}|")).collect()
    }

    #[test]
    fn words_texts_numbers_and_comments_are_told_apart() {
        assert_eq!(
            shown("  if (disk[key] == 'it\\'s') reply(12) // all"),
            "Plain:  |Keyword:if|Plain: (|Server:disk|Plain:[key] == |Text:'it\\'s'|Plain:) |Server:reply|Plain:(|\
             Number:12|Plain:) |Comment:// all|"
        );
        assert_eq!(shown("say(\"no end"), "Server:say|Plain:(|Text:\"no end|");
        assert_eq!(shown("größe_1 §"), "Plain:größe_1 §|");
        assert_eq!(shown(""), "");
    }

    #[test]
    fn the_parts_are_the_line() {
        for challenge in &LADDER {
            for line in challenge.solution.lines().chain(["\\", "'\\", "\"ä\\\"ö", "// '", "a/b"]) {
                assert_eq!(parts(line).iter().map(|(_, text)| *text).collect::<String>(), line);
            }
        }
    }
}
