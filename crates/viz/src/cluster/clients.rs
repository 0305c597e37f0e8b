//! Derives client results and speech bubbles from a run's operation history. Shared by all labs whose clients write and
//! read.

use faultline_model::analysis::explain::{Anomaly, AnomalyKind, RunFacts};
use faultline_model::sim::history::{Command, Operation, Value};
use faultline_model::sim::network::NetworkSetup;
use faultline_model::sim::world::{EVENTS_MAX, Setup};
use faultline_model::units::tick::Tick;

use super::draw::participant_name;
use super::labels;
use super::requests::Requests;
use super::view_model::{
    ClientResult, Expression, OpStatus, Participant, SecondLine, Speech, SpeechBuilder, TimeSeries, ValueCard,
    ValueStyle,
};

/// Adds `n_clients` clients to a setup, with the given message delay and client timeout.
pub fn with_clients(setup: Setup, n_clients: u8, delay: Tick, timeout: Tick) -> Setup {
    Setup {
        n_clients,
        network: NetworkSetup { client_delay: delay, ..setup.network },
        client_timeout: timeout,
        n_events_max: EVENTS_MAX,
        ..setup
    }
}

/// A completed client operation and its status.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct CompletedOp {
    /// Index into the run's operations.
    pub op: usize,
    pub client: u8,
    pub is_read: bool,
    /// The value written or read. A read of conflicting values has the newest two.
    pub values: [Option<i64>; 2],
    /// The newest value acknowledged before this operation was invoked.
    pub newest: i64,
    /// What was wrong with the response. A write can only be lost later.
    pub anomaly: Option<Anomaly>,
    pub status: OpStatus,
}

/// The bubble of a client that was refused.
pub const REFUSED: Speech = Speech {
    text: "Refused",
    cards: [None; 2],
    second_line: SecondLine::None,
    expression: Expression::Failed,
    term: Some(&labels::REFUSAL),
};

/// Everything the clients observed in a run.
pub struct ClientHistory {
    /// Parallel to `results`.
    pub ops: Vec<CompletedOp>,
    pub results: Vec<ClientResult>,
    pub requests: Requests,
    pub speech: Vec<TimeSeries<Speech>>,
    pub newest: TimeSeries<i64>,
}

impl CompletedOp {
    fn new(facts: &RunFacts, op: usize, anomaly: Option<Anomaly>, newest: &TimeSeries<i64>) -> CompletedOp {
        let operation = &facts.operations()[op];
        let is_read = !operation.command.is_write();
        let status = if is_read && anomaly.is_some_and(|anomaly| anomaly.kind == AnomalyKind::StaleRead) {
            OpStatus::Anomaly
        } else if operation.outcome.is_done() {
            OpStatus::Ok
        } else {
            OpStatus::Failed
        };

        CompletedOp {
            op,
            client: operation.client,
            is_read,
            values: if is_read {
                read_values(operation, facts.initial_value())
            } else {
                [Some(written_value(operation)), None]
            },
            newest: newest.at(operation.invoked).copied().unwrap_or_default(),
            anomaly,
            status,
        }
    }

    pub fn value(&self) -> i64 {
        self.values.iter().copied().flatten().max().unwrap_or_default()
    }

    /// Explains a read that is not stale although a higher value had been saved, or returns `None` for any other result.
    pub fn explain_older_value(&self) -> Option<String> {
        let value = self.value();
        let newest = self.newest;
        (self.is_read && self.anomaly.is_none() && value < newest).then(|| {
            format!(
                "The {value} was unconfirmed when the write of {newest} began, so either may count as the later one. \
                 The read is not stale."
            )
        })
    }
}

