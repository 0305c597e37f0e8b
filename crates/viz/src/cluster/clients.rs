//! The clients of a live run, who count up: what each request did to the counter, and its caption.

use faultline_model::analysis::explain::{Anomaly, AnomalyKind, RunFacts};
use faultline_model::sim::history::{Command, Operation, Value};
use faultline_model::sim::network::NetworkSetup;
use faultline_model::sim::world::{EVENTS_MAX, Setup};
use faultline_model::units::tick::Tick;

use super::draw::participant_name;
use super::labels;
use super::notation::Notation;
use super::requests::Requests;
use super::responses::{Flaw, Judgement, REFUSED, Responses};
use super::view_model::{ClientResult, OpStatus, Participant, Speech, TimeSeries};

/// How long a client's bubble reports a lost write, even though the client keeps writing.
const LOSS_DURATION: Tick = Tick::from_millis(25);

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
    /// Whether anything was wrong with the response. A write can only be lost later.
    is_flawed: bool,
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
        let value = self.value();
        let newest = self.newest;
        (self.is_read && !self.is_flawed && value < newest).then(|| {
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
    refusal: &Speech,
) -> ClientHistory {
    let operations = facts.operations();
    let newest = newest_acknowledged(operations, facts.initial_value());
    let notation = Notation::counting_from(facts.initial_value());
    let responses = Responses { operations, judgements: judgements(facts), notation };

    let mut ops_and_results: Vec<(CompletedOp, ClientResult)> = Vec::new();
    for (op, operation) in operations.iter().enumerate() {
        let Some(result) = responses.result(operation, row(operation.client)) else { continue };
        let completed = CompletedOp {
            op,
            client: operation.client,
            is_read: result.is_read,
            values: responses.numbers(operation),
            newest: newest.at(operation.invoked).copied().unwrap_or_default(),
            status: result.status,
            is_flawed: result.status != OpStatus::Ok || result.goes_back,
        };
        let caption = caption(&responses, &completed, &result);
        ops_and_results.push((completed, ClientResult { origin: Some((system, operation.id)), caption, ..result }));
    }

    ops_and_results.sort_by_cached_key(|(_, result)| result.returned);
    let (ops, results) = ops_and_results.into_iter().unzip();
    let speech = responses.speech(n_clients, refusal, LOSS_DURATION);
    ClientHistory { ops, results, requests: Requests::from_operations(operations), speech, newest }
}

fn judgements(facts: &RunFacts) -> Vec<Judgement> {
    let mut judgements = vec![Judgement::default(); facts.operations().len()];
    for &Anomaly { kind, op, at, witness, is_refused, .. } in facts.anomalies() {
        let judgement = &mut judgements[op.0 as usize];
        let is_read = !facts.operation(op).command.is_write();
        match kind {
            AnomalyKind::LostWrite => judgement.lost_at = Some(at),
            AnomalyKind::StaleRead if is_read => {
                judgement.flaw = Some(Flaw { term: Some(&labels::STALE_READ), witness })
            }
            AnomalyKind::NonMonotonicRead => {
                judgement.flaw = Some(Flaw { term: Some(&labels::NON_MONOTONIC_READ), witness });
            }
            _ => judgement.is_refused |= is_refused,
        }
    }
    judgements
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

/// Returns the marks of one client's results in any run.
pub fn marks_of_client(facts: &RunFacts, client: u8) -> Vec<ClientResult> {
    let mut marks = client_history(facts, 0, 0, |client| client, &REFUSED).results;
    marks.retain(|mark| mark.row == client);
    marks
}

/// Returns the caption of a response's mark in the history chart.
fn caption(responses: &Responses, op: &CompletedOp, result: &ClientResult) -> String {
    let who = participant_name(Participant::Client(op.client));
    let value = op.value();
    let request = if op.is_read { format!("{who}’s read") } else { format!("{who}’s write of {value}") };

    if result.goes_back
        && let Some(earlier) = responses.judgements[op.op].flaw.and_then(|flaw| flaw.witness)
    {
        let newer = responses.numbers(&responses.operations[earlier.0 as usize]).into_iter().flatten().max();
        return format!("{who} got {value}, a non-monotonic read: {} had already been read", newer.unwrap_or_default());
    }

    match op.status {
        OpStatus::Failed if result.has_refusal => format!("{request} was refused"),
        OpStatus::Failed => format!("{request} timed out"),
        OpStatus::Anomaly => format!("{who} got {value}, a stale read: the latest value was {}", op.newest),
        OpStatus::Ok if op.is_read => {
            format!("{who} got {}", op.values.iter().flatten().map(i64::to_string).collect::<Vec<_>>().join(" and "))
        }
        OpStatus::Ok => format!("{request} was saved"),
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
