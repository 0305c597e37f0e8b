//! The faults in force at one time, and the server that they single out.

use faultline_lab_kit::cluster::{Participant, UserActionKind};
use faultline_model::sim::network::for_each_link;
use faultline_model::sim::scenario::{Action, HoldTarget, Links};
use faultline_model::units::ids::Endpoint;
use faultline_model::units::tick::Tick;
use faultline_viz::cluster::actions::{UserAction, is_link_down};

/// A run's actions, seen from one time.
#[derive(Clone, Copy)]
pub struct Faults<'a> {
    pub actions: &'a [UserAction],
    pub at: Tick,
}

impl<'a> Faults<'a> {
    fn all(self) -> impl DoubleEndedIterator<Item = (Tick, &'a Action)> {
        self.actions.iter().filter_map(|action| match &action.kind {
            UserActionKind::Step(step) => Some((action.at, step)),
            UserActionKind::Set(..) => None,
        })
    }

    fn latest_first(self) -> impl Iterator<Item = &'a Action> {
        self.all().rev().filter(move |(at, _)| *at <= self.at).map(|(_, action)| action)
    }

    pub fn is_down(self, server: u8) -> bool {
        let mut transitions = self.latest_first().filter_map(|action| match *action {
            Action::Crash(target) if target == server => Some(true),
            Action::Restart(target) if target == server => Some(false),
            _ => None,
        });
        transitions.next().unwrap_or(false)
    }

    pub fn is_slow(self, server: u8) -> bool {
        let mut delays = self.latest_first().filter_map(|action| match *action {
            Action::Slow(target, by) if target == server => Some(by),
            _ => None,
        });
        delays.next().is_some_and(|by| by > Tick::ZERO)
    }

    pub fn is_cut(self, [one, other]: [u8; 2]) -> bool {
        is_link_down(self.actions, self.at, Participant::Server(one), Participant::Server(other))
    }

    /// Returns whether a link's messages are being delayed, in either direction.
    pub fn is_held(self, [one, other]: [u8; 2]) -> bool {
        let is_named = |target: &HoldTarget| {
            let HoldTarget::Links(links) = target else { return false };
            pairs(links).iter().any(|pair| [[one, other], [other, one]].contains(pair))
        };
        let mut changes = self.latest_first().filter_map(|action| match action {
            Action::Hold(target) if is_named(target) => Some(true),
            Action::Release(target) if target.as_ref().is_none_or(is_named) => Some(false),
            _ => None,
        });
        changes.next().unwrap_or(false)
    }

    /// Returns the server among `n` that the latest fault is about, or the first fault if none has happened yet. A
    /// fault that affects several servers alike keeps the server before it, beginning with `initial`.
    pub fn singled_out(self, n: u8, initial: u8) -> u8 {
        let mut subject = initial;
        for (nth, (at, action)) in self.all().enumerate() {
            if nth > 0 && at > self.at {
                break;
            }
            let candidates = candidates(action);
            if !candidates.contains(&subject) {
                subject = candidates.into_iter().rfind(|server| *server < n).unwrap_or(subject);
            }
        }
        subject
    }
}

/// Returns the directed links between servers.
fn pairs(links: &Links) -> Vec<[u8; 2]> {
    let mut pairs = Vec::new();
    for_each_link(links, &mut |from, to| {
        if let (Endpoint::Replica(from), Endpoint::Replica(to)) = (from, to) {
            pairs.push([from, to]);
        }
    });
    pairs
}

/// Returns the servers that have a part in everything that an action affects.
fn candidates(action: &Action) -> Vec<u8> {
    match action {
        Action::Crash(server) | Action::Restart(server) | Action::Slow(server, _) => vec![*server],
        Action::Partition(links) | Action::Heal(Some(links)) | Action::Hold(HoldTarget::Links(links)) => {
            let pairs = pairs(links);
            let ends = pairs.first().into_iter().flatten().copied();
            ends.filter(|end| pairs.iter().all(|pair| pair.contains(end))).collect()
        }
        _ => Vec::new(),
    }
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::page_state::scene;
    use faultline_lab_kit::scenario::actions::user_actions;

    use super::*;
    use crate::settings::MembershipConfig;

    #[test]
    fn the_picture_follows_the_server_that_a_fault_singles_out() {
        for (steps, expected) in [
            ("", 3),
            ("5000 crash r1", 1),
            ("100 crash r1;200 slow r4 500;5000 crash r0", 4),
            ("100 partition r0 r1 r2 r3 r4 > r5", 5),
            ("100 hold r2 | r0 r1 r3 r4 r5;200 release", 2),
            ("100 crash r0;200 partition r0 | r3", 0),
            ("100 partition r0 r1 r2 | r3 r4 r5", 3),
            ("100 crash r9", 3),
        ] {
            let actions = user_actions(&scene::parse::<MembershipConfig>(&format!("servers=6&do={steps}")));
            assert_eq!(Faults { actions: &actions, at: Tick::SECOND }.singled_out(6, 3), expected, "{steps}");
        }
    }
}
