//! The run file format: a recorded run as text, which a program writes and the app replays.
//!
//! ```
//! use faultline_model::prelude::*;
//!
//! let cluster = Leaderless::new(3, 1, 1);
//! let setup = Setup::from_steps(&cluster, "0 partition r0 | r2; 5 write c0 r0 x=1; 20 read c1 r2 x")?;
//! let text = RecordedRun::record(&cluster, &setup).to_text();
//! // std::fs::write("stale.run", text)?; and then: faultline play stale.run
//! # let read = RecordedRun::from_text(&text).expect("a valid run file");
//! # assert_eq!(read.fingerprint(), run(&cluster, &setup).trace.fingerprint());
//! # Ok::<(), SetupError>(())
//! ```
//!
//! The file has one line for each step, event, message, operation, note, change of a replica's stored values, and
//! verdict. Times are in microseconds. A reader needs no protocol, only this [`Recording`].

use std::fmt::{self, Write};
use std::str::FromStr;

use crate::sim::cluster::Cluster;
use crate::sim::history::{Operation, Outcome, ReadValue, Value};
use crate::sim::protocol::{Protocol, StoredValue};
use crate::sim::scenario::{Action, Step};
use crate::sim::trace::{DeliveryStatus, Event, EventKind, MessageRecord, Recording, Trace, fingerprint, sentence};
use crate::sim::world::{Setup, Simulator, run};
use crate::units::ids::{CLIENTS_MAX, Endpoint, MessageId, OpId, REPLICAS_MAX};
use crate::units::tick::Tick;

/// Magic word at the start of the file; the format version follows it.
const FORMAT: &str = "faultline-run";
const VERSION: u32 = 1;
/// Playback time added after the last event, so that it is visible.
const TAIL: Tick = Tick::from_millis(5);
/// Maximum length of a message label in characters.
const LABEL_MAX: usize = 60;

/// A run with its protocol's types erased.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct RecordedRun {
    events: Vec<Event>,
    messages: Vec<MessageLabel>,
    /// Parallel to `messages`, because [`Recording`] returns these as one slice.
    message_records: Vec<MessageRecord>,
    notes: Vec<String>,
    operations: Vec<Operation>,
    steps: Vec<Step>,
    n_replicas: u8,
    n_clients: u8,
    end: Tick,
    is_truncated: bool,
    /// Changes of stored values in time order: the time, the replica and its new values.
    stored: Vec<(Tick, u8, Vec<String>)>,
    /// One sentence per guarantee checked.
    pub verdicts: Vec<String>,
    /// Violating operations, each with the time at which the violation became observable.
    pub violating_ops: Vec<(OpId, Tick)>,
}

/// A message's display properties.
#[derive(Clone, Debug, PartialEq)]
struct MessageLabel {
    label: String,
    is_routine: bool,
}

/// Error returned when parsing a run file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RunFileError {
    /// The text does not start with the format's header.
    OtherFormat,
    /// The file has this format version, which is newer than the library supports.
    TooNew(u32),
    /// This line (counted from 1) is malformed or refers to something undefined.
    Line(usize),
}

impl fmt::Display for RunFileError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            RunFileError::OtherFormat => write!(f, "it is no run: the text of `RecordedRun` begins with `{FORMAT}`"),
            RunFileError::TooNew(version) => {
                write!(
                    f,
                    "it has version {version} of its format, and version {VERSION} is read; use a newer Faultline"
                )
            }
            RunFileError::Line(line) => write!(f, "line {line} is damaged; write the file again"),
        }
    }
}

impl std::error::Error for RunFileError {}

impl RecordedRun {
    /// Runs a cluster and records its trace, its replicas' stored values over time, and the verdicts.
    pub fn record<C: Cluster>(cluster: &C, setup: &Setup) -> RecordedRun {
        let run = run(cluster, setup);
        let mut recorded = RecordedRun::from_trace(&run.trace);
        recorded.record_stored(cluster, setup);

        let verdicts = run.check(cluster);
        recorded.verdicts = verdicts.iter().map(|verdict| verdict.sentence(&run.trace.operations)).collect();
        let violations = verdicts.iter().flat_map(|verdict| &verdict.violations);
        recorded.violating_ops =
            violations.filter_map(|violation| Some((*violation.operations.first()?, violation.at))).collect();
        recorded
    }

