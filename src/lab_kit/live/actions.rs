//! User actions in a live run (injected faults and setting changes), and the fault state that results from them.

use faultline_model::ids::Endpoint;
use faultline_model::network::each;
use faultline_model::scenario::{Action, Links};
use faultline_model::tick::Tick;

use super::draw::name;
use super::messages::end;
use super::view_model::End;
use crate::lab_kit::sim::scenario::Scripted;

/// A timed user action.
#[derive(Debug, Clone, PartialEq)]
pub struct Deed {
    pub at: Tick,
    pub what: What,
}

#[derive(Debug, Clone, PartialEq)]
pub enum What {
    Step(Action),
    /// A setting change: its key and new value.
    Set(&'static str, String),
}

/// Returns the user actions in a configuration, sorted by time.
pub fn deeds_of<C: Scripted>(config: &C) -> Vec<Deed> {
    let script = config.script();
    let steps = script.steps.iter().map(|step| Deed { at: step.at, what: What::Step(step.deed.clone()) });
    let changes = script.live.changes.iter();
    let changes = changes.map(|change| Deed { at: change.at, what: What::Set(change.key, change.value.clone()) });
    let mut deeds: Vec<Deed> = steps.chain(changes).collect();
    deeds.sort_by_key(|deed| deed.at);
    deeds
}

/// Converts a participant to the simulator's endpoint.
pub fn endpoint(end: End) -> Endpoint {
    match end {
        End::Person(person) => Endpoint::Client(person),
        End::Server(server) => Endpoint::Replica(server),
    }
}

/// Returns the simulator actions up to and including `until`.
fn actions(deeds: &[Deed], until: Tick) -> impl DoubleEndedIterator<Item = &Action> {
    deeds.iter().filter(move |deed| deed.at <= until).filter_map(|deed| match &deed.what {
        What::Step(action) => Some(action),
        What::Set(..) => None,
    })
}

/// Returns whether the link between `a` and `b` is partitioned at `at`.
pub fn is_cut(deeds: &[Deed], at: Tick, a: End, b: End) -> bool {
    let pair = (endpoint(a), endpoint(b));
    let is_meant = |links: &Links| {
        let mut is_meant = false;
        each(links, &mut |from, to| is_meant |= (from, to) == pair || (to, from) == pair);
        is_meant
    };
    let last = actions(deeds, at).rev().find_map(|action| match action {
        Action::Partition(links) if is_meant(links) => Some(true),
        Action::Heal(None) => Some(false),
        Action::Heal(Some(links)) if is_meant(links) => Some(false),
        _ => None,
    });
    last.unwrap_or(false)
}

/// Returns whether the first of `links` is partitioned at `at`.
pub fn is_divided(deeds: &[Deed], at: Tick, links: &Links) -> bool {
    let mut first = None;
    each(links, &mut |from, to| first = first.or(Some((from, to))));
    first.is_some_and(|(a, b)| is_cut(deeds, at, end(a), end(b)))
}

/// Describes a user action in a sentence.
pub fn deed_sentence(action: &Action) -> String {
    let server = |server: &u8| name(End::Server(*server));
    let cable = |links| {
        let mut ends = None;
        let mut n_links = 0;
        each(links, &mut |from, to| {
            ends = ends.or(Some((name(end(from)), name(end(to)))));
            n_links += 1;
        });
        ends.filter(|_| n_links <= 2)
    };
    match action {
        Action::Crash(replica) => format!("You crashed {}.", server(replica)),
        Action::Restart(replica) => format!("{} runs again, with what it had on disk.", server(replica)),
        Action::Slow(replica, by) if *by > Tick::ZERO => format!("{} is slow now.", server(replica)),
        Action::Slow(replica, _) => format!("{} is quick again.", server(replica)),
        Action::Skew(replica, 0) => format!("The clock of {} is right again.", server(replica)),
        Action::Skew(replica, by) => format!(
            "The clock of {} is {} s {} now.",
            server(replica),
            by.unsigned_abs() / 1_000_000,
            if *by > 0 { "ahead" } else { "behind" }
        ),
        Action::Partition(links) => match cable(links) {
            Some((a, b)) => format!("You cut the cable between {a} and {b}."),
            None => "You cut the network.".to_owned(),
        },
        Action::Heal(Some(links)) => match cable(links) {
            Some((a, b)) => format!("The cable between {a} and {b} works again."),
            None => "The network is whole again.".to_owned(),
        },
        Action::Heal(None) => "The network is whole again.".to_owned(),
        action => format!("You did this: {action}."),
    }
}

/// Formats a list of servers: `A, B and C`.
pub fn list(servers: &[u8]) -> String {
    let names: Vec<&str> = servers.iter().map(|server| name(End::Server(*server))).collect();
    match names.split_last() {
        None => String::new(),
        Some((last, [])) => (*last).to_owned(),
        Some((last, others)) => format!("{} and {last}", others.join(", ")),
    }
}

/// Returns short labels for a server's other faults at `at`: slowness and clock skew.
pub fn troubles(deeds: &[Deed], at: Tick, server: u8) -> Vec<String> {
    let slow = actions(deeds, at).rev().find_map(|action| match action {
        Action::Slow(slow, by) if *slow == server => Some(*by > Tick::ZERO),
        _ => None,
    });
    let skew = actions(deeds, at).rev().find_map(|action| match action {
        Action::Skew(skewed, by) if *skewed == server => Some(*by),
        _ => None,
    });
    let clock = |by: i64| format!("clock {}{} s", if by < 0 { "−" } else { "+" }, by.unsigned_abs() / 1_000_000);
    let slow = slow.filter(|is_slow| *is_slow).map(|_| "slow".to_owned());
    slow.into_iter().chain(skew.filter(|by| *by != 0).map(clock)).collect()
}

/// Returns whether the action injects a fault, as opposed to repairing one.
pub fn hurts(action: &Action) -> bool {
    match action {
        Action::Crash(_) | Action::Partition(_) => true,
        Action::Slow(_, by) => *by > Tick::ZERO,
        Action::Skew(_, by) => *by != 0,
        _ => false,
    }
}
