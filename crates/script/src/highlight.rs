//! Syntax highlighting for scripts.
//!
//! Strings and comments end at the end of a line, so each line is highlighted on its own. Any input is accepted,
//! including incomplete code.

use crate::ast::{Verb, Word};

/// The highlighting class of a span.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// User-defined names, punctuation and whitespace.
    Plain,
    /// A keyword, such as `function`.
    Keyword,
    /// A built-in, such as `disk` or `reply`.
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

/// Splits a line into spans, which concatenate to the line.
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

/// Returns the kind and byte length of the span at the start of `rest`.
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

/// Returns the byte length of a string literal with its quotes. An unterminated one runs to the end of the line.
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
