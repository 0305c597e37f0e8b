//! The few moments that caused an anomaly.

use super::exchange::{Exchange, Replies, Shortfall};
use super::losses::LastCopy;
use super::misses::{Miss, TimedMiss};
use super::{Anomaly, AnomalyKind, Loss, RunFacts};
use crate::history::Operation;
use crate::ids::OpId;
use crate::quorum_system::members;
use crate::tick::Tick;
use crate::trace::DeliveryStatus;

/// The most moments that explain an anomaly.
const MOMENTS_MAX: usize = 4;

/// One step of an explanation.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Moment {
    /// The time of its event in the trace.
    pub at: Tick,
    /// The time at which a picture shows it best.
    pub shown_at: Tick,
    /// The operation that the fact is about.
    pub op: OpId,
    pub fact: Fact,
}

/// What happened to an operation.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Fact {
    /// Servers did not get the request, or the write that it made.
    Missed(Vec<Miss>),
    /// The client was told that its write is saved.
    Acknowledged(Replies),
    /// The request timed out or was refused. `kept_by` is the set of servers that store a failed write all the same.
    Failed { replies: Replies, shortfall: Shortfall, is_refused: bool, kept_by: u32 },
    /// The client got a value. `lacks` is a write that it should have got, and `differ` says whether only some of the
    /// servers had the value.
    Answered { replies: Replies, lacks: Option<OpId>, differ: bool },
    /// A server became leader. `lacks` says whether the write had been made, and is not in its log.
    Elected { leader: u8, lacks: bool },
    /// A server discarded the write: for one with a later timestamp, or else to follow a new leader.
    Overwritten { server: u8, by: Option<OpId> },
    /// The last running server that had the write crashed.
    Crashed { server: u8 },
}

impl Fact {
    /// Returns the fact's name in reports.
    pub fn name(&self) -> &'static str {
        match self {
            Fact::Missed(_) => "missed",
            Fact::Acknowledged(_) => "acknowledged",
            Fact::Failed { .. } => "failed",
            Fact::Answered { .. } => "answered",
            Fact::Elected { .. } => "elected",
            Fact::Overwritten { .. } => "overwritten",
            Fact::Crashed { .. } => "crashed",
        }
    }

    /// Returns the set of servers that the fact is about. For a failure, those are the servers that replied.
    pub fn servers(&self) -> u32 {
        match self {
            Fact::Missed(misses) => misses.iter().fold(0, |set, miss| set | miss.servers),
            Fact::Acknowledged(replies) | Fact::Failed { replies, .. } | Fact::Answered { replies, .. } => {
                replies.servers
            }
            Fact::Elected { leader: server, .. } | Fact::Overwritten { server, .. } | Fact::Crashed { server } => {
                1 << server
            }
        }
    }
}

impl Moment {
    fn new(at: Tick, op: OpId, fact: Fact) -> Moment {
        Moment { at, shown_at: at, op, fact }
    }

    /// Joins several servers' misses into one moment, at the last of their times.
    fn missed(op: OpId, timed: &[TimedMiss]) -> Option<Moment> {
        let mut misses: Vec<Miss> = Vec::new();
        for TimedMiss { miss, .. } in timed.iter().filter(|timed| timed.miss.servers != 0) {
            match misses.iter_mut().find(|other| (other.reason, other.is_reply) == (miss.reason, miss.is_reply)) {
                Some(other) => other.servers |= miss.servers,
                None => misses.insert(misses.partition_point(|other| lowest(other) < lowest(miss)), *miss),
            }
        }
        if misses.is_empty() {
            return None;
        }

        let at = timed.iter().map(|timed| timed.at).max()?;
        let shown_at = timed.iter().map(|timed| timed.shown_at).max()?;
        Some(Moment { at, shown_at, op, fact: Fact::Missed(misses) })
    }
}

fn lowest(miss: &Miss) -> u32 {
    miss.servers.trailing_zeros()
}

