//! When and how acknowledged writes were lost.

use super::{Explainable, RunFacts};
use crate::analysis::checks::write_order::has_effect_of;
use crate::analysis::checks::{CausalPast, WriteOrder, acked_write_lost};
use crate::protocols::multi_leader;
use crate::sim::closed_loop::ReplicaSnapshot;
use crate::sim::history::Operation;
use crate::sim::protocol::StoredValue;
use crate::sim::world::{Run, Setup, Simulator, TIME_MAX};
use crate::units::ids::OpId;
use crate::units::tick::Tick;

/// The loss of an acknowledged write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Loss {
    pub write: OpId,
    /// When the write was both acknowledged and lost.
    pub at: Tick,
    /// The leader that was elected without the write, and when.
    pub election: Option<(u8, Tick)>,
    pub last_copy: Option<LastCopy>,
}

/// The end of the last copy that a running server had of a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct LastCopy {
    pub server: u8,
    pub at: Tick,
    pub has_crashed: bool,
    /// The write that the server kept instead.
    pub replaced_by: Option<OpId>,
}

impl Loss {
    /// Adds the election that one of `others` blames for the same write.
    pub(super) fn with_election_among(mut self, others: &[Loss]) -> Loss {
        if let Some(other) = others.iter().find(|other| other.write == self.write) {
            self.election = other.election;
            self.at = self.at.max(other.at);
        }
        self
    }
}

/// The start of a leadership.
struct Election {
    at: Tick,
    leader: u8,
    rank: u32,
    /// The operations in the leader's log, in ascending order.
    logged: Vec<OpId>,
}

impl Election {
    fn lacks(&self, write: &Operation) -> bool {
        self.logged.binary_search(&write.id).is_err()
    }
}

/// The leaders of a run with their logs, which a trace does not record.
#[derive(Default)]
pub struct Elections(Vec<Election>);

impl Elections {
    /// Records a replica's state, if it has just become a leader. Call this after every event.
    pub fn observe<P: Explainable>(&mut self, snapshot: &ReplicaSnapshot<P>) {
        if !snapshot.is_up {
            return;
        }
        let Some(rank) = P::leadership(snapshot.state) else { return };
        let own = self.0.iter().rfind(|election| election.leader == snapshot.replica);
        if own.is_some_and(|election| election.rank == rank) {
            return;
        }

        let mut logged: Vec<OpId> = Vec::new();
        for op in P::logged(snapshot.state) {
            logged.insert(logged.partition_point(|other| *other < op), op);
        }
        self.0.push(Election { at: snapshot.at, leader: snapshot.replica, rank, logged });
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns the index of the latest election that `leader` had won by `at`.
    fn latest_of(&self, leader: u8, at: Tick) -> Option<usize> {
        self.0.iter().rposition(|election| election.leader == leader && election.at <= at)
    }

    /// Returns the winner of the last election before `at`.
    pub(super) fn leader_before(&self, at: Tick) -> Option<u8> {
        self.0.iter().rfind(|election| election.at < at).map(|election| election.leader)
    }

    /// Returns whether by `at` the leader of a write has a successor that lacks it, and will have its copies discarded.
    pub(super) fn has_doomed(&self, write: &Operation, leader: u8, at: Tick) -> bool {
        let latest = self.0.iter().rfind(|election| election.at <= at);
        latest.is_some_and(|election| election.leader != leader && election.lacks(write))
    }

    /// Returns the later of the elections by which two servers led at `at`.
    pub(super) fn later_of(&self, leaders: [u8; 2], at: Tick) -> Option<(u8, Tick)> {
        // The first leader is observed only at its first event, which can follow a rival's election.
        let indices = leaders.into_iter().filter_map(|leader| self.latest_of(leader, at));
        let election = &self.0[indices.max_by_key(|index| (self.0[*index].rank, *index))?];
        Some((election.leader, election.at))
    }
}

impl RunFacts {
    /// Returns the writes that no leader has had since some election.
    pub(super) fn lost_in_elections(&self) -> Vec<Loss> {
        let elections = &self.elections.0;
        if elections.len() < 2 {
            return Vec::new();
        }
        let Some(last) = elections.iter().max_by_key(|election| election.rank) else { return Vec::new() };

        let acknowledged = self.operations().iter().filter(|write| write.command.is_write() && write.outcome.is_done());
        acknowledged.filter(|write| last.lacks(write)).filter_map(|write| self.lost_in_election(write)).collect()
    }

