//! Finds the header and the rows of operations in a CSV file, among what spreadsheets add around them.

use faultline_model::analysis::consistency::ParseError;

use super::columns::is_known;
use super::recording::Recording;
use super::rows::{Row, Table};
use super::{Datum, error, keyword, parse_kind};
use crate::file_import::delimited::{self, Precedence, Rows, find_separator};

/// The number of rows that are searched for the header, which may follow a title.
const HEADER_ROWS_MAX: usize = 20;

/// Reads a CSV file, or returns `None` if the text has no header with at least three known columns.
pub fn read(text: &str) -> Option<Result<Recording, ParseError>> {
    find_separator(Precedence::CommaFirst, |separator| {
        let mut rows = Rows::new(text, separator);
        let is_header = |row: &delimited::Row| row.iter().filter(|(name, _)| is_known(name)).count() >= 3;
        let header = rows.by_ref().take(HEADER_ROWS_MAX).flatten().find(is_header)?;
        Some(read_rows(&header, rows, separator))
    })
}

fn texts(row: &delimited::Row) -> Vec<String> {
    row.iter().map(|(cell, _)| cell.trim().to_owned()).collect()
}

fn read_rows(header: &delimited::Row, rows: Rows, separator: char) -> Result<Recording, ParseError> {
    let names = texts(header);
    let header_line = header[0].1.line as u32;
    let mut table = Table { names, header_line, separator: Some(separator), rows: Vec::new() };
    let mut skipped = Vec::new();
    for row in rows {
        let row = row.map_err(|cause| error(cause.position.line as u32, cause.message))?;
        let line = row[0].1.line as u32;
        let mut cells = texts(&row);
        if cells.iter().skip(header.len()).any(|cell| !cell.is_empty()) {
            return Err(error(
                line,
                format!("this row has more cells than the header; put any `{separator}` in quotes"),
            ));
        }
        cells.resize(header.len(), String::new());
        match what_else(&cells, &table) {
            Some(what) => skipped.push(format!("line {line} ({what})")),
            None => table.rows.push(Row { line, cells: cells.into_iter().map(Datum::Atom).enumerate().collect() }),
        }
    }
    let mut recording = table.finish("CSV")?;
    recording.note_unused("Rows", skipped);
    Ok(recording)
}

/// Says what a row is, if it is not an operation.
fn what_else(cells: &[String], table: &Table) -> Option<&'static str> {
    let is_total = |cell: &String| {
        ["total", "sum", "subtotal", "grand total"].contains(&keyword(cell).trim_end_matches([':', 's']))
    };
    if cells.iter().any(|cell| parse_kind(cell).is_ok()) {
        None
    } else if cells == table.names {
        Some("the header again")
    } else if cells.iter().any(is_total) {
        Some("totals")
    } else {
        let has_digit = cells.iter().any(|cell| cell.contains(char::is_numeric));
        (table.rows.is_empty() && !has_digit).then_some("part of the header")
    }
}
