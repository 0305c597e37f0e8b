//! The caption of the three acts: each request while it runs, and then what the act has shown.

use faultline_lab_kit::cluster::{Participant, participant_name};
use faultline_model::analysis::explain::AnomalyKind;
use faultline_model::sim::history::{Command, Operation, Outcome, Value};
use faultline_model::units::tick::Tick;
use faultline_platform::format::{join_words, rounded_ms};
use faultline_viz::description::value_in_words;

use super::PlayedActs;
use super::score::Aftermath;
use crate::run::discards::effect;
use crate::settings::{Act, SERVER_NAMES, Side};

const STALE_READ: &str = "[stale read](term:stale-read)";
const MAJORITY: &str = "[majority](term:majority)";
const LOST_WRITE: &str = "[lost write](term:lost-write)";
/// For a failure that the sides of the partition do not explain.
const TOO_SLOW: &str =
    "Replies took longer than the [timeout](term:time-out), so a server failed a request as if it were cut off.";

pub fn caption(acts: &PlayedActs, at: Tick) -> String {
    let act = acts.schedule.act_at(at);
    if at >= acts.schedule.rest(act) {
        return conclusion(acts, act);
    }

    match acts.requests_so_far(at).next_back() {
        None => opening(acts, act),
        Some(request) if request.returned.is_none_or(|returned| at < returned) => pending(acts, request),
        Some(request) => result(acts, request, at),
    }
}

fn person(client: u8) -> &'static str {
    participant_name(Participant::Client(client))
}

fn server(server: u8) -> &'static str {
    SERVER_NAMES[usize::from(server)]
}

fn servers(range: std::ops::Range<u8>) -> String {
    join_words(&range.map(|nth| server(nth).to_owned()).collect::<Vec<_>>(), "and")
}

fn opening(acts: &PlayedActs, act: Act) -> String {
    let cut = acts.split.cut;
    match act {
        Act::Connected => format!("{} servers each keep a copy.", acts.nodes),
        Act::Partitioned => {
            format!("The network is partitioned: {} cannot reach {}.", servers(0..cut), servers(cut..acts.nodes))
        }
        Act::Healed if acts.side == Side::Ap => {
            "The partition has healed. The servers send what the others missed.".into()
        }
        Act::Healed => "The partition has healed.".to_owned(),
    }
}

/// Names a request: `Ana’s write of 2`.
fn name(request: &Operation) -> String {
    let what = match &request.command {
        Command::Read => "read".to_owned(),
        Command::Withdraw(_) => "withdrawal".to_owned(),
        Command::Add(item) => item.to_string(),
        command => format!("write of {}", effect(command)),
    };
    format!("{}’s {what}", person(request.client))
}

fn pending(acts: &PlayedActs, request: &Operation) -> String {
    let server = server(request.replica);
    let name = name(request);
    match acts.n_needed(request) {
        Some(n) if acts.side == Side::Cp => format!("{server} needs {n} of {} servers to agree to {name}.", acts.nodes),
        Some(n) => format!("{server} needs all {n} servers to store {name}."),
        None => format!("{server} handles {name} alone."),
    }
}

fn result(acts: &PlayedActs, request: &Operation, at: Tick) -> String {
    let server = server(request.replica);
    let name = name(request);
    let who = person(request.client);
    let values: Vec<String> =
        request.outcome.seen().iter().map(|seen| value_in_words(&seen.value.to_string())).collect();
    let got = if values.is_empty() { "nothing".to_owned() } else { join_words(&values, "and") };
    let is_stale = acts.facts.anomaly_of(request.id, at).is_some_and(|anomaly| anomaly.kind == AnomalyKind::StaleRead);

    match &request.outcome {
        Outcome::Done(_) if request.command.is_write() => format!("{server} saved {name}."),
        Outcome::Done(_) if is_stale => format!("{server} gave {who} {got}, which is out of date: a {STALE_READ}."),
        Outcome::Done(_) => format!("{server} gave {who} {got}."),
        Outcome::Declined(_) => format!("{server} declined {name}: the balance is {got}."),
        Outcome::Refused { .. } => format!("{server} could not reach a {MAJORITY} in time, so it refused {name}."),
        Outcome::Failed { .. } => format!("{server} could not reach enough servers in time, so {name} failed."),
        Outcome::TimedOut | Outcome::Pending => format!("{name} timed out."),
    }
}

