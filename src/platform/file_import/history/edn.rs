//! Jepsen's histories: EDN maps, on their own or in one vector or list, and the lines of its text log.

use clojure_reader::edn::{self, Edn};
use clojure_reader::error::{Code, Error};
use faultline_model::consistency::ParseError;

use super::events::{Dialect, Event, Pairing};
use super::{Datum, ImportedHistory, LineCounter, error};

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
pub fn read(text: &str) -> Result<ImportedHistory, ParseError> {
    let (mut pairing, mut lines, mut rest) =
        (Pairing::new(Dialect::Knossos), LineCounter::new(text), skip_blanks(text));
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
            pairing.add(line, &event(&entry))?;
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
    let entry = if let Edn::Tagged(_, inner) = entry { inner } else { entry };
    let field = |name: &'static str| match entry {
        Edn::Map(fields) => fields.get(&Edn::Key(name.into())).map_or(Datum::Nil, |value| datum(value, 0)),
        _ => Datum::Nil,
    };
    Event { process: field("process"), stage: field("type"), function: field("f"), value: field("value") }
}

fn datum(value: &Edn, depth: usize) -> Datum {
    match value {
        Edn::Nil => Datum::Nil,
        Edn::Key(text) | Edn::Symbol(text) | Edn::Str(text) => Datum::Atom(text.to_string()),
        Edn::Int(number) => Datum::Atom(number.to_string()),
        Edn::Bool(flag) => Datum::Atom(flag.to_string()),
        Edn::Vector(items) | Edn::List(items) if depth < DEPTH_MAX => {
            Datum::List(items.iter().map(|item| datum(item, depth + 1)).collect())
        }
        _ => Datum::Other,
    }
}

/// Reads a text log, or returns `None` if no line is an entry. Other lines are log messages, and are skipped.
///
/// ```text
/// INFO  jepsen.util - 3   :invoke   :cas   [1 2]
/// ```
pub fn read_log(text: &str) -> Option<Result<ImportedHistory, ParseError>> {
    let mut entries = (1..).zip(text.lines()).filter_map(|(line, text)| Some((line, log_entry(text)?))).peekable();
    entries.peek()?;
    let mut pairing = Pairing::new(Dialect::Porcupine);
    let added = entries.try_for_each(|(line, (process, rest))| {
        let incomplete = |_| error(line, "this entry is incomplete; it needs a type, an operation and a value");
        let (stage, rest) = edn::read(rest).map_err(incomplete)?;
        let (function, rest) = edn::read(rest).map_err(incomplete)?;
        let (value, _) = edn::read(rest).map_err(incomplete)?;
        let [stage, function, value] = [stage, function, value].map(|it| datum(&it, 0));
        pairing.add(line, &Event { process: Datum::Atom(process.to_owned()), stage, function, value })
    });
    Some(added.and_then(|()| pairing.finish("Jepsen log")))
}

/// Splits a log line into its process number and the rest.
fn log_entry(line: &str) -> Option<(&str, &str)> {
    let message = line.split_once("jepsen.util").map_or(line, |(_, message)| message);
    let (process, rest) = message.trim_start_matches([' ', '\t', '-', ':']).split_once([' ', '\t'])?;
    let keyword = rest.trim_start().strip_prefix(':')?;
    // The notation's `1 : W(x)1` looks similar.
    let is_entry = keyword.starts_with(char::is_lowercase) && !keyword.split_whitespace().next()?.contains('(');
    (is_entry && process.bytes().all(|byte| byte.is_ascii_digit())).then_some((process, rest))
}
