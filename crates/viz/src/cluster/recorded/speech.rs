//! What the clients of a finished run say: their request, and then its result.

use faultline_model::sim::history::{Command, Operation, Outcome, ReadValue};
use faultline_model::units::ids::Endpoint;
use faultline_model::units::tick::Tick;

use super::{Anomaly, Holdings, RecordedCluster};
use crate::cluster::draw::{Utterance, participant_name};
use crate::cluster::labels;
use crate::cluster::view_model::{Expression, Participant, Speech, TextCard, ValueStyle};
use crate::fault_state::ClusterState;
use crate::names::Names;
use crate::narrated::is_timed_out_read;

/// The most characters that fit a bubble's second line.
const NOTE_MAX: usize = 15;

/// Returns a client's speech bubble at `at`.
pub fn utterance(
    cluster: &RecordedCluster,
    client: u8,
    holdings: &Holdings,
    state: &ClusterState,
    at: Tick,
) -> Utterance {
    let latest = state.clients.get(usize::from(client)).copied().flatten();
    let Some(operation) = latest.and_then(|op| cluster.index.recording().operations().get(op.0 as usize)) else {
        return Utterance::default();
    };
    let has_returned = operation.returned.is_some_and(|returned| returned <= at);

    // A read that follows a loss shows what is left instead.
    let lost = lost_write(cluster, client, holdings, state, at);
    let shows_read_result = has_returned && is_answered_read(operation);
    if let Some(lost) = &lost
        && !shows_read_result
    {
        let values = vec![TextCard::new(cluster.without_only_key(lost), ValueStyle::Anomalous)];
        return Utterance { values, ..Speech::loss().into() };
    }

    if !has_returned {
        let (text, value) = request(cluster, operation);
        let values = Vec::from_iter(value.map(|value| TextCard::new(value, ValueStyle::Latest)));
        return Utterance { values, ..Speech::from_text(text, Expression::Calm).into() };
    }

    // A lost write has the form `x=2`.
    let lost_of_key = lost.filter(|line| line.split('=').next() == Some(operation.key.as_str()));
    result_utterance(cluster, operation, lost_of_key, at)
}

fn is_answered_read(operation: &Operation) -> bool {
    operation.command == Command::Read && operation.outcome.is_answer()
}

/// Returns the bubble of an operation that has returned. `lost` is its client's lost write to the same key.
fn result_utterance(cluster: &RecordedCluster, operation: &Operation, lost: Option<String>, at: Tick) -> Utterance {
    let is_answer = operation.outcome.is_answer();
    let has_read = is_answered_read(operation);
    let can_be_wrong = is_answer && matches!(operation.command, Command::Read | Command::Withdraw(_));
    let anomaly =
        cluster.anomalies.iter().find(|anomaly| can_be_wrong && anomaly.op == operation.id && anomaly.at <= at);
    let siblings = if has_read { siblings(cluster, operation) } else { Vec::new() };

    let (text, value) = response(cluster, operation);
    let saying = |expression, term| Speech { term, ..Speech::from_text(text, expression) };
    let speech = if let Some(anomaly) = anomaly {
        // If it is not a read, it is a withdrawal, whose anomaly is named after the balance.
        let term = if has_read { anomaly.term } else { anomaly.term.and(Some(&labels::STALE_BALANCE)) };
        saying(Expression::Bad, term)
    } else if lost.is_some() {
        saying(Expression::Failed, Some(&labels::LOST_WRITE))
    } else if has_timed_out(cluster, operation) {
        saying(Expression::Failed, Some(&labels::TIMEOUT))
    } else if is_answer {
        saying(Expression::Good, (!siblings.is_empty()).then_some(&labels::SIBLINGS))
    } else {
        saying(Expression::Failed, None)
    };

    // A withdrawal's card is the cash, which is not out of date.
    let style = if anomaly.is_some() && has_read { ValueStyle::Anomalous } else { ValueStyle::Latest };
    let values = if siblings.is_empty() { Vec::from_iter(value) } else { siblings };

    let loss = lost.map(|line| format!("{} is gone", cluster.without_only_key(&line)));
    let note = note(cluster, operation, anomaly).or(loss).or_else(|| forwarding(cluster, operation));
    Utterance {
        speech,
        values: values.into_iter().map(|value| TextCard::new(value, style)).collect(),
        note: note.filter(|note| note.chars().count() <= NOTE_MAX).unwrap_or_default(),
    }
}

/// Returns the values that a read returned, if there are several.
fn siblings(cluster: &RecordedCluster, read: &Operation) -> Vec<String> {
    let text = |seen: &ReadValue| cluster.without_only_key(&format!("{}={}", read.key, seen.value)).to_owned();
    let mut values: Vec<String> = read.outcome.seen().iter().map(text).collect();
    values.dedup();
    if values.len() > 1 { values } else { Vec::new() }
}

