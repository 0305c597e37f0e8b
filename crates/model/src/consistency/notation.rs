//! The text notation of histories.
//!
//! ```text
//! init 5 ; P1: W(x)1@0..3 CAS(x)1>2@4..8 ; P2: R(x)5@1..2 CAS(x)0>3!@3..6 W(y)a?@7..
//! ```
//!
//! `;` or a new line separates clients, and `#` starts a comment. `!` marks a failed CAS, and `?` a timeout, whose end
//! is optional. `NIL` stands for the initial value, which is 0 unless `init` sets it. Times are given for all operations
//! or for none. The textbook forms `W(x,1)`, `R(x)=1` and `CAS(x)0→1` are accepted too.

use std::fmt::{self, Write};
use std::str::FromStr;

use super::{Completion, History, OPS_MAX, Op, OpKind, Record, Time};

const DEFAULT_INITIAL: &str = "0";
/// The number of characters that an error message quotes.
const QUOTED_MAX: usize = 32;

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
        let mut parser = Parser::default();
        for (line, content) in (1..).zip(text.lines()) {
            for part in content.split('#').next().unwrap_or_default().split(';') {
                parser.part(part.trim(), line).map_err(|message| ParseError { line, message })?;
            }
        }
        let initial = parser.initial.map_or(DEFAULT_INITIAL, |value| if is_nil(value) { "nil" } else { value });
        for Record { op, .. } in &mut parser.records {
            for value in [&mut op.value, &mut op.expected].into_iter().filter(|value| is_nil(value)) {
                initial.clone_into(value);
            }
        }
        let mut history = History::from_records(&parser.clients, &parser.records, initial)?;
        history.is_timed = parser.is_timed.unwrap_or(true);
        for op in history.ops.iter_mut().filter(|_| parser.is_timed == Some(false)) {
            (op.start, op.end) = (0, 0);
        }
        Ok(history)
    }
}

fn is_nil(value: &str) -> bool {
    value.eq_ignore_ascii_case("nil") || value.eq_ignore_ascii_case("null")
}

#[derive(Default)]
struct Parser<'a> {
    clients: Vec<&'a str>,
    records: Vec<Record>,
    initial: Option<&'a str>,
    /// Whether the first operation has times.
    is_timed: Option<bool>,
}

impl<'a> Parser<'a> {
    /// Parses `init 5`, or a client with its operations.
    fn part(&mut self, text: &'a str, line: u32) -> Result<(), String> {
        if text.is_empty() {
            return Ok(());
        }
        let mut cursor = Cursor(text);
        let name = cursor.word();
        let Some(client) = name.filter(|_| cursor.skip(&[":"])) else {
            let initial = cursor.word().filter(|_| cursor.0.is_empty());
            return match initial.filter(|_| name.is_some_and(|name| name.eq_ignore_ascii_case("init"))) {
                Some(_) if self.initial.is_some() => Err("`init` appears twice; all keys start with one value".into()),
                Some(_) => {
                    self.initial = initial;
                    Ok(())
                }
                None => Err(format!("`{}` needs a client in front, as in `P1: W(x)1`", quote(text))),
            };
        };
        self.clients.push(client);
        loop {
            while cursor.skip(&[","]) {}
            let rest = cursor.0.trim_start();
            if rest.is_empty() {
                return Ok(());
            }
            let complain = |problem: &str| format!("`{}` {problem}", quote(rest.split(' ').next().unwrap_or(rest)));
            let op = Op { line, ..cursor.op().map_err(complain)? };
            let span = cursor.span(&op).map_err(complain)?;
            if *self.is_timed.get_or_insert(span.is_some()) != span.is_some() {
                return Err(complain("differs from the first operation; give times such as `@2..5` to all or to none"));
            }
            if self.records.len() == OPS_MAX {
                return Err(ParseError::too_long(line).message);
            }
            let [start, end] = span.unwrap_or_default();
            self.records.push(Record { client: client.to_owned(), op, start, end });
        }
    }
}

fn quote(text: &str) -> String {
    text.chars().take(QUOTED_MAX).collect()
}

/// The unread rest of a client's operations. Spaces between tokens are skipped.
struct Cursor<'a>(&'a str);

const ARROWS: &[&str] = &[">", "->", "→"];

impl<'a> Cursor<'a> {
    /// Consumes one of the tokens, and returns whether there was one.
    fn skip(&mut self, tokens: &[&str]) -> bool {
        let rest = tokens.iter().find_map(|token| self.0.trim_start().strip_prefix(token));
        self.0 = rest.unwrap_or(self.0);
        rest.is_some()
    }