    /// Replays the run, and records each replica's stored values at the start and whenever they change.
    fn record_stored<C: Cluster>(&mut self, cluster: &C, setup: &Setup) {
        let mut times: Vec<Tick> = self.events.iter().map(|event| event.at).collect();
        times.insert(0, Tick::ZERO);
        times.dedup();

        let mut simulator = Simulator::new(cluster, setup);
        let mut last: Vec<Option<Vec<StoredValue>>> = vec![None; usize::from(self.n_replicas)];
        for at in times {
            simulator.advance(at);
            for ((replica, _), (number, last)) in simulator.replicas().zip((0..).zip(&mut last)) {
                let now = cluster.holdings(replica);
                if last.as_ref() != Some(&now) {
                    self.stored.push((at, number, now.iter().map(stored_text).collect()));
                    *last = Some(now);
                }
            }
        }
    }

    /// Records a trace without stored values or verdicts.
    pub fn from_trace<P: Protocol>(trace: &Trace<P>) -> RecordedRun {
        let message = |message: MessageId| MessageLabel {
            label: one_line(&trace.label(message)).chars().take(LABEL_MAX).collect(),
            is_routine: trace.is_routine(message),
        };
        let operation = |operation: &Operation| Operation { after: Vec::new(), ..operation.clone() };
        RecordedRun {
            events: trace.events.clone(),
            messages: (0..trace.messages.len() as u32).map(MessageId).map(message).collect(),
            message_records: trace.messages.clone(),
            notes: trace.notes.iter().map(|note| one_line(&note.to_string())).collect(),
            operations: trace.operations.iter().map(operation).collect(),
            steps: trace.steps.clone(),
            n_replicas: trace.n_replicas,
            n_clients: trace.n_clients,
            // Trim the idle time at the end, in which only background tasks settle.
            end: trace.events.last().map_or(Tick::ZERO, |last| last.at + TAIL).min(trace.end),
            is_truncated: trace.is_truncated,
            ..RecordedRun::default()
        }
    }

    /// Returns a run with no events.
    pub fn empty(n_replicas: u8, n_clients: u8) -> RecordedRun {
        RecordedRun { n_replicas, n_clients, ..RecordedRun::default() }
    }

    /// Returns a replica's stored values at a time, one line per key.
    pub fn stored_at(&self, replica: u8, at: Tick) -> &[String] {
        let until = self.stored.partition_point(|(from, ..)| *from <= at);
        self.stored[..until].iter().rev().find(|(_, id, _)| *id == replica).map_or(&[], |(.., values)| values)
    }

    /// Returns each change of a replica's stored values in time order: the time, the replica and its new values.
    pub fn stored_changes(&self) -> impl Iterator<Item = (Tick, u8, &[String])> {
        self.stored.iter().map(|(at, replica, values)| (*at, *replica, &values[..]))
    }

    /// Serialises the run as a header and then one line for each record, whose first letter gives its kind.
    pub fn to_text(&self) -> String {
        let RecordedRun { n_replicas, n_clients, end, is_truncated, .. } = self;
        let mut text = format!("{FORMAT} {VERSION} {n_replicas} {n_clients} {} {is_truncated}\n", end.0);

        for step in &self.steps {
            let _ = writeln!(text, "s {step}");
        }
        for (record, message) in self.message_records.iter().zip(&self.messages) {
            write_message(&mut text, record, message);
        }
        for operation in &self.operations {
            write_operation(&mut text, operation);
        }
        for note in &self.notes {
            let _ = writeln!(text, "n {note}");
        }
        for event in &self.events {
            let _ = writeln!(text, "e {} {}", event.at.0, event_text(event.kind));
        }
        for (at, replica, values) in &self.stored {
            let _ = writeln!(text, "h {} {replica} {}", at.0, values.join("\t"));
        }
        for verdict in &self.verdicts {
            let _ = writeln!(text, "v {verdict}");
        }
        for (op, at) in &self.violating_ops {
            let _ = writeln!(text, "w {} {}", op.0, at.0);
        }
        text
    }

