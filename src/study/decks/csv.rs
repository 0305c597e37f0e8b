//! The canonical CSV format of a deck (RFC 4180): a header row, then one row per card.
//!
//! ```text
//! id,question,answer,why,wrong 1,why wrong 1,belief 1,step 1,unit,tolerance,lab,scenario
//! ```
//!
//! It is used for localStorage and for spreadsheet export. Arbitrary tables from users go through
//! `import::spreadsheet`.

use super::card_draft::{Field, NAMES, named};
use super::{Draft, Fault, Place, Read, inline_markdown};
use crate::platform::file_import::delimited::{MARK, Row, Rows, guarded};

/// A column's field name and index, or `None` if it is ignored.
pub type Column = Option<(&'static str, usize)>;

/// Converts a raw cell to the text of its field.
pub type Said<'a> = &'a dyn Fn(String) -> String;

/// Parses cards written by [`write()`]. An invalid row loses only its own card.
pub fn kept(text: &str) -> Read {
    let mut read = Read::default();
    let mut rows = Rows::new(text, ',');
    if let Some(Ok(row)) = rows.next() {
        let columns: Vec<Column> = row.iter().map(|(name, _)| named(name)).collect();
        for row in rows {
            let (place, fields) = fields(row, &columns, ',', &|text| text);
            read.take(fields.and_then(|fields| Draft::read(&fields, place)), place);
        }
    }
    read
}

/// Returns a row's position and its card fields, passing each cell through `decode`.
pub fn fields(
    row: Result<Row, Fault>,
    columns: &[Column],
    separator: char,
    cell_text: Said,
) -> (Place, Result<Vec<Field>, Fault>) {
    let row = match row {
        Ok(row) => row,
        Err(fault) => return (fault.place, Err(fault)),
    };
    let place = row.first().map_or_else(Place::default, |(_, place)| *place);
    let found = row.iter().rposition(|(text, _)| !text.trim().is_empty()).map_or(0, |last| last + 1);
    // Extra cells suggest an unquoted separator, but tabs and bars are not typed in text by accident.
    let sign = match separator {
        ',' => "comma",
        ';' => "semicolon",
        _ => "",
    };
    if found > columns.len() && !sign.is_empty() {
        let n = columns.len();
        let message = format!(
            "it has {found} cells and the first line {n}: put a text with a {sign} in quotes, `\"a{separator} b\"`"
        );
        return (place, Err(Fault { place, what: message }));
    }
    let field = |((text, place), column): ((String, Place), &Column)| {
        column.map(|(name, n)| Field { name, n, text: cell_text(text), place })
    };
    (place, Ok(row.into_iter().zip(columns).filter_map(field).collect()))
}

/// Serialises cards, with only the columns that they use.
pub fn write(cards: &[Draft]) -> String {
    written(cards, |text| text)
}

/// Serialises cards for spreadsheets: adds a UTF-8 BOM and escapes cells against formula injection.
pub fn for_spreadsheets(cards: &[Draft]) -> String {
    let cell = |text: String| {
        // The importer treats backslashes as escapes only if the whole text is escaped consistently.
        guarded(if text.contains('\\') { inline_markdown::write(&inline_markdown::parse(&text)) } else { text })
    };
    format!("{MARK}{}", written(cards, cell))
}

fn written(cards: &[Draft], to_cell: fn(String) -> String) -> String {
    let rows: Vec<Vec<Field>> = cards.iter().map(Draft::fields).collect();
    let mut columns: Vec<(usize, usize, usize)> = Vec::new();
    for field in rows.iter().flatten() {
        let rank = NAMES.iter().position(|name| *name == field.name).unwrap_or_default();
        // Keep each distractor next to its explanation and misconception.
        let group = if OF_WRONG.contains(&field.name) { 4 } else { rank };
        let column = (group, field.n, rank);
        if let Err(place) = columns.binary_search(&column) {
            columns.insert(place, column);
        }
    }
    let head = columns.iter().map(|(_, n, rank)| NAMES[*rank].replace('#', &n.to_string()));
    let mut text = line(head);
    for row in &rows {
        let cell = |(_, n, rank): &(usize, usize, usize)| {
            let field = row.iter().find(|field| field.name == NAMES[*rank] && field.n == *n);
            field.map_or_else(String::new, |field| to_cell(field.text.clone()))
        };
        text += &line(columns.iter().map(cell));
    }
    text
}

const OF_WRONG: [&str; 3] = ["wrong #", "why wrong #", "belief #"];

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
    use super::*;
    use crate::study::decks;
    use proptest::prelude::*;

    fn cards(text: &str) -> Vec<Draft> {
        decks::read("x.csv", text, Default::default()).map(|read| read.cards).unwrap_or_default()
    }

    #[test]
    fn no_cell_of_a_saved_deck_runs_as_a_formula_and_each_comes_back() {
        let written = "question,answer\n=1+1,@Transactional\n-,+1 copy\n'=x,''\n";
        let cards = cards(written);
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
        fn any_text_is_read_without_a_panic(text in "(\"|,|;|\t|\r|\n|question|answer|wrong 1|ö|=|'|\\\\|\\*|[a-z#]| ){0,60}") {
            for head in ["", "id,question,answer,wrong 1,step 1\n"] {
                let cards = cards(&format!("{head}{text}"));
                prop_assert_eq!(&kept(&write(&cards)).cards, &cards);
                let saved = for_spreadsheets(&cards);
                prop_assert_eq!(&for_spreadsheets(&self::cards(&saved[3..])), &saved);
            }
        }
    }
}
