//! The fault state of a cluster at one time: which replicas are up, and which links are partitioned or hold messages.
//!
//! It is derived from the run's steps, and no protocol can change it. Leadership is as reported by the replicas.

use faultline_model::sim::network::for_each_link;
use faultline_model::sim::scenario::{Action, HoldTarget, Links};
use faultline_model::sim::trace::Recording;
use faultline_model::units::ids::{Endpoint, MessageId};
use faultline_model::units::tick::Tick;

use crate::playback::trace_index::TraceIndex;

/// A replica's faults and leadership.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ReplicaState {
    pub is_up: bool,
    /// Extra delay of every message to this replica.
    pub slow: Tick,
    /// Clock skew in microseconds.
    pub skew_us: i64,
    /// The term in which it is leader, if it is.
    pub term: Option<u16>,
}

/// A set of directed links: one bit per receiver, indexed by sender.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct LinkSet([u64; Endpoint::COUNT]);

/// The state of a cluster at one time.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ClusterState {
    pub replicas: Vec<ReplicaState>,
    cut: LinkSet,
    held: LinkSet,
    held_messages: Vec<MessageId>,
}

impl LinkSet {
    const NONE: LinkSet = LinkSet([0; Endpoint::COUNT]);

    fn has(&self, from: Endpoint, to: Endpoint) -> bool {
        self.0[from.index()] >> to.index() & 1 == 1
    }

    fn add(&mut self, links: &Links) {
        for_each_link(links, &mut |from, to| self.0[from.index()] |= 1 << to.index());
    }

    /// Removes the given links, or all links for `None`.
    fn remove(&mut self, links: Option<&Links>) {
        match links {
            None => *self = LinkSet::NONE,
            Some(links) => for_each_link(links, &mut |from, to| self.0[from.index()] &= !(1 << to.index())),
        }
    }
}

impl ClusterState {
    /// Returns the state after all events up to and including `at`.
    pub fn from_index(index: &TraceIndex, at: Tick) -> ClusterState {
        let recording = index.recording();
        let mut state = ClusterState::initial(recording);
        index.steps_until(at).for_each(|(_, step)| state.apply(recording, &step.action));
        for leadership in index.leaderships().iter().filter(|leadership| leadership.is_at(at)) {
            state.change(leadership.replica, |replica| replica.term = Some(leadership.term));
        }
        state
    }

    /// Returns the state before the first step.
    fn initial(recording: &dyn Recording) -> ClusterState {
        let up = ReplicaState { is_up: true, slow: Tick::ZERO, skew_us: 0, term: None };
        ClusterState {
            replicas: vec![up; recording.n_replicas().into()],
            cut: LinkSet::NONE,
            held: LinkSet::NONE,
            held_messages: Vec::new(),
        }
    }

    fn apply(&mut self, recording: &dyn Recording, action: &Action) {
        match action {
            Action::Crash(replica) => self.change(*replica, |state| state.is_up = false),
            Action::Restart(replica) => self.change(*replica, |state| state.is_up = true),
            Action::Slow(replica, by) => self.change(*replica, |state| state.slow = *by),
            Action::Skew(replica, by) => self.change(*replica, |state| state.skew_us = *by),
            Action::Partition(links) => self.cut.add(links),
            Action::Heal(links) => self.cut.remove(links.as_ref()),
            Action::Hold(HoldTarget::Links(links)) => self.held.add(links),
            Action::Hold(HoldTarget::Message(message)) => self.held_messages.push(*message),
            Action::Release(None) => {
                self.held.remove(None);
                self.held_messages.clear();
            }
            Action::Release(Some(HoldTarget::Message(message))) => self.held_messages.retain(|held| held != message),
            Action::Release(Some(HoldTarget::Links(links))) => {
                self.held.remove(Some(links));
                // Releasing a link also releases the messages held individually on it.
                for_each_link(links, &mut |from, to| {
                    self.held_messages.retain(|held| {
                        recording.messages().get(held.0 as usize).is_none_or(|it| (it.from, it.to) != (from, to))
                    });
                });
            }
            Action::ElectionTimeout(_) | Action::Drop(_) | Action::Duplicate(_) | Action::Request(_) => {}
        }
    }

