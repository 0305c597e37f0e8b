//! Layout detection for key lists: separator, header line and key column.
//!
//! A list in the format that the placement lab documents goes straight to the lab's parser. For any other table, the
//! user sees a preview of each column and picks the one with the keys.

use faultline_model::partitioning::placement::key_import::{Format, Layout, NUMBERS};

use super::delimited::{Precedence, Row, Rows, find_separator};
use super::{Ambiguity, ImportBlocked, ImportOptions, encoding};
use crate::query::truncate;

/// The number of rows inspected.
const SAMPLE_ROWS: usize = 12;
/// The maximum number of columns offered.
const COLUMNS_MAX: usize = 8;

/// The number of cells shown of each.
const PREVIEW_ROWS: usize = 4;

/// The row layout and the number of lines to skip, or `None` if the lab's parser can detect them itself.
pub type KeyListLayout = Option<(Layout, u32)>;

/// Detects a key list's layout from its first lines.
///
/// # Errors
/// Fails if the user has to choose the column with the keys.
pub fn detect_layout(start: &str, options: ImportOptions) -> Result<KeyListLayout, ImportBlocked> {
    let text = encoding::normalise_line_endings(start);
    let text = encoding::code_block(&text).unwrap_or(text);
    find_separator(Precedence::CommaFirst, |separator| table_layout(&text, separator, options)).unwrap_or(Ok(None))
}

/// Returns `None` if the text is no table with this separator.
fn table_layout(text: &str, separator: char, options: ImportOptions) -> Option<Result<KeyListLayout, ImportBlocked>> {
    let rows = Rows::new(text, separator).flatten().filter(|row| !row[0].0.starts_with("sep="));
    let rows: Vec<Row> = rows.take(SAMPLE_ROWS).collect();
    // The lab's parser does not detect pipes as separators, and assumes that the table starts on the first line.
    let needs_layout = |line: u32| line > 1 || separator == '|';

    if let Some(header) = rows.iter().find(|row| is_header(row, separator)) {
        let line = line_of(header);
        return Some(Ok(needs_layout(line).then(|| (layout_of(header, separator), line))));
    }

    let table = from_table_start(&rows)?;
    let layout = layout_of(&table[0], separator);
    if layout.format != Format::Table {
        return Some(choose_column(table, separator, options).map(Some));
    }
    let line = line_of(&table[0]);
    Some(Ok(needs_layout(line).then_some((layout, line - 1))))
}

fn line_of(row: &Row) -> u32 {
    row[0].1.line as u32
}

/// Returns the layout that the lab's parser would detect from this row.
fn layout_of(row: &Row, separator: char) -> Layout {
    let names: Vec<&str> = row.iter().map(|(name, _)| name.trim()).collect();
    Layout { separator: separator as u8, ..Layout::detect(names.join(",").as_bytes()) }
}

fn is_header(row: &Row, separator: char) -> bool {
    // After the first line, a single word is a key rather than a header.
    (row.len() > 1 || line_of(row) == 1) && layout_of(row, separator).format == Format::TableWithHeader
}

/// Skips to the first of several rows that have the same number of cells, and more than one.
fn from_table_start(rows: &[Row]) -> Option<&[Row]> {
    let n_alike = if rows.len() > 3 { 3 } else { rows.len().clamp(1, 2) };
    let is_table = |rows: &[Row]| rows[0].len() > 1 && rows.iter().all(|row| row.len() == rows[0].len());
    let start = rows.windows(n_alike).position(is_table)?;
    Some(&rows[start..])
}

/// Returns the layout for the column that the user chose, or asks for one.
fn choose_column(rows: &[Row], separator: char, options: ImportOptions) -> Result<(Layout, u32), ImportBlocked> {
    let n_fields = rows[0].len();
    let has_header = !(0..n_fields).any(|column| is_number(cell(rows, 0, column)));
    let Some(key) = options.selection else {
        return Err(ImportBlocked::Ambiguous(column_prompt(rows, has_header)));
    };
    if key >= n_fields {
        return Ok((Layout::LINES, 0));
    }

    let layout = Layout { format: Format::Table, separator: separator as u8, n_fields, key, numbers: [None; 3] };
    let line = line_of(&rows[0]);
    if !has_header {
        return Ok((layout, line - 1));
    }

    let numbers = NUMBERS.map(|name| number_column(rows, name, key));
    Ok((Layout { format: Format::TableWithHeader, numbers, ..layout }, line))
}