    /// Parses a run file.
    ///
    /// # Errors
    /// Returns a [`RunFileError`] for any invalid line, because a partial run cannot be displayed.
    pub fn from_text(text: &str) -> Result<RecordedRun, RunFileError> {
        let first = text.lines().next().and_then(|line| line.strip_prefix(FORMAT)).ok_or(RunFileError::OtherFormat)?;
        let mut fields = first.split_whitespace();
        let version: u32 = parse_field(fields.next()).ok_or(RunFileError::OtherFormat)?;
        if version > VERSION {
            return Err(RunFileError::TooNew(version));
        }
        let mut recorded = RecordedRun::parse_header(&mut fields).ok_or(RunFileError::Line(1))?;
        for (at, line) in text.lines().enumerate().skip(1).filter(|(_, line)| !line.is_empty()) {
            recorded.parse_line(line).ok_or(RunFileError::Line(at + 1))?;
        }
        Ok(recorded)
    }

    fn parse_header<'a>(fields: &mut impl Iterator<Item = &'a str>) -> Option<RecordedRun> {
        let n_replicas = parse_field(fields.next())?;
        let n_clients = parse_field(fields.next())?;
        let end = Tick(parse_field(fields.next())?);
        let is_truncated = parse_field(fields.next())?;
        let is_valid = n_replicas > 0 && n_replicas <= REPLICAS_MAX && n_clients <= CLIENTS_MAX;
        is_valid.then_some(RecordedRun { n_replicas, n_clients, end, is_truncated, ..RecordedRun::default() })
    }

    /// Parses one line and adds it to the run. Anything it refers to must already be defined.
    fn parse_line(&mut self, line: &str) -> Option<()> {
        let (kind, rest) = line.split_once(' ').unwrap_or((line, ""));
        match kind {
            "s" => self.steps.push(rest.parse().ok()?),
            "e" => self.add_event(rest)?,
            "m" => self.add_message(rest)?,
            "o" => self.add_operation(rest)?,
            "n" => self.notes.push(rest.into()),
            "h" => self.add_stored(rest)?,
            "v" => self.verdicts.push(rest.into()),
            "w" => self.add_wrong(rest)?,
            _ => return None,
        }
        Some(())
    }

    fn add_event(&mut self, text: &str) -> Option<()> {
        let (at, what) = text.split_once(' ')?;
        let event = Event { at: Tick(at.parse().ok()?), kind: parse_event(what)? };
        let is_in_order = self.events.last().is_none_or(|last| last.at <= event.at);
        if !is_in_order || !self.is_valid_event(event.kind) {
            return None;
        }

        self.events.push(event);
        Some(())
    }

    fn add_message(&mut self, text: &str) -> Option<()> {
        let mut fields = text.splitn(9, ' ');
        let from = parse_field::<Endpoint>(fields.next())?;
        let to = parse_field::<Endpoint>(fields.next())?;
        let sent = Tick(parse_field(fields.next())?);
        let due = Tick(parse_field(fields.next())?);
        let ended = parse_optional_time(fields.next())?;
        let status = parse_status(fields.next()?)?;
        let was_held = parse_field(fields.next())?;
        let is_routine = parse_field(fields.next())?;
        let label = fields.next()?.to_string();
        if !self.has_endpoint(from) || !self.has_endpoint(to) {
            return None;
        }

        self.message_records.push(MessageRecord { from, to, sent, due, ended, status, was_held });
        self.messages.push(MessageLabel { label, is_routine });
        Some(())
    }

    fn add_operation(&mut self, text: &str) -> Option<()> {
        let mut fields = text.splitn(7, ' ');
        let client = parse_field(fields.next())?;
        let replica = parse_field(fields.next())?;
        let invoked = Tick(parse_field(fields.next())?);
        let received = parse_optional_time(fields.next())?;
        let returned = parse_optional_time(fields.next())?;
        let outcome = parse_outcome(fields.next()?)?;
        let Action::Request(request) = fields.next()?.parse().ok()? else { return None };
        if client >= self.n_clients || replica >= self.n_replicas {
            return None;
        }

        self.operations.push(Operation {
            id: OpId(self.operations.len() as u32),
            client,
            replica,
            key: request.key,
            command: request.action?,
            invoked,
            received,
            returned,
            outcome,
            after: Vec::new(),
        });
        Some(())
    }

    fn add_stored(&mut self, text: &str) -> Option<()> {
        let mut fields = text.splitn(3, ' ');
        let at = Tick(parse_field(fields.next())?);
        let replica = parse_field(fields.next())?;
        let values = fields.next()?.split('\t').filter(|line| !line.is_empty()).map(String::from).collect();
        self.stored.push((at, replica, values));
        Some(())
    }

    fn add_wrong(&mut self, text: &str) -> Option<()> {
        let (op, at) = text.split_once(' ')?;
        let op = OpId(op.parse().ok()?);
        if op.0 as usize >= self.operations.len() {
            return None;
        }
        self.violating_ops.push((op, Tick(at.parse().ok()?)));
        Some(())
    }

    fn has_endpoint(&self, endpoint: Endpoint) -> bool {
        match endpoint {
            Endpoint::Replica(replica) => replica < self.n_replicas,
            Endpoint::Client(client) => client < self.n_clients,
        }
    }

    /// Returns whether everything that the event refers to is defined.
    fn is_valid_event(&self, event: EventKind) -> bool {
        match event {
            EventKind::Step(step) => usize::from(step) < self.steps.len(),
            EventKind::Invoked(op) | EventKind::Returned(op) => (op.0 as usize) < self.operations.len(),
            EventKind::Sent(message)
            | EventKind::Delivered(message)
            | EventKind::Lost(message)
            | EventKind::Held(message)
            | EventKind::TooLate(message) => (message.0 as usize) < self.message_records.len(),
            EventKind::Noted { replica, note } => replica < self.n_replicas && (note as usize) < self.notes.len(),
            EventKind::Leads { replica, .. } | EventKind::Follows { replica } => replica < self.n_replicas,
        }
    }
}

