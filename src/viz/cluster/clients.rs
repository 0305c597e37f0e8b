//! Derives client results and speech bubbles from a run's operation history. Shared by all labs whose clients write and
//! read.

use faultline_model::explain::{Anomaly, AnomalyKind, RunFacts};
use faultline_model::history::{Command, Value};
use faultline_model::network::NetworkSetup;
use faultline_model::tick::Tick;
use faultline_model::world::{EVENTS_MAX, Setup};

use super::draw::participant_name;
use super::labels;
use super::requests::Requests;
use super::view_model::{
    ClientResult, Expression, OpStatus, Participant, SecondLine, Speech, SpeechBuilder, TimeSeries, ValueCard,
    ValueStyle,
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
    let mut anomalies: Vec<Option<Anomaly>> = vec![None; operations.len()];
    let mut losses: Vec<Option<Tick>> = vec![None; operations.len()];
    for anomaly in facts.anomalies() {
        match anomaly.kind {
            AnomalyKind::LostWrite => losses[anomaly.op.0 as usize] = Some(anomaly.at),
            AnomalyKind::TwoLeaders => {}
            _ => anomalies[anomaly.op.0 as usize] = Some(*anomaly),
        }
    }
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
    for ((op, operation), anomaly) in operations.iter().enumerate().zip(anomalies) {
        let is_read = !operation.action.is_write();
        let written = if let Command::Write(value) = &operation.action { Value::number(Some(value)) } else { 0 };
        let client = operation.client;
        let request = if is_read {
            Speech::from_text("Read", Expression::Calm)
        } else {
            Speech::with_value("Write", written, ValueStyle::Latest, Expression::Calm)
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
        let kind = anomaly.map(|anomaly| anomaly.kind);
        let status = match kind {
            Some(AnomalyKind::StaleRead) if is_read => OpStatus::Anomaly,
            _ if operation.outcome.is_done() => OpStatus::Ok,
            _ => OpStatus::Failed,
        };
        let completed = CompletedOp { op, client, is_read, values, newest: before, anomaly, status };
        let has_refusal = anomaly.is_some_and(|anomaly| anomaly.is_refused);
        let (response, sentence) = describe_response(facts, &completed);
        builder.say(client, returned, if has_refusal { refusal } else { response });
        let lost_at = losses[op];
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
            has_refusal,
            goes_back: kind == Some(AnomalyKind::NonMonotonicRead),
            origin: Some((system, operation.id)),
            caption: sentence,
        };
        all.push((completed, result));
    }
    sort_by_time(&mut all, |(_, result)| result.returned);
    let (completed, result) = all.into_iter().unzip();
    let requests = Requests::from_operations(operations);
    ClientHistory { ops: completed, results: result, requests, speech: builder.build(n_clients), newest }
}

/// Returns the marks of one client's results in any run.
pub fn marks_of_client(facts: &RunFacts, client: u8) -> Vec<ClientResult> {
    let n_clients = facts.operations().iter().map(|operation| operation.client + 1).max().unwrap_or_default();
    let mut marks = client_history(facts, 0, n_clients, |client| client, REFUSED).results;
    marks.retain(|mark| mark.row == client);
    let is_number = |value: &Value| matches!(value, Value::Number(_));
    for mark in &mut marks {
        let operation = mark.origin.map(|(_, op)| facts.operation(op));
        let has_number = operation.is_some_and(|operation| match &operation.action {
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
    let card = |value| ValueCard { value, style: ValueStyle::Latest };
    let timed_out = Speech { term: Some(&labels::TIMEOUT), ..Speech::from_text("Timed out", Expression::Failed) };
    if let Some(Anomaly { kind: AnomalyKind::NonMonotonicRead, witness: Some(earlier), .. }) = op.anomaly {
        let seen = facts.operation(earlier).outcome.seen().iter();
        let newer = seen.map(|seen| Value::number(Some(&seen.value))).max().unwrap_or_default();
        let mut speech = Speech::with_value("Got", value, ValueStyle::Anomalous, Expression::Bad);
        speech.second_line = SecondLine::After(newer);
        speech.term = Some(&labels::NON_MONOTONIC_READ);
        return (speech, format!("{who} got {value}, a non-monotonic read: {newer} had already been read"));
    }
    let failed = if op.anomaly.is_some_and(|anomaly| anomaly.is_refused) { "was refused" } else { "timed out" };
    match (op.is_read, op.status) {
        (false, OpStatus::Failed) => (timed_out, format!("{who}’s write of {value} {failed}")),
        (false, _) => (
            Speech::with_value("Saved", value, ValueStyle::Latest, Expression::Good),
            format!("{who}’s write of {value} was saved"),
        ),
        (true, OpStatus::Failed) => (timed_out, format!("{who}’s read {failed}")),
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
