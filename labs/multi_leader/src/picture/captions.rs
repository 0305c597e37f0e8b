//! The caption of a finite scenario: a sentence about the latest event that the picture shows.

use faultline_model::sim::history::{Command, Operation};
use faultline_model::sim::scenario::Action;
use faultline_model::units::tick::Tick;
use faultline_platform::format::join_words;
use faultline_viz::cluster::actions::{UserActionKind, describe_action_among};
use faultline_viz::cluster::instant::Instant;
use faultline_viz::names::Names;
use faultline_viz::wording::Wording;

use crate::run::comparison::{Comparison, Fate};
use crate::run::record::{RunRecord, Write};
use crate::settings::MultiConfig;
use crate::strings;
use crate::strings::{city, person};

const START: &str = "Each data centre has a leader that accepts writes.";

/// What a caption is about.
enum Subject<'a> {
    Fault(&'a Action),
    /// A request that has not been answered yet.
    Request(&'a Operation),
    Answer(&'a Operation),
    /// A write that has reached every leader.
    Replicated(&'a Write),
    Comparison(&'a Comparison),
}

/// Returns the caption.
pub fn caption(config: &MultiConfig, record: &RunRecord, instant: &Instant) -> String {
    let at = instant.at;
    let is_at_end = instant.run.actions.last().is_none_or(|last| last.at <= at);
    if config.has_cart()
        && is_at_end
        && let Some(limit) = config.press_limit(at)
    {
        return limit.caption();
    }
    match subject(record, instant) {
        None => START.to_owned(),
        Some(Subject::Fault(action)) => fault(record, action, at),
        Some(Subject::Request(request)) => {
            let kind = if request.command.is_write() { "write" } else { "read" };
            format!("{} sends a {kind} to {}.", person(request.client), city_of(record, request))
        }
        Some(Subject::Answer(request)) => answer(record, request, at),
        Some(Subject::Replicated(write)) => format!("Every leader now has {}’s write.", writer(record, write)),
        Some(Subject::Comparison(compared)) => comparison(record, compared, at),
    }
}

/// Returns when a client last got an answer up to `at`, with a sentence about it.
pub fn latest_answer(record: &RunRecord, at: Tick) -> Option<(Tick, String)> {
    let (returned, request) = latest_answered(record, at)?;
    Some((returned, answer(record, request, returned)))
}

fn latest_answered(record: &RunRecord, at: Tick) -> Option<(Tick, &Operation)> {
    let answered = record.operations_until(at).iter().filter_map(|it| Some((it.returned?, it)));
    answered.filter(|(returned, _)| *returned <= at).max_by_key(|(returned, _)| *returned)
}

/// Chooses the latest event. Of simultaneous ones, the last in the list below wins.
fn subject<'a>(record: &'a RunRecord, instant: &Instant<'a>) -> Option<Subject<'a>> {
    let at = instant.at;
    let answer = latest_answered(record, at).map(|(returned, it)| (returned, Subject::Answer(it)));
    let fault = latest_fault(instant);
    let request = record.operations_until(at).last().map(|it| (it.invoked, Subject::Request(it)));

    // The caption stays with a comparison for as long as the picture does.
    let comparison = if instant.is_asking() { None } else { record.comparison(at) };
    let replication = match comparison {
        Some(compared) => Some((compared.at, Subject::Comparison(compared))),
        None => latest_write_if_replicated(record, at),
    };

    let candidates = [answer, fault, request, replication].into_iter().flatten();
    candidates.max_by_key(|(time, _)| *time).map(|(_, subject)| subject)
}

fn latest_fault<'a>(instant: &Instant<'a>) -> Option<(Tick, Subject<'a>)> {
    let mut latest_first = instant.run.actions.iter().rev().filter(|action| action.at <= instant.at);
    latest_first.find_map(|action| match &action.kind {
        UserActionKind::Step(Action::Request(_)) | UserActionKind::Set(..) => None,
        UserActionKind::Step(step) => Some((action.at, Subject::Fault(step))),
    })
}

fn latest_write_if_replicated(record: &RunRecord, at: Tick) -> Option<(Tick, Subject<'_>)> {
    let write = record.writes_until(at).last()?;
    let time = record.replicated_at(write).filter(|time| *time <= at)?;
    Some((time, Subject::Replicated(write)))
}

fn server_names(record: &RunRecord) -> &'static [&'static str] {
    strings::REPLICA_NAMES[usize::from(record.protocol().followers)]
}

fn city_of(record: &RunRecord, request: &Operation) -> &'static str {
    city(record.protocol().site_of(request.replica))
}

fn writer(record: &RunRecord, write: &Write) -> String {
    person(record.facts.operation(write.version.op).client)
}

fn fault(record: &RunRecord, action: &Action, at: Tick) -> String {
    match action {
        Action::Partition(_) => "The network is partitioned. The leaders still accept writes.".to_owned(),
        Action::Heal(_) if !record.undelivered(at).is_empty() => {
            "The link works again, so the leaders resend what was not delivered.".to_owned()
        }
        other => describe_action_among(server_names(record), other),
    }
}

fn answer(record: &RunRecord, request: &Operation, at: Tick) -> String {
    if let Some(anomaly) = record.facts.anomaly_of(request.id, at) {
        return Wording { facts: &record.facts, names: Names(server_names(record)), is_live: false }.statement(anomaly);
    }
    let client = person(request.client);
    let city = city_of(record, request);
    if request.command == Command::Read {
        let mut values: Vec<String> = request.outcome.seen().iter().map(|seen| strings::value(&seen.value)).collect();
        values.dedup();
        let seen = if values.is_empty() { "nothing".to_owned() } else { join_words(&values, "and") };
        return format!("{client} read {} in {city}, and got {seen}.", request.key);
    }
    if request.outcome.is_done() {
        format!("{city} has saved {client}’s write, without waiting for another leader.")
    } else {
        format!("{city} declined {client}’s withdrawal, because the balance is too low.")
    }
}

fn comparison(record: &RunRecord, comparison: &Comparison, at: Tick) -> String {
    let Some(winner) = comparison.winner() else {
        return match comparison.fate(0) {
            Fate::Merged => merge(record, comparison, at),
            _ => "The versions are concurrent, so the leaders keep both as [siblings](term:sibling).".to_owned(),
        };
    };
    let (winning_site, kept) = &comparison.sides[winner];
    let (losing_site, dropped) = &comparison.sides[1 - winner];
    let [winning, losing] = [*winning_site, *losing_site].map(city);
    if !comparison.is_conflict() {
        return format!("{winning}’s version builds on {losing}’s, and replaces it.");
    }
    let cause = if kept.stamp.clock == dropped.stamp.clock {
        format!("The timestamps tie, and {winning}’s leader has the higher ID")
    } else {
        format!("{winning}’s timestamp is later")
    };
    let loser = person(record.facts.operation(dropped.op).client);
    let term = if record.recent_losses(at).is_empty() { "" } else { ": a [lost write](term:lost-write)" };
    format!("{cause}, so {loser}’s version is discarded{term}.")
}

fn merge(record: &RunRecord, comparison: &Comparison, at: Tick) -> String {
    let leaders = comparison.sides.iter().map(|(site, _)| record.leader(*site));
    let mut stored = leaders.flat_map(|leader| record.values_of(leader, comparison.key, at));
    match stored.find_map(|stored| record.undone_removals(stored).pop()) {
        Some((removal, item)) => format!("The merge brings back the {item} that {} removed.", writer(record, removal)),
        None => "The versions are concurrent, so the leaders [merge](term:merge) them.".to_owned(),
    }
}
