//! In-sync replicas (ISR), as in Apache Kafka: a write waits for a changing set of followers, not for a fixed number.
//!
//! The rules were read from Kafka's `Partition` class, and not recorded from a cluster.
//!
//! - A follower that has not acknowledged an entry within the maximum lag leaves the set (`maybeShrinkIsr`).
//! - It returns once it has every entry that all members have, which is the high watermark (`maybeExpandIsr`).
//! - With `acks=all`, a write is refused while the set is below its minimum (`appendRecordsToLeader`).
//! - Otherwise it is acknowledged once every member has it. If the set falls below its minimum first, the write stays in
//!   the log and goes on waiting (`maybeIncrementLeaderHW`, as of Kafka 4).
//!
//! With a [`Failover`](super::Failover) that needs a majority, a [controller](super::controlled) stores the set, approves
//! its changes and elects one of its members. Otherwise the leader alone keeps the set, and a new or restarted leader
//! begins with only itself. A failover may then choose a replica that is out of sync, which is an *unclean election*.

use super::lead::LeaderState;
use super::{Replica, SingleLeader, Term, Timer};
use crate::protocols::quorum_system::members;
use crate::sim::history::Outcome;
use crate::sim::protocol::{Answer, Outbox, Request};
use crate::units::tick::Tick;

/// The replicas that must store a write before it is acknowledged: the `acks` of a Kafka producer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[non_exhaustive]
pub enum ProducerAcks {
    /// `acks=1`: the leader alone, however few replicas are in sync.
    Leader,
    /// `acks=all`: every in-sync replica.
    All,
}

/// The settings of an in-sync set.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[non_exhaustive]
pub struct InSyncRules {
    pub acks: ProducerAcks,
    /// `min.insync.replicas`, which counts the leader.
    pub min_replicas: u8,
    /// `replica.lag.time.max.ms`.
    pub max_lag: Tick,
}

impl InSyncRules {
    pub fn new(acks: ProducerAcks, min_replicas: u8, max_lag: Tick) -> InSyncRules {
        InSyncRules { acks, min_replicas, max_lag }
    }

    /// Returns how many replicas must store a write while `n_in_sync` are in sync, or `None` if it is refused.
    pub fn n_copies(self, n_in_sync: u8) -> Option<u8> {
        match self.acks {
            ProducerAcks::Leader => Some(1),
            ProducerAcks::All => (n_in_sync >= self.min_replicas).then_some(n_in_sync),
        }
    }

    /// Returns the fewest followers that any acknowledged write is on.
    pub fn min_followers(self) -> u8 {
        if self.acks == ProducerAcks::All { self.min_replicas.saturating_sub(1) } else { 0 }
    }
}

impl LeaderState {
    /// Returns the highest index that every in-sync follower has, in a log of `len` entries.
    fn high_watermark(&self, leader: u8, len: u32) -> u32 {
        let followers = members(self.in_sync & !(1 << leader));
        followers.map(|id| self.followers[usize::from(id)].match_index.unwrap_or(0)).fold(len, u32::min)
    }
}

impl Replica {
    /// Returns the set of in-sync replicas, if this replica is a leader that keeps one. It includes the leader.
    pub fn in_sync(&self) -> Option<u32> {
        self.in_sync_rules.and(self.leader_state.as_ref()).map(|leader| leader.in_sync)
    }

    /// Returns the highest index that the in-sync set allows a leader to acknowledge.
    pub(super) fn acknowledgeable(&self) -> u32 {
        let Some((rules, leader)) = self.in_sync_rules.zip(self.leader_state.as_ref()) else { return u32::MAX };
        match rules.n_copies(leader.in_sync.count_ones() as u8) {
            None => 0,
            Some(1) => u32::MAX,
            Some(_) => leader.high_watermark(self.id, self.log.len()),
        }
    }

