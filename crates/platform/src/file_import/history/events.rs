//! Pairs the invocations and completions of a Jepsen history. Their order in the file is their order in time, unless
//! their own times show that several logs were joined.

use std::collections::{BTreeMap, BTreeSet};

use faultline_model::analysis::consistency::{Completion, Op, OpKind, ParseError, Record, Time};

use super::recording::Recording;
use super::{DEFAULT_KEY, Datum, client_name, error, parse_kind};
use crate::query::truncate;

const NOT_A_REGISTER: &str = "the value is not that of a register; use a number or a word, or `[key value]`";

/// One entry of a history.
#[derive(Default)]
pub struct Event {
    pub process: Datum,
    /// `invoke`, `ok`, `fail` or `info`.
    pub stage: Datum,
    pub function: Datum,
    pub key: Datum,
    pub value: Datum,
    /// The reason for a failure, as text.
    pub reason: Option<String>,
    pub time: Option<Time>,
    /// The names of the other fields.
    pub unused: Vec<String>,
}

impl Event {
    /// Stores a field of an EDN or JSON entry. `as_text` formats a value of any shape.
    pub fn set(&mut self, name: &str, value: Datum, as_text: impl FnOnce() -> String) {
        match name {
            "process" => self.process = value,
            "type" => self.stage = value,
            "f" => self.function = value,
            "key" => self.key = if let Datum::List(_) | Datum::Other = value { Datum::Atom(as_text()) } else { value },
            "value" => self.value = value,
            "error" if value == Datum::Nil => {}
            "error" => self.reason = Some(as_text()),
            "time" => self.time = value.text().and_then(Time::parse),
            _ => self.unused.push(name.to_owned()),
        }
    }
}

/// An event with its line, and its position among the events.
struct Placed {
    line: u32,
    position: u32,
    event: Event,
}

/// An operation's invocation, and its completion if it has one.
struct Call {
    client: String,
    kind: OpKind,
    invoked: Placed,
    completed: Option<Placed>,
}

#[derive(Default)]
pub struct Pairing {
    calls: Vec<Call>,
    /// Each client's operation in progress.
    open: BTreeMap<String, usize>,
    unused: BTreeSet<String>,
    /// One for each event, in the file's order.
    sequence: Vec<Stamp>,
}

/// The line, client and time of an event.
struct Stamp {
    line: u32,
    client: String,
    time: Option<Time>,
}

impl Pairing {
    pub fn add(&mut self, line: u32, mut event: Event) -> Result<(), ParseError> {
        let (Datum::Atom(process), Datum::Atom(stage)) = (event.process.clone(), event.stage.clone()) else {
            return Err(error(line, "each entry needs a `process` and a `type`"));
        };
        if process == "nemesis" {
            return Ok(());
        }

        let client = client_name(&process);
        let kind = parse_kind(event.function.text().unwrap_or_default()).map_err(|message| error(line, message))?;
        self.unused.extend(std::mem::take(&mut event.unused));
        self.sequence.push(Stamp { line, client: client.clone(), time: event.time });

        let placed = Placed { line, position: self.sequence.len() as u32, event };
        match stage.as_str() {
            "invoke" => self.invoke(&process, Call { client, kind, invoked: placed, completed: None }),
            "ok" | "fail" | "info" => self.complete(&process, &client, kind, placed),
            _ => Err(error(line, "the type must be `invoke`, `ok`, `fail` or `info`")),
        }
    }

    fn invoke(&mut self, process: &str, call: Call) -> Result<(), ParseError> {
        if let Some(open) = self.open.insert(call.client.clone(), self.calls.len()) {
            let waiting = self.calls[open].invoked.line;
            let message =
                format!("process {process} is still waiting for its operation on line {waiting}; add its completion");
            return Err(error(call.invoked.line, message));
        }
        self.calls.push(call);
        Ok(())
    }

    fn complete(&mut self, process: &str, client: &str, kind: OpKind, completion: Placed) -> Result<(), ParseError> {
        let Some(index) = self.open.remove(client).filter(|index| self.calls[*index].kind == kind) else {
            let message = format!("process {process} completes an operation that it did not start; add its `invoke`");
            return Err(error(completion.line, message));
        };
        self.calls[index].completed = Some(completion);
        Ok(())
    }

    /// Builds the recording, with notes about what was ignored or looks wrong.
    pub fn finish(mut self, format: &'static str) -> Result<Recording, ParseError> {
        let mut recording = Recording::new(format);
        let mut first_altered_line = None;
        for call in &self.calls {
            let (op, is_altered) = call.op()?;
            let start = &call.invoked;
            let end = call.completed.as_ref().unwrap_or(&call.invoked);
            if is_altered {
                first_altered_line.get_or_insert(end.line);
            }

            let times = start.event.time.zip(end.event.time).map(<[Time; 2]>::from);
            let record =
                Record { client: call.client.clone(), op, start: start.position.into(), end: end.position.into() };
            recording.add(record, times, call.reason())?;
        }
        recording.resolve_nil();

        let disorder = self.first_disorder();
        if disorder.is_some() && self.has_usable_times() {
            // A file that joins one log per client is not in the order of time, so its times are the more credible.
            recording.prefers_times = Some(self.is_grouped_by_client());
        } else if self.sequence.iter().any(|stamp| stamp.time.is_some()) {
            self.unused.insert("time".to_owned());
        }

        recording.note_unused("Fields", self.unused.iter().map(|name| format!("`{}`", truncate(name))).collect());
        if let Some(line) = first_altered_line {
            recording.notes.push(format!(
            "Warning: the completion on line {line} has another key or value than its invocation, whose own were used."
        ));
        }
        if let Some([before, line]) = disorder {
            recording.notes.push(format!(
                "Warning: the file’s order contradicts `time`: line {line} is earlier than line {before}."
            ));
        }
        Ok(recording)
    }