/// Replaces line breaks and tabs with spaces.
fn one_line(text: &str) -> String {
    text.replace(['\n', '\r', '\t'], " ")
}

fn parse_field<T: FromStr>(field: Option<&str>) -> Option<T> {
    field?.parse().ok()
}

/// Parses a time, or `-` for none.
fn parse_optional_time(field: Option<&str>) -> Option<Option<Tick>> {
    match field? {
        "-" => Some(None),
        time => Some(Some(Tick(time.parse().ok()?))),
    }
}

fn optional_time_text(at: Option<Tick>) -> String {
    at.map_or("-".into(), |at| at.0.to_string())
}

fn stored_text(value: &StoredValue) -> String {
    let hint_mark = if value.is_hint { " *" } else { "" };
    format!("{}={}{hint_mark}", value.key, value.value)
}

fn write_message(text: &mut String, record: &MessageRecord, message: &MessageLabel) {
    let MessageRecord { from, to, sent: Tick(sent), due: Tick(due), ended, status, was_held } = record;
    let MessageLabel { label, is_routine } = message;
    let ended = optional_time_text(*ended);
    let status = *status as u8;
    let _ = writeln!(text, "m {from} {to} {sent} {due} {ended} {status} {was_held} {is_routine} {label}");
}

fn write_operation(text: &mut String, operation: &Operation) {
    let Operation { client, replica, invoked: Tick(invoked), .. } = operation;
    let received = optional_time_text(operation.received);
    let returned = optional_time_text(operation.returned);
    let outcome = outcome_text(&operation.outcome);
    let command = operation.command.describe(operation.key);
    let _ = writeln!(text, "o {client} {replica} {invoked} {received} {returned} {outcome} {command}");
}

fn event_text(event: EventKind) -> String {
    match event {
        EventKind::Step(step) => format!("s{step}"),
        EventKind::Invoked(op) => format!("i{}", op.0),
        EventKind::Returned(op) => format!("r{}", op.0),
        EventKind::Sent(message) => format!("m{}", message.0),
        EventKind::Delivered(message) => format!("d{}", message.0),
        EventKind::Lost(message) => format!("x{}", message.0),
        EventKind::Held(message) => format!("h{}", message.0),
        EventKind::TooLate(message) => format!("t{}", message.0),
        EventKind::Noted { replica, note } => format!("n{replica}.{note}"),
        EventKind::Leads { replica, term } => format!("l{replica}.{term}"),
        EventKind::Follows { replica } => format!("f{replica}"),
    }
}