/// Builds the client history from the facts of a live run.
///
/// `system` is the run's index among those on screen, and `row` maps a client to its row in the history chart. `refusal` is
/// the bubble of a client that was refused.
pub fn client_history(
    facts: &RunFacts,
    system: usize,
    n_clients: u8,
    row: fn(u8) -> u8,
    refusal: Speech,
) -> ClientHistory {
    let operations = facts.operations();
    let newest = newest_acknowledged(operations, facts.initial_value());

    let mut bubbles = SpeechBuilder::default();
    let mut ops_and_results: Vec<(CompletedOp, ClientResult)> = Vec::new();
    for ((op, operation), Problems { anomaly, lost_at }) in operations.iter().enumerate().zip(problems_by_op(facts)) {
        let client = operation.client;
        bubbles.say(client, operation.invoked, request_speech(operation));
        let Some(returned) = operation.returned else { continue };

        let completed = CompletedOp::new(facts, op, anomaly, &newest);
        let has_refusal = anomaly.is_some_and(|anomaly| anomaly.is_refused);
        let (response, caption) = describe_response(facts, &completed);
        bubbles.say(client, returned, if has_refusal { refusal } else { response });
        if let Some(lost_at) = lost_at {
            bubbles.report_loss(client, lost_at, written_value(operation));
        }

        let result = ClientResult {
            row: row(client),
            is_read: completed.is_read,
            invoked: operation.invoked,
            returned,
            status: completed.status,
            values: if completed.status == OpStatus::Failed { [None; 2] } else { completed.values },
            wait: None,
            lost_at,
            has_refusal,
            goes_back: anomaly.is_some_and(|anomaly| anomaly.kind == AnomalyKind::NonMonotonicRead),
            origin: Some((system, operation.id)),
            caption,
        };
        ops_and_results.push((completed, result));
    }

    ops_and_results.sort_by_cached_key(|(_, result)| result.returned);
    let (ops, results) = ops_and_results.into_iter().unzip();
    let requests = Requests::from_operations(operations);
    ClientHistory { ops, results, requests, speech: bubbles.build(n_clients), newest }
}

/// What goes wrong with one operation.
#[derive(Clone, Default)]
struct Problems {
    /// What was wrong with its response.
    anomaly: Option<Anomaly>,
    lost_at: Option<Tick>,
}

fn problems_by_op(facts: &RunFacts) -> Vec<Problems> {
    let mut problems = vec![Problems::default(); facts.operations().len()];
    for anomaly in facts.anomalies() {
        let op = anomaly.op.0 as usize;
        match anomaly.kind {
            AnomalyKind::LostWrite => problems[op].lost_at = Some(anomaly.at),
            AnomalyKind::TwoLeaders => {}
            _ => problems[op].anomaly = Some(*anomaly),
        }
    }
    problems
}

/// Returns the greatest value acknowledged so far, over time.
fn newest_acknowledged(operations: &[Operation], initial: i64) -> TimeSeries<i64> {
    let mut acked: Vec<(Tick, i64)> = Vec::new();
    for operation in operations.iter().filter(|operation| operation.outcome.is_done()) {
        if let (Command::Write(value), Some(returned)) = (&operation.command, operation.returned) {
            acked.push((returned, Value::number(Some(value))));
        }
    }
    acked.sort_by_cached_key(|(at, _)| *at);

    let mut newest = TimeSeries::default();
    let mut greatest = initial;
    newest.push(Tick::ZERO, initial);
    for (at, value) in acked {
        greatest = greatest.max(value);
        newest.push(at, greatest);
    }
    newest
}

fn request_speech(operation: &Operation) -> Speech {
    if operation.command.is_write() {
        Speech::with_value("Write", written_value(operation), ValueStyle::Latest, Expression::Calm)
    } else {
        Speech::from_text("Read", Expression::Calm)
    }
}

/// Returns the number in a plain write, or else 0.
fn written_value(operation: &Operation) -> i64 {
    if let Command::Write(value) = &operation.command { Value::number(Some(value)) } else { 0 }
}

/// Returns the newest one or two values that a read saw, the older first. A read of nothing gives the `initial` value.
fn read_values(operation: &Operation, initial: i64) -> [Option<i64>; 2] {
    let mut seen: Vec<i64> = Vec::new();
    for value in operation.outcome.seen().iter().map(|seen| Value::number(Some(&seen.value))) {
        seen.insert(seen.partition_point(|other| *other <= value), value);
    }

    match seen[..] {
        [.., older, newer] => [Some(older), Some(newer)],
        [only] => [Some(only), None],
        [] => [Some(initial), None],
    }
}

