//! Reads delimited text (comma, semicolon, tab or pipe) with [`faultline_model::csv`], tracking each cell's position,
//! and writes it with the `csv` crate.
//!
//! Blank rows are skipped. An unclosed quote loses only its own line: parsing resumes on the next.

use csv::{Terminator, WriterBuilder};
use faultline_model::csv::{BadQuote, CellReader, CsvDialect};
pub use faultline_model::csv::{Precedence, SEPARATORS, find_separator};

use super::{ImportBlocked, ImportError, Position, TEXT_MAX};

/// A row's cells, each with its position.
pub type Row = Vec<(String, Position)>;

/// An iterator over the non-blank rows of a text, or their errors.
pub struct Rows<'a> {
    rest: &'a str,
    /// The position at which `rest` starts.
    position: Position,
    cells: CellReader,
    separator: char,
    /// The number of characters after which a quoted cell is taken to lack its closing quote.
    cell_max: Option<usize>,
}

impl Iterator for Rows<'_> {
    type Item = Result<Row, ImportError>;

    fn next(&mut self) -> Option<Result<Row, ImportError>> {
        while !self.rest.is_empty() {
            let row = self.row();
            if !matches!(&row, Ok(row) if row.iter().all(|(text, _)| text.trim().is_empty())) {
                return Some(row);
            }
        }
        None
    }
}

impl<'a> Rows<'a> {
    pub fn new(text: &'a str, separator: char) -> Rows<'a> {
        let cells = CellReader::new(CsvDialect { separator: separator as u8, is_spaced: true });
        Rows { rest: text, position: Position { line: 1, column: 1 }, cells, separator, cell_max: Some(2 * TEXT_MAX) }
    }

    /// Allows cells of any length.
    pub fn with_long_cells(self) -> Rows<'a> {
        Rows { cell_max: None, ..self }
    }

    /// Skips ahead to a line.
    pub fn skip_to(mut self, line: usize) -> Rows<'a> {
        while self.position.line < line && !self.rest.is_empty() {
            self.end_line();
        }
        self
    }

    fn row(&mut self) -> Result<Row, ImportError> {
        let start = (self.rest, self.position);
        let mut row = Vec::new();
        loop {
            let position = self.position;
            match self.cell() {
                Ok(text) => row.push((text, position)),
                Err(error) => {
                    // Recover at the next line.
                    (self.rest, self.position) = start;
                    self.end_line();
                    return Err(ImportError { position, message: error.to_string() });
                }
            }
            if !self.rest.starts_with(self.separator) {
                break;
            }
            self.advance(1);
        }
        self.end_line();
        Ok(row)
    }

    fn cell(&mut self) -> Result<String, BadQuote> {
        let is_quoted = self.rest.trim_start_matches([' ', '\t']).starts_with('"');
        let limit = if is_quoted { self.cell_max.and_then(|max| self.rest.char_indices().nth(max)) } else { None };
        let within = &self.rest[..limit.map_or(self.rest.len(), |(at, _)| at)];

        let (text, length) = match self.cells.read(within.as_bytes()) {
            Ok((text, length)) => (String::from_utf8_lossy(text).into_owned(), length),
            // Cells pasted from a spreadsheet do not escape their quotes.
            Err(_) if self.separator == '\t' => {
                let length = self.rest.find(['\t', '\n']).unwrap_or(self.rest.len());
                (self.rest[..length].to_owned(), length)
            }
            Err(error) => return Err(error),
        };
        self.advance(length);
        Ok(text)
    }

    fn end_line(&mut self) {
        let end = self.rest.find('\n').map_or(self.rest.len(), |at| at + 1);
        self.advance(end);
    }

    /// Consumes a number of bytes and updates the position.
    fn advance(&mut self, bytes: usize) {
        let (consumed, rest) = self.rest.split_at(bytes);
        match consumed.rsplit_once('\n') {
            None => self.position.column += consumed.chars().count(),
            Some((_, last)) => {
                self.position.line += consumed.matches('\n').count();
                self.position.column = last.chars().count() + 1;
            }
        }
        self.rest = rest;
    }
}

/// The byte order mark, which makes Excel read a file as UTF-8.
pub const BOM: char = '\u{feff}';

/// Characters after which a spreadsheet may start a new cell inside a quoted one. Where the list separator is the
/// semicolon, it does not recognise a quote that follows a comma.
const CELL_BREAKS: [char; 2] = [';', '\n'];

/// Returns whether a spreadsheet could run the cell as a formula, ignoring leading apostrophes and quotes.
fn is_formula(cell: &str) -> bool {
    cell.trim_start_matches(['\'', '"']).starts_with(['=', '+', '-', '@', '\t', '\r'])
}

/// Inserts apostrophes where needed to prevent CSV formula injection, whether commas or semicolons separate the cells.
pub fn escape_formula(cell: String) -> String {
    cell.split_inclusive(CELL_BREAKS).flat_map(|part| [if is_formula(part) { "'" } else { "" }, part]).collect()
}

