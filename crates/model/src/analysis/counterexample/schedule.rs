//! Candidate schedules of the counterexample search, and the generation of their successors.

use super::SearchSpec;
use super::symmetry::{n_down_max, partition_sides, representatives};
use crate::analysis::checks::Property;
use crate::sim::history::{Command, Value};
use crate::sim::protocol::Protocol;
use crate::sim::scenario::{Action, ClientRequest, HoldTarget, Links, Step};
use crate::sim::trace::{DeliveryStatus, EventKind, Recording, Trace};
use crate::units::ids::{Endpoint, MessageId, ShortStr};
use crate::units::tick::Tick;

/// Bounds of a counterexample search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Scope {
    /// Maximum total of requests, crashes, restarts, partitions and heals.
    pub n_steps: u8,
    /// Maximum number of delayed messages.
    pub n_late: u8,
    /// Maximum number of steps in the deep search, which delays no messages; 0 to disable it.
    pub n_long: u8,
    /// Bitmask of the replicas that are distinguished from the start, such as a leader, and so exempt from symmetry
    /// reduction.
    pub special: u32,
    /// Whether a step may fire a replica's election timer.
    pub can_stand: bool,
}

/// A schedule's length: its number of steps, then its number of delayed messages.
pub type Cost = (u8, u8);

/// A compact step of a schedule. The search stores hundreds of thousands of schedules.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Move {
    Write {
        client: u8,
        replica: u8,
        key: u8,
    },
    Read {
        client: u8,
        replica: u8,
        key: u8,
    },
    Crash(u8),
    Restart(u8),
    ElectionTimeout(u8),
    /// Partitions the replicas in this bitmask from the rest.
    Partition(u32),
    Heal,
    Delay(u32),
    Release,
}

impl Move {
    /// Returns a bitmask of the replicas that the move affects.
    pub fn touches(self) -> u32 {
        match self {
            Move::Write { replica, .. } | Move::Read { replica, .. } => 1 << replica,
            Move::Crash(replica) | Move::Restart(replica) | Move::ElectionTimeout(replica) => 1 << replica,
            Move::Partition(side) => side,
            Move::Heal | Move::Delay(_) | Move::Release => 0,
        }
    }
}

/// A candidate scenario: moves with their times in microseconds.
#[derive(Clone, Debug, Default)]
pub struct Schedule {
    moves: Vec<(u32, Move)>,
    pub n_steps: u8,
    pub n_late: u8,
    /// Bitmask of the replicas that some move has affected.
    touched: u32,
    /// Id of the first message that may still be delayed in this phase.
    delay_from: u32,
    /// Bitmask of the crashed replicas. `partition` is that of one side of the current partition.
    down: u32,
    partition: u32,
    /// Whether delayed messages are still held.
    has_delayed: bool,
}

impl Schedule {
    /// Creates the empty schedule.
    pub fn new(scope: Scope) -> Schedule {
        Schedule { touched: scope.special, ..Schedule::default() }
    }

    pub fn cost(&self) -> Cost {
        (self.n_steps, self.n_late)
    }

    /// Converts the schedule to scenario steps. Each write gets a unique value.
    pub fn steps(&self, n_replicas: u8) -> Vec<Step> {
        let mut n_writes = 0;
        let step = |(at, next_move): &(u32, Move)| {
            let action = match *next_move {
                Move::Write { client, replica, key } => {
                    n_writes += 1;
                    request_action(client, replica, key, Command::Write(Value::Number(n_writes)))
                }
                Move::Read { client, replica, key } => request_action(client, replica, key, Command::Read),
                Move::Crash(replica) => Action::Crash(replica),
                Move::Restart(replica) => Action::Restart(replica),
                Move::ElectionTimeout(replica) => Action::ElectionTimeout(replica),
                Move::Partition(servers) => Action::Partition(links_between(servers, n_replicas)),
                Move::Heal => Action::Heal(None),
                Move::Delay(message) => Action::Hold(HoldTarget::Message(MessageId(message))),
                Move::Release => Action::Release(None),
            };
            Step::once(Tick((*at).into()), action)
        };
        self.moves.iter().map(step).collect()
    }