/// Returns the marks of one client's results in any run.
pub fn marks_of_client(facts: &RunFacts, client: u8) -> Vec<ClientResult> {
    let n_clients = facts.operations().iter().map(|operation| operation.client + 1).max().unwrap_or_default();
    let mut marks = client_history(facts, 0, n_clients, |client| client, REFUSED).results;
    marks.retain(|mark| mark.row == client);
    let is_number = |value: &Value| matches!(value, Value::Number(_));
    for mark in &mut marks {
        let operation = mark.origin.map(|(_, op)| facts.operation(op));
        let has_number = operation.is_some_and(|operation| match &operation.command {
            Command::Write(value) => is_number(value),
            Command::Read => operation.outcome.seen().iter().all(|seen| is_number(&seen.value)),
            _ => false,
        });
        if !has_number {
            mark.values = [None; 2];
        }
    }
    marks
}

/// Returns the client's speech bubble for a response, and the caption of its mark in the history chart.
fn describe_response(facts: &RunFacts, op: &CompletedOp) -> (Speech, String) {
    let who = participant_name(Participant::Client(op.client));
    let value = op.value();

    if let Some(Anomaly { kind: AnomalyKind::NonMonotonicRead, witness: Some(earlier), .. }) = op.anomaly {
        let seen = facts.operation(earlier).outcome.seen().iter();
        let newer = seen.map(|seen| Value::number(Some(&seen.value))).max().unwrap_or_default();
        let speech = anomalous_read(value, SecondLine::After(newer), &labels::NON_MONOTONIC_READ);
        return (speech, format!("{who} got {value}, a non-monotonic read: {newer} had already been read"));
    }

    if op.status == OpStatus::Failed {
        let speech = Speech { term: Some(&labels::TIMEOUT), ..Speech::from_text("Timed out", Expression::Failed) };
        let request = if op.is_read { format!("{who}’s read") } else { format!("{who}’s write of {value}") };
        let is_refused = op.anomaly.is_some_and(|anomaly| anomaly.is_refused);
        let caption = if is_refused { format!("{request} was refused") } else { format!("{request} timed out") };
        return (speech, caption);
    }

    if !op.is_read {
        let speech = Speech::with_value("Saved", value, ValueStyle::Latest, Expression::Good);
        return (speech, format!("{who}’s write of {value} was saved"));
    }

    if op.status == OpStatus::Anomaly {
        let speech = anomalous_read(value, SecondLine::ShouldBe(op.newest), &labels::STALE_READ);
        return (speech, format!("{who} got {value}, a stale read: the latest value was {}", op.newest));
    }

    let cards = op.values.map(|value| value.map(|value| ValueCard { value, style: ValueStyle::Latest }));
    let speech = Speech { text: "Got", cards, expression: Expression::Good, ..Speech::default() };
    let values = op.values.iter().flatten().map(i64::to_string).collect::<Vec<_>>().join(" and ");
    (speech, format!("{who} got {values}"))
}

fn anomalous_read(value: i64, second_line: SecondLine, term: &'static labels::Term) -> Speech {
    Speech { second_line, term: Some(term), ..Speech::with_value("Got", value, ValueStyle::Anomalous, Expression::Bad) }
}

/// Summarises client results up to a time as fragments, each flagged if it reports an anomaly.
pub type Summarise = fn(&[ClientResult], Tick) -> Vec<(String, bool)>;

/// Counts the requests and what went wrong with them. Each fragment may link a glossary term, and is flagged if it
/// reports an anomaly.
pub fn summarise_ops(results: &[ClientResult], now: Tick) -> Vec<(String, bool)> {
    let count = |matches: &dyn Fn(&ClientResult) -> bool| results.iter().filter(|result| matches(result)).count();
    let counted = |n: usize, noun: &str| format!("{n} {noun}{}", if n == 1 { "" } else { "s" });
    let problems = [
        (count(&|result| result.status == OpStatus::Anomaly), labels::STALE_READ, true),
        (count(&|result| result.goes_back), labels::NON_MONOTONIC_READ, true),
        (count(&|result| result.is_lost(now)), labels::LOST_WRITE, true),
        (count(&|result| result.status == OpStatus::Failed && !result.has_refusal), labels::TIMEOUT, false),
        (count(&|result| result.has_refusal), labels::REFUSAL, false),
    ];
    let mut parts = vec![(counted(results.len(), "request"), false)];
    for (n, term, is_anomaly) in problems.into_iter().filter(|(n, ..)| *n > 0) {
        parts.push((" · ".to_owned(), false));
        parts.push((format!("[{}](term:{})", counted(n, term.text), term.id), is_anomaly));
    }
    parts
}