    /// Consumes the characters that pass `is_part`, and any decimal point between them.
    fn take(&mut self, is_part: fn(char) -> bool) -> Option<&'a str> {
        let text = self.0.trim_start();
        let ends = |&(at, c): &(usize, char)| match c {
            '.' => at == 0 || !text[at + 1..].starts_with(|next: char| next.is_ascii_digit()),
            _ => !is_part(c) || text[at..].starts_with("->"),
        };
        let (taken, rest) = text.split_at(text.char_indices().find(ends).map_or(text.len(), |(at, _)| at));
        self.0 = rest;
        (!taken.is_empty()).then_some(taken)
    }

    fn word(&mut self) -> Option<&'a str> {
        self.take(|c| c.is_alphanumeric() || matches!(c, '_' | '-'))
    }

    fn time(&mut self) -> Option<Time> {
        Time::parse(self.take(|c| c.is_ascii_digit())?)
    }

    /// Consumes an operation without its times. An error continues a sentence that quotes the operation.
    fn op(&mut self) -> Result<Op, &'static str> {
        let call = self.call().ok_or("is not an operation; try `W(x)1`, `R(x)0` or `CAS(x)0>1`")?;
        let (kind, key, first, second) = call;
        if (kind == OpKind::Cas) != second.is_some() {
            return Err("has the wrong number of values; only a CAS takes two, as in `CAS(x)0>1`");
        }
        let completion = match (self.skip(&["!"]), self.skip(&["?"]), kind) {
            (false, false, _) => Completion::Ok,
            (true, false, OpKind::Cas) => Completion::Failed,
            (true, ..) => return Err("cannot fail: `!` marks a failed CAS; leave out an operation that was refused"),
            (false, true, OpKind::Read) => return Err("timed out, so it returned nothing; leave it out"),
            (false, true, _) => Completion::TimedOut,
        };
        let (value, expected) = second.map_or((first, ""), |second| (second, first));
        Ok(Op { kind, key: key.into(), value: value.into(), expected: expected.into(), completion, ..Op::default() })
    }

    /// Consumes `W(x)1` or `W(x,1)`, and returns the kind, the key and one or two values.
    fn call(&mut self) -> Option<(OpKind, &'a str, &'a str, Option<&'a str>)> {
        let kind = match self.word()?.to_ascii_lowercase().as_str() {
            "r" | "read" => OpKind::Read,
            "w" | "write" => OpKind::Write,
            "cas" => OpKind::Cas,
            _ => return None,
        };
        let key = self.skip(&["("]).then(|| self.word())??;
        let is_inside = self.skip(&[",", "="]);
        if !is_inside {
            self.skip(&[")"]).then_some(())?;
            self.skip(&["=", ":", "->", "→"]);
        }
        let first = self.word()?;
        let second = if self.skip(if is_inside { &[","] } else { ARROWS }) { Some(self.word()?) } else { None };
        (!is_inside || self.skip(&[")"])).then_some((kind, key, first, second))
    }

    /// Consumes the times of `op`, if it has any.
    fn span(&mut self, op: &Op) -> Result<Option<[Time; 2]>, &'static str> {
        if !self.skip(&["@"]) {
            return Ok(None);
        }
        let start = self.time().filter(|_| self.skip(&[".."])).ok_or("needs a start and an end, as in `@2..5`")?;
        match self.time() {
            None if op.is_timed_out() => Ok(Some([start, start])),
            None => Err("needs an end, or a `?` if it timed out"),
            Some(end) if end < start => Err("must end after it starts"),
            Some(end) => Ok(Some([start, end])),
        }
    }
}

impl History {
    /// Formats the history in its notation, with `separator` between the clients.
    ///
    /// Fingerprints in released URLs depend on this text, so it must not change.
    pub fn to_text(&self, separator: &str) -> String {
        let mut parts: Vec<String> = self.clients.iter().map(|client| format!("{client}:")).collect();
        for op in &self.ops {
            let mark = ["", "!", "?"][op.completion as usize];
            let part = &mut parts[op.client];
            // Writing to a string cannot fail.
            let _ = write!(part, " {}{mark}", op.to_string().replace('→', ">"));
            let _ = match (self.is_timed, op.start < op.end) {
                (false, _) => Ok(()),
                (true, false) => write!(part, "@{}..", op.start),
                (true, true) => write!(part, "@{}..{}", op.start, op.end),
            };
        }
        if self.initial != DEFAULT_INITIAL {
            parts.insert(0, format!("init {}", self.initial));
        }
        parts.join(separator)
    }

    /// Returns whether [`Self::to_text`] parses as the same history. Names and values from a file may not be words.
    pub fn has_notation(&self) -> bool {
        let is_word = |text: &str| Cursor(text).word() == Some(text);
        let is_value = |text: &str| is_word(text) && (!is_nil(text) || text == "nil" && self.initial == text);
        let is_plain =
            |op: &Op| is_word(&op.key) && is_value(&op.value) && (op.kind != OpKind::Cas || is_value(&op.expected));
        is_value(&self.initial) && self.clients.iter().all(|client| is_word(client)) && self.ops.iter().all(is_plain)
    }
}