    /// Like [`Self::steps`], but releases delayed messages and heals the network after `at`.
    pub(crate) fn healed_steps(&self, at: Tick, n_replicas: u8) -> Vec<Step> {
        let mut steps = self.steps(n_replicas);
        let ends = [(self.has_delayed, Action::Release(None)), (self.partition != 0, Action::Heal(None))];
        steps.extend(ends.into_iter().filter(|(is_due, _)| *is_due).map(|(_, end)| Step::once(next_ms(at), end)));
        steps
    }

    /// Returns the schedule extended by one move. Messages from id `delay_from` on may then be delayed.
    pub fn then(&self, at: Tick, next_move: Move, delay_from: u32) -> Schedule {
        let mut next = Schedule {
            delay_from,
            touched: self.touched | next_move.touches(),
            ..self.with_move(at.0 as u32, next_move)
        };
        match next_move {
            Move::Crash(replica) | Move::Restart(replica) => next.down ^= 1 << replica,
            Move::Partition(side) => next.partition = side,
            Move::Heal => next.partition = 0,
            Move::Delay(_) | Move::Release => next.has_delayed = false,
            Move::Write { .. } | Move::Read { .. } | Move::ElectionTimeout(_) => {}
        }
        next.n_steps += u8::from(next_move != Move::Release);
        next
    }

    /// Returns a copy with one more move and no spare capacity.
    fn with_move(&self, at: u32, next_move: Move) -> Schedule {
        let mut moves = Vec::with_capacity(self.moves.len() + 1);
        moves.extend_from_slice(&self.moves);
        moves.push((at, next_move));
        Schedule { moves, ..*self }
    }

    /// Returns the part of the search state that the simulator's state does not include.
    pub fn state_key(&self) -> (u32, bool, u8) {
        (self.partition, self.has_delayed, self.n_late)
    }

    /// Returns whether there is no partition and no held message.
    pub fn is_healed(&self) -> bool {
        !self.has_delayed && self.partition == 0
    }

    /// Returns whether a fault is active or a message is held, in which case waiting for timeouts may change the state.
    pub fn has_faults(&self) -> bool {
        !self.is_healed() || self.down != 0
    }

    /// Returns whether the schedule has the minimum number of reads and writes needed to violate the property.
    pub(crate) fn has_enough_requests(&self, property: Property) -> bool {
        self.n_missing(property) == 0
    }

    fn n_missing(&self, property: Property) -> u8 {
        let count = |predicate: fn(&Move) -> bool| self.moves.iter().filter(|(_, it)| predicate(it)).count() as u8;
        let (n_writes, n_reads) = n_needed(property);
        n_writes.saturating_sub(count(|it| matches!(it, Move::Write { .. })))
            + n_reads.saturating_sub(count(|it| matches!(it, Move::Read { .. })))
    }

    /// Returns whether the schedule could still violate the property within `n_steps_max` steps.
    fn may_violate(&self, property: Property, n_steps_max: u8) -> bool {
        let n_left = n_steps_max - self.n_steps;
        self.n_missing(property) <= n_left && (n_left > 0 || self.last_move_may_violate(property))
    }

    /// Returns whether the last move could reveal a violation. For read guarantees it must be a suitable read.
    fn last_move_may_violate(&self, property: Property) -> bool {
        let Some(((_, last), before)) = self.moves.split_last() else { return true };
        match (property, last) {
            (Property::Available, _) | (_, Move::Release) => true,
            (Property::NoAckedWriteLost | Property::Converged | Property::OneLeader, last) => {
                !matches!(last, Move::Read { .. })
            }
            (Property::ReadYourWrites, Move::Read { client: me, .. }) => {
                before.iter().any(|(_, it)| matches!(it, Move::Write { client, .. } if client == me))
            }
            (Property::MonotonicReads | Property::ConsistentPrefix, Move::Read { client: me, .. }) => {
                before.iter().any(|(_, it)| matches!(it, Move::Read { client, .. } if client == me))
            }
            (_, last) => matches!(last, Move::Read { .. }),
        }
    }
}

