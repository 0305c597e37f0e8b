//! Who led when: the times between a replica's taking the lead and losing it, read off a trace.
//!
//! A reign ends when the replica says so, when it crashes, or when it takes the lead again in another term. Two reigns
//! at the same time are a *split brain*: each leader takes writes that the other does not know.
//!
//! A leader that is cut off goes on leading and may confirm nothing. So there are two ways to count the time without a
//! leader: [`without_leader`] asks whether anybody leads, [`without_able_leader`] whether a leader can do its work.

use crate::ids::Endpoint;
use crate::network::each;
use crate::scenario::{Action, Links};
use crate::tick::Tick;
use crate::trace::{EventKind, Recording};

/// A time during which a replica led.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Reign {
    pub replica: u8,
    /// The number of the election, as the protocol counts them.
    pub term: u16,
    pub from: Tick,
    /// None if it leads to the end of the run.
    pub to: Option<Tick>,
}

impl Reign {
    /// Whether it leads at a time.
    pub fn is_at(&self, at: Tick) -> bool {
        self.from <= at && self.to.is_none_or(|to| at < to)
    }

    /// Whether both lead for a while at the same time.
    pub fn overlaps(&self, other: &Reign) -> bool {
        self.to.is_none_or(|to| other.from < to) && other.to.is_none_or(|to| self.from < to)
    }
}

/// All reigns of a run, by their beginning.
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

/// How long nobody led, up to the end of the run.
pub fn without_leader(recording: &dyn Recording) -> Tick {
    let (mut led_until, mut without) = (Tick::ZERO, Tick::ZERO);
    for reign in reigns(recording) {
        without = without + Tick(reign.from.0.saturating_sub(led_until.0));
        led_until = led_until.max(reign.to.unwrap_or(recording.end()));
    }
    without + Tick(recording.end().0.saturating_sub(led_until.0))
}

/// How long no leader reached enough replicas to confirm a write, up to a time: `n_needed` of them, itself included.
/// What is at the end of the run lasts until then.
///
/// Crashes and cuts count, but not messages that are late or lost by chance.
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

/// Which replicas reach each other, and which of them lead.
struct Reach {
    is_up: Vec<bool>,
    leads: Vec<bool>,
    /// For each replica a bit for each one that hears nothing from it.
    cut: Vec<u32>,
}

impl Reach {
    fn sound(n: usize) -> Reach {
        Reach { is_up: vec![true; n], leads: vec![false; n], cut: vec![0; n] }
    }

    /// Does what a step does to the cluster. A replica that is not there changes nothing.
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
