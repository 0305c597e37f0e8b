//! The fault state of a cluster at one time: which replicas are up, and which links are partitioned or hold messages.
//!
//! It is derived from the run's steps, and no protocol can change it. Leadership is as reported by the replicas.

use faultline_model::ids::{Endpoint, MessageId, OpId};
use faultline_model::leadership::{Reign, reigns};
use faultline_model::network::each;
use faultline_model::scenario::{Action, Links, Step, Wait};
use faultline_model::tick::Tick;
use faultline_model::trace::{EventKind, Recording};

use crate::viz::playback::trace_index::Film;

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

/// A fault that lasts for an interval.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Trouble {
    /// A replica is down.
    Down(u8),
    /// A replica is slow.
    Slow(u8),
    /// Some links are partitioned.
    Cut,
    /// Some messages are held.
    Held,
}

/// A fault and the interval in which it is active.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Span {
    pub trouble: Trouble,
    pub from: Tick,
    /// `None` if it lasts until the end of the run.
    pub to: Option<Tick>,
}

/// A set of directed links: one bit per receiver, indexed by sender.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct LinkSet([u64; Endpoint::COUNT]);

/// The state of a cluster at one time.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ClusterState {
    pub replicas: Vec<ReplicaState>,
    /// Each client's latest operation.
    pub clients: Vec<Option<OpId>>,
    cut: LinkSet,
    held: LinkSet,
    held_alone: Vec<MessageId>,
}

impl LinkSet {
    const NONE: LinkSet = LinkSet([0; Endpoint::COUNT]);

    fn has(&self, from: Endpoint, to: Endpoint) -> bool {
        self.0[from.index()] >> to.index() & 1 == 1
    }

    fn add(&mut self, links: &Links) {
        each(links, &mut |from, to| self.0[from.index()] |= 1 << to.index());
    }

    /// Removes the given links, or all links for `None`.
    fn remove(&mut self, links: Option<&Links>) {
        match links {
            None => *self = LinkSet::NONE,
            Some(links) => each(links, &mut |from, to| self.0[from.index()] &= !(1 << to.index())),
        }
    }
}

impl ClusterState {
    /// Returns the state after all events up to and including `at`.
    pub fn at(recording: &dyn Recording, at: Tick) -> ClusterState {
        let events = recording.events().iter().take_while(|event| event.at <= at);
        let steps = events.filter_map(|event| match event.what {
            EventKind::Step(step) => recording.steps().get(usize::from(step)),
            _ => None,
        });
        ClusterState::after(recording, at, steps, &reigns(recording))
    }

    /// Like [`Self::at`], but uses the index to visit only the steps.
    pub fn on(film: &Film, at: Tick) -> ClusterState {
        ClusterState::after(film.recording(), at, film.steps_until(at).map(|(_, step)| step), film.reigns())
    }