impl RunFacts {
    /// Returns up to four moments that caused an anomaly, in time order. The last is the anomaly itself. A fact that the
    /// trace does not show is left out.
    pub fn moments(&self, anomaly: &Anomaly) -> Vec<Moment> {
        let operation = self.operation(anomaly.op);
        let witness = anomaly.witness.map(|op| self.operation(op));
        let causes = match (anomaly.kind, witness) {
            (AnomalyKind::LostWrite, _) => self.loss_of(anomaly.op).map(|loss| self.of_loss(loss)).unwrap_or_default(),
            (AnomalyKind::TwoLeaders, Some(other)) => self.of_split_brain(operation, other),
            (AnomalyKind::StaleRead, Some(write)) => self.of_stale_read(operation, write),
            (AnomalyKind::NonMonotonicRead, Some(earlier)) => self.of_read_going_back(operation, earlier),
            (AnomalyKind::Conflict, _) => self.of_conflict(operation),
            _ => vec![self.silence(operation), self.result(operation)],
        };
        let mut moments: Vec<Moment> = Vec::new();
        for moment in causes.into_iter().flatten().filter(|moment| moment.at <= anomaly.at) {
            moments.insert(moments.partition_point(|other| other.at <= moment.at), moment);
        }
        while moments.len() > MOMENTS_MAX {
            moments.remove(MOMENTS_MAX - 1);
        }
        for moment in &mut moments {
            moment.shown_at = moment.shown_at.min(anomaly.at);
        }
        moments
    }

    /// Returns the moment at which a request ended, if it has.
    pub fn result(&self, operation: &Operation) -> Option<Moment> {
        self.result_without(operation, None)
    }

    /// Like [`Self::result`], for a read that `lacks` a write.
    fn result_without(&self, operation: &Operation, lacks: Option<OpId>) -> Option<Moment> {
        let at = operation.returned?;
        let exchange = self.exchange(operation);
        let mut replies = self.replies(operation, &exchange);
        let fact = if !operation.outcome.is_answer() {
            let shortfall = self.shortfall(operation, &exchange);
            if matches!(shortfall, Shortfall::NotReceived | Shortfall::Unreachable) {
                replies.servers = 0;
            }
            let is_refused = self.is_refused(operation);
            let may_stay = operation.action.is_write() && operation.outcome.may_have_effect() && exchange.was_attempted;
            let copies =
                self.carriers(operation, at).filter(|it| it.fate == DeliveryStatus::Delivered && it.ended <= Some(at));
            let own = exchange.coordinator.map(|(replica, _)| replica);
            let holders = self.servers_of(copies.filter_map(|record| record.to.replica()).chain(own));
            Fact::Failed { replies, shortfall, is_refused, kept_by: if may_stay { holders } else { 0 } }
        } else if operation.action.is_write() && operation.outcome.is_done() && lacks.is_none() {
            Fact::Acknowledged(replies)
        } else {
            Fact::Answered { replies, lacks, differ: self.do_replies_differ(operation) }
        };
        Some(Moment::new(at, operation.id, fact))
    }

    /// Returns whether one of several replicas that replied to a read had not received the write that the read returned.
    fn do_replies_differ(&self, read: &Operation) -> bool {
        let [seen] = read.outcome.seen() else { return false };
        let write = self.operation(seen.write);
        let of_write = self.exchange(write);
        let of_read = self.exchange(read);
        let replies = self.counted(&of_read);
        let has_missed =
            replies.iter().any(|reply| self.received(reply.replica, write, &of_write, reply.sent).is_none());
        of_read.rules.quorum.is_some() && replies.len() > 1 && has_missed
    }

    /// Returns the moment at which the servers that a failed request needed missed it.
    fn silence(&self, operation: &Operation) -> Option<Moment> {
        let exchange = self.exchange(operation);
        let shortfall = self.shortfall(operation, &exchange);
        Moment::missed(operation.id, &self.silences(operation, &exchange, shortfall))
    }

    /// Returns the moment at which these replicas missed a write, each by the time that comes with it.
    fn missed_by(&self, write: &Operation, replicas: impl IntoIterator<Item = (u8, Tick)>) -> Option<Moment> {
        let exchange = self.exchange(write);
        let missed = |(replica, at)| self.missed_write(replica, write, &exchange, at);
        Moment::missed(write.id, &replicas.into_iter().filter_map(missed).collect::<Vec<_>>())
    }

    /// Returns the moment at which the servers that answered a read missed a write.
    fn missed_by_readers(&self, read: &Operation, write: &Operation) -> Option<Moment> {
        let replies = self.counted(&self.exchange(read));
        self.missed_by(write, replies.iter().map(|reply| (reply.replica, reply.sent)))
    }

    fn of_stale_read(&self, read: &Operation, write: &Operation) -> Vec<Option<Moment>> {
        let mut moments = match self.loss_of(write.id).filter(|loss| Some(loss.at) <= read.returned) {
            Some(loss) => self.of_loss(loss),
            None => vec![self.missed_by_readers(read, write), self.result(write)],
        };
        moments.push(self.result_without(read, Some(write.id)));
        moments
    }