/// Writes a table with this separator and line ending. Its rows may differ in length.
pub fn write_rows(rows: impl IntoIterator<Item = Vec<String>>, separator: u8, terminator: Terminator) -> String {
    let mut bytes = Vec::new();
    let mut writer =
        WriterBuilder::new().delimiter(separator).terminator(terminator).flexible(true).from_writer(&mut bytes);
    for row in rows {
        writer.write_record(row).expect("writing to memory cannot fail");
    }
    drop(writer);
    String::from_utf8(bytes).expect("the cells are UTF-8")
}

/// Writes a CSV file for spreadsheets, with a byte order mark and with formulas escaped.
pub fn write_spreadsheet(rows: impl IntoIterator<Item = Vec<String>>) -> String {
    let escaped = rows.into_iter().map(|row| row.into_iter().map(escape_formula).collect());
    format!("{BOM}{}", write_rows(escaped, b',', Terminator::CRLF))
}

/// Reverses [`escape_formula`].
pub fn unescape_formula(cell: String) -> String {
    let parts = cell.split_inclusive(CELL_BREAKS);
    parts.map(|part| part.strip_prefix('\'').filter(|text| is_formula(text)).unwrap_or(part)).collect()
}

/// Restores the original format of a backup that a spreadsheet has re-saved.
///
/// # Errors
/// Fails if the spreadsheet has rounded the timestamps.
pub fn normalise_backup(text: String) -> Result<String, ImportBlocked> {
    let lines = find_separator(Precedence::CommaFirst, |separator| {
        let rows = Rows::new(&text, separator).map(backup_cells);
        let mut rows: Vec<_> = rows.skip_while(|row| row[0] != "faultline-progress" || row.len() < 2).collect();

        // Some spreadsheets write no last line break, but they pad every row to the same length.
        let n_columns = rows.first()?.len();
        let is_last_row_whole = n_columns > 2 && rows.last()?.len() >= n_columns;
        let cut_line = if is_last_row_whole { "" } else { split_cut_line(&text).1 };
        if !cut_line.is_empty() {
            rows.pop();
        }
        Some(backup_lines(rows.into_iter()).map(|lines| lines + cut_line))
    });
    lines.unwrap_or(Ok(text))
}

/// Splits a backup into its whole lines and a last line that lacks its line break, because the file is cut off there.
/// [`normalise_backup`] leaves such a line as it is.
pub fn split_cut_line(text: &str) -> (&str, &str) {
    match text.rsplit_once('\n') {
        Some((_, last)) if !last.trim().is_empty() => text.split_at(text.len() - last.len()),
        _ => (text, ""),
    }
}

fn backup_cells(row: Result<Row, ImportError>) -> Vec<String> {
    // Keep a line with an unclosed quote as a corrupt line.
    let Ok(row) = row else { return vec!["?".to_owned()] };
    row.iter().map(|(cell, _)| cell.trim().trim_end_matches(".0").to_ascii_lowercase()).collect()
}

/// Writes a backup's rows with commas, and with the columns of its reviews in their original order.
fn backup_lines(rows: impl Iterator<Item = Vec<String>>) -> Result<String, ImportBlocked> {
    let mut lines = String::new();
    // Where the file has each of the format's columns. Empty above the header row.
    let mut columns: Vec<Option<usize>> = Vec::new();

    for row in rows {
        if row.iter().any(|cell| cell.contains("e+")) {
            return Err(ImportBlocked::Invalid(ROUNDED_ERROR));
        }

        let place_of = |name: &str| row.iter().position(|cell| cell == name);
        if place_of("card").is_some() {
            let names = if place_of("correct").is_some() { &BACKUP_V1_COLUMNS[..] } else { &BACKUP_COLUMNS };
            columns = names.iter().map(|name| place_of(name)).collect();
            lines += &names.join(",");
        } else if columns.is_empty() && !["faultline-progress", "settings"].contains(&row[0].as_str()) {
            continue;
        } else if columns.is_empty() || row[0].starts_with("faultline-progress-") {
            // These lines are not reviews, and spreadsheets pad them to the longest row.
            let n_cells = row.iter().rposition(|cell| !cell.is_empty()).map_or(0, |last| last + 1);
            lines += &row[..n_cells].join(",");
        } else {
            let cells = columns.iter().map(|at| at.and_then(|at| row.get(at)).map_or("", String::as_str));
            lines += &cells.collect::<Vec<_>>().join(",");
        }
        lines.push('\n');
    }
    Ok(lines)
}

/// The columns of the current backup format and of version 1.
const BACKUP_COLUMNS: [&str; 6] = ["card", "at", "rating", "how", "misconception", "zone"];
const BACKUP_V1_COLUMNS: [&str; 4] = ["card", "at", "correct", "misconception"];
const ROUNDED_ERROR: &str = "A spreadsheet has rounded the times in this file (1.76E+12), so the answers have lost their days. \
                       Import the file as it was saved here.";
