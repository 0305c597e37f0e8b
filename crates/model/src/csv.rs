//! Reads CSV cell by cell with `csv-core`, the parser of the `csv` crate, and finds a table's separator.
//!
//! ```text
//! Smith,120          "Smith, John",120          "the ""great""",7
//! ```
//!
//! Every table import uses it: key lists ([`placement::key_import`](crate::partitioning::placement::key_import)) and the app's decks,
//! backups and histories.
//!
//! The library accepts any input, and takes everything after an unclosed quote for one cell. Reading single cells shows
//! where each starts and ends, so a malformed one gets an error, and the caller can go on with the next line.

use std::fmt;

use csv_core::{ReadFieldResult, ReaderBuilder};

/// The separators that a table may have. The later ones are rare in ordinary text.
pub const SEPARATORS: [char; 4] = [',', ';', '\t', '|'];

/// The order in which [`find_separator`] tries the separators.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Precedence {
    /// For a table that is recognised by its content, such as a header.
    CommaFirst,
    /// For columns of free text, in which commas are common.
    CommaLast,
}

/// Finds the separator with which `read` recognises its table, and returns what it has read.
pub fn find_separator<T>(precedence: Precedence, read: impl FnMut(char) -> Option<T>) -> Option<T> {
    let mut separators = SEPARATORS;
    if precedence == Precedence::CommaLast {
        separators.reverse();
    }
    separators.into_iter().find_map(read)
}

/// Separator and quoting rules of a CSV file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CsvDialect {
    /// ASCII separator. If it is `|`, a cell can contain an escaped `\|`, as in Markdown.
    pub separator: u8,
    /// Whether spaces and tabs are allowed around a quoted cell.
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

/// A parser for single cells.
#[derive(Debug)]
pub struct CellReader {
    parser: csv_core::Reader,
    dialect: CsvDialect,
    /// The content of the last cell.
    text: Vec<u8>,
}

impl CellReader {
    pub fn new(dialect: CsvDialect) -> CellReader {
        CellReader { parser: ReaderBuilder::new().delimiter(dialect.separator).build(), dialect, text: Vec::new() }
    }

    /// Reads the first cell of `input`, which ends at a separator, a line break or the end. Returns its content, and
    /// its length in `input`.
    ///
    /// # Errors
    /// Fails if the cell's quotes are malformed.
    pub fn read(&mut self, input: &[u8]) -> Result<(&[u8], usize), BadQuote> {
        self.text.clear();
        let n_spaces = self.count_padding(input.iter());
        let length = if input.get(n_spaces) == Some(&b'"') {
            n_spaces + self.read_quoted(&input[n_spaces..])?
        } else {
            self.read_unquoted(input)?
        };
        Ok((&self.text, length))
    }

    /// Passes the content of each cell of `row` to `on_cell`.
    ///
    /// # Errors
    /// Stops at the first cell whose quotes are malformed.
    pub fn read_row(&mut self, row: &[u8], mut on_cell: impl FnMut(&[u8])) -> Result<(), BadQuote> {
        let mut start = 0;
        while start <= row.len() {
            let (text, length) = self.read(&row[start..])?;
            on_cell(text);
            start += length + 1;
        }
        Ok(())
    }

    /// Returns whether `row` ends within quotes, so that a line break does not end it.
    pub fn is_open(&mut self, row: &[u8]) -> bool {
        let mut start = 0;
        while start < row.len() {
            self.text.clear();
            let Ok(length) = self.parse_after(self.dialect.separator, &row[start..]) else { return true };
            start += length + 1;
        }
        false
    }

    fn read_quoted(&mut self, input: &[u8]) -> Result<usize, BadQuote> {
        let length = self.parse_after(self.dialect.separator, input)?;
        let n_spaces = self.count_padding(input[..length].iter().rev());
        let cell = &input[..length - n_spaces];
        self.text.truncate(self.text.len() - n_spaces);

        // A well-formed cell is its content in quotes, with each quote in it doubled.
        let n_quotes = self.text.iter().filter(|byte| **byte == b'"').count();
        let is_well_formed = cell.ends_with(b"\"") && cell.len() == self.text.len() + n_quotes + 2;
        if is_well_formed { Ok(length) } else { Err(BadQuote::Followed) }
    }

