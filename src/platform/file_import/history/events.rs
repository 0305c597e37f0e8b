//! Pairs the invocations and completions of a Jepsen history. Their order in the file is their order in time.

use std::collections::BTreeMap;

use faultline_model::consistency::{Completion, History, OPS_MAX, Op, OpKind, ParseError, Record};

use super::{Datum, ImportedHistory, NIL, client_name, error, parse_kind};

/// The conventions of the checker that a format was written for.
#[derive(Clone, Copy, PartialEq)]
pub enum Dialect {
    Knossos,
    Porcupine,
}

/// One entry of a history.
pub struct Event {
    pub process: Datum,
    /// `invoke`, `ok`, `fail` or `info`.
    pub stage: Datum,
    pub function: Datum,
    pub value: Datum,
}

pub struct Pairing {
    dialect: Dialect,
    /// Each operation, and whether it says anything about its register.
    records: Vec<(Record, bool)>,
    /// Each client's operation in progress.
    open: BTreeMap<String, usize>,
    n_events: u32,
    n_kept: usize,
}

const NOT_A_REGISTER: &str = "the value is not that of a register; use a number or a word, or `[key value]`";

impl Pairing {
    pub fn new(dialect: Dialect) -> Pairing {
        Pairing { dialect, records: Vec::new(), open: BTreeMap::new(), n_events: 0, n_kept: 0 }
    }

    pub fn add(&mut self, line: u32, event: &Event) -> Result<(), ParseError> {
        self.n_events += 1;
        self.pair(line, event).map_err(|message| error(line, message))?;
        if self.n_kept > OPS_MAX { Err(ParseError::too_long(line)) } else { Ok(()) }
    }

    fn pair(&mut self, line: u32, event: &Event) -> Result<(), String> {
        let (Datum::Atom(process), Datum::Atom(stage)) = (&event.process, &event.stage) else {
            return Err("each entry needs a `process` and a `type`".to_owned());
        };
        if process == "nemesis" {
            return Ok(());
        }
        let (client, now) = (client_name(process), self.n_events.into());
        let kind = parse_kind(event.function.text().unwrap_or_default())?;
        let (key, value) = split_key(kind, &event.value);
        if stage == "invoke" {
            if let Some(open) = self.open.insert(client.clone(), self.records.len()) {
                let line = self.records[open].0.op.line;
                return Err(format!(
                    "process {process} is still waiting for its operation on line {line}; add its completion"
                ));
            }
            let op = Op { line, ..invocation(kind, key, value)? };
            self.keep(kind != OpKind::Read, false);
            self.records.push((Record { client, op, start: now, end: now }, kind != OpKind::Read));
            return Ok(());
        }
        let Some(index) = self.open.remove(&client).filter(|index| self.records[*index].0.op.kind == kind) else {
            return Err(format!("process {process} completes an operation that it did not start; add its `invoke`"));
        };
        let (is_knossos, (record, was_kept)) = (self.dialect == Dialect::Knossos, &mut self.records[index]);
        let (completion, is_kept) = match stage.as_str() {
            "ok" if kind == OpKind::Read => {
                value.text().ok_or(NOT_A_REGISTER)?.clone_into(&mut record.op.value);
                key.text().ok_or(NOT_A_REGISTER)?;
                if let Datum::Atom(key) = key {
                    record.op.key.clone_from(key);
                }
                (Completion::Ok, !(is_knossos && *value == Datum::Nil))
            }
            "ok" => (Completion::Ok, true),
            "fail" => (Completion::Failed, !is_knossos && kind == OpKind::Cas),
            "info" => (Completion::TimedOut, kind != OpKind::Read),
            _ => return Err("the type must be `invoke`, `ok`, `fail` or `info`".to_owned()),
        };
        (record.op.completion, record.end) = (completion, now);
        let was_kept = std::mem::replace(was_kept, is_kept);
        self.keep(is_kept, was_kept);
        Ok(())
    }

    fn keep(&mut self, is_kept: bool, was_kept: bool) {
        self.n_kept = self.n_kept + usize::from(is_kept) - usize::from(was_kept);
    }

    pub fn finish(self, format: &'static str) -> Result<ImportedHistory, ParseError> {
        let n_left_out = self.records.len() - self.n_kept;
        let kept: Vec<Record> = self.records.into_iter().filter_map(|(it, is_kept)| is_kept.then_some(it)).collect();
        let initial = if self.dialect == Dialect::Knossos { "0" } else { NIL };
        Ok(ImportedHistory { history: History::from_records(&[], &kept, initial)?, format, n_left_out })
    }
}

/// Splits the `[key value]` tuple of a test with independent keys. Otherwise the key is nil.
fn split_key(kind: OpKind, value: &Datum) -> (&Datum, &Datum) {
    if let Datum::List(items) = value
        && let [key, inner] = &items[..]
        && (kind != OpKind::Cas || matches!(inner, Datum::List(_)))
    {
        return (key, inner);
    }
    (&Datum::Nil, value)
}

/// Creates an operation that counts as timed out until it completes.
fn invocation(kind: OpKind, key: &Datum, value: &Datum) -> Result<Op, &'static str> {
    let (expected, value) = match (kind, value) {
        (OpKind::Cas, Datum::List(pair)) if pair.len() == 2 => (pair[0].text(), pair[1].text()),
        (OpKind::Cas, _) => return Err("a `cas` needs two values, as in `[1 2]`"),
        _ => (Some(""), value.text()),
    };
    let key = if *key == Datum::Nil { Some("x") } else { key.text() };
    let [key, expected, value] = [key, expected, value].map(|text| text.map(str::to_owned).ok_or(NOT_A_REGISTER));
    Ok(Op { kind, key: key?, expected: expected?, value: value?, completion: Completion::TimedOut, ..Op::default() })
}