    fn lost_in_election(&self, write: &Operation) -> Option<Loss> {
        let exchange = self.exchange(write);
        let (server, accepted) = exchange.coordinator?;
        let elections = &self.elections.0;
        let own = self.elections.latest_of(server, exchange.answer?.sent)?;
        let own_rank = elections[own].rank;

        let later = elections.iter().enumerate().filter(|(nth, election)| {
            // A leader that has been deposed may not know it yet, so the election can precede the write.
            let deposes = exchange.rules.has_fencing && election.rank > own_rank;
            // A deposed leader that restarts may resume its old term, which takes over nothing.
            let succeeds = *nth > own && election.at >= accepted && election.rank >= own_rank;
            deposes || succeeds
        });
        let (_, first) = later.rev().take_while(|(_, election)| election.lacks(write)).last()?;

        let at = first.at.max(write.returned?);
        Some(Loss { write: write.id, at, election: Some((first.leader, first.at)), last_copy: None })
    }

    /// Converts a write that last write wins has dropped.
    pub(super) fn lost_to_timestamp(&self, loss: &multi_leader::Loss) -> Option<Loss> {
        let write = self.operation(loss.lost);
        if !write.outcome.is_done() {
            return None;
        }
        let acknowledged = write.returned?;
        let (server, _) = self.exchange(write).coordinator?;
        let last_copy = LastCopy { server, at: loss.at, has_crashed: false, replaced_by: Some(loss.winner) };
        Some(Loss { write: write.id, at: loss.at.max(acknowledged), election: None, last_copy: Some(last_copy) })
    }
}

/// Returns the writes that the checker finds lost, each from when no running server served it. Replays the run to find out.
pub(super) fn vanished<P: Explainable>(protocol: &P, setup: &Setup, run: &Run<P>) -> Vec<Loss> {
    let write_order = WriteOrder::new(&run.trace.operations);
    let origins = run.origins(protocol);
    let stored = run.stored_values(protocol);
    let awaited = protocol.awaited(&run.replicas);
    let verdict = acked_write_lost::check_with_awaited(&write_order, &origins, &stored, &awaited, run.trace.end);
    if verdict.violations.is_empty() {
        return Vec::new();
    }
    let past = CausalPast::new(&write_order, &origins);
    let seen_by = |operation: &Operation| if operation.command.is_write() { past.seen(operation) } else { Vec::new() };
    let seen: Vec<Vec<OpId>> = run.trace.operations.iter().map(seen_by).collect();
    let lost = verdict.violations.iter().map(|violation| &run.trace.operations[violation.operations[0].0 as usize]);
    let mut copies: Vec<Copies> = lost.map(|write| Copies::new(write, &seen)).collect();
    Simulator::new(protocol, setup).advance_watched(TIME_MAX, &mut |snapshot| {
        let mut served = protocol.holdings(snapshot.state);
        served.retain(|value| !value.is_hint);
        copies.iter_mut().for_each(|copies| copies.observe(snapshot.at, snapshot.replica, snapshot.is_up, &served));
    });
    copies.iter().filter_map(Copies::loss).collect()
}

/// The running servers that serve one write.
struct Copies<'a> {
    write: &'a Operation,
    /// Whether each operation is the write, or one that had seen it.
    is_heir: Vec<bool>,
    holders: u32,
    last: Option<LastCopy>,
}

impl<'a> Copies<'a> {
    fn new(write: &'a Operation, seen: &[Vec<OpId>]) -> Copies<'a> {
        let mut is_heir = vec![false; seen.len()];
        is_heir[write.id.0 as usize] = true;
        for later in write.id.0 as usize + 1..seen.len() {
            is_heir[later] = seen[later].iter().any(|op| is_heir[op.0 as usize]);
        }
        Copies { write, is_heir, holders: 0, last: None }
    }

    fn observe(&mut self, at: Tick, server: u8, is_up: bool, served: &[StoredValue]) {
        let mut values = served.iter().filter(|value| value.key == self.write.key);
        if is_up && values.clone().any(|value| self.is_copy(value)) {
            self.holders |= 1 << server;
        } else if self.holders >> server & 1 == 1 {
            self.holders &= !(1 << server);
            let replaced_by = if is_up { values.next().map(|value| value.write) } else { None };
            self.last = Some(LastCopy { server, at, has_crashed: !is_up, replaced_by });
        }
    }

    /// Returns whether `value` comes from an heir of the write, or contains the write's effect.
    fn is_copy(&self, value: &StoredValue) -> bool {
        self.is_heir.get(value.write.0 as usize) == Some(&true) || has_effect_of(&value.value, self.write)
    }

    fn loss(&self) -> Option<Loss> {
        let acknowledged = self.write.returned?;
        let at = self.last.map_or(acknowledged, |last| last.at.max(acknowledged));
        Some(Loss { write: self.write.id, at, election: None, last_copy: self.last })
    }
}
