//! Jepsen's histories: EDN maps, on their own or in one vector or list.

use clojure_reader::edn::{self, Edn};
use clojure_reader::error::{Code, Error};
use faultline_model::analysis::consistency::ParseError;

use super::events::{Event, Pairing};
use super::recording::Recording;
use super::{Datum, LineCounter, error};

/// The deepest nesting that an operation needs: `[key [expected new]]`.
const DEPTH_MAX: usize = 2;

/// Skips whitespace, commas and comments.
pub fn skip_blanks(mut text: &str) -> &str {
    loop {
        text = text.trim_start_matches(|c: char| c.is_whitespace() || c == ',');
        let Some(comment) = text.strip_prefix(';') else { return text };
        text = &comment[comment.find('\n').unwrap_or(comment.len())..];
    }
}

/// Returns whether the text starts with a tagged map, such as `#jepsen.history.Op{`.
pub fn starts_with_record(text: &str) -> bool {
    let tag = skip_blanks(text).strip_prefix('#').and_then(|rest| rest.split_once('{'));
    tag.is_some_and(|(tag, _)| !tag.trim_end().contains(char::is_whitespace))
}

/// Reads the entries one at a time, so that each has a line number.
pub fn read(text: &str) -> Result<Recording, ParseError> {
    let text = &simplify(text);
    let mut pairing = Pairing::default();
    let mut lines = LineCounter::new(text);
    let mut rest = skip_blanks(text);
    let mut closer = [('[', ']'), ('(', ')')].into_iter().find(|(opener, _)| rest.starts_with(*opener)).map(|it| it.1);
    rest = &rest[usize::from(closer.is_some())..];
    loop {
        rest = skip_blanks(rest);
        let line = lines.line_of(rest);
        if closer.take_if(|closer| rest.starts_with(*closer)).is_some() {
            rest = &rest[1..];
        } else if rest.is_empty() && closer.is_none() {
            return pairing.finish("Jepsen EDN");
        } else {
            let (entry, after) = edn::read(rest).map_err(|cause| syntax_error(line, &cause))?;
            pairing.add(line, event(&entry))?;
            rest = after;
        }
    }
}

fn syntax_error(first_line: u32, cause: &Error) -> ParseError {
    let line = first_line + cause.line.map_or(0, |line| line as u32 - 1);
    match cause.code {
        Code::UnexpectedEOF => {
            error(first_line, "a bracket or a string is not closed, or a key has no value; is the file cut short?")
        }
        Code::UnmatchedDelimiter(bracket) => error(line, format!("`{bracket}` has no opening bracket; remove it")),
        Code::HashMapDuplicateKey => error(line, "a key appears twice in one entry; remove one of them"),
        _ => error(line, format!("this is not valid EDN; check column {}", cause.column.unwrap_or(1))),
    }
}

fn event(entry: &Edn) -> Event {
    let mut event = Event::default();
    let entry = if let Edn::Tagged(_, inner) = entry { inner } else { entry };
    if let Edn::Map(fields) = entry {
        for (name, value) in fields {
            event.set(datum(name, DEPTH_MAX).text().unwrap_or("?"), datum(value, 0), || flatten(value));
        }
    }
    event
}

/// Reads the first value of a text, and returns it with the rest.
pub fn read_value(text: &str) -> Option<(Datum, &str)> {
    edn::read(text).ok().map(|(value, rest)| (datum(&value, 0), rest))
}

fn datum(value: &Edn, depth: usize) -> Datum {
    match value {
        Edn::Nil => Datum::Nil,
        Edn::Key(text) | Edn::Symbol(text) | Edn::Str(text) => Datum::Atom(text.to_string()),
        Edn::Int(number) => Datum::Atom(number.to_string()),
        Edn::Double(number) => Datum::Atom(number.to_string()),
        Edn::Bool(flag) => Datum::Atom(flag.to_string()),
        Edn::Char(character) => Datum::Atom(character.to_string()),
        // Such as `#uuid "…"`.
        Edn::Tagged(_, inner) if matches!(**inner, Edn::Str(_)) => datum(inner, depth),
        Edn::Vector(items) | Edn::List(items) if depth < DEPTH_MAX => {
            Datum::List(items.iter().map(|item| datum(item, depth + 1)).collect())
        }
        _ => Datum::Other,
    }
}

