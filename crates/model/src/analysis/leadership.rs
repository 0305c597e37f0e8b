//! Leadership intervals: which replica was leader when, derived from a trace.
//!
//! Replicas report their own role: [`Outbox::lead`](crate::sim::protocol::Outbox::lead) and
//! [`Outbox::follow`](crate::sim::protocol::Outbox::follow) record it in the trace, and the checks and visualisations read
//! the intervals from here. An interval ends when the replica steps down, crashes or becomes leader again in another
//! term. Overlapping intervals are a *split brain*: each leader accepts writes that the other does not know about.
//!
//! A partitioned leader still considers itself leader but may be unable to commit. So there are two measures of
//! leaderless time: [`without_leader`] counts the time with no leader at all, and [`without_able_leader`] the time with
//! no leader that can reach a quorum.

use crate::analysis::fault_state::FaultState;
use crate::sim::scenario::Action;
use crate::sim::trace::{EventKind, Recording};
use crate::units::ids::Endpoint;
use crate::units::tick::Tick;

/// A period during which one replica was leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LeadershipInterval {
    pub replica: u8,
    /// The protocol's term (or epoch) number.
    pub term: u16,
    pub from: Tick,
    /// `None` if the replica is still leader at the end of the run.
    pub to: Option<Tick>,
}

impl LeadershipInterval {
    /// Returns whether the interval contains `at`.
    pub fn is_at(&self, at: Tick) -> bool {
        self.from <= at && self.to.is_none_or(|to| at < to)
    }

    /// Returns whether the two intervals overlap.
    pub fn overlaps(&self, other: &LeadershipInterval) -> bool {
        self.to.is_none_or(|to| other.from < to) && other.to.is_none_or(|to| self.from < to)
    }
}

/// Returns all leadership intervals of a run, ordered by start time.
pub fn leadership_intervals(recording: &dyn Recording) -> Vec<LeadershipInterval> {
    leadership_intervals_in(recording)
}

/// Like [`leadership_intervals`], without a trait object, which links every method of [`Recording`].
pub fn leadership_intervals_in(recording: &(impl Recording + ?Sized)) -> Vec<LeadershipInterval> {
    let mut intervals: Vec<LeadershipInterval> = Vec::new();
    for event in recording.events() {
        let (replica, term) = match event.kind {
            EventKind::Leads { replica, term } => (replica, Some(term)),
            EventKind::Follows { replica } => (replica, None),
            EventKind::Step(step) => match recording.steps()[usize::from(step)].action {
                Action::Crash(replica) => (replica, None),
                _ => continue,
            },
            _ => continue,
        };
        for interval in intervals.iter_mut().filter(|interval| interval.replica == replica && interval.to.is_none()) {
            interval.to = Some(event.at);
        }
        intervals.extend(term.map(|term| LeadershipInterval { replica, term, from: event.at, to: None }));
    }
    intervals
}

/// Returns the total time with no leader, up to the end of the run.
pub fn without_leader(recording: &dyn Recording) -> Tick {
    let mut led_until = Tick::ZERO;
    let mut leaderless = Tick::ZERO;
    for interval in leadership_intervals(recording) {
        leaderless = leaderless + Tick(interval.from.0.saturating_sub(led_until.0));
        led_until = led_until.max(interval.to.unwrap_or(recording.end()));
    }
    leaderless + Tick(recording.end().0.saturating_sub(led_until.0))
}

/// Returns the total time up to `until` in which no leader could reach `n_needed` replicas, including itself. The state
/// at the end of the run is assumed to last until `until`.
///
/// Crashes and partitions count; delayed and randomly lost messages do not.
pub fn without_able_leader(recording: &dyn Recording, n_needed: u8, until: Tick) -> Tick {
    let mut cluster = Connectivity::healthy(recording.n_replicas().into());
    let mut since = Tick::ZERO;
    let mut leaderless = Tick::ZERO;
    for event in recording.events() {
        if !matches!(event.kind, EventKind::Leads { .. } | EventKind::Follows { .. } | EventKind::Step(_)) {
            continue;
        }
        let now = event.at.min(until);
        if !cluster.has_leader_with_quorum(n_needed) {
            leaderless = leaderless + Tick(now.0 - since.0);
        }
        since = now;
        match event.kind {
            EventKind::Leads { replica, .. } => cluster.is_leader[usize::from(replica)] = true,
            EventKind::Follows { replica } => cluster.is_leader[usize::from(replica)] = false,
            EventKind::Step(step) => cluster.apply(&recording.steps()[usize::from(step)].action),
            _ => {}
        }
    }
    if cluster.has_leader_with_quorum(n_needed) { leaderless } else { leaderless + Tick(until.0 - since.0) }
}

/// The replicas' connectivity and roles.
struct Connectivity {
    faults: FaultState,
    is_leader: Vec<bool>,
}

impl Connectivity {
    fn healthy(n: usize) -> Connectivity {
        Connectivity { faults: FaultState::default(), is_leader: vec![false; n] }
    }

    /// Applies a step's action. Crashes and restarts of unknown replicas are ignored.
    fn apply(&mut self, action: &Action) {
        if let Action::Crash(replica) | Action::Restart(replica) = action {
            let Some(is_leader) = self.is_leader.get_mut(usize::from(*replica)) else { return };
            *is_leader &= matches!(action, Action::Restart(_));
        }
        self.faults.apply(action);
    }

    fn has_leader_with_quorum(&self, n_needed: u8) -> bool {
        let n = self.is_leader.len() as u8;
        let reaches = |leader: u8, other: u8| {
            self.faults.is_up(other) && !self.faults.is_link_down(Endpoint::Replica(leader), Endpoint::Replica(other))
        };
        let n_reached = |leader: u8| (0..n).filter(|other| leader == *other || reaches(leader, *other)).count();
        (0..n).any(|replica| self.is_leader[usize::from(replica)] && n_reached(replica) >= n_needed.into())
    }
}
