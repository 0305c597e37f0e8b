//! Parser for the leader's script: autocommit statements and interleaved transactions.
//!
//! ```text
//! insert author=ana at=NOW()                   autocommit
//! T1: update likes=likes+1 where author=ana    the first line of T1 begins it
//! T2: insert author=ana
//! commit T2                                    the log has T2 first
//! commit T1                                    or `rollback T1`
//! ```
//!
//! Lines are separated by newlines or semicolons. Transactions are named `T1` to `T9`, and a name can be reused once
//! its transaction has ended.

use std::fmt;
use std::str::FromStr;

use super::statement::{Statement, StatementError, truncate};

/// Maximum number of lines in a script.
pub const LINES_MAX: usize = 40;

/// A validated script, in which every commit or rollback ends an open transaction.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Script(Vec<Line>);

/// A line of a script. Transactions are identified by number.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Line {
    /// An autocommit statement.
    Autocommit(Statement),
    Within(u8, Statement),
    Commit(u8),
    Rollback(u8),
}

/// A line that failed to parse.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BadLine {
    /// Counted from 1.
    pub line: usize,
    pub text: String,
    pub error: StatementError,
}

impl Script {
    /// Returns the lines in order.
    pub fn lines(&self) -> &[Line] {
        &self.0
    }
}

/// Parses a script, skipping empty lines. Invalid lines are omitted and returned separately.
pub fn parse_script(text: &str) -> (Script, Vec<BadLine>) {
    let mut lines = Vec::new();
    let mut bad = Vec::new();
    let mut open = Vec::new();
    for (i, text) in text.split(['\n', ';']).enumerate() {
        let text = text.trim();
        if text.is_empty() {
            continue;
        }
        let parsed = if lines.len() < LINES_MAX { text.parse() } else { Err(StatementError::TooMany) };
        match parsed.and_then(|line| track_transactions(line, &mut open)) {
            Ok(line) => lines.push(line),
            Err(error) => bad.push(BadLine { line: i + 1, text: text.into(), error }),
        }
    }
    (Script(lines), bad)
}

/// Tracks open transactions, and rejects a line that ends one that is not open.
fn track_transactions(line: Line, open: &mut Vec<u8>) -> Result<Line, StatementError> {
    match line {
        Line::Within(number, _) if !open.contains(&number) => open.push(number),
        Line::Commit(number) | Line::Rollback(number) => {
            let at = open.iter().position(|begun| *begun == number).ok_or(StatementError::NotBegun(number))?;
            open.remove(at);
        }
        Line::Autocommit(_) | Line::Within(..) => {}
    }
    Ok(line)
}

impl FromStr for Line {
    type Err = StatementError;

    fn from_str(text: &str) -> Result<Line, StatementError> {
        let text = text.trim();
        if let Some((name, statement)) = text.split_once(':') {
            return Ok(Line::Within(parse_transaction(name)?, statement.parse()?));
        }
        let (verb, rest) = text.split_once(char::is_whitespace).unwrap_or((text, ""));
        match verb {
            "commit" => Ok(Line::Commit(parse_transaction(rest)?)),
            "rollback" => Ok(Line::Rollback(parse_transaction(rest)?)),
            _ => Ok(Line::Autocommit(text.parse()?)),
        }
    }
}

fn parse_transaction(text: &str) -> Result<u8, StatementError> {
    let text = text.trim();
    match text.as_bytes() {
        [b'T' | b't', digit @ b'1'..=b'9'] => Ok(digit - b'0'),
        _ => Err(StatementError::Transaction(truncate(text))),
    }
}

/// Parses a script, failing at the first invalid line.
impl FromStr for Script {
    type Err = BadLine;

    fn from_str(text: &str) -> Result<Script, BadLine> {
        let (script, bad) = parse_script(text);
        bad.into_iter().next().map_or(Ok(script), Err)
    }
}

/// Writes the script as one line, for URLs.
impl fmt::Display for Script {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (i, line) in self.0.iter().enumerate() {
            write!(f, "{}{line}", if i > 0 { ";" } else { "" })?;
        }
        Ok(())
    }
}

impl fmt::Display for Line {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Line::Autocommit(statement) => write!(f, "{statement}"),
            Line::Within(number, statement) => write!(f, "T{number}: {statement}"),
            Line::Commit(number) => write!(f, "commit T{number}"),
            Line::Rollback(number) => write!(f, "rollback T{number}"),
        }
    }
}

impl fmt::Display for BadLine {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {}: {}", self.line, self.error)
    }
}

impl std::error::Error for BadLine {}
