//! Derives client results and speech bubbles from a run's operation history. Shared by all labs whose clients write and
//! read.

use faultline_model::checks::{WriteOrder, stale_read};
use faultline_model::history::{Command, Operation, Outcome, Value};
use faultline_model::ids::OpId;
use faultline_model::network::NetworkSetup;
use faultline_model::tick::Tick;
use faultline_model::world::{EVENTS_MAX, Setup};

use super::draw::participant_name;
use super::labels;
use super::requests::Requests;
use super::view_model::{
    ClientResult, Expression, OpStatus, Participant, SecondLine, Speech, SpeechBuilder, THEN_LOST, TimeSeries,
    ValueCard, ValueStyle,
};
use crate::viz::time_order::sort_by_time;

/// Adds `n_clients` clients to a setup, with the given message delay and client timeout.
pub fn with_clients(setup: Setup, n_clients: u8, delay: Tick, timeout: Tick) -> Setup {
    Setup {
        n_clients,
        network: NetworkSetup { client_delay: delay, ..setup.network },
        patience: timeout,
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
    /// The write that a stale read missed.
    pub missed: Option<OpId>,
    pub status: OpStatus,
}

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
    pub fn value(&self) -> i64 {
        self.values.iter().copied().flatten().max().unwrap_or_default()
    }

    /// Explains a read that is not stale although a higher value had been saved, or returns `None` for any other result.
    pub fn explain_older_value(&self) -> Option<String> {
        let (value, newest) = (self.value(), self.newest);
        (self.is_read && self.status == OpStatus::Ok && value < newest).then(|| {
            format!(
                "The {value} was unconfirmed when the write of {newest} began, so either may count as the later one. \
                 The read is not stale."
            )
        })
    }
}

/// Returns the write that each operation missed, if the model's checker finds it to be a stale read.
fn missed_writes(operations: &[Operation]) -> Vec<Option<OpId>> {
    let mut missed = vec![None; operations.len()];
    for violation in stale_read::check(&WriteOrder::new(operations)).violations {
        if let [read, write] = violation.operations[..] {
            missed[read.0 as usize] = Some(write);
        }
    }
    missed
}

/// Builds the client history from a run's operations.
///
/// `row` maps a client to its row in the history chart. `lost_at` returns when an acknowledged write, given by its
/// index, was found to be lost.
pub fn client_history(
    operations: &[Operation],
    n_clients: u8,
    row: fn(u8) -> u8,
    lost_at: &dyn Fn(usize) -> Option<Tick>,
) -> ClientHistory {
    let mut acked: Vec<(Tick, i64)> = Vec::new();
    for operation in operations.iter().filter(|operation| operation.outcome.is_done()) {
        if let (Command::Write(value), Some(returned)) = (&operation.action, operation.returned) {
            acked.push((returned, Value::number(Some(value))));
        }
    }
    sort_by_time(&mut acked, |(at, _)| *at);
    let mut newest = TimeSeries::default();
    let mut greatest = 0;
    for (at, value) in acked {
        greatest = greatest.max(value);
        newest.push(at, greatest);
    }
    let mut builder = SpeechBuilder::default();
    let mut all: Vec<(CompletedOp, ClientResult)> = Vec::new();
    for ((op, operation), missed) in operations.iter().enumerate().zip(missed_writes(operations)) {
        let is_read = !operation.action.is_write();
        let written = if let Command::Write(value) = &operation.action { Value::number(Some(value)) } else { 0 };
        let client = operation.client;
        let request = match is_read {
            true => Speech::from_text("Read", Expression::Calm),
            false => Speech::with_value("Write", written, ValueStyle::Latest, Expression::Calm),
        };
        builder.say(client, operation.invoked, request);
        let Some(returned) = operation.returned else { continue };
        let before = newest.at(operation.invoked).copied().unwrap_or_default();
        let mut seen: Vec<i64> = Vec::new();
        for value in operation.outcome.seen().iter().map(|seen| Value::number(Some(&seen.value))) {
            seen.insert(seen.partition_point(|other| *other <= value), value);
        }
        let values = match seen[..] {
            _ if !is_read => [Some(written), None],
            [.., older, newer] => [Some(older), Some(newer)],
            _ => [Some(seen.first().copied().unwrap_or_default()), None],
        };
        let status = match &operation.outcome {
            Outcome::Done(_) if is_read && missed.is_some() => OpStatus::Anomaly,
            Outcome::Done(_) => OpStatus::Ok,
            _ => OpStatus::Failed,
        };
        let completed = CompletedOp { op, client, is_read, values, newest: before, missed, status };
        let (response, sentence) = describe_response(&completed);
        builder.say(client, returned, response);
        let lost_at = lost_at(op).map(|lost_at| lost_at.max(returned)).filter(|_| completed.status == OpStatus::Ok);
        if let Some(lost_at) = lost_at {
            builder.report_loss(client, lost_at, written);
        }
        let result = ClientResult {
            row: row(client),
            is_read,
            invoked: operation.invoked,
            returned,
            status: completed.status,
            values: if completed.status == OpStatus::Failed { [None; 2] } else { values },
            wait: None,
            lost_at,
            has_refusal: false,
            caption: if lost_at.is_some() { format!("{sentence}{THEN_LOST}") } else { sentence },
        };
        all.push((completed, result));
    }
    sort_by_time(&mut all, |(_, result)| result.returned);
    let (completed, result) = all.into_iter().unzip();
    let requests = Requests::from_operations(operations);
    ClientHistory { ops: completed, results: result, requests, speech: builder.build(n_clients), newest }
}

