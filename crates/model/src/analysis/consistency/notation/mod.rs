//! The text notation of histories.
//!
//! ```text
//! init 5 ; P1: W(x)1@0..3 CAS(x)1>2@4..8 ; P2: R(x)5@1..2 CAS(x)0>3!@3..6 W(y)a?@7..
//! ```
//!
//! `;` or a new line separates clients, and `#` starts a comment. `!` marks a failed CAS, and `?` a timeout, whose end
//! is optional. `NIL` stands for the initial value. Unless `init` sets it, that is 0, or nil if a key that is read as
//! `NIL` is also written a 0. Times are given for all operations or for none. A key or a value that is not a word goes in
//! quotes. `cursor` lists the textbooks' spellings.

mod cursor;
mod print;

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::str::FromStr;

use super::{History, OPS_MAX, Op, OpKind, Record};
use cursor::Cursor;

const DEFAULT_INITIAL: &str = "0";
/// The number of characters that an error message quotes.
const QUOTED_MAX: usize = 32;
/// What books and programs write for "no value", besides `nil` and `null`. Any of them could also be a real value.
const NIL_SPELLINGS: [&str; 11] = ["", "none", "<nil>", "(nil)", "undefined", "nan", "n/a", "-", "_", "⊥", "∅"];

/// A mistake in a history's text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ParseError {
    /// Counted from 1; 0 if the mistake is not on one line.
    pub line: u32,
    /// The problem and its fix, without a full stop.
    pub message: String,
}

impl ParseError {
    /// Returns the error for a history whose operation on `line` is one too many.
    pub fn too_long(line: u32) -> ParseError {
        let message = "the history has more than 20,000 operations; split it by key, or keep only its beginning";
        ParseError { line, message: message.to_owned() }
    }
}

impl fmt::Display for ParseError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.line > 0 {
            write!(f, "line {}: ", self.line)?;
        }
        f.write_str(&self.message)
    }
}

impl std::error::Error for ParseError {}

impl FromStr for History {
    type Err = ParseError;

    fn from_str(text: &str) -> Result<History, ParseError> {
        History::parse_with_initial(text, None)
    }
}

impl History {
    /// Parses the notation. If `initial` is given, every key starts with it, whatever the text says.
    ///
    /// # Errors
    /// Names the first mistake, its line and its fix.
    pub fn parse_with_initial(text: &str, initial: Option<&str>) -> Result<History, ParseError> {
        let mut parser = Parser::default();
        for (line, content) in (1..).zip(text.lines()) {
            parser.client = None;
            let without_comment = content.split('#').next().unwrap_or_default();
            for part in without_comment.split(';') {
                parser.part(part.trim(), line).map_err(|message| ParseError { line, message })?;
            }
        }

        let initial = match initial {
            Some(initial) => initial,
            None => parser.initial()?,
        };
        let initial = if is_nil(initial) { "nil" } else { initial };
        // In an operation, nil stands for the initial value.
        for Record { op, .. } in &mut parser.records {
            for value in [&mut op.value, &mut op.expected].into_iter().filter(|value| is_nil(value)) {
                initial.clone_into(value);
            }
        }
        resolve_nil_spellings(&mut parser.records, initial);

        let clients: Vec<&str> = parser.clients.iter().map(String::as_str).collect();
        let mut history = History::from_records(&clients, &parser.records, initial)?;
        history.is_timed = parser.is_timed.unwrap_or(true);
        if !history.is_timed {
            for op in &mut history.ops {
                op.start = 0;
                op.end = 0;
            }
        }
        Ok(history)
    }
}

/// Replaces `None`, `undefined`, `⊥` and the like by `nil` wherever an operation sees one that was never written to its
/// key.
pub fn resolve_nil_spellings(records: &mut [Record], nil: &str) {
    let writes = records.iter().map(|record| &record.op).filter(|op| op.writes() && is_spelling(&op.value));
    let written: BTreeSet<_> = writes.map(|op| (op.key.clone(), op.value.clone())).collect();
    for Record { op, .. } in records.iter_mut().filter(|record| record.op.reads()) {
        let seen = if op.kind == OpKind::Cas { &mut op.expected } else { &mut op.value };
        if is_spelling(seen) && !written.contains(&(op.key.clone(), seen.clone())) {
            nil.clone_into(seen);
        }
    }
}

fn is_spelling(value: &str) -> bool {
    NIL_SPELLINGS.iter().any(|spelling| spelling.eq_ignore_ascii_case(value))
}

