//! The lexer: splits a script into tokens, each with its line.

use crate::error::{Sound, fault};

#[derive(Clone, Debug, PartialEq)]
pub enum Token<'a> {
    Name(&'a str),
    Number(i64),
    Text(String),
    Sign(&'static str),
    End,
}

/// A token with its position.
#[derive(Clone, Debug)]
pub struct Found<'a> {
    pub token: Token<'a>,
    pub line: u16,
    /// Whether the token starts its line, in which case a statement may end before it.
    pub is_first: bool,
}

/// Punctuation tokens, longest first.
const SIGNS: [&str; 39] = [
    "...", "===", "!==", "=>", "==", "!=", "<=", ">=", "&&", "||", "??", "?.", "+=", "-=", "*=", "++", "--", "+", "-",
    "*", "/", "%", "<", ">", "=", "!", "(", ")", "[", "]", "{", "}", ",", ";", ":", ".", "?", "|", "&",
];

/// Tokenises a script. The last token is [`Token::End`].
pub fn tokens(source: &str) -> Sound<Vec<Found<'_>>> {
    let mut found: Vec<Found> = Vec::new();
    let (mut rest, mut line) = (source, 1);
    loop {
        let blank = rest.len() - rest.trim_start().len();
        let comment = match rest[blank..].starts_with("//") || rest[blank..].starts_with('#') {
            true => rest[blank..].find('\n').unwrap_or(rest.len() - blank),
            false => 0,
        };
        line += rest[..blank].matches('\n').count() as u16;
        rest = &rest[blank + comment..];
        if comment > 0 {
            continue;
        }
        let is_first = found.last().is_none_or(|last| last.line < line);
        let Some(first) = rest.chars().next() else {
            found.push(Found { token: Token::End, line, is_first: true });
            return Ok(found);
        };
        let (token, length) = match first {
            '"' | '\'' => text(rest, first, line)?,
            '`' => return fault(line, "Put texts between \" and \", and join them with +: \"key \" + number."),
            _ if first.is_ascii_digit() => number(rest, line)?,
            _ if is_letter(first) => {
                let length = rest.find(|c: char| !is_letter(c) && !c.is_ascii_digit()).unwrap_or(rest.len());
                (Token::Name(&rest[..length]), length)
            }
            _ => match SIGNS.iter().find(|sign| rest.starts_with(**sign)) {
                Some(sign) => (Token::Sign(sign), sign.len()),
                None => return fault(line, format!("{first} means nothing here. Take it out.")),
            },
        };
        found.push(Found { token, line, is_first });
        rest = &rest[length..];
    }
}

fn is_letter(c: char) -> bool {
    c.is_alphabetic() || c == '_' || c == '$'
}

fn number(rest: &str, line: u16) -> Sound<(Token<'_>, usize)> {
    let length = rest.find(|c: char| !c.is_ascii_digit() && c != '_').unwrap_or(rest.len());
    let mut after = rest[length..].chars();
    if after.next() == Some('.') && after.next().is_some_and(|c| c.is_ascii_digit()) {
        return fault(line, "Numbers are whole here. Write milliseconds, not parts of a second.");
    }
    match rest[..length].replace('_', "").parse() {
        Ok(number) => Ok((Token::Number(number), length)),
        Err(_) => fault(line, "This number is too large."),
    }
}

/// Lexes a string literal, which must end on its line.
fn text(rest: &str, quote: char, line: u16) -> Sound<(Token<'static>, usize)> {
    let mut text = String::new();
    let mut letters = rest.char_indices().skip(1);
    while let Some((at, letter)) = letters.next() {
        match letter {
            '\n' => break,
            '\\' => match letters.next() {
                Some((_, 'n')) => text.push('\n'),
                Some((_, other)) if other != '\n' => text.push(other),
                _ => break,
            },
            _ if letter == quote => return Ok((Token::Text(text), at + 1)),
            _ => text.push(letter),
        }
    }
    fault(line, format!("This text has no end. Put a {quote} behind it."))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_token_knows_its_line_and_whether_it_opens_it() {
        let found = tokens("let a = 'it\\'s' // said\n# and\n  a >= 10").expect("a program");
        let shown: Vec<String> = found
            .iter()
            .map(|it| format!("{}{} {:?}", it.line, if it.is_first { "*" } else { "" }, it.token))
            .collect();
        let expect = [
            "1* Name(\"let\")",
            "1 Name(\"a\")",
            "1 Sign(\"=\")",
            "1 Text(\"it's\")",
            "3* Name(\"a\")",
            "3 Sign(\">=\")",
            "3 Number(10)",
            "3* End",
        ];
        assert_eq!(shown, expect);
    }

    #[test]
    fn what_is_no_token_is_refused_with_its_line() {
        let check = |source: &str, expect: &str| {
            assert_eq!(tokens(source).expect_err(source).to_string(), expect);
        };
        check("\n'it", "Line 2: This text has no end. Put a ' behind it.");
        check("0.5", "Line 1: Numbers are whole here. Write milliseconds, not parts of a second.");
        check("99999999999999999999", "Line 1: This number is too large.");
        check("a § b", "Line 1: § means nothing here. Take it out.");
    }
}
