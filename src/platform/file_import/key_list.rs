//! Format detection for key lists: encoding, separator, header line and key column.
//!
//! A list in the format that the placement lab documents goes straight to the lab's parser. For any other table, the
//! user sees a preview of each column and picks the one with the keys.

use faultline_model::placement::key_import::{Format, Layout, NUMBERS};

use super::delimited::{Row, Rows, SEPARATORS};
use super::encoding;
use super::{Doubt, Reading, Unread};
use crate::platform::query::shortened;

/// The number of rows inspected.
const N_LOOKED_AT: usize = 12;
/// The maximum number of columns offered.
const N_OFFERED: usize = 8;

/// The detected format of a key list.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Plan {
    pub letters: &'static str,
    /// The row layout and the number of lines to skip, if the lab's parser cannot detect them itself.
    pub layout: Option<(Layout, u32)>,
}

/// Detects a key list's format from its first bytes.
///
/// # Errors
/// Fails if the file is binary or ambiguous.
pub fn plan(first: &[u8], reading: Reading) -> Result<Plan, Unread> {
    let page = encoding::encoding(first, reading)?;
    let text = encoding::text_of(first, Reading { letters: Some(page), part: None })?;
    Ok(Plan { letters: page, layout: layout(&text, Reading { letters: Some(page), ..reading })? })
}

fn layout(text: &str, reading: Reading) -> Result<Option<(Layout, u32)>, Unread> {
    for separator in SEPARATORS {
        let is_row = |row: &Row| !row[0].0.starts_with("sep=");
        let rows: Vec<Row> = Rows::new(text, separator).flatten().filter(is_row).take(N_LOOKED_AT).collect();
        let form = |row: &Row| {
            let names: Vec<&str> = row.iter().map(|(name, _)| name.trim()).collect();
            Layout { comma: separator as u8, ..Layout::of(names.join(",").as_bytes()) }
        };
        // The lab's parser does not detect pipes as separators, and assumes that the table starts on the first line.
        let is_hidden = |line: u32| line > 1 || separator == '|';
        // After the first line, a single word is a key rather than a header.
        let is_named =
            |row: &&Row| (row.len() > 1 || row[0].1.line == 1) && form(row).format == Format::TableWithHeader;
        if let Some(names) = rows.iter().find(is_named) {
            let line = names[0].1.line as u32;
            return Ok(is_hidden(line).then(|| (form(names), line)));
        }
        let is_table = |rows: &[Row]| rows[0].len() > 1 && rows.iter().all(|row| row.len() == rows[0].len());
        let n_alike = if rows.len() > 3 { 3 } else { rows.len().clamp(1, 2) };
        let Some(start) = rows.windows(n_alike).position(is_table) else { continue };
        let rows = &rows[start..];
        let line = rows[0][0].1.line as u32;
        if form(&rows[0]).format == Format::Table {
            return Ok(is_hidden(line).then(|| (form(&rows[0]), line - 1)));
        }
        return chosen(rows, separator, reading);
    }
    Ok(None)
}

/// Returns the layout for the column that the user chose, or asks for one.
fn chosen(rows: &[Row], separator: char, reading: Reading) -> Result<Option<(Layout, u32)>, Unread> {
    let is_number = |text: &str| !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
    let cell =
        |row: usize, column: usize| rows.get(row).and_then(|row| row.get(column)).map_or("", |(text, _)| text.trim());
    let n_fields = rows[0].len();
    let has_names = !(0..n_fields).any(|column| is_number(cell(0, column)));
    let Some(key) = reading.part else {
        let sample = |column: usize| {
            let cells = (0..rows.len().min(4)).map(|row| cell(row, column)).collect::<Vec<_>>().join(", ");
            let cells = if has_names { cells.replacen(", ", ": ", 1) } else { cells };
            (shortened(&cells), Reading { part: Some(column), ..reading })
        };
        let mut answers: Vec<(String, Reading)> = (0..n_fields.min(N_OFFERED)).map(sample).collect();
        answers.push(("Each whole line".to_owned(), Reading { part: Some(n_fields), ..reading }));
        return Err(Unread::Doubt(Doubt { question: "Where are the keys?", answers }));
    };
    if key >= n_fields {
        return Ok(Some((Layout::LINES, 0)));
    }
    let named = |name: &str| {
        let is_it = |column: &usize| {
            cell(0, *column).to_ascii_lowercase().contains(name.trim_end_matches('s')) && is_number(cell(1, *column))
        };
        (0..n_fields).find(|column| is_it(column) && *column != key)
    };
    let numbers = if has_names { NUMBERS.map(named) } else { [None; 3] };
    let format = if has_names { Format::TableWithHeader } else { Format::Table };
    let line = rows[0][0].1.line as u32;
    Ok(Some((Layout { format, comma: separator as u8, n_fields, key, numbers }, line - u32::from(!has_names))))
}

#[cfg(test)]
mod tests {
    use super::*;
    use faultline_model::placement::key_import::Reader;

    /// Checks the imported keys with their read counts, or the candidates offered.
    fn check(bytes: &[u8], part: Option<usize>, expect: &str) {
        let actual = match plan(bytes, Reading { letters: None, part }) {
            Err(Unread::Fault(why)) => why.to_owned(),
            Err(Unread::Doubt(doubt)) => {
                doubt.answers.iter().map(|(label, _)| label.as_str()).collect::<Vec<_>>().join(" | ")
            }
            Ok(plan) => {
                let mut reader = Reader::new(bytes.len());
                if let Some((layout, n_above)) = plan.layout {
                    reader = reader.by(layout, n_above);
                }
                reader.take(encoding::Decoder::new(plan.letters).take(bytes, true).as_bytes());
                let own = reader.finish();
                let reads = |at: usize| own.reads.as_ref().map_or(String::new(), |reads| format!("={}", reads[at]));
                let keys = own.keys.iter().enumerate();
                keys.map(|(at, key)| String::from_utf8_lossy(key).into_owned() + &reads(at))
                    .collect::<Vec<_>>()
                    .join(" ")
            }
        };
        assert_eq!(actual, expect, "{}", String::from_utf8_lossy(bytes));
    }

    #[test]
    fn a_list_of_the_known_form_is_read_at_once() {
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
    fn other_tables_are_shown_by_their_columns() {
        let export = b"id,user_name,reads_per_day\n1,ann,30\n2,bob,4\n3,cy,1\n";
        check(export, None, "id: 1, 2, 3 | user_name: ann, bob, cy | reads_per_day: 30, 4, 1 | Each whole line");
        check(export, Some(1), "ann=30 bob=4 cy=1");
        check(b"Kunden\nNr;Name;Ort\n1;Ann;Ulm\n2;Bob;Bonn\n", Some(1), "Ann Bob");
        check(b"Smith, John\nDoe, Jane\n", Some(2), "Smith, John Doe, Jane");
    }

    #[test]
    fn any_encoding_is_read_and_no_binary_file() {
        check(b"\xff\xfea\0n\0n\0\n\0b\0", None, "ann b");
        check(b"J\xfcrgen\nZo\xeb\n", None, "J\u{fc}rgen Zo\u{eb}");
        check(b"PK\x03\x04\0\0", None, encoding::WORKBOOK);
        check(b"\x89PNG\0\0\0\r", None, encoding::NO_TEXT);
    }
}