    fn read_unquoted(&mut self, input: &[u8]) -> Result<usize, BadQuote> {
        let mut length = self.parse_after(self.dialect.separator, input)?;
        while input.get(length) == Some(&b'|') && ends_with_escape(&self.text) {
            self.text.pop();
            self.text.push(b'|');
            length += 1 + self.parse_after(b'\\', &input[length + 1..])?;
        }
        Ok(length)
    }

    /// Parses `input` up to the end of a cell, appends the content to `self.text`, and returns the length. `before` is
    /// the byte that the parser gets first: at the start of a file, it would skip blank lines.
    fn parse_after(&mut self, before: u8, input: &[u8]) -> Result<usize, BadQuote> {
        let mut buffer = [0; 64];
        self.parser.reset();
        self.parser.read_field(&[before], &mut buffer);

        let mut length = 0;
        while length < input.len() {
            let (result, n_read, n_written) = self.parser.read_field(&input[length..], &mut buffer);
            self.text.extend_from_slice(&buffer[..n_written]);
            length += n_read;
            if matches!(result, ReadFieldResult::Field { .. }) {
                // The separator or line break is not part of the cell.
                return Ok(length - 1);
            }
        }

        // A line break ends the cell, unless it is within quotes.
        match self.parser.read_field(b"\n", &mut buffer).0 {
            ReadFieldResult::Field { .. } => Ok(length),
            _ => Err(BadQuote::Open),
        }
    }

    /// Counts the leading spaces and tabs, if the dialect allows them around quotes.
    fn count_padding<'a>(&self, bytes: impl Iterator<Item = &'a u8>) -> usize {
        let is_padding = |byte: &&u8| matches!(byte, b' ' | b'\t') && **byte != self.dialect.separator;
        if self.dialect.is_spaced { bytes.take_while(is_padding).count() } else { 0 }
    }
}

/// Returns whether the text ends with a backslash that is not escaped itself.
fn ends_with_escape(text: &[u8]) -> bool {
    text.iter().rev().take_while(|byte| **byte == b'\\').count() % 2 == 1
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Asserts a row's parse, written as cells in brackets followed by any error.
    fn check(row: &str, separator: u8, is_spaced: bool, expect: &str) {
        let mut rendered = String::new();
        let result = CellReader::new(CsvDialect { separator, is_spaced })
            .read_row(row.as_bytes(), |text| rendered += &format!("[{}]", String::from_utf8_lossy(text)));
        if let Err(bad) = result {
            rendered += &format!("{bad:?}");
        }
        assert_eq!(rendered, expect, "{row}");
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
            check("\"a\"b\"", b',', is_spaced, "Followed");
            check("\"a\"\"", b',', is_spaced, "Open");
        }
        check("a, \"b, c\" ,d", b',', true, "[a][b, c][d]");
        check("a,\t\"b\"", b',', true, "[a][b]");
        check("a\t\t\"b\"", b'\t', true, "[a][][b]");
        check("a, \"b, c\" ,d", b',', false, "[a][ \"b][ c\" ][d]");
        check("\"a\" \"b\"", b',', true, "Followed");
    }

    #[test]
    fn a_long_cell_is_read_whole() {
        let text = "ab, ".repeat(100);
        check(&format!("\"{text}\",c"), b',', true, &format!("[{text}][c]"));
    }

    #[test]
    fn the_first_separator_that_fits_is_found() {
        let find = |precedence| find_separator(precedence, |separator| "a, b\tc".split_once(separator));
        assert_eq!(find(Precedence::CommaFirst), Some(("a", " b\tc")));
        assert_eq!(find(Precedence::CommaLast), Some(("a, b", "c")));
    }

    #[test]
    fn an_escaped_pipe_is_part_of_the_cell() {
        check(r"a \| b|c\d|\", b'|', true, r"[a | b][c\d][\]");
        check(r"a \, b", b',', true, r"[a \][ b]");
    }
}
