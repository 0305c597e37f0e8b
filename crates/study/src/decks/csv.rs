//! The canonical CSV format of a deck (RFC 4180): a header row, then one row per card.
//!
//! ```text
//! id,question,answer,why,wrong 1,why wrong 1,belief 1,step 1,unit,tolerance,lab,scenario,answer position
//! ```
//!
//! It is used for localStorage and for spreadsheet export. Arbitrary tables from users go through
//! `import::spreadsheet`.

use faultline_platform::file_import::delimited::{BOM, Row, Rows, escape_formula};

use super::card_draft::{FIELD_NAMES, Field, parse_field_name};
use super::{CardDraft, ImportError, ParsedDeck, Position, inline_markdown};

/// A column's field name and index, or `None` if it is ignored.
pub type Column = Option<(&'static str, usize)>;

/// Converts a raw cell to the text of its field.
pub type CellDecoder<'a> = &'a dyn Fn(String) -> String;

/// Parses cards written by [`write()`]. An invalid row loses only its own card.
pub fn parse_stored(text: &str) -> ParsedDeck {
    let mut parsed = ParsedDeck::default();
    let mut rows = Rows::new(text, ',');
    if let Some(Ok(row)) = rows.next() {
        let columns: Vec<Column> = row.iter().map(|(name, _)| parse_field_name(name)).collect();
        for row in rows {
            let (position, fields) = row_fields(row, &columns, ',', &|text| text);
            parsed.push_card(fields.and_then(|fields| CardDraft::from_fields(&fields, position)), position);
        }
    }
    parsed
}

/// Returns whether a table starts as those that Faultline saves do.
pub fn is_saved_deck(text: &str) -> bool {
    text.starts_with("id,")
}

/// Returns a row's position and its card fields, passing each cell through `decode`.
pub fn row_fields(
    row: Result<Row, ImportError>,
    columns: &[Column],
    separator: char,
    decode: CellDecoder,
) -> (Position, Result<Vec<Field>, ImportError>) {
    let row = match row {
        Ok(row) => row,
        Err(error) => return (error.position, Err(error)),
    };

    let position = row.first().map_or_else(Position::default, |(_, position)| *position);
    if let Some(message) = extra_cells_message(&row, columns.len(), separator) {
        return (position, Err(ImportError { position, message }));
    }

    let cells = row.into_iter().zip(columns);
    let fields = cells.filter_map(|((text, position), column)| {
        let (name, n) = (*column)?;
        Some(Field { name, n, text: decode(text), position })
    });
    (position, Ok(fields.collect()))
}

/// Returns the error message for a row that has more cells than there are columns.
fn extra_cells_message(row: &Row, n_columns: usize, separator: char) -> Option<String> {
    // Extra cells suggest an unquoted separator, but tabs and bars are not typed in text by accident.
    let separator_name = match separator {
        ',' => "comma",
        ';' => "semicolon",
        _ => return None,
    };

    let n_cells = row.iter().rposition(|(text, _)| !text.trim().is_empty()).map_or(0, |last| last + 1);
    if n_cells <= n_columns {
        return None;
    }
    Some(format!(
        "it has {n_cells} cells, but the first line has {n_columns}: put a text with a {separator_name} in quotes, `\"a{separator} b\"`"
    ))
}

/// Serialises cards, with only the columns that they use.
pub fn write(cards: &[CardDraft]) -> String {
    write_with(cards, |text| text)
}

/// Serialises cards for spreadsheets: adds a UTF-8 BOM and escapes cells against formula injection.
pub fn for_spreadsheets(cards: &[CardDraft]) -> String {
    let cell = |text: String| {
        // The importer treats backslashes as escapes only if the whole text is escaped consistently.
        escape_formula(if text.contains('\\') { inline_markdown::write(&inline_markdown::parse(&text)) } else { text })
    };
    format!("{BOM}{}", write_with(cards, cell))
}

fn write_with(cards: &[CardDraft], to_cell: fn(String) -> String) -> String {
    let rows: Vec<Vec<Field>> = cards.iter().map(CardDraft::fields).collect();
    let columns = used_columns(&rows);

    let header = columns.iter().map(|column| column.name().replace('#', &column.n.to_string()));
    let mut text = line(header);
    for row in &rows {
        let fields = columns.iter().map(|column| column.field_in(row));
        text += &line(fields.map(|field| field.map_or_else(String::new, |field| to_cell(field.text.clone()))));
    }
    text
}

/// A column that is written. Columns sort into their order in the file.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct OutputColumn {
    group: usize,
    n: usize,
    /// Index into [`FIELD_NAMES`].
    rank: usize,
}

