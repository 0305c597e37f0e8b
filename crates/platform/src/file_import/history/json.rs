//! JSON objects, one per line or in one array. They are Jepsen's entries if they have a `type` and an `f`, and otherwise
//! one row per operation.

use std::collections::BTreeMap;

use faultline_model::analysis::consistency::ParseError;
use serde_json::value::RawValue;

use super::events::{Event, Pairing};
use super::recording::Recording;
use super::rows::{Row, Table};
use super::{Datum, LineCounter, error};

/// Numbers stay text, so that nanosecond timestamps keep all their digits.
type Object<'a> = BTreeMap<String, &'a RawValue>;

/// Returns whether the first key is in quotes, which tells JSON from EDN.
pub fn is_json(text: &str) -> bool {
    text.split_once('{').is_some_and(|(_, rest)| rest.trim_start().starts_with(['"', '\'']))
}

pub fn read(text: &str) -> Result<Recording, ParseError> {
    let entries = split_entries(text).map_err(|cause| syntax_error(&cause))?;

    let mut lines = LineCounter::new(text);
    let mut pairing = Pairing::default();
    let mut table = Table::default();
    let mut places = BTreeMap::new();
    // The first entry decides for the whole file.
    let mut is_jepsen = None;

    for entry in entries {
        let line = lines.line_of(entry.get());
        let object: Object = serde_json::from_str(entry.get())
            .map_err(|_| error(line, "each entry must be an object, as in `{\"client\": 1, \"op\": \"read\"}`"))?;
        if *is_jepsen.get_or_insert_with(|| is_jepsen_entry(&object)) {
            pairing.add(line, event(&object))?;
        } else {
            add_row(&mut table, &mut places, line, object);
        }
    }

    if is_jepsen == Some(true) { pairing.finish("Jepsen JSON") } else { table.finish("JSON lines") }
}

fn split_entries(text: &str) -> serde_json::Result<Vec<&RawValue>> {
    if text.trim_start().starts_with('[') {
        serde_json::from_str(text)
    } else {
        serde_json::Deserializer::from_str(text).into_iter().collect()
    }
}

fn syntax_error(cause: &serde_json::Error) -> ParseError {
    let line = cause.line() as u32;
    if cause.is_eof() {
        error(line, "the JSON ends too early; is the file cut short?")
    } else {
        error(line, format!("this is not valid JSON; check column {}", cause.column()))
    }
}

fn is_jepsen_entry(object: &Object) -> bool {
    let has = |name: &str| object.contains_key(name);
    has("type") && has("f") && !(has("start") && has("end"))
}

fn event(object: &Object) -> Event {
    let mut event = Event::default();
    for (name, value) in object {
        event.set(name, datum(value, 0), || value.get().to_owned());
    }
    event
}

/// Adds an object as a row, and its new fields as columns. `places` has the position of each of the table's names.
fn add_row(table: &mut Table, places: &mut BTreeMap<String, usize>, line: u32, object: Object) {
    let mut cells = Vec::with_capacity(object.len());
    for (name, value) in object {
        let place = *places.entry(name.clone()).or_insert(table.names.len());
        if place == table.names.len() {
            table.names.push(name);
        }
        cells.push((place, datum(value, 0)));
    }
    table.rows.push(Row { line, cells });
}

fn datum(value: &RawValue, depth: usize) -> Datum {
    let text = value.get();
    match text.as_bytes().first() {
        Some(b'n') => Datum::Nil,
        Some(b'"') => serde_json::from_str(text).map_or(Datum::Other, Datum::Atom),
        Some(b'[') if depth < 2 => serde_json::from_str::<Vec<&RawValue>>(text)
            .map_or(Datum::Other, |items| Datum::List(items.into_iter().map(|it| datum(it, depth + 1)).collect())),
        Some(b'[' | b'{') => Datum::Other,
        _ => Datum::Atom(text.to_owned()),
    }
}
