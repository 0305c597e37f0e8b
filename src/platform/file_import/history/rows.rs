//! Tables with one row per operation, from CSV or JSON lines.

use faultline_model::consistency::{Completion, History, OPS_MAX, Op, OpKind, ParseError, Record, Time};

use super::{ImportedHistory, NIL, client_name, error, parse_kind};
use crate::platform::file_import::delimited::{Row, Rows, SEPARATORS};
use crate::platform::query::truncate;

/// Each column's name, followed by its other spellings.
pub const COLUMNS: [&[&str]; 8] = [
    &["client", "process"],
    &["op", "operation"],
    &["value"],
    &["start", "invoke"],
    &["end", "complete"],
    &["key"],
    &["expected"],
    &["outcome", "status", "result"],
];
/// How many of the first [`COLUMNS`] a header must have.
const N_REQUIRED: usize = 5;
/// The number of rows that are searched for the header, which may follow a title.
const HEADER_ROWS_MAX: usize = 10;

/// A row's cell in each of the [`COLUMNS`] that the table has.
type Cells = [Option<String>; COLUMNS.len()];

/// Returns the index in [`COLUMNS`] of a name, which may be followed by a unit in brackets.
pub fn column_of(name: &str) -> Option<usize> {
    let name = name.split(['(', '[']).next().unwrap_or_default().trim();
    COLUMNS.iter().position(|names| names.iter().any(|known| known.eq_ignore_ascii_case(name)))
}

#[derive(Default)]
pub struct Table {
    records: Vec<Record>,
    n_left_out: usize,
    /// The separator of a CSV file.
    separator: Option<char>,
}

/// Reads a CSV file, or returns `None` if the text has no header with at least three known columns.
pub fn read_csv(text: &str) -> Option<Result<ImportedHistory, ParseError>> {
    SEPARATORS.into_iter().find_map(|separator| {
        let mut rows = Rows::new(text, separator);
        let is_header = |row: &Row| row.iter().filter(|(name, _)| column_of(name).is_some()).count() >= 3;
        let header = rows.by_ref().take(HEADER_ROWS_MAX).flatten().find(is_header)?;
        Some(read_rows(&header, rows, separator))
    })
}

fn read_rows(header: &Row, rows: Rows, separator: char) -> Result<ImportedHistory, ParseError> {
    let mut places = [None; COLUMNS.len()];
    for (place, (name, position)) in header.iter().enumerate() {
        if let Some(column) = column_of(name).filter(|column| places[*column].replace(place).is_some()) {
            return Err(error(position.line as u32, format!("two columns mean `{}`; rename one", COLUMNS[column][0])));
        }
    }
    if let Some(missing) = places[..N_REQUIRED].iter().position(Option::is_none) {
        return Err(error(header[0].1.line as u32, format!("the header needs a column `{}`", COLUMNS[missing][0])));
    }
    let mut table = Table { separator: Some(separator), ..Table::default() };
    for row in rows {
        let row = row.map_err(|cause| error(cause.position.line as u32, cause.message))?;
        let line = row[0].1.line as u32;
        if row.iter().skip(header.len()).any(|(cell, _)| !cell.trim().is_empty()) {
            return Err(error(
                line,
                format!("this row has more cells than the header; put any `{separator}` in quotes"),
            ));
        }
        let cell = |place: usize| row.get(place).map_or_else(String::new, |(cell, _)| cell.trim().to_owned());
        table.add(line, places.map(|place| place.map(cell)))?;
    }
    table.finish("CSV")
}

impl Table {
    pub fn add(&mut self, line: u32, cells: Cells) -> Result<(), ParseError> {
        match self.record(line, cells).map_err(|message| error(line, message))? {
            Some(_) if self.records.len() == OPS_MAX => return Err(ParseError::too_long(line)),
            Some(record) => self.records.push(record),
            None => self.n_left_out += 1,
        }
        Ok(())
    }

    /// Returns `None` for an operation that had no effect and returned nothing.
    fn record(&self, line: u32, cells: Cells) -> Result<Option<Record>, String> {
        let [client, kind, value, start, end, key, expected, outcome] = cells;
        let client =
            client.filter(|name| !name.is_empty()).ok_or("the `client` is missing; give it a name or a number")?;
        let kind = parse_kind(&kind.ok_or("the `op` is missing; use `read`, `write` or `cas`")?)?;
        let start = self.time("start", &start.unwrap_or_default())?;
        let end = end.filter(|end| !is_nil(end)).map(|end| self.time("end", &end)).transpose()?;
        let completion = match (outcome.unwrap_or_default().to_ascii_lowercase().as_str(), end) {
            (_, Some(end)) if end < start => {
                return Err("the operation ends before it starts; correct its times".into());
            }
            ("timeout" | "timed out" | "info" | "unknown", _) | ("", None) => Completion::TimedOut,
            ("ok" | "", Some(_)) => Completion::Ok,
            ("failed" | "fail", Some(_)) => Completion::Failed,
            ("ok" | "failed" | "fail", None) => return Err("the `end` is missing; only a timeout may have none".into()),
            (other, _) => {
                return Err(format!("`{}` is not an outcome; use `ok`, `failed` or `timeout`", truncate(other)));
            }
        };
        if (kind == OpKind::Read && completion != Completion::Ok)
            || (kind, completion) == (OpKind::Write, Completion::Failed)
        {
            return Ok(None);
        }
        let value = canonical(value.ok_or("the `value` is missing; write `null` for nil")?);
        let expected = match kind {
            OpKind::Cas => canonical(expected.ok_or("a `cas` needs the value that it compares with, as `expected`")?),
            _ => String::new(),
        };
        let key = key.filter(|key| !key.is_empty()).unwrap_or_else(|| "x".to_owned());
        let op = Op { kind, key, value, expected, completion, line, ..Op::default() };
        Ok(Some(Record { client: client_name(&client), op, start, end: end.unwrap_or(start) }))
    }

    fn time(&self, column: &str, text: &str) -> Result<Time, String> {
        if self.separator.is_some() && text.contains("E+") {
            return Err(format!(
                "a spreadsheet has rounded the `{column}` to `{}`; use the original file",
                truncate(text)
            ));
        }
        // Spreadsheets that separate cells with semicolons write decimal commas.
        let number = if self.separator == Some(';') { text.replace(',', ".") } else { text.to_owned() };
        Time::parse(number.trim()).ok_or_else(|| {
            format!("the `{column}` is `{}`; write a plain number such as 1200.5, in any one unit", truncate(text))
        })
    }

    pub fn finish(mut self, format: &'static str) -> Result<ImportedHistory, ParseError> {
        self.records.sort_by_key(|record| (record.start, record.end));
        Ok(ImportedHistory {
            history: History::from_records(&[], &self.records, NIL)?,
            format,
            n_left_out: self.n_left_out,
        })
    }
}

fn is_nil(text: &str) -> bool {
    ["", NIL, "null"].iter().any(|nil| text.eq_ignore_ascii_case(nil))
}

/// Spells nil in one way, and drops the `.0` that tools add to the numbers of a column with empty cells.
fn canonical(value: String) -> String {
    match value.strip_suffix(".0").filter(|whole| whole.parse::<i64>().is_ok()) {
        Some(whole) => whole.to_owned(),
        None if is_nil(&value) => NIL.to_owned(),
        None => value,
    }
}