/// Lists the words and numbers in a value of any shape.
fn flatten(value: &Edn) -> String {
    let parts: Vec<String> = match value {
        Edn::Vector(items) | Edn::List(items) => items.iter().map(flatten).collect(),
        Edn::Set(items) => items.iter().map(flatten).collect(),
        Edn::Map(fields) => fields.iter().flat_map(|(name, value)| [flatten(name), flatten(value)]).collect(),
        Edn::Tagged(_, inner) => vec![flatten(inner)],
        _ => return datum(value, DEPTH_MAX).text().unwrap_or_default().to_owned(),
    };
    parts.join(" ")
}

/// Rewrites the valid EDN that the parser lacks: the escapes `\u00e9`, `\b` and `\f`, and numbers such as `1N` and
/// `1.5M` or beyond 64 bits. Lines keep their numbers.
pub fn simplify(mut text: &str) -> String {
    let mut simple = String::with_capacity(text.len());
    while let Some(first) = text.chars().next() {
        if first == '"' {
            text = copy_string(text, &mut simple);
        } else {
            let (token, rest) = text.split_at(token_length(text, first));
            copy_token(token, &mut simple);
            text = rest;
        }
    }
    simple
}

/// Returns the length in bytes of the comment, character, delimiter or word that starts `text` with `first`.
fn token_length(text: &str, first: char) -> usize {
    let is_boundary = |c: char| c.is_whitespace() || ",;\"\\()[]{}".contains(c);
    match first {
        ';' => text.find('\n').unwrap_or(text.len()),
        '\\' => text.chars().take(2).map(char::len_utf8).sum(),
        _ if is_boundary(first) => first.len_utf8(),
        _ => text.find(is_boundary).unwrap_or(text.len()),
    }
}

/// Copies a token. A number loses its suffix, and an integer beyond 64 bits becomes a string.
fn copy_token(token: &str, simple: &mut String) {
    let number = token.strip_suffix(['N', 'M']).unwrap_or(token);
    let digits = number.strip_prefix(['-', '+']).unwrap_or(number);
    let is_number = digits.starts_with(|c: char| c.is_ascii_digit())
        && digits.bytes().all(|byte| matches!(byte, b'0'..=b'9' | b'.'));

    if !is_number {
        simple.push_str(token);
    } else if number.contains('.') || number.parse::<i64>().is_ok() {
        simple.push_str(number);
    } else {
        simple.extend(["\"", number, "\""]);
    }
}

/// Copies the string at the start of `text` with the escapes that the parser lacks decoded, and returns the rest.
fn copy_string<'a>(text: &'a str, simple: &mut String) -> &'a str {
    let mut is_escaped = false;
    let is_end = |&(_, c): &(usize, char)| {
        let is_end = c == '"' && !is_escaped;
        is_escaped = c == '\\' && !is_escaped;
        is_end
    };
    let end = text.char_indices().skip(1).find(is_end).map_or(text.len(), |(at, _)| at + 1);
    let (string, rest) = text.split_at(end);
    // EDN's escapes are those of JSON.
    let has_rare_escape = ["\\u", "\\b", "\\f", "\\/"].iter().any(|escape| string.contains(escape));
    match has_rare_escape.then(|| serde_json::from_str::<String>(string).ok()).flatten() {
        Some(decoded) => {
            simple.extend(["\"", &decoded.replace('\\', "\\\\").replace('"', "\\\"").replace('\n', "\\n"), "\""]);
        }
        None => simple.push_str(string),
    }
    rest
}