fn is_nil(value: &str) -> bool {
    value.eq_ignore_ascii_case("nil") || value.eq_ignore_ascii_case("null")
}

#[derive(Default)]
struct Parser<'a> {
    clients: Vec<String>,
    /// The client that the current line has named.
    client: Option<&'a str>,
    records: Vec<Record>,
    /// The initial values by key, each with its line. The empty key stands for all others.
    initials: BTreeMap<&'a str, (&'a str, u32)>,
    /// Whether the first operation has times.
    is_timed: Option<bool>,
}

impl<'a> Parser<'a> {
    /// Parses `init 5`, or operations with or without their client.
    fn part(&mut self, text: &'a str, line: u32) -> Result<(), String> {
        if let Some(initials) = Cursor(text).initials() {
            for (key, value) in initials {
                if self.initials.insert(key, (value, line)).is_some() {
                    return Err("`init` appears twice; all keys start with one value".into());
                }
            }
            return Ok(());
        }

        let mut cursor = Cursor(text);
        if let Some(client) = cursor.client() {
            self.client = Some(client);
            self.clients.push(client.to_owned());
        }
        while !cursor.next_op().is_empty() {
            self.operation(&mut cursor, text, line)?;
        }
        Ok(())
    }

    /// Parses the operation at `cursor`, which is within `part`.
    fn operation(&mut self, cursor: &mut Cursor<'a>, part: &str, line: u32) -> Result<(), String> {
        let rest = cursor.0.trim_start();
        let needs_client = || format!("`{}` needs a client in front, as in `P1: W(x)1`", quote(part));
        let complain = |problem: &str| format!("`{}` {problem}", quote(rest.split(' ').next().unwrap_or(rest)));

        let is_first_in_part = rest == part;
        let (op, client_number) = match cursor.op() {
            Err(_) if self.client.is_none() && is_first_in_part => return Err(needs_client()),
            op => op.map_err(complain)?,
        };
        let client = match (self.client, client_number) {
            (Some(client), Some(number)) if has_other_number(client, number) => {
                return Err(complain(&format!("has the number of another client than {client}; correct one of them")));
            }
            (Some(client), _) => client.to_owned(),
            (None, Some(number)) => format!("P{number}"),
            (None, None) => return Err(needs_client()),
        };

        let span = cursor.span(&op).map_err(complain)?;
        // The first operation decides whether the history has times.
        let is_timed = *self.is_timed.get_or_insert(span.is_some());
        if is_timed != span.is_some() {
            return Err(complain("differs from the first operation; give times such as `@2..5` to all or to none"));
        }

        if self.records.len() == OPS_MAX {
            return Err(ParseError::too_long(line).message);
        }
        let [start, end] = span.unwrap_or_default();
        self.records.push(Record { client, op: Op { line, ..op }, start, end });
        Ok(())
    }

    /// Returns whether the default initial value would make a read of "no value" look like one of a written 0.
    fn needs_nil(&self) -> bool {
        let ops = || self.records.iter().map(|record| &record.op);
        let mut zeroed = BTreeSet::new();
        zeroed.extend(ops().filter(|op| op.writes() && op.value == DEFAULT_INITIAL).map(|op| &op.key));
        ops().filter(|op| op.reads() && zeroed.contains(&op.key)).any(|op| {
            let seen = if op.kind == OpKind::Cas { &op.expected } else { &op.value };
            is_nil(seen) || is_spelling(seen)
        })
    }

    /// Returns the one value with which the keys in use start.
    fn initial(&self) -> Result<&'a str, ParseError> {
        if self.initials.is_empty() && self.needs_nil() {
            return Ok("nil");
        }
        let of = |key: &str| self.initials.get(key).or(self.initials.get("")).copied().unwrap_or((DEFAULT_INITIAL, 0));
        let first = self.records.first().map_or("", |record| &record.op.key);
        let Some(Record { op, .. }) = self.records.iter().find(|record| of(&record.op.key).0 != of(first).0) else {
            return Ok(of(first).0);
        };
        let key = &op.key;
        let (value, line) = of(&op.key);
        let (first_value, first_line) = of(first);
        let message = format!(
            "{first} starts as {first_value} and {key} as {value}, but all keys start with one value; begin with a write \
             such as `W({key}){value}` instead"
        );
        Err(ParseError { line: line.max(first_line), message })
    }
}

fn has_other_number(client: &str, number: u32) -> bool {
    cursor::split_number(client).1.is_some_and(|own| own != number)
}

fn quote(text: &str) -> String {
    text.chars().take(QUOTED_MAX).collect()
}
