//! JSON objects, one per line or in one array. They are Jepsen's entries if they have a `type` and an `f`, and otherwise
//! one row per operation.

use std::collections::BTreeMap;

use faultline_model::consistency::ParseError;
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
    let invalid = |cause: serde_json::Error| {
        if cause.is_eof() {
            error(cause.line() as u32, "the JSON ends too early; is the file cut short?")
        } else {
            error(cause.line() as u32, format!("this is not valid JSON; check column {}", cause.column()))
        }
    };
    let entries: Vec<&RawValue> = if text.trim_start().starts_with('[') {
        serde_json::from_str(text)
    } else {
        serde_json::Deserializer::from_str(text).into_iter().collect()
    }
    .map_err(invalid)?;
    let mut lines = LineCounter::new(text);
    let mut pairing = Pairing::default();
    let mut table = Table::default();
    let mut is_jepsen = None;
    let mut places = BTreeMap::new();
    for entry in entries {
        let line = lines.line_of(entry.get());
        let object: Object = serde_json::from_str(entry.get())
            .map_err(|_| error(line, "each entry must be an object, as in `{\"client\": 1, \"op\": \"read\"}`"))?;
        let has = |name: &str| object.contains_key(name);
        if *is_jepsen.get_or_insert_with(|| has("type") && has("f") && !(has("start") && has("end"))) {
            let mut event = Event::default();
            object.iter().for_each(|(name, value)| event.set(name, datum(value, 0), || value.get().to_owned()));
            pairing.add(line, event)?;
        } else {
            let mut cell = |(name, value): (String, &RawValue)| {
                let place = *places.entry(name.clone()).or_insert(table.names.len());
                table.names.extend((place == table.names.len()).then_some(name));
                (place, datum(value, 0))
            };
            let cells = object.into_iter().map(&mut cell).collect();
            table.rows.push(Row { line, cells });
        }
    }
    if is_jepsen == Some(true) { pairing.finish("Jepsen JSON") } else { table.finish("JSON lines") }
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