impl OutputColumn {
    fn for_field(field: &Field) -> OutputColumn {
        let rank = FIELD_NAMES.iter().position(|name| *name == field.name).unwrap_or_default();
        // Keep each distractor next to its explanation and misconception.
        let group = if DISTRACTOR_FIELDS.contains(&field.name) { DISTRACTOR_GROUP } else { rank };
        OutputColumn { group, n: field.n, rank }
    }

    fn name(&self) -> &'static str {
        FIELD_NAMES[self.rank]
    }

    fn field_in<'a>(&self, row: &'a [Field]) -> Option<&'a Field> {
        row.iter().find(|field| field.name == self.name() && field.n == self.n)
    }
}

fn used_columns(rows: &[Vec<Field>]) -> Vec<OutputColumn> {
    let mut columns = Vec::new();
    for column in rows.iter().flatten().map(OutputColumn::for_field) {
        if let Err(index) = columns.binary_search(&column) {
            columns.insert(index, column);
        }
    }
    columns
}

const DISTRACTOR_FIELDS: [&str; 3] = ["wrong #", "why wrong #", "belief #"];

/// The index in [`FIELD_NAMES`] of the first of [`DISTRACTOR_FIELDS`].
const DISTRACTOR_GROUP: usize = 4;

/// Formats a line. A sent deck's id is a hash of these lines, so their quoting must not change. The `csv` crate cannot
/// be set to quote the same cells.
fn line(cells: impl Iterator<Item = String>) -> String {
    let mut line = String::new();
    for (at, text) in cells.enumerate() {
        if at > 0 {
            line.push(',');
        }
        if text.contains([',', '"', '\n', '\r', '\t', ';', '#']) {
            // In the stored collection, a line starting with `#` would be a deck header.
            line += &format!("\"{}\"", text.replace('"', "\"\"").replace("\n#", "\n #"));
        } else {
            line += &text;
        }
    }
    line + "\n"
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::decks;

    fn cards(text: &str) -> Vec<CardDraft> {
        decks::parse("x.csv", text, Default::default()).map(|parsed| parsed.cards).unwrap_or_default()
    }

    #[test]
    fn formula_cells_are_escaped_and_round_trip() {
        let source = "question,answer\n=1+1,@Transactional\n-,+1 copy\n'=x,''\n";
        let cards = cards(source);
        let saved = for_spreadsheets(&cards);
        assert!(saved.starts_with("\u{feff}id,question,answer\n"), "{saved}");
        let cells = saved.lines().skip(1).flat_map(|line| line.split(','));
        assert!(
            cells.clone().count() == 9 && cells.clone().all(|cell| !cell.starts_with(['=', '+', '-', '@'])),
            "{saved}"
        );
        assert_eq!(self::cards(&saved[3..]), cards);
        assert_eq!(cards[0].prompt, "=1+1");
    }

    proptest! {
        #[test]
        fn arbitrary_text_never_panics_and_round_trips(text in "(\"|,|;|\t|\r|\n|question|answer|wrong 1|ö|=|'|\\\\|\\*|[a-z#]| ){0,60}") {
            for header in ["", "id,question,answer,wrong 1,step 1\n"] {
                let cards = cards(&format!("{header}{text}"));
                prop_assert_eq!(&parse_stored(&write(&cards)).cards, &cards);
                let saved = for_spreadsheets(&cards);
                prop_assert_eq!(&for_spreadsheets(&self::cards(&saved[3..])), &saved);
            }
        }
    }
}