    fn of_read_going_back(&self, read: &Operation, earlier: &Operation) -> Vec<Option<Moment>> {
        let newer = earlier.outcome.seen().iter().map(|seen| seen.write).max();
        let Some(write) = newer.map(|write| self.operation(write)) else { return vec![self.result(read)] };
        let ended = self.result(write).filter(|ended| Some(ended.at) < read.returned);
        vec![self.missed_by_readers(read, write), ended, self.result(earlier), self.result_without(read, newer)]
    }

    fn of_conflict(&self, read: &Operation) -> Vec<Option<Moment>> {
        let mut writes: Vec<OpId> = Vec::new();
        for seen in read.outcome.seen() {
            writes.insert(writes.partition_point(|other| *other < seen.write), seen.write);
        }
        let newest = writes.iter().rev().take(2).map(|write| self.result(self.operation(*write)));
        newest.chain([self.result(read)]).collect()
    }

    fn of_split_brain(&self, write: &Operation, other: &Operation) -> Vec<Option<Moment>> {
        let mut moments = vec![self.result(other), self.result(write)];
        let leader = |write| self.exchange(write).coordinator.map(|(replica, _)| replica);
        let (Some(one), Some(two), Some(now)) = (leader(write), leader(other), write.returned) else { return moments };
        if let Some((leader, at)) = self.elections.later_of([one, two], now) {
            let of_old_leader = if leader == one { other } else { write };
            moments.insert(0, Some(Moment::new(at, write.id, Fact::Elected { leader, lacks: false })));
            moments.insert(0, self.missed_by(of_old_leader, [(leader, now)]));
        }
        moments
    }

    fn of_loss(&self, loss: &Loss) -> Vec<Option<Moment>> {
        let write = self.operation(loss.write);
        let exchange = self.exchange(write);
        let lacks_at = |replica: u8, at: Tick| self.received(replica, write, &exchange, at).is_none();

        let mut moments = vec![self.result(write)];
        let mut last_copy = loss.last_copy;
        if let Some((leader, at)) = loss.election {
            moments.push(self.missed_by_new_leader(loss, &exchange, leader, at));
            moments.push(Some(Moment::new(at, write.id, Fact::Elected { leader, lacks: write.invoked < at })));
            last_copy = last_copy.filter(|last| last.at > at);
        } else if let Some(winner) = last_copy.and_then(|last| last.replaced_by) {
            let origin = self.exchange(self.operation(winner)).coordinator;
            moments.push(self.missed_by(write, origin.filter(|(replica, at)| lacks_at(*replica, *at))));
        } else {
            let lacking = members(exchange.rules.homes).filter(|replica| lacks_at(*replica, loss.at));
            moments.push(self.missed_by(write, lacking.map(|replica| (replica, loss.at))));
        }
        moments.push(last_copy.map(|last| Moment::new(last.at, write.id, self.fate_of(last))));
        moments
    }

    /// Explains why `leader`, which was elected at `elected`, lacked the lost write. `exchange` is the write's.
    fn missed_by_new_leader(&self, loss: &Loss, exchange: &Exchange, leader: u8, elected: Tick) -> Option<Moment> {
        let write = self.operation(loss.write);
        let is_old_leader = |replica: u8| exchange.coordinator.is_some_and(|(own, _)| own == replica && own != leader);
        let others = members(exchange.rules.homes).filter(|replica| !is_old_leader(*replica));
        let lacking = others.filter(|replica| {
            self.received(*replica, write, exchange, loss.at).is_none()
                || exchange.rules.erases_logs && self.crash_between(*replica, write.invoked, elected).is_some()
        });

        // Only the new leader's reason matters, and those who share it.
        let reason = |replica| self.missed_write(replica, write, exchange, loss.at).map(|timed| timed.miss.reason);
        let alike = lacking.filter(|replica| reason(*replica) == reason(leader));
        self.missed_by(write, alike.map(|replica| (replica, loss.at)))
    }

    fn fate_of(&self, copy: LastCopy) -> Fact {
        if copy.has_crashed {
            return Fact::Crashed { server: copy.server };
        }
        let by = if self.elections.is_empty() { copy.replaced_by } else { None };
        Fact::Overwritten { server: copy.server, by }
    }
}
