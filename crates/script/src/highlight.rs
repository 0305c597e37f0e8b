//! Syntax highlighting for scripts.
//!
//! Strings and comments end at the end of a line, so each line is highlighted on its own. Any input is accepted,
//! including incomplete code.

use crate::ast::{Builtin, Global};

/// The highlighting class of a span.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SpanKind {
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
pub fn spans(line: &str) -> Vec<(SpanKind, &str)> {
    let mut result: Vec<(SpanKind, &str)> = Vec::new();
    let (mut rest, mut plain) = (line, 0);
    while let Some(first) = rest[plain..].chars().next() {
        let (kind, length) = next_span(first, &rest[plain..]);
        if kind == SpanKind::Plain {
            plain += length;
            continue;
        }
        if plain > 0 {
            result.push((SpanKind::Plain, &rest[..plain]));
        }
        result.push((kind, &rest[plain..plain + length]));
        (rest, plain) = (&rest[plain + length..], 0);
    }
    if plain > 0 {
        result.push((SpanKind::Plain, rest));
    }
    result
}

/// Returns the kind and byte length of the span at the start of `rest`.
fn next_span(first: char, rest: &str) -> (SpanKind, usize) {
    let until = |is_end: &dyn Fn(char) -> bool| rest.find(is_end).unwrap_or(rest.len());
    let is_ident_char = |c: char| c.is_alphanumeric() || c == '_' || c == '$';
    match first {
        '#' => (SpanKind::Comment, rest.len()),
        '/' if rest.starts_with("//") => (SpanKind::Comment, rest.len()),
        '"' | '\'' | '`' => (SpanKind::Text, string_length(first, rest)),
        _ if first.is_ascii_digit() => (SpanKind::Number, until(&|c| !is_ident_char(c))),
        _ if is_ident_char(first) => {
            let length = until(&|c| !is_ident_char(c));
            let name = &rest[..length];
            let is_global = Global::ALL.iter().any(|(word, _)| *word == name);
            let kind = match name {
                _ if KEYWORDS.contains(&name) => SpanKind::Keyword,
                _ if is_global || Builtin::ALL.iter().any(|(builtin, ..)| *builtin == name) => SpanKind::Server,
                _ => SpanKind::Plain,
            };
            (kind, length)
        }
        _ => (SpanKind::Plain, first.len_utf8()),
    }
}

/// Returns the byte length of a string literal with its quotes. An unterminated one runs to the end of the line.
fn string_length(quote: char, rest: &str) -> usize {
    let mut is_escaped = false;
    for (at, ch) in rest.char_indices().skip(1) {
        if ch == quote && !is_escaped {
            return at + 1;
        }
        is_escaped = ch == '\\' && !is_escaped;
    }
    rest.len()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::challenges::CHALLENGES;

    fn format_spans(line: &str) -> String {
        spans(line).iter().map(|(kind, text)| format!("{kind:?}:{text}|")).collect()
    }

    #[test]
    fn keywords_strings_numbers_and_comments_are_classified() {
        assert_eq!(
            format_spans("  if (disk[key] == 'it\\'s') reply(12) // all"),
            "Plain:  |Keyword:if|Plain: (|Server:disk|Plain:[key] == |Text:'it\\'s'|Plain:) |Server:reply|Plain:(|\
             Number:12|Plain:) |Comment:// all|"
        );
        assert_eq!(format_spans("say(\"no end"), "Server:say|Plain:(|Text:\"no end|");
        assert_eq!(format_spans("größe_1 §"), "Plain:größe_1 §|");
        assert_eq!(format_spans(""), "");
    }

    #[test]
    fn spans_concatenate_to_the_line() {
        for challenge in &CHALLENGES {
            for line in challenge.solution.lines().chain(["\\", "'\\", "\"ä\\\"ö", "// '", "a/b"]) {
                assert_eq!(spans(line).iter().map(|(_, text)| *text).collect::<String>(), line);
            }
        }
    }
}
