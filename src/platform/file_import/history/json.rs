//! JSON objects, one per line or in one array. They are Jepsen's entries if they have a `type` and an `f`, and otherwise
//! one row per operation.

use std::collections::BTreeMap;

use faultline_model::consistency::ParseError;
use serde_json::value::RawValue;

use super::events::{Dialect, Event, Pairing};
use super::rows::{COLUMNS, Table, column_of};
use super::{Datum, ImportedHistory, LineCounter, error};

/// Numbers stay text, so that nanosecond timestamps keep all their digits.
type Object<'a> = BTreeMap<String, &'a RawValue>;

/// Returns whether the first key is in quotes, which tells JSON from EDN.
pub fn is_json(text: &str) -> bool {
    text.split_once('{').is_some_and(|(_, rest)| rest.trim_start().starts_with(['"', '\'']))
}

pub fn read(text: &str) -> Result<ImportedHistory, ParseError> {
    let invalid = |cause: serde_json::Error| match cause.is_eof() {
        true => error(cause.line() as u32, "the JSON ends too early; is the file cut short?"),
        false => error(cause.line() as u32, format!("this is not valid JSON; check column {}", cause.column())),
    };
    let entries: Vec<&RawValue> = match text.trim_start().starts_with('[') {
        true => serde_json::from_str(text),
        false => serde_json::Deserializer::from_str(text).into_iter().collect(),
    }
    .map_err(invalid)?;
    let (mut lines, mut pairing, mut table) =
        (LineCounter::new(text), Pairing::new(Dialect::Knossos), Table::default());
    let mut is_jepsen = None;
    for entry in entries {
        let line = lines.line_of(entry.get());
        let object: Object = serde_json::from_str(entry.get())
            .map_err(|_| error(line, "each entry must be an object, as in `{\"client\": 1, \"op\": \"read\"}`"))?;
        if *is_jepsen.get_or_insert_with(|| object.contains_key("type") && object.contains_key("f")) {
            let field = |name: &str| object.get(name).map_or(Datum::Nil, |value| datum(value, 0));
            let (process, stage) = (field("process"), field("type"));
            pairing.add(line, &Event { process, stage, function: field("f"), value: field("value") })?;
        } else {
            table.add(line, cells(&object).map_err(|message| error(line, message))?)?;
        }
    }
    if is_jepsen == Some(true) { pairing.finish("Jepsen JSON") } else { table.finish("JSON lines") }
}

fn cells(object: &Object) -> Result<[Option<String>; COLUMNS.len()], String> {
    let mut cells: [Option<String>; COLUMNS.len()] = Default::default();
    for (name, value) in object {
        let Some(column) = column_of(name) else { continue };
        let text = match datum(value, 0) {
            Datum::Nil => String::new(),
            Datum::Atom(text) => text,
            _ => return Err(format!("`{name}` must be a number or a string")),
        };
        if cells[column].replace(text).is_some() {
            return Err(format!("two fields mean `{}`; remove one of them", COLUMNS[column][0]));
        }
    }
    Ok(cells)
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
