//! Leadership intervals: which replica was leader when, derived from a trace.
//!
//! Replicas report their own role: [`Outbox::lead`](crate::protocol::Outbox::lead) and
//! [`Outbox::follow`](crate::protocol::Outbox::follow) record it in the trace, and the checks and visualisations read
//! the intervals from here. An interval ends when the replica steps down, crashes or becomes leader again in another
//! term. Overlapping intervals are a *split brain*: each leader accepts writes that the other does not know about.
//!
//! A partitioned leader still considers itself leader but may be unable to commit. So there are two measures of
//! leaderless time: [`without_leader`] counts the time with no leader at all, and [`without_able_leader`] the time with
//! no leader that can reach a quorum.

use crate::ids::Endpoint;
use crate::network::each;
use crate::scenario::{Action, Links};
use crate::tick::Tick;
use crate::trace::{EventKind, Recording};

/// A period during which one replica was leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Reign {
    pub replica: u8,
    /// The protocol's term (or epoch) number.
    pub term: u16,
    pub from: Tick,
    /// `None` if the replica is still leader at the end of the run.
    pub to: Option<Tick>,
}

impl Reign {
    /// Returns whether the interval contains `at`.
    pub fn is_at(&self, at: Tick) -> bool {
        self.from <= at && self.to.is_none_or(|to| at < to)
    }

    /// Returns whether the two intervals overlap.
    pub fn overlaps(&self, other: &Reign) -> bool {
        self.to.is_none_or(|to| other.from < to) && other.to.is_none_or(|to| self.from < to)
    }
}

/// Returns all leadership intervals of a run, ordered by start time.
pub fn reigns(recording: &dyn Recording) -> Vec<Reign> {
    let mut reigns: Vec<Reign> = Vec::new();
    for event in recording.events() {
        let (replica, term) = match event.what {
            EventKind::Leads { replica, term } => (replica, Some(term)),
            EventKind::Follows { replica } => (replica, None),
            EventKind::Step(step) => match recording.steps()[usize::from(step)].deed {
                Action::Crash(replica) => (replica, None),
                _ => continue,
            },
            _ => continue,
        };
        for reign in reigns.iter_mut().filter(|reign| reign.replica == replica && reign.to.is_none()) {
            reign.to = Some(event.at);
        }
        reigns.extend(term.map(|term| Reign { replica, term, from: event.at, to: None }));
    }
    reigns
}

/// Returns the total time with no leader, up to the end of the run.
pub fn without_leader(recording: &dyn Recording) -> Tick {
    let (mut led_until, mut without) = (Tick::ZERO, Tick::ZERO);
    for reign in reigns(recording) {
        without = without + Tick(reign.from.0.saturating_sub(led_until.0));
        led_until = led_until.max(reign.to.unwrap_or(recording.end()));
    }
    without + Tick(recording.end().0.saturating_sub(led_until.0))
}

/// Returns the total time up to `until` in which no leader could reach `n_needed` replicas, including itself. The state
/// at the end of the run is assumed to last until `until`.
///
/// Crashes and partitions count; delayed and randomly lost messages do not.
pub fn without_able_leader(recording: &dyn Recording, n_needed: u8, until: Tick) -> Tick {
    let mut cluster = Reach::sound(recording.n_replicas().into());
    let (mut since, mut without) = (Tick::ZERO, Tick::ZERO);
    for event in recording.events() {
        if !matches!(event.what, EventKind::Leads { .. } | EventKind::Follows { .. } | EventKind::Step(_)) {
            continue;
        }
        let now = event.at.min(until);
        if !cluster.has_able_leader(n_needed) {
            without = without + Tick(now.0 - since.0);
        }
        since = now;
        match event.what {
            EventKind::Leads { replica, .. } => cluster.leads[usize::from(replica)] = true,
            EventKind::Follows { replica } => cluster.leads[usize::from(replica)] = false,
            EventKind::Step(step) => cluster.take(&recording.steps()[usize::from(step)].deed),
            _ => {}
        }
    }
    if cluster.has_able_leader(n_needed) { without } else { without + Tick(until.0 - since.0) }
}

/// The replicas' connectivity and roles.
struct Reach {
    is_up: Vec<bool>,
    leads: Vec<bool>,
    /// For each sender, a bitmask of the receivers that it cannot reach.
    cut: Vec<u32>,
}

impl Reach {
    fn sound(n: usize) -> Reach {
        Reach { is_up: vec![true; n], leads: vec![false; n], cut: vec![0; n] }
    }

    /// Applies a step's action. Unknown replicas are ignored.
    fn take(&mut self, deed: &Action) {
        match deed {
            Action::Crash(replica) | Action::Restart(replica) => {
                let (at, is_up) = (usize::from(*replica), matches!(deed, Action::Restart(_)));
                if let Some(was_up) = self.is_up.get_mut(at) {
                    self.leads[at] &= is_up;
                    *was_up = is_up;
                }
            }
            Action::Partition(links) => self.set(links, true),
            Action::Heal(Some(links)) => self.set(links, false),
            Action::Heal(None) => self.cut.fill(0),
            _ => {}
        }
    }

    fn set(&mut self, links: &Links, is_cut: bool) {
        each(links, &mut |from, to| {
            let (Endpoint::Replica(from), Endpoint::Replica(to)) = (from, to) else { return };
            if let Some(cut) = self.cut.get_mut(usize::from(from)) {
                *cut = *cut & !(1 << to) | u32::from(is_cut) << to;
            }
        });
    }

    fn has_able_leader(&self, n_needed: u8) -> bool {
        let n = self.is_up.len();
        let hears = |from: usize, to: usize| self.cut[from] >> to & 1 == 0;
        let reaches = |leader: usize, other: usize| self.is_up[other] && hears(leader, other) && hears(other, leader);
        let n_reached = |leader: usize| (0..n).filter(|other| leader == *other || reaches(leader, *other)).count();
        (0..n).any(|replica| self.leads[replica] && n_reached(replica) >= n_needed.into())
    }
}