    fn after<'a>(
        recording: &dyn Recording,
        at: Tick,
        steps: impl Iterator<Item = &'a Step>,
        reigns: &[Reign],
    ) -> ClusterState {
        let mut state = ClusterState::sound(recording);
        steps.for_each(|step| state.take(recording, &step.deed));
        for reign in reigns.iter().filter(|reign| reign.is_at(at)) {
            state.change(reign.replica, |replica| replica.term = Some(reign.term));
        }
        let operations = recording.operations();
        let n_invoked = operations.partition_point(|operation| operation.invoked <= at);
        let mut n_left = state.clients.len();
        for operation in operations[..n_invoked].iter().rev() {
            if n_left == 0 {
                break;
            }
            if let Some(newest @ None) = state.clients.get_mut(usize::from(operation.client)) {
                *newest = Some(operation.id);
                n_left -= 1;
            }
        }
        state
    }

    /// Returns the state before the first step.
    fn sound(recording: &dyn Recording) -> ClusterState {
        let up = ReplicaState { is_up: true, slow: Tick::ZERO, skew_us: 0, term: None };
        ClusterState {
            replicas: vec![up; recording.n_replicas().into()],
            clients: vec![None; recording.n_clients().into()],
            cut: LinkSet::NONE,
            held: LinkSet::NONE,
            held_alone: Vec::new(),
        }
    }

    /// Returns all fault intervals of a run, sorted by start.
    pub fn spans(film: &Film) -> Vec<Span> {
        let mut state = ClusterState::sound(film.recording());
        let mut spans: Vec<Span> = Vec::new();
        for (at, step) in film.steps_until(film.end()) {
            let before = state.troubles();
            state.take(film.recording(), &step.deed);
            let after = state.troubles();
            for span in &mut spans {
                if span.to.is_none() && !after.contains(&span.trouble) {
                    span.to = Some(at);
                }
            }
            let new = after.into_iter().filter(|trouble| !before.contains(trouble));
            spans.extend(new.map(|trouble| Span { trouble, from: at, to: None }));
        }
        spans
    }

    fn troubles(&self) -> Vec<Trouble> {
        let replicas = (0..).zip(&self.replicas);
        let mut troubles: Vec<Trouble> =
            replicas.clone().filter(|(_, state)| !state.is_up).map(|(replica, _)| Trouble::Down(replica)).collect();
        troubles
            .extend(replicas.filter(|(_, state)| state.slow > Tick::ZERO).map(|(replica, _)| Trouble::Slow(replica)));
        troubles.extend(self.has_cut().then_some(Trouble::Cut));
        troubles.extend(self.has_hold().then_some(Trouble::Held));
        troubles
    }

    fn take(&mut self, recording: &dyn Recording, deed: &Action) {
        match deed {
            Action::Crash(replica) => self.change(*replica, |state| state.is_up = false),
            Action::Restart(replica) => self.change(*replica, |state| state.is_up = true),
            Action::Slow(replica, by) => self.change(*replica, |state| state.slow = *by),
            Action::Skew(replica, by) => self.change(*replica, |state| state.skew_us = *by),
            Action::Partition(links) => self.cut.add(links),
            Action::Heal(links) => self.cut.remove(links.as_ref()),
            Action::Hold(Wait::Links(links)) => self.held.add(links),
            Action::Hold(Wait::Message(message)) => self.held_alone.push(*message),
            Action::Release(None) => {
                self.held.remove(None);
                self.held_alone.clear();
            }
            Action::Release(Some(Wait::Message(message))) => self.held_alone.retain(|held| held != message),
            Action::Release(Some(Wait::Links(links))) => {
                self.held.remove(Some(links));
                // Releasing a link also releases the messages held individually on it.
                each(links, &mut |from, to| {
                    self.held_alone.retain(|held| {
                        recording.journeys().get(held.0 as usize).is_none_or(|it| (it.from, it.to) != (from, to))
                    });
                });
            }
            Action::Stand(_) | Action::Drop(_) | Action::Duplicate(_) | Action::Ask(_) => {}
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
    pub fn is_held_alone(&self, message: MessageId) -> bool {
        self.held_alone.contains(&message)
    }

    /// Returns whether any link is partitioned.
    pub fn has_cut(&self) -> bool {
        self.cut != LinkSet::NONE
    }

    /// Returns whether any link or message is held.
    pub fn has_hold(&self) -> bool {
        self.held != LinkSet::NONE || !self.held_alone.is_empty()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::viz::test_trace::{ByHand, ms, small_run};

    fn end(text: &str) -> Endpoint {
        text.parse().expect("an endpoint")
    }

    /// Checks the partitioned and held links after all steps, written as `r0>r1`.
    fn check(steps: &str, cut: &str, held: &str) {
        let film = ByHand::new(3, 1, steps).film();
        let state = ClusterState::on(&film, film.end());
        assert_eq!(state, ClusterState::at(film.recording(), film.end()), "{steps}");
        let ends = ["r0", "r1", "r2", "c0"];
        let links = |is_so: &dyn Fn(Endpoint, Endpoint) -> bool| {
            let all = ends.iter().flat_map(|from| ends.iter().map(move |to| (from, to)));
            let those = all.filter(|(from, to)| is_so(end(from), end(to)));
            those.map(|(from, to)| format!("{from}>{to}")).collect::<Vec<_>>().join(" ")
        };
        assert_eq!(links(&|from, to| state.is_cut(from, to)), cut, "{steps}");
        assert_eq!(links(&|from, to| state.is_held(from, to)), held, "{steps}");
    }

    #[test]
    fn links_are_as_the_steps_left_them() {
        check("0 partition r0 | r1 c0", "r0>r1 r0>c0 r1>r0 c0>r0", "");
        check("0 partition r0 > r1 r2", "r0>r1 r0>r2", "");
        check("0 partition r0 | r1;1 heal r0 > r1", "r1>r0", "");
        check("0 partition r0 | r1;1 heal", "", "");
        check("0 hold r0 > r1;1 hold r2 | c0;2 release r0 > r1", "", "r2>c0 c0>r2");
        check("0 hold r0 > r1;1 release", "", "");
    }

    #[test]
    fn a_message_that_is_held_by_itself_is_let_go_by_itself_with_its_link_or_with_all() {
        let is_held = |steps: &str| {
            let film = ByHand::new(3, 1, steps);
            let film = film.message("r0 > r1", "Store", (0, 9), faultline_model::trace::Fate::Underway, None).film();
            ClusterState::on(&film, ms(9)).is_held_alone(MessageId(0))
        };
        assert!(is_held("1 hold m0"));
        assert!(is_held("1 hold m0;2 release r1 > r0"));
        for release in ["release", "release m0", "release r0 > r1"] {
            assert!(!is_held(&format!("1 hold m0;2 {release}")), "{release}");
        }
    }

    #[test]
    fn replicas_are_as_the_steps_left_them() {
        let film = ByHand::new(3, 1, "1 crash r2;2 slow r1 30;3 skew r0 -50;4 restart r2;5 crash r9").film();
        let state = ClusterState::on(&film, ms(3));
        assert_eq!([0, 1, 2].map(|replica| state.replicas[replica].is_up), [true, true, false]);
        assert_eq!((state.replicas[1].slow, state.replicas[0].skew_us), (ms(30), -50_000));
        assert!(ClusterState::on(&film, ms(5)).replicas[2].is_up);
    }

    #[test]
    fn a_client_is_known_by_its_newest_operation() {
        let film = small_run().read(0, 13, None).film();
        let ops = |at| ClusterState::on(&film, at).clients;
        assert_eq!(ops(ms(2)), [Some(OpId(0)), None]);
        assert_eq!(ops(ms(3)), [Some(OpId(0)), Some(OpId(1))]);
        assert_eq!(ops(ms(13)), [Some(OpId(2)), Some(OpId(1))]);
    }

    #[test]
    fn troubles_last_from_the_deed_to_its_end() {
        let film = small_run().film();
        let spans = ClusterState::spans(&film).into_iter().map(|span| (span.trouble, span.from, span.to));
        let expected = [
            (Trouble::Held, ms(0), Some(ms(9))),
            (Trouble::Cut, ms(2), Some(ms(11))),
            (Trouble::Down(2), ms(5), Some(ms(10))),
        ];
        assert_eq!(spans.collect::<Vec<_>>(), expected);
        let slow = ByHand::new(1, 1, "0 slow r0 5;1 heal").film();
        assert_eq!(ClusterState::spans(&slow)[0], Span { trouble: Trouble::Slow(0), from: ms(0), to: None });
    }
}