    /// Returns the lines of the first two neighbouring events whose times descend.
    fn first_disorder(&self) -> Option<[u32; 2]> {
        let descends = |pair: &&[Stamp]| pair[0].time.zip(pair[1].time).is_some_and(|(first, second)| first > second);
        self.sequence.windows(2).find(descends).map(|pair| [pair[0].line, pair[1].line])
    }

    /// Returns whether every event has a time, and each client's times ascend.
    fn has_usable_times(&self) -> bool {
        let mut latest = BTreeMap::new();
        self.sequence.iter().all(|Stamp { client, time, .. }| {
            let before = latest.insert(client, *time).flatten();
            time.is_some() && before <= *time
        })
    }

    /// Returns whether each client's events are adjacent, as in a file that joins one log for each.
    fn is_grouped_by_client(&self) -> bool {
        let mut seen = BTreeSet::new();
        self.sequence.chunk_by(|a, b| a.client == b.client).all(|run| seen.insert(&run[0].client))
    }
}

impl Call {
    /// Returns the operation, and whether its completion names another key or written value than its invocation.
    fn op(&self) -> Result<(Op, bool), ParseError> {
        let Call { kind, invoked, .. } = self;
        let is_read = *kind == OpKind::Read;
        let completion = self.completion();

        let (key, value) = split_key(*kind, &invoked.event);
        // Only a successful completion is sure to repeat the value. Others may have a reason in its place.
        let answer = if completion == Completion::Ok { self.completed.as_ref() } else { None };
        let (late_key, late_value) = answer.map(|answer| split_key(*kind, &answer.event)).unwrap_or_default();

        let differs = |early: &Datum, late: &Datum| *early != Datum::Nil && *late != Datum::Nil && early != late;
        let is_altered = differs(&key, &late_key) || (!is_read && differs(&value, &late_value));

        let key = if key == Datum::Nil { late_key } else { key };
        let takes_late_value = is_read || value == Datum::Nil;
        let value = if takes_late_value { late_value } else { value };
        let value_line = match answer {
            Some(answer) if takes_late_value => answer.line,
            _ => invoked.line,
        };

        let op = register_op(*kind, &key, &value).map_err(|message| error(value_line, message))?;
        Ok((Op { completion, line: invoked.line, ..op }, is_altered))
    }

    fn completion(&self) -> Completion {
        match self.completed.as_ref().and_then(|completed| completed.event.stage.text()) {
            Some("ok") => Completion::Ok,
            Some("fail") => Completion::Failed,
            _ => Completion::TimedOut,
        }
    }

    /// Returns the reason that a completion gives in its `error`, or in place of the two values of a CAS.
    fn reason(&self) -> Option<&str> {
        match &self.completed.as_ref()?.event {
            Event { reason: Some(reason), .. } | Event { value: Datum::Atom(reason), .. } => Some(reason),
            _ => None,
        }
    }
}

/// Returns an event's key, which is nil if it names none, and its value. A test with independent keys writes
/// `[key value]`, and for a CAS `[key [old new]]` or `[key old new]`.
fn split_key(kind: OpKind, Event { key, value, .. }: &Event) -> (Datum, Datum) {
    let split = match (kind, value) {
        (OpKind::Cas, Datum::List(items)) if items.len() == 3 => {
            Some((items[0].clone(), Datum::List(items[1..].to_vec())))
        }
        (_, Datum::List(items)) if items.len() == 2 && (kind != OpKind::Cas || matches!(items[1], Datum::List(_))) => {
            Some((items[0].clone(), items[1].clone()))
        }
        _ => None,
    };
    split.filter(|(inner, _)| *key == Datum::Nil || inner == key).unwrap_or_else(|| (key.clone(), value.clone()))
}

/// Builds an operation from its key, which may be nil, and its value. That of a CAS is `[expected new]`.
fn register_op(kind: OpKind, key: &Datum, value: &Datum) -> Result<Op, &'static str> {
    let text = |datum: &Datum| datum.text().map(str::to_owned).ok_or(NOT_A_REGISTER);
    let (expected, value) = match (kind, value) {
        (OpKind::Cas, Datum::List(pair)) if pair.len() == 2 => (text(&pair[0])?, text(&pair[1])?),
        (OpKind::Cas, _) => return Err("a `cas` needs two values, as in `[1 2]` or `[key [1 2]]`"),
        _ => (String::new(), text(value)?),
    };
    let key = if *key == Datum::Nil { DEFAULT_KEY.to_owned() } else { text(key)? };
    Ok(Op { kind, key, expected, value, ..Op::default() })
}