/// Names the server that answered a request, if the client had asked another.
fn forwarding(cluster: &RecordedCluster, operation: &Operation) -> Option<String> {
    let recording = cluster.index.recording();
    let records = recording.messages();
    let sent = &records[..records.partition_point(|record| Some(record.sent) <= operation.returned)];
    let response = sent.iter().rfind(|record| record.to == Endpoint::Client(operation.client))?;
    let is_forwarded = response.ended == operation.returned && response.from != Endpoint::Replica(operation.replica);
    is_forwarded.then(|| format!("answered by {}", Names::of(recording).name(response.from)))
}

/// Says in a few words what is wrong with a result.
fn note(cluster: &RecordedCluster, operation: &Operation, anomaly: Option<&Anomaly>) -> Option<String> {
    if let Outcome::Refused { n_answers, n_needed: n_needed @ 1.. } | Outcome::Failed { n_answers, n_needed } =
        operation.outcome
    {
        return Some(format!("{n_answers} of {n_needed} replies"));
    }
    let witness = cluster.index.recording().operations().get(anomaly?.witness?.0 as usize)?;
    match &witness.command {
        Command::Read if witness.key != operation.key => Some(format!("after {}={}", witness.key, witness.outcome)),
        _ if witness.key != operation.key || operation.command != Command::Read => None,
        Command::Write(value) => Some(format!("should be {value}")),
        Command::Add(item) => Some(format!("no {item}")),
        Command::Read if witness.client == operation.client => Some(format!("after seeing {}", witness.outcome)),
        Command::Read => {
            Some(format!("after {}’s {}", participant_name(Participant::Client(witness.client)), witness.outcome))
        }
        _ => None,
    }
}

fn has_timed_out(cluster: &RecordedCluster, operation: &Operation) -> bool {
    operation.outcome == Outcome::TimedOut || is_timed_out_read(cluster.index.recording(), operation)
}

fn request(
    cluster: &RecordedCluster,
    Operation { command: action, key, .. }: &Operation,
) -> (&'static str, Option<String>) {
    match action {
        Command::Read => {
            ("Read", Some(key.to_string()).filter(|key| !cluster.without_only_key(&format!("{key}=")).is_empty()))
        }
        Command::Write(value) => ("Write", Some(cluster.without_only_key(&format!("{key}={value}")).to_owned())),
        Command::Add(word) => ("Add", Some(word.to_string())),
        Command::Withdraw(amount) => ("Withdraw", Some(amount.to_string())),
        Command::Increment(amount) => ("Add", Some(amount.to_string())),
    }
}

fn response(cluster: &RecordedCluster, operation: &Operation) -> (&'static str, Option<String>) {
    let Operation { command, key, outcome, .. } = operation;
    match (command, outcome) {
        (Command::Read, Outcome::Done(seen)) if seen.is_empty() => ("Got nothing", None),
        (Command::Read, Outcome::Done(_)) => {
            ("Got", Some(cluster.without_only_key(&format!("{key}={outcome}")).to_owned()))
        }
        (Command::Write(_), Outcome::Done(_)) => ("Saved", request(cluster, operation).1),
        (Command::Withdraw(_), Outcome::Done(_)) => ("Withdrew", request(cluster, operation).1),
        (_, Outcome::Done(_)) => ("Added", request(cluster, operation).1),
        (_, Outcome::TimedOut | Outcome::Pending) => ("Timed out", None),
        (_, Outcome::Declined(_)) => ("Declined", None),
        (_, Outcome::Refused { .. }) if has_timed_out(cluster, operation) => ("Timed out", None),
        (_, Outcome::Refused { .. }) => ("Refused", None),
        (_, Outcome::Failed { .. }) => ("Failed", None),
    }
}

/// Returns a client's latest write to a key, as `x=2`, if it was acknowledged and no running server has it. Writes that
/// the client has overwritten do not count.
fn lost_write(
    cluster: &RecordedCluster,
    client: u8,
    holdings: &Holdings,
    state: &ClusterState,
    at: Tick,
) -> Option<String> {
    let operations = cluster.index.recording().operations();
    let is_overwritten = |write: &Operation| {
        let later = operations.iter().skip(write.id.0 as usize + 1).take_while(|later| later.invoked <= at);
        later.filter(|later| later.command.is_write()).any(|later| (later.client, later.key) == (client, write.key))
    };
    let running = || holdings.iter().zip(&state.replicas).filter(|(_, replica)| replica.is_up);
    let visible = cluster.anomalies.iter().filter(|anomaly| anomaly.at <= at);
    visible
        .filter_map(|anomaly| operations.get(anomaly.op.0 as usize))
        // A refused write is a violation too, but its client knows that nothing was stored.
        .filter(|write| write.client == client && write.outcome.is_answer() && !is_overwritten(write))
        .filter_map(|write| match &write.command {
            Command::Write(value) => Some(format!("{}={value}", write.key)),
            _ => None,
        })
        .rfind(|written| running().all(|(stored, _)| stored.iter().all(|held| held.line != *written)))
}