/// Returns the minimum numbers of writes and reads needed to violate a property.
fn n_needed(property: Property) -> (u8, u8) {
    match property {
        Property::Available => (0, 0),
        Property::NoAckedWriteLost | Property::Converged => (1, 0),
        Property::OneLeader => (2, 0),
        Property::NoStaleRead | Property::ReadYourWrites | Property::Linearizable => (1, 1),
        Property::MonotonicReads => (1, 2),
        Property::ConsistentPrefix => (2, 2),
    }
}

/// Generator of a schedule's successors.
pub(crate) struct Successors<'a, P: Protocol> {
    pub spec: &'a SearchSpec<P>,
    pub schedule: &'a Schedule,
    pub schedules: Vec<Schedule>,
}

impl<P: Protocol> Successors<'_, P> {
    fn representatives(&self) -> u32 {
        representatives(self.schedule.touched, self.spec.n_homes, self.spec.setup.n_replicas)
    }

    /// Adds the successors that delay one more message of the last phase.
    pub(crate) fn add_delays(&mut self, trace: &Trace<P>) {
        let Some((at, _)) = self.schedule.moves.last().copied() else { return };
        if self.schedule.n_late == self.spec.scope.n_late {
            return;
        }
        for (message, is_reply) in sent_messages(trace, self.schedule.delay_from) {
            let record = trace.messages[message.0 as usize];
            let (Endpoint::Replica(from), Endpoint::Replica(to)) = (record.from, record.to) else { continue };
            if is_reply
                || record.status != DeliveryStatus::Delivered
                || trace.is_routine(message)
                || self.representatives() >> to & 1 == 0
            {
                continue;
            }
            let mut next = self.schedule.with_move(at, Move::Delay(message.0));
            next.n_late += 1;
            next.delay_from = message.0 + 1;
            next.has_delayed = true;
            next.touched |= 1 << from | 1 << to;
            self.schedules.push(next);
        }
    }

    /// Adds the successors that start a new phase at one of `points`, each a time and the number of messages sent by
    /// then.
    pub(crate) fn add_phases(&mut self, points: &[(Tick, u32)]) {
        let scope = self.spec.scope;
        let last = self.schedule.moves.last().copied();
        // Message ids follow sending order, so a new step must not come before a delayed message was sent.
        let preserves_ids =
            |(_, n_messages): &&(Tick, u32)| self.schedule.n_late == 0 || self.schedule.delay_from <= *n_messages;
        for (at, n_messages) in points.iter().filter(preserves_ids).map(|(at, n)| (next_ms(*at), *n)) {
            if self.schedule.has_delayed {
                self.push(at, Move::Release, n_messages);
            }
            if self.schedule.n_steps < scope.n_steps {
                self.add_steps(at, n_messages);
            }
        }
        // Concurrent requests: a second client sends at the same time as the last one.
        if let Some((at, Move::Write { .. } | Move::Read { .. })) = last
            && self.schedule.n_steps < scope.n_steps
        {
            self.add_requests(Tick(at.into()), self.schedule.delay_from);
        }
    }

    fn add_steps(&mut self, at: Tick, n_messages: u32) {
        self.add_requests(at, n_messages);
        let Schedule { down, partition, .. } = *self.schedule;
        for replica in 0..self.spec.setup.n_replicas {
            if down >> replica & 1 == 1 {
                self.push(at, Move::Restart(replica), n_messages);
            } else if self.representatives() >> replica & 1 == 1 {
                if down.count_ones() < u32::from(n_down_max(self.spec.setup.n_replicas)) {
                    self.push(at, Move::Crash(replica), n_messages);
                }
                if self.spec.scope.can_stand {
                    self.push(at, Move::ElectionTimeout(replica), n_messages);
                }
            }
        }
        if partition != 0 {
            return self.push(at, Move::Heal, n_messages);
        }
        for side in partition_sides(&self.spec.setup, self.schedule.touched) {
            self.push(at, Move::Partition(side), n_messages);
        }
    }

    fn add_requests(&mut self, at: Tick, n_messages: u32) {
        let requests = |(_, it): &(u32, Move)| match it {
            Move::Write { client, key, .. } | Move::Read { client, key, .. } => Some((*client, *key)),
            _ => None,
        };
        let requests = || self.schedule.moves.iter().filter_map(requests);
        let n_clients = requests().map(|(client, _)| client + 1).max().unwrap_or(0);
        let property = self.spec.property;
        // Unless the property is a session guarantee, use a fresh client, which is never busy.
        let is_session_guarantee =
            matches!(property, Property::ReadYourWrites | Property::MonotonicReads | Property::ConsistentPrefix);
        let first = if is_session_guarantee { 0 } else { n_clients };
        // Only consistent prefix involves several keys, and by symmetry the first request uses the first key.
        let n_keys = if property == Property::ConsistentPrefix { 1 + requests().count().min(1) as u8 } else { 1 };
        let candidates = self.representatives();
        for (client, key) in (first..=n_clients).flat_map(|client| (0..n_keys).map(move |key| (client, key))) {
            for replica in (0..self.spec.setup.n_replicas).filter(|replica| candidates >> replica & 1 == 1) {
                self.push(at, Move::Write { client, replica, key }, n_messages);
                // A read before the first write can only violate availability.
                if n_clients > 0 || property == Property::Available {
                    self.push(at, Move::Read { client, replica, key }, n_messages);
                }
            }
        }
    }

    fn push(&mut self, at: Tick, next_move: Move, delay_from: u32) {
        let next = self.schedule.then(at, next_move, delay_from);
        if next.may_violate(self.spec.property, self.spec.scope.n_steps) {
            self.schedules.push(next);
        }
    }
}