fn parse_event(field: &str) -> Option<EventKind> {
    let (kind, rest) = field.split_at_checked(1)?;
    let (first, second) = rest.split_once('.').unwrap_or((rest, "0"));
    let number: u32 = first.parse().ok()?;
    let message = MessageId(number);
    let op = OpId(number);
    let replica = u8::try_from(number).unwrap_or(u8::MAX);
    Some(match kind {
        "s" => EventKind::Step(first.parse().ok()?),
        "i" => EventKind::Invoked(op),
        "r" => EventKind::Returned(op),
        "m" => EventKind::Sent(message),
        "d" => EventKind::Delivered(message),
        "x" => EventKind::Lost(message),
        "h" => EventKind::Held(message),
        "t" => EventKind::TooLate(message),
        "n" => EventKind::Noted { replica, note: second.parse().ok()? },
        "l" => EventKind::Leads { replica, term: second.parse().ok()? },
        "f" => EventKind::Follows { replica },
        _ => return None,
    })
}

fn parse_status(field: &str) -> Option<DeliveryStatus> {
    const ALL: [DeliveryStatus; 6] = [
        DeliveryStatus::InFlight,
        DeliveryStatus::Delivered,
        DeliveryStatus::Partitioned,
        DeliveryStatus::Lost,
        DeliveryStatus::Dropped,
        DeliveryStatus::Down,
    ];
    ALL.into_iter().find(|status| (*status as u8).to_string() == field)
}

/// Formats an outcome as one field: `pending`, `late`, `done,7@3`, `refused,1,2`. A set is `{bread+milk}`.
fn outcome_text(outcome: &Outcome) -> String {
    let (name, seen) = match outcome {
        Outcome::Pending => ("pending", &[][..]),
        Outcome::TimedOut => ("late", &[][..]),
        Outcome::Done(seen) => ("done", &seen[..]),
        Outcome::Declined(seen) => ("declined", &seen[..]),
        Outcome::Refused { n_answers, n_needed } => return format!("refused,{n_answers},{n_needed}"),
        Outcome::Failed { n_answers, n_needed } => return format!("failed,{n_answers},{n_needed}"),
    };
    let seen = seen.iter().map(|seen| format!(",{}@{}", seen.value.to_string().replace(", ", "+"), seen.write.0));
    name.to_owned() + &seen.collect::<String>()
}

fn parse_outcome(field: &str) -> Option<Outcome> {
    let (name, rest) = field.split_once(',').unwrap_or((field, ""));
    let seen =
        || rest.split(',').filter(|part| !part.is_empty()).map(parse_read_value).collect::<Option<Vec<ReadValue>>>();
    let answers = || rest.split_once(',').and_then(|(n, needed)| Some((n.parse().ok()?, needed.parse().ok()?)));
    Some(match name {
        "pending" => Outcome::Pending,
        "late" => Outcome::TimedOut,
        "done" => Outcome::Done(seen()?),
        "declined" => Outcome::Declined(seen()?),
        "refused" => answers().map(|(n_answers, n_needed)| Outcome::Refused { n_answers, n_needed })?,
        "failed" => answers().map(|(n_answers, n_needed)| Outcome::Failed { n_answers, n_needed })?,
        _ => return None,
    })
}

fn parse_read_value(part: &str) -> Option<ReadValue> {
    let (value, write) = part.split_once('@')?;
    let set = value.strip_prefix('{').and_then(|value| value.strip_suffix('}'));
    let value = match (set, value.parse()) {
        (Some(fields), _) => {
            let fields = fields.split('+').filter(|word| !word.is_empty()).map(str::parse);
            Value::Set(fields.collect::<Result<Vec<_>, _>>().ok()?.into())
        }
        (None, Ok(number)) => Value::Number(number),
        (None, Err(_)) => Value::Word(value.parse().ok()?),
    };
    Some(ReadValue { value, write: OpId(write.parse().ok()?) })
}

impl Recording for RecordedRun {
    fn events(&self) -> &[Event] {
        &self.events
    }