/// Returns the client's speech bubble for a response, and the caption of its mark in the history chart.
fn describe_response(op: &CompletedOp) -> (Speech, String) {
    let (who, value) = (participant_name(Participant::Client(op.client)), op.value());
    let card = |value| ValueCard { value, style: ValueStyle::Latest };
    let timed_out = Speech { term: Some(&labels::TIMEOUT), ..Speech::from_text("Timed out", Expression::Failed) };
    match (op.is_read, op.status) {
        (false, OpStatus::Failed) => (timed_out, format!("{who}’s write of {value} timed out")),
        (false, _) => (
            Speech::with_value("Saved", value, ValueStyle::Latest, Expression::Good),
            format!("{who}’s write of {value} was saved"),
        ),
        (true, OpStatus::Failed) => (timed_out, format!("{who}’s read timed out")),
        (true, OpStatus::Anomaly) => {
            let speech = Speech::with_value("Got", value, ValueStyle::Anomalous, Expression::Bad);
            let sentence = format!("{who} got {value}, a stale read: the latest value was {}", op.newest);
            (
                Speech { second_line: SecondLine::ShouldBe(op.newest), term: Some(&labels::STALE_READ), ..speech },
                sentence,
            )
        }
        (true, OpStatus::Ok) => {
            let cards = op.values.map(|value| value.map(card));
            let values = op.values.iter().flatten().map(i64::to_string).collect::<Vec<_>>().join(" and ");
            (
                Speech { text: "Got", cards, expression: Expression::Good, ..Speech::default() },
                format!("{who} got {values}"),
            )
        }
    }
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
        (count(&|result| result.lost_at.is_some_and(|lost_at| lost_at <= now)), labels::LOST_WRITE, true),
        (count(&|result| result.status == OpStatus::Failed), labels::TIMEOUT, false),
    ];
    let mut parts = vec![(counted(results.len(), "request"), false)];
    for (n, term, is_anomaly) in problems.into_iter().filter(|(n, ..)| *n > 0) {
        parts.push((" · ".to_owned(), false));
        parts.push((format!("[{}](term:{})", counted(n, term.text), term.id), is_anomaly));
    }
    parts
}
