//! CSV tokeniser (RFC 4180), with the variations that people type by hand.
//!
//! ```text
//! Smith,120          "Smith, John",120          "the ""great""",7
//! ```
//!
//! Every table import uses it: key lists ([`placement::key_import`](crate::placement::key_import)) and the app's decks
//! and backups. The caller chooses the separator and iterates over the cells.
//!
//! The usual libraries silently treat everything after an unclosed quote as one cell, up to the end of the file. Here
//! it is an error in that cell alone, so the following lines can still be parsed.

use std::fmt;

/// Separator and quoting rules of a CSV file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CsvDialect {
    /// ASCII separator. If it is `|`, a cell can contain an escaped `\|`, as in Markdown.
    pub separator: u8,
    /// Whether spaces are allowed around a quoted cell.
    pub is_spaced: bool,
}

/// A quoting error in a cell.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BadQuote {
    /// The cell begins with a quote that is not closed.
    Open,
    /// Text follows the closing quote.
    Followed,
}

impl fmt::Display for BadQuote {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            BadQuote::Open => "this quote is not closed; close it, or write a quote within quotes twice",
            BadQuote::Followed => "something follows its closing quote; write a quote within quotes twice",
        })
    }
}

impl std::error::Error for BadQuote {}

/// State of the CSV tokeniser before the next byte.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CsvState {
    /// At the start of a cell.
    Start,
    /// In an unquoted cell.
    Plain,
    /// After a backslash, which may escape a `|`.
    #[doc(alias = "Escaped")]
    Guarded,
    /// Within quotes.
    Quoted,
    /// After a quote that either closes the cell or is the first of a doubled quote.
    Closed,
    /// After a closing quote and a space.
    Ended,
}

impl CsvState {
    /// Returns the state after consuming `byte`.
    pub fn after(self, byte: u8, dialect: CsvDialect) -> CsvState {
        match (self, byte) {
            (CsvState::Quoted, b'"') => CsvState::Closed,
            (CsvState::Quoted, _) | (CsvState::Start | CsvState::Closed, b'"') => CsvState::Quoted,
            (CsvState::Guarded, _) => CsvState::Plain,
            (_, byte) if byte == dialect.separator => CsvState::Start,
            (CsvState::Start, b' ') if dialect.is_spaced => CsvState::Start,
            (CsvState::Closed | CsvState::Ended, b' ') if dialect.is_spaced => CsvState::Ended,
            (CsvState::Start | CsvState::Plain, b'\\') if dialect.separator == b'|' => CsvState::Guarded,
            _ => CsvState::Plain,
        }
    }
}

/// Returns the length in bytes of the first cell of `text`, which ends at a separator, a line break or the end.
///
/// # Errors
/// Fails if the cell's quotes are malformed.
pub fn cell_length(text: &[u8], dialect: CsvDialect) -> Result<usize, BadQuote> {
    let mut state = CsvState::Start;
    for (at, &byte) in text.iter().enumerate() {
        let is_open = matches!(state, CsvState::Quoted | CsvState::Guarded);
        if !is_open && (byte == dialect.separator || matches!(byte, b'\n' | b'\r')) {
            return Ok(at);
        }
        let next = state.after(byte, dialect);
        if next == CsvState::Plain && matches!(state, CsvState::Closed | CsvState::Ended) {
            return Err(BadQuote::Followed);
        }
        state = next;
    }
    if state == CsvState::Quoted { Err(BadQuote::Open) } else { Ok(text.len()) }
}

/// Appends the cell's content to `text`, removing the enclosing quotes and unescaping `""` and `\|`.
pub fn unquote(cell: &[u8], dialect: CsvDialect, text: &mut Vec<u8>) {
    let trimmed = if dialect.is_spaced { cell.trim_ascii() } else { cell };
    if trimmed.len() < 2 || !trimmed.starts_with(b"\"") {
        if dialect.separator != b'|' {
            return text.extend_from_slice(cell);
        }
        let is_escape = |at: usize| cell[at] == b'\\' && cell.get(at + 1) == Some(&b'|');
        return text.extend((0..cell.len()).filter(|at| !is_escape(*at)).map(|at| cell[at]));
    }
    let mut is_second = false;
    for &byte in &trimmed[1..trimmed.len() - 1] {
        is_second = byte == b'"' && !is_second;
        if !is_second {
            text.push(byte);
        }
    }
}

/// Iterator over the raw cells of a row. It ends after the first error.
pub struct Cells<'a> {
    /// `None` after the last cell.
    rest: Option<&'a [u8]>,
    dialect: CsvDialect,
}

impl<'a> Cells<'a> {
    pub fn new(row: &'a [u8], dialect: CsvDialect) -> Cells<'a> {
        Cells { rest: Some(row), dialect }
    }
}

impl<'a> Iterator for Cells<'a> {
    type Item = Result<&'a [u8], BadQuote>;

    fn next(&mut self) -> Option<Self::Item> {
        let rest = self.rest.take()?;
        let length = match cell_length(rest, self.dialect) {
            Ok(length) => length,
            Err(error) => return Some(Err(error)),
        };
        self.rest = rest.get(length + 1..);
        Some(Ok(&rest[..length]))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Asserts a row's parse, written as cells in brackets followed by any error.
    fn check(row: &str, separator: u8, is_spaced: bool, expect: &str) {
        let dialect = CsvDialect { separator, is_spaced };
        let rendered = Cells::new(row.as_bytes(), dialect).map(|cell| match cell {
            Err(bad) => format!("{bad:?}"),
            Ok(cell) => {
                let mut text = Vec::new();
                unquote(cell, dialect, &mut text);
                format!("[{}]", String::from_utf8_lossy(&text))
            }
        });
        assert_eq!(rendered.collect::<String>(), expect, "{row}");
    }

    #[test]
    fn cells_are_read_with_their_quotes() {
        for is_spaced in [false, true] {
            check("a,,b ", b',', is_spaced, "[a][][b ]");
            check("a,", b',', is_spaced, "[a][]");
            check("", b',', is_spaced, "[]");
            check("\"a, \"\"b\"\"\",c", b',', is_spaced, "[a, \"b\"][c]");
            check("\"a\nb\";5\" disk", b';', is_spaced, "[a\nb][5\" disk]");
            check("a,\"b", b',', is_spaced, "[a]Open");
            check("\"a\"b,c", b',', is_spaced, "Followed");
        }
        check("a, \"b, c\" ,d", b',', true, "[a][b, c][d]");
        check("a, \"b, c\" ,d", b',', false, "[a][ \"b][ c\" ][d]");
        check("\"a\" \"b\"", b',', true, "Followed");
    }

    #[test]
    fn an_escaped_pipe_is_part_of_the_cell() {
        check(r"a \| b|c\d|\", b'|', true, r"[a | b][c\d][\]");
        check(r"a \, b", b',', true, r"[a \][ b]");
    }
}