/// Says what a finished act has shown.
fn conclusion(acts: &PlayedActs, act: Act) -> String {
    let is_refusing = !acts.score.harm(act).refused.is_empty();
    match (act, acts.side) {
        (Act::Connected | Act::Healed, _) if is_refusing => TOO_SLOW.to_owned(),
        (Act::Connected, _) => connected(acts),
        (Act::Partitioned, Side::Cp) => partitioned_cp(acts),
        (Act::Partitioned, Side::Ca) => {
            "“CA” writes fail, but stay on some servers, so later reads can disagree.".to_owned()
        }
        (Act::Partitioned, _) => partitioned_ap(acts),
        (Act::Healed, _) => healed(acts),
    }
}

fn connected(acts: &PlayedActs) -> String {
    let wait = rounded_ms(acts.score.wait.unwrap_or_default().0 as f64, 0);
    match acts.side {
        _ if acts.score.harm(Act::Connected).has_stale_read => {
            format!("Ana’s write had not reached Ben’s server yet. A {STALE_READ} needs no partition.")
        }
        Side::Cp => format!("CP asks a {MAJORITY} before it answers, so Ben waits {wait} even without a partition."),
        Side::Ca => format!("“CA” works while every write reaches all {} servers.", acts.nodes),
        _ => {
            format!("AP answers in {wait} from one copy, which may be behind. That trade-off is [PACELC](term:pacelc).")
        }
    }
}

fn partitioned_cp(acts: &PlayedActs) -> String {
    let PlayedActs { split, nodes, .. } = *acts;
    let refused = &acts.score.harm(Act::Partitioned).refused;

    match refused[..] {
        _ if refused.iter().any(|client| acts.is_with_majority(*client)) => TOO_SLOW.to_owned(),
        [] => format!("Ana and Ben are both with the {MAJORITY}, so they notice nothing."),
        [client] => {
            let server = server(split.homes[usize::from(client)]);
            let [who, other] = [client, 1 - client].map(person);
            format!("{server} cannot reach a {MAJORITY}, so it refuses {who}. {other}’s side carries on.")
        }
        _ if 2 * split.cut == nodes => {
            format!("Half is not a {MAJORITY}. Neither side has one, so CP refuses everyone.")
        }
        _ => format!("Ana and Ben are both cut off from the {MAJORITY}, so CP refuses both."),
    }
}

fn partitioned_ap(acts: &PlayedActs) -> String {
    let PlayedActs { split, nodes, .. } = *acts;
    let anas_side = split.side_of(0, nodes);
    if anas_side == split.side_of(1, nodes) {
        if acts.score.harm(Act::Partitioned).has_stale_read {
            return format!("Ana’s write had not reached Ben’s server yet, so he gets a {STALE_READ}.");
        }
        let other = server(if anas_side.start == 0 { split.cut } else { 0 });
        return format!("Ana and Ben are on one side, and notice nothing. A read from {other} would be stale.");
    }

    match acts.facts.operations().iter().rfind(|request| request.command.is_write()).map(|write| &write.command) {
        Some(Command::Withdraw(_)) if matches!(acts.score.aftermath, Aftermath::Overdrawn(_)) => {
            "Each side sees the whole balance, so the same money is spent twice.".to_owned()
        }
        Some(Command::Add(_)) => {
            format!("Ben gets a {STALE_READ}, and the carts diverge: bread here, eggs there.")
        }
        _ => format!("Ben gets a {STALE_READ}, and the sides diverge: each lacks a write."),
    }
}

fn healed(acts: &PlayedActs) -> String {
    let during = acts.score.harm(Act::Partitioned);
    match &acts.score.aftermath {
        Aftermath::Overdrawn(paid) => {
            let balance = acts.facts.operations()[0].command.apply(None);
            format!(
                "The servers agree again, but the bank paid out {paid} from an account of {}.",
                Value::number(balance.as_ref())
            )
        }
        Aftermath::Lost(write) => {
            let [who, other] = [write.client, 1 - write.client].map(person);
            format!(
                "The last write wins: {other}’s replaces {who}’s {}. That is a {LOST_WRITE}.",
                effect(&write.command)
            )
        }
        Aftermath::Merged => "Merging loses no write, but Ben’s stale cart was still not consistent.".into(),
        Aftermath::Siblings => {
            "Both writes are kept as [siblings](term:sibling), but this is still not consistent.".into()
        }
        Aftermath::NothingLost if during.refused.len() == 2 => {
            "CP answers again. It saved nothing during the partition, so nothing is lost.".to_owned()
        }
        Aftermath::NothingLost => {
            "Only one side saved anything, so there is no conflict, and nothing is lost.".to_owned()
        }
    }
}