/// Returns the next whole millisecond after `at`, which keeps the steps' text short.
pub(crate) fn next_ms(at: Tick) -> Tick {
    Tick::from_millis(at.0 / 1_000 + 1)
}

fn request_action(client: u8, replica: u8, key: u8, action: Command) -> Action {
    Action::Request(ClientRequest { client, replica: Some(replica), key: key_name(key), action: Some(action) })
}

/// Returns the name of the key with this index.
pub(crate) fn key_name(key: u8) -> ShortStr {
    ShortStr::from_letter([b'x', b'y'][usize::from(key)])
}

/// Returns the links between the replicas in the bitmask and all others.
fn links_between(servers: u32, n_replicas: u8) -> Links {
    let group = |is_in: bool| {
        let among = move |replica: &u8| (servers >> replica & 1 == 1) == is_in;
        (0..n_replicas).filter(among).map(Endpoint::Replica).collect()
    };
    Links::Between(vec![group(true), group(false)])
}

/// Returns the messages from id `from` on, each with whether it is an immediate reply to a delivered message.
pub(crate) fn sent_messages<P: Protocol>(trace: &Trace<P>, from: u32) -> Vec<(MessageId, bool)> {
    let mut arrived = None;
    let mut sent = Vec::new();
    for event in &trace.events {
        match event.kind {
            EventKind::Delivered(message) => arrived = Some((event.at, message)),
            EventKind::Sent(message) if message.0 >= from => {
                let record = trace.message_record(message);
                let is_reply = arrived.is_some_and(|(at, cause)| {
                    let cause = trace.message_record(cause);
                    at == event.at && (cause.from, cause.to) == (record.to, record.from)
                });
                sent.push((message, is_reply));
            }
            _ => {}
        }
    }
    sent
}