    fn messages(&self) -> &[MessageRecord] {
        &self.message_records
    }

    fn operations(&self) -> &[Operation] {
        &self.operations
    }

    fn steps(&self) -> &[Step] {
        &self.steps
    }

    fn n_replicas(&self) -> u8 {
        self.n_replicas
    }

    fn n_clients(&self) -> u8 {
        self.n_clients
    }

    fn end(&self) -> Tick {
        self.end
    }

    fn is_cut_short(&self) -> bool {
        self.is_truncated
    }

    fn label(&self, message: MessageId) -> String {
        self.messages.get(message.0 as usize).map_or_else(String::new, |message| message.label.clone())
    }

    fn sentence(&self, event: &Event) -> String {
        sentence(self, event, &|note| self.notes.get(note as usize).cloned().unwrap_or_default())
    }

    fn fingerprint(&self) -> String {
        fingerprint(self)
    }

    fn is_routine(&self, message: MessageId) -> bool {
        self.messages.get(message.0 as usize).is_some_and(|message| message.is_routine)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protocols::{
        leaderless::Leaderless, multi_leader::MultiLeader, raft::Raft, single_leader::SingleLeader,
    };
    use proptest::prelude::*;

    fn check<C: Cluster>(cluster: &C, steps: &str) -> String {
        let setup = Setup::from_steps(cluster, steps).expect("valid steps");
        let recorded = RecordedRun::record(cluster, &setup);
        let text = recorded.to_text();
        let read = RecordedRun::from_text(&text).expect("a valid run file");
        assert_eq!(read, recorded, "{steps}");
        let trace = run(cluster, &setup).trace;
        assert_eq!((read.fingerprint(), read.story()), (trace.fingerprint(), trace.story()), "{steps}");
        text
    }

    #[test]
    fn runs_round_trip_through_text() {
        let steps = "0 write c0 x=1; 3 partition r0 | r1 r2; 9 add c1 cart=milk; 20 crash r0; 30 read c1 x; 40 read c1 cart; \
                     50 heal; 60 restart r0; 70 withdraw c0 balance=8; 2000 read c2 x";
        check(&Leaderless::new(3, 2, 2), steps);
        check(&SingleLeader::new(3), steps);
        check(&MultiLeader::new(3), steps);
        check(&Raft::new(3), steps);
    }

    #[test]
    fn stored_values_are_recorded_over_time() {
        let setup = Setup::from_steps(&Leaderless::new(3, 1, 3), "5 write c0 r0 x=1").expect("a step");
        let recorded = RecordedRun::record(&Leaderless::new(3, 1, 3), &setup);
        assert_eq!(
            (recorded.stored_at(1, Tick(5_000)), recorded.stored_at(1, recorded.end())),
            (&[][..], &["x=1".to_string()][..])
        );
        assert!(recorded.verdicts.contains(&"converged: kept".to_string()), "{:?}", recorded.verdicts);
    }

    #[test]
    fn invalid_files_are_rejected_with_a_reason() {
        let error_of = |text: &str| RecordedRun::from_text(text).expect_err(text).to_string();
        assert!(error_of("").contains("begins with `faultline-run`"));
        assert!(error_of("faultline-run 7 3 1 0 false").contains("use a newer Faultline"));
        assert_eq!(error_of("faultline-run 1 99 1 0 false"), "line 1 is damaged; write the file again");
        assert_eq!(error_of("faultline-run 1 3 1 0 false\ne 5 m0\n"), "line 2 is damaged; write the file again");
    }

    proptest! {
        #[test]
        fn corrupt_lines_never_panic(line in "[semonhvw] [rc0-9 ]{0,9}[a-z0-9 ,.@{}-]{0,20}", at in 0..60usize) {
            let text = check(&Leaderless::new(3, 2, 2), "0 write c0 x=1; 9 read c0 x");
            let mut lines: Vec<&str> = text.lines().collect();
            lines.insert(1 + at % lines.len(), &line);
            if let Ok(read) = RecordedRun::from_text(&lines.join("\n")) {
                let _ = (read.story(), read.fingerprint(), read.stored_at(0, read.end()).len());
            }
        }
    }
}