/// Asks which column has the keys. The selection after the last column stands for whole lines.
fn column_prompt(rows: &[Row], has_header: bool) -> Ambiguity {
    let n_fields = rows[0].len();
    let selecting = |column: usize| ImportOptions { selection: Some(column) };

    let mut candidates = Vec::new();
    for column in 0..n_fields.min(COLUMNS_MAX) {
        let cells: Vec<&str> = (0..rows.len().min(PREVIEW_ROWS)).map(|row| cell(rows, row, column)).collect();
        let preview = cells.join(", ");
        let preview = if has_header { preview.replacen(", ", ": ", 1) } else { preview };
        candidates.push((truncate(&preview), selecting(column)));
    }
    candidates.push(("Each whole line".to_owned(), selecting(n_fields)));
    Ambiguity { question: "Where are the keys?", candidates }
}

/// Finds a column of numbers whose header contains `name`, other than the column `key`.
fn number_column(rows: &[Row], name: &str, key: usize) -> Option<usize> {
    let singular = name.trim_end_matches('s');
    (0..rows[0].len()).find(|&column| {
        column != key
            && cell(rows, 0, column).to_ascii_lowercase().contains(singular)
            && is_number(cell(rows, 1, column))
    })
}

fn cell(rows: &[Row], row: usize, column: usize) -> &str {
    rows.get(row).and_then(|row| row.get(column)).map_or("", |(text, _)| text.trim())
}

fn is_number(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

#[cfg(test)]
mod tests {
    use faultline_model::partitioning::placement::key_import::Reader;

    use super::*;

    /// Checks the imported keys with their read counts, or the candidates offered.
    fn check(bytes: &[u8], selection: Option<usize>, expect: &str) {
        let text = encoding::decode(bytes).expect("the list is text");
        let actual = match detect_layout(&text, ImportOptions { selection }) {
            Err(ImportBlocked::Invalid(message)) => message.to_owned(),
            Err(ImportBlocked::Ambiguous(ambiguity)) => {
                ambiguity.candidates.iter().map(|(label, _)| label.as_str()).collect::<Vec<_>>().join(" | ")
            }
            Ok(layout) => {
                let mut reader = Reader::new(bytes.len());
                if let Some((layout, n_skipped)) = layout {
                    reader = reader.with_layout(layout, n_skipped);
                }
                reader.feed(text.as_bytes());
                let imported = reader.finish();
                let reads =
                    |at: usize| imported.reads.as_ref().map_or(String::new(), |reads| format!("={}", reads[at]));
                let keys = imported.keys.iter().enumerate();
                keys.map(|(at, key)| String::from_utf8_lossy(key).into_owned() + &reads(at))
                    .collect::<Vec<_>>()
                    .join(" ")
            }
        };
        assert_eq!(actual, expect, "{}", String::from_utf8_lossy(bytes));
    }

    #[test]
    fn the_documented_format_needs_no_question() {
        check(b"ann\nbob\n", None, "ann bob");
        check(b"key,reads\nann,3\n", None, "ann=3");
        check(b"ann,3\nbob,4\n", None, "ann=3 bob=4");
        check(b"Users of May\n\nkey;reads\nann;3\n", None, "ann=3");
        check(b"key|reads\nann|3\n", None, "ann=3");
        check(b"Users of May\nann,3\nbob,4\n", None, "ann=3 bob=4");
        check(b"sep=;\nann;3\nbob;4\n", None, "ann=3 bob=4");
        check(b"a\nb, and more\nc", None, "a b, and more c");
    }

    #[test]
    fn other_tables_ask_for_the_key_column() {
        let export = b"id,user_name,reads_per_day\n1,ann,30\n2,bob,4\n3,cy,1\n";
        check(export, None, "id: 1, 2, 3 | user_name: ann, bob, cy | reads_per_day: 30, 4, 1 | Each whole line");
        check(export, Some(1), "ann=30 bob=4 cy=1");
        check(b"Kunden\nNr;Name;Ort\n1;Ann;Ulm\n2;Bob;Bonn\n", Some(1), "Ann Bob");
        check(b"Smith, John\nDoe, Jane\n", Some(2), "Smith, John Doe, Jane");
    }

    #[test]
    fn a_byte_order_mark_is_no_part_of_the_first_key() {
        check(b"\xff\xfea\0n\0n\0\n\0b\0", None, "ann b");
        check(b"\xef\xbb\xbfkey|reads\rann|3\r", None, "ann=3");
    }
}