    /// Refuses a write if too few replicas are in sync. Returns whether it must not be executed.
    pub(super) fn refuse_if_too_few(&mut self, request: &Request, out: &mut Outbox<SingleLeader>) -> bool {
        let Some((rules, in_sync)) = self.in_sync_rules.zip(self.in_sync()) else { return false };
        // A refusal is final, so a duplicate that arrives after the set has grown must have no effect either.
        if self.refused.contains(&request.op) {
            return true;
        }
        let n_in_sync = in_sync.count_ones() as u8;
        if rules.n_copies(n_in_sync).is_some() {
            return false;
        }
        self.refused.push(request.op);
        let outcome = Outcome::Refused { n_answers: n_in_sync, n_needed: rules.min_replicas };
        out.answer(request.client, Answer { op: request.op, outcome, context: request.context });
        true
    }

    /// Starts the time within which the in-sync followers must acknowledge the newest entry.
    pub(super) fn start_lag_timer(&mut self, out: &mut Outbox<SingleLeader>) {
        if let Some(rules) = self.in_sync_rules {
            self.lag_timers.push_back((self.term, self.log.len()));
            out.background(rules.max_lag, Timer::MaxLag);
        }
    }

    /// Adds a follower to the in-sync set if it has caught up.
    pub(super) fn admit_if_caught_up(&mut self, follower: u8, out: &mut Outbox<SingleLeader>) {
        if self.in_sync_rules.is_none() {
            return;
        }
        let Some(leader) = &self.leader_state else { return };

        // Until every member has answered a new leader, its high watermark may be below an acknowledged write.
        let needed = leader.high_watermark(self.id, self.log.len()).max(leader.n_inherited);
        if leader.followers[usize::from(follower)].match_index >= Some(needed) {
            self.change_in_sync(leader.in_sync | 1 << follower, out);
        }
    }
}

impl SingleLeader {
    /// Removes the followers that lack the entry whose maximum lag has elapsed. That may complete its write.
    pub(super) fn on_lag_timer(&self, replica: &mut Replica, out: &mut Outbox<Self>) {
        let Some((term, index)) = replica.lag_timers.pop_front() else { return };
        let Some(leader) = replica.leader_state_in(term) else { return };

        let lagging = out.peers().filter(|peer| leader.followers[usize::from(*peer)].match_index < Some(index));
        let remaining = lagging.fold(leader.in_sync, |set, peer| set & !(1 << peer));
        if replica.change_in_sync(remaining, out) {
            return self.respond_to_acked(replica, out);
        }

        // The leader has been replaced, or cannot reach the controller. Any later timer repeats the request.
        self.learn_term(replica, out);
        if replica.leader_state.is_some() && replica.lag_timers.is_empty() {
            replica.start_lag_timer(out);
        }
    }
}

/// The in-sync set from a time on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct InSyncSet {
    pub from: Tick,
    /// `None` once the leader has crashed or stepped down. The members are then those that it last had.
    pub leader: Option<u8>,
    /// The set of replicas, including the leader.
    pub members: u32,
}

/// The successive in-sync sets of a run. Of two leaders, it follows the one with the newer term.
#[derive(Clone, Debug)]
pub struct InSyncHistory {
    term: Term,
    /// Not empty.
    sets: Vec<InSyncSet>,
}

impl InSyncHistory {
    /// Creates the history of a run that begins with `r0` as leader and all `n` replicas in sync.
    pub fn new(n: u8) -> InSyncHistory {
        let all = InSyncSet { from: Tick::ZERO, leader: Some(0), members: (1 << n) - 1 };
        InSyncHistory { term: Term { number: 1, leader: 0 }, sets: vec![all] }
    }

    /// Records a replica's state after an event. Times must not decrease.
    pub fn observe(&mut self, at: Tick, replica: &Replica) {
        let last = self.latest();
        let (leader, members) = match replica.leads().zip(replica.in_sync()) {
            Some((term, members)) if term >= self.term => {
                self.term = term;
                (Some(replica.id), members)
            }
            None if last.leader == Some(replica.id) && replica.leads().is_none() => (None, last.members),
            _ => return,
        };
        if (leader, members) != (last.leader, last.members) {
            self.sets.push(InSyncSet { from: at, leader, members });
        }
    }

    pub fn latest(&self) -> InSyncSet {
        self.sets[self.sets.len() - 1]
    }

    /// Returns the sets up to a time, ending with the one in force. There is at least one.
    pub fn until(&self, at: Tick) -> &[InSyncSet] {
        &self.sets[..self.sets.partition_point(|set| set.from <= at)]
    }
}
