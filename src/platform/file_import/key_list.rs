//! Format detection for key lists: encoding, separator, header line and key column.
//!
//! A list in the format that the placement lab documents goes straight to the lab's parser. For any other table, the
//! user sees a preview of each column and picks the one with the keys.

use faultline_model::placement::key_import::{Format, Layout, NUMBERS};

use super::delimited::{Row, Rows, SEPARATORS};
use super::encoding;
use super::{Ambiguity, ImportBlocked, ImportOptions};
use crate::platform::query::truncate;

/// The number of rows inspected.
const SAMPLE_ROWS: usize = 12;
/// The maximum number of columns offered.
const COLUMNS_MAX: usize = 8;

/// The detected format of a key list.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct KeyListFormat {
    pub encoding: &'static str,
    /// The row layout and the number of lines to skip, if the lab's parser cannot detect them itself.
    pub layout: Option<(Layout, u32)>,
}

/// Detects a key list's format from its first bytes.
///
/// # Errors
/// Fails if the file is binary or ambiguous.
pub fn detect_format(prefix: &[u8], options: ImportOptions) -> Result<KeyListFormat, ImportBlocked> {
    let label = encoding::detect_encoding(prefix, options)?;
    let text = encoding::decode(prefix, ImportOptions { encoding: Some(label), selection: None })?;
    Ok(KeyListFormat { encoding: label, layout: layout(&text, ImportOptions { encoding: Some(label), ..options })? })
}

fn layout(text: &str, options: ImportOptions) -> Result<Option<(Layout, u32)>, ImportBlocked> {
    for separator in SEPARATORS {
        let is_row = |row: &Row| !row[0].0.starts_with("sep=");
        let rows: Vec<Row> = Rows::new(text, separator).flatten().filter(is_row).take(SAMPLE_ROWS).collect();
        let layout_of = |row: &Row| {
            let names: Vec<&str> = row.iter().map(|(name, _)| name.trim()).collect();
            Layout { comma: separator as u8, ..Layout::detect(names.join(",").as_bytes()) }
        };
        // The lab's parser does not detect pipes as separators, and assumes that the table starts on the first line.
        let needs_layout = |line: u32| line > 1 || separator == '|';
        // After the first line, a single word is a key rather than a header.
        let is_header =
            |row: &&Row| (row.len() > 1 || row[0].1.line == 1) && layout_of(row).format == Format::TableWithHeader;
        if let Some(names) = rows.iter().find(is_header) {
            let line = names[0].1.line as u32;
            return Ok(needs_layout(line).then(|| (layout_of(names), line)));
        }
        let is_table = |rows: &[Row]| rows[0].len() > 1 && rows.iter().all(|row| row.len() == rows[0].len());
        let n_alike = if rows.len() > 3 { 3 } else { rows.len().clamp(1, 2) };
        let Some(start) = rows.windows(n_alike).position(is_table) else { continue };
        let rows = &rows[start..];
        let line = rows[0][0].1.line as u32;
        if layout_of(&rows[0]).format == Format::Table {
            return Ok(needs_layout(line).then(|| (layout_of(&rows[0]), line - 1)));
        }
        return choose_column(rows, separator, options);
    }
    Ok(None)
}

/// Returns the layout for the column that the user chose, or asks for one.
fn choose_column(
    rows: &[Row],
    separator: char,
    options: ImportOptions,
) -> Result<Option<(Layout, u32)>, ImportBlocked> {
    let is_number = |text: &str| !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
    let cell =
        |row: usize, column: usize| rows.get(row).and_then(|row| row.get(column)).map_or("", |(text, _)| text.trim());
    let n_fields = rows[0].len();
    let has_header = !(0..n_fields).any(|column| is_number(cell(0, column)));
    let Some(key) = options.selection else {
        let sample = |column: usize| {
            let cells = (0..rows.len().min(4)).map(|row| cell(row, column)).collect::<Vec<_>>().join(", ");
            let cells = if has_header { cells.replacen(", ", ": ", 1) } else { cells };
            (truncate(&cells), ImportOptions { selection: Some(column), ..options })
        };
        let mut candidates: Vec<(String, ImportOptions)> = (0..n_fields.min(COLUMNS_MAX)).map(sample).collect();
        candidates.push(("Each whole line".to_owned(), ImportOptions { selection: Some(n_fields), ..options }));
        return Err(ImportBlocked::Ambiguous(Ambiguity { question: "Where are the keys?", candidates }));
    };
    if key >= n_fields {
        return Ok(Some((Layout::LINES, 0)));
    }
    let named = |name: &str| {
        let is_match = |column: &usize| {
            cell(0, *column).to_ascii_lowercase().contains(name.trim_end_matches('s')) && is_number(cell(1, *column))
        };
        (0..n_fields).find(|column| is_match(column) && *column != key)
    };
    let numbers = if has_header { NUMBERS.map(named) } else { [None; 3] };
    let format = if has_header { Format::TableWithHeader } else { Format::Table };
    let line = rows[0][0].1.line as u32;
    Ok(Some((Layout { format, comma: separator as u8, n_fields, key, numbers }, line - u32::from(!has_header))))
}

#[cfg(test)]
mod tests {
    use super::*;
    use faultline_model::placement::key_import::Reader;

    /// Checks the imported keys with their read counts, or the candidates offered.
    fn check(bytes: &[u8], selection: Option<usize>, expect: &str) {
        let actual = match detect_format(bytes, ImportOptions { encoding: None, selection }) {
            Err(ImportBlocked::Invalid(message)) => message.to_owned(),
            Err(ImportBlocked::Ambiguous(ambiguity)) => {
                ambiguity.candidates.iter().map(|(label, _)| label.as_str()).collect::<Vec<_>>().join(" | ")
            }
            Ok(format) => {
                let mut reader = Reader::new(bytes.len());
                if let Some((layout, n_skipped)) = format.layout {
                    reader = reader.with_layout(layout, n_skipped);
                }
                reader.feed(encoding::Decoder::new(format.encoding).decode(bytes, true).as_bytes());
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
    fn any_encoding_is_accepted_and_binary_files_are_not() {
        check(b"\xff\xfea\0n\0n\0\n\0b\0", None, "ann b");
        check(b"J\xfcrgen\nZo\xeb\n", None, "J\u{fc}rgen Zo\u{eb}");
        check(b"PK\x03\x04\0\0", None, encoding::WORKBOOK_ERROR);
        check(b"\x89PNG\0\0\0\r", None, encoding::BINARY_FILE_ERROR);
    }
}
