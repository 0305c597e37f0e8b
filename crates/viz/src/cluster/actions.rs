//! User actions in a live run (injected faults and setting changes), and the fault state that results from them.

use faultline_model::sim::network::for_each_link;
use faultline_model::sim::scenario::{Action, HoldTarget, Links};
use faultline_model::units::ids::Endpoint;
use faultline_model::units::tick::Tick;

use super::draw::{name_among, participant_name};
use super::hops::to_participant;
use super::view_model::{Participant, RunViewModel};

/// A timed user action.
#[derive(Debug, Clone, PartialEq)]
pub struct UserAction {
    pub at: Tick,
    pub kind: UserActionKind,
}

#[derive(Debug, Clone, PartialEq)]
pub enum UserActionKind {
    Step(Action),
    /// A setting change: its key and new value.
    Set(&'static str, String),
}

/// Describes a setting's key and new value as a sentence and as a short label.
pub type DescribeChange = fn(&str, &str) -> (String, String);

impl UserAction {
    /// Describes the action in a sentence, with the server names of `model`.
    pub fn describe(&self, model: &RunViewModel, describe_change: DescribeChange) -> String {
        match &self.kind {
            UserActionKind::Step(action) => describe_action_among(model.server_names(), action),
            UserActionKind::Set(key, value) => describe_change(key, value).0,
        }
    }
}

/// Converts a participant to the simulator's endpoint.
pub fn to_endpoint(participant: Participant) -> Endpoint {
    match participant {
        Participant::Client(client) => Endpoint::Client(client),
        Participant::Server(server) => Endpoint::Replica(server),
    }
}

/// Returns the link between two servers, in both directions.
pub fn link_between(servers: [u8; 2]) -> Links {
    Links::Between(servers.map(|server| vec![Endpoint::Replica(server)]).into())
}

/// Returns the simulator actions up to and including `until`.
pub fn steps_until(history: &[UserAction], until: Tick) -> impl DoubleEndedIterator<Item = &Action> {
    history.iter().filter(move |entry| entry.at <= until).filter_map(|entry| match &entry.kind {
        UserActionKind::Step(action) => Some(action),
        UserActionKind::Set(..) => None,
    })
}

/// Returns whether the link between `a` and `b` is cut in either direction at `at`.
pub fn is_link_down(history: &[UserAction], at: Tick, a: Participant, b: Participant) -> bool {
    is_cut(history, at, a, b) || is_cut(history, at, b, a)
}

/// Returns whether a partition stops the messages from `sender` to `receiver` at `at`.
pub fn is_cut(history: &[UserAction], at: Tick, sender: Participant, receiver: Participant) -> bool {
    let pair = (to_endpoint(sender), to_endpoint(receiver));
    let matches_pair = |links: &Links| {
        let mut matches_pair = false;
        for_each_link(links, &mut |from, to| matches_pair |= (from, to) == pair);
        matches_pair
    };
    let last = steps_until(history, at).rev().find_map(|action| match action {
        Action::Partition(links) if matches_pair(links) => Some(true),
        Action::Heal(None) => Some(false),
        Action::Heal(Some(links)) if matches_pair(links) => Some(false),
        _ => None,
    });
    last.unwrap_or(false)
}

/// Returns whether the first of `links` is partitioned at `at`.
pub fn is_partitioned(history: &[UserAction], at: Tick, links: &Links) -> bool {
    let mut first = None;
    for_each_link(links, &mut |from, to| first = first.or(Some((from, to))));
    first.is_some_and(|(a, b)| is_link_down(history, at, to_participant(a), to_participant(b)))
}

/// Returns the ends of a link whose messages are being held at `at`.
pub fn held_link(history: &[UserAction], at: Tick) -> Option<(Participant, Participant)> {
    let latest = steps_until(history, at).rfind(|action| matches!(action, Action::Hold(_) | Action::Release(_)))?;
    let Action::Hold(HoldTarget::Links(links)) = latest else { return None };
    let mut first = None;
    for_each_link(links, &mut |from, to| first = first.or(Some((to_participant(from), to_participant(to)))));
    first
}

/// Describes a user action in a sentence.
pub fn describe_action(action: &Action) -> String {
    describe_action_among(&[], action)
}

/// Like [`describe_action`], with a lab's own server names.
pub fn describe_action_among(server_names: &[&'static str], action: &Action) -> String {
    let name = |endpoint| name_among(server_names, to_participant(endpoint));
    let server = |server: &u8| name(Endpoint::Replica(*server));
    let single_link = |links| single_link(server_names, links);
    match action {
        Action::Crash(replica) => format!("{} has crashed.", server(replica)),
        Action::Restart(replica) => format!("{} has restarted with whatever its disk still holds.", server(replica)),
        Action::Slow(replica, by) if *by > Tick::ZERO => format!("{} is now slow.", server(replica)),
        Action::Slow(replica, _) => format!("{} is back to normal speed.", server(replica)),
        Action::Skew(replica, 0) => format!("The clock of {} is correct again.", server(replica)),
        Action::Skew(replica, by) => {
            let direction = if *by > 0 { "ahead" } else { "behind" };
            format!("The clock of {} is now {} {direction}.", server(replica), format_skew(*by))
        }
        Action::Partition(links) => match single_link(links) {
            Some((a, b)) => format!("The link between {a} and {b} is cut."),
            None => "The network is partitioned.".to_owned(),
        },
        Action::Heal(Some(links)) => match single_link(links) {
            Some((a, b)) => format!("The link between {a} and {b} works again."),
            None => "The partition has healed.".to_owned(),
        },
        Action::Heal(None) => "The partition has healed.".to_owned(),
        Action::ElectionTimeout(replica) => format!("{} starts an election.", server(replica)),
        Action::Hold(_) => "The network is delaying messages.".to_owned(),
        Action::Release(_) => "The delayed messages are delivered.".to_owned(),
        Action::Drop(_) => "The network drops a message.".to_owned(),
        Action::Duplicate(_) => "The network duplicates a message.".to_owned(),
        Action::Request(request) => format!("{} sends a request.", name(Endpoint::Client(request.client))),
    }
}

/// Names an action as a button would.
pub fn name_action(server_names: &[&'static str], action: &Action) -> String {
    let server = |server: &u8| name_among(server_names, Participant::Server(*server));
    let of_link = |verb: &str, links, otherwise: &str| match single_link(server_names, links) {
        Some((a, b)) => format!("{verb} the link between {a} and {b}"),
        None => otherwise.to_owned(),
    };
    match action {
        Action::Crash(replica) => format!("Crash {}", server(replica)),
        Action::Restart(replica) => format!("Restart {}", server(replica)),
        Action::Slow(replica, by) if *by > Tick::ZERO => format!("Slow {} down", server(replica)),
        Action::Slow(replica, _) => format!("Speed {} up again", server(replica)),
        Action::Skew(replica, _) => format!("Change the clock of {}", server(replica)),
        Action::Partition(links) => of_link("Cut", links, "Partition the network"),
        Action::Heal(Some(links)) => of_link("Repair", links, "Heal the network"),
        Action::Heal(None) => "Heal the network".to_owned(),
        Action::ElectionTimeout(replica) => format!("Let {} start an election", server(replica)),
        Action::Hold(_) => "Delay messages".to_owned(),
        Action::Release(_) => "Deliver the delayed messages".to_owned(),
        Action::Drop(_) => "Drop a message".to_owned(),
        Action::Duplicate(_) => "Duplicate a message".to_owned(),
        Action::Request(_) => "Send a request".to_owned(),
    }
}

/// Returns the names of both ends, if `links` is one link.
fn single_link(server_names: &[&'static str], links: &Links) -> Option<(&'static str, &'static str)> {
    let name = |endpoint| name_among(server_names, to_participant(endpoint));
    let mut ends = None;
    let mut n_links = 0;
    for_each_link(links, &mut |from, to| {
        ends = ends.or(Some((name(from), name(to))));
        n_links += 1;
    });

    // Each direction counts.
    if n_links <= 2 { ends } else { None }
}

/// Formats the size of a clock skew: `2 s`, `50 ms`.
fn format_skew(us: i64) -> String {
    match us.unsigned_abs() {
        us if us.is_multiple_of(1_000_000) => format!("{} s", us / 1_000_000),
        us => format!("{} ms", us.div_ceil(1_000)),
    }
}

/// Formats a list of servers: `A, B and C`.
pub fn server_list(servers: &[u8]) -> String {
    let names: Vec<&str> = servers.iter().map(|server| participant_name(Participant::Server(*server))).collect();
    match names.split_last() {
        None => String::new(),
        Some((last, [])) => (*last).to_owned(),
        Some((last, others)) => format!("{} and {last}", others.join(", ")),
    }
}

/// Returns short labels for a server's other faults at `at`: slowness and clock skew.
pub fn fault_labels(history: &[UserAction], at: Tick, server: u8) -> Vec<String> {
    let slow = steps_until(history, at).rev().find_map(|action| match action {
        Action::Slow(slow, by) if *slow == server => Some(*by > Tick::ZERO),
        _ => None,
    });
    let skew = steps_until(history, at).rev().find_map(|action| match action {
        Action::Skew(skewed, by) if *skewed == server => Some(*by),
        _ => None,
    });
    let clock = |by: i64| format!("clock {}{}", if by < 0 { "−" } else { "+" }, format_skew(by));
    let slow = slow.filter(|is_slow| *is_slow).map(|_| "slow".to_owned());
    slow.into_iter().chain(skew.filter(|by| *by != 0).map(clock)).collect()
}

/// Returns whether the action injects a fault, as opposed to repairing one.
pub fn is_fault(action: &Action) -> bool {
    match action {
        Action::Crash(_) | Action::Partition(_) => true,
        Action::Slow(_, by) => *by > Tick::ZERO,
        Action::Skew(_, by) => *by != 0,
        _ => false,
    }
}