    fn change(&mut self, replica: u8, change: impl FnOnce(&mut ReplicaState)) {
        if let Some(state) = self.replicas.get_mut(usize::from(replica)) {
            change(state);
        }
    }

    /// Returns each leader with its term.
    pub fn leaders(&self) -> impl Iterator<Item = (u8, u16)> {
        (0..).zip(&self.replicas).filter_map(|(replica, state)| Some((replica, state.term?)))
    }

    /// Returns whether this directed link is partitioned.
    pub fn is_cut(&self, from: Endpoint, to: Endpoint) -> bool {
        self.cut.has(from, to)
    }

    /// Returns whether messages on this directed link are held.
    pub fn is_held(&self, from: Endpoint, to: Endpoint) -> bool {
        self.held.has(from, to)
    }

    /// Returns whether this message is held individually, now or on arrival.
    pub fn is_message_held(&self, message: MessageId) -> bool {
        self.held_messages.contains(&message)
    }

    /// Returns whether any link is partitioned.
    pub fn has_cut(&self) -> bool {
        self.cut != LinkSet::NONE
    }

    /// Returns whether any link or message is held.
    pub fn has_hold(&self) -> bool {
        self.held != LinkSet::NONE || !self.held_messages.is_empty()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_trace::{TestTrace, ms};

    fn end(text: &str) -> Endpoint {
        text.parse().expect("an endpoint")
    }

    /// Checks the partitioned and held links after all steps, written as `r0>r1`.
    fn check(steps: &str, cut: &str, held: &str) {
        let index = TestTrace::new(3, 1, steps).index();
        let state = ClusterState::from_index(&index, index.end());
        let ends = ["r0", "r1", "r2", "c0"];
        let links = |predicate: &dyn Fn(Endpoint, Endpoint) -> bool| {
            let all = ends.iter().flat_map(|from| ends.iter().map(move |to| (from, to)));
            let matching = all.filter(|(from, to)| predicate(end(from), end(to)));
            matching.map(|(from, to)| format!("{from}>{to}")).collect::<Vec<_>>().join(" ")
        };
        assert_eq!(links(&|from, to| state.is_cut(from, to)), cut, "{steps}");
        assert_eq!(links(&|from, to| state.is_held(from, to)), held, "{steps}");
    }

    #[test]
    fn link_state_follows_the_steps() {
        check("0 partition r0 | r1 c0", "r0>r1 r0>c0 r1>r0 c0>r0", "");
        check("0 partition r0 > r1 r2", "r0>r1 r0>r2", "");
        check("0 partition r0 | r1;1 heal r0 > r1", "r1>r0", "");
        check("0 partition r0 | r1;1 heal", "", "");
        check("0 hold r0 > r1;1 hold r2 | c0;2 release r0 > r1", "", "r2>c0 c0>r2");
        check("0 hold r0 > r1;1 release", "", "");
    }

    #[test]
    fn a_held_message_is_released_by_id_by_link_or_with_all() {
        let is_held = |steps: &str| {
            let index = TestTrace::new(3, 1, steps);
            let index = index
                .message("r0 > r1", "Store", (0, 9), faultline_model::sim::trace::DeliveryStatus::InFlight, None)
                .index();
            ClusterState::from_index(&index, ms(9)).is_message_held(MessageId(0))
        };
        assert!(is_held("1 hold m0"));
        assert!(is_held("1 hold m0;2 release r1 > r0"));
        for release in ["release", "release m0", "release r0 > r1"] {
            assert!(!is_held(&format!("1 hold m0;2 {release}")), "{release}");
        }
    }

    #[test]
    fn replica_state_follows_the_steps() {
        let index = TestTrace::new(3, 1, "1 crash r2;2 slow r1 30;3 skew r0 -50;4 restart r2;5 crash r9").index();
        let state = ClusterState::from_index(&index, ms(3));
        assert_eq!([0, 1, 2].map(|replica| state.replicas[replica].is_up), [true, true, false]);
        assert_eq!((state.replicas[1].slow, state.replicas[0].skew_us), (ms(30), -50_000));
        assert!(ClusterState::from_index(&index, ms(5)).replicas[2].is_up);
    }
}
