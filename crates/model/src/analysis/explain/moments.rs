//! The few moments that caused an anomaly.

use super::evidence::Evidence;
use super::exchange::{Replies, Shortfall};
use super::misses::{Miss, TimedMiss};
use super::{Anomaly, AnomalyKind, Loss, Replacement, RunFacts};
use crate::protocols::quorum_system::members;
use crate::sim::history::Operation;
use crate::sim::trace::Event;
use crate::units::ids::OpId;
use crate::units::tick::Tick;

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
    /// The events of the trace that show the fact and its reason, in time order. They include the steps of its faults.
    pub evidence: Vec<Event>,
    /// When the fault that explains it was repaired, if it was.
    pub repaired_at: Option<Tick>,
    /// Why a server kept another write, if the fact says that one did and the reason is known.
    pub replacement: Option<Replacement>,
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
    /// servers had the value. `caught_up` is the set of those that got the write while their reply was on its way.
    Answered { replies: Replies, lacks: Option<OpId>, differ: bool, caught_up: u32 },
    /// A server became leader. `lacks` says whether the write had been made, and is not in its log.
    Elected { leader: u8, lacks: bool },
    /// A server discarded the write, perhaps for another. [`Moment::replacement`] says why.
    Overwritten { server: u8, by: Option<OpId> },
    /// The last running server that had the write crashed.
    Crashed { server: u8 },
    /// A server stood for election while another led. `silence` says why the leader's last message had not reached it.
    Candidacy { candidate: u8, leader: u8, silence: Option<Miss> },
    /// A leader learnt of a candidate's newer term, and stepped down.
    Deposed { leader: u8, candidate: u8 },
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
            Fact::Candidacy { .. } => "candidacy",
            Fact::Deposed { .. } => "deposed",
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
            Fact::Candidacy { candidate: server, .. } | Fact::Deposed { leader: server, .. } => 1 << server,
        }
    }
}

impl Moment {
    pub(super) fn new(at: Tick, op: OpId, fact: Fact, Evidence { events, repaired_at }: Evidence) -> Moment {
        Moment { at, shown_at: at, op, fact, evidence: events, repaired_at, replacement: None }
    }

    /// Joins several servers' misses into one moment, at the last of their times.
    pub(super) fn missed(op: OpId, mut timed: Vec<TimedMiss>) -> Option<Moment> {
        timed.retain(|timed| timed.miss.servers != 0);
        let at = timed.iter().map(|timed| timed.at).max()?;
        let shown_at = timed.iter().map(|timed| timed.shown_at).max()?;
        let replacement = timed.iter().find_map(|timed| timed.replacement);

        let mut misses: Vec<Miss> = Vec::new();
        let mut all_evidence = Evidence::default();
        for TimedMiss { miss, evidence, .. } in timed {
            all_evidence = all_evidence.and(evidence);
            match misses.iter_mut().find(|other| (other.reason, other.is_reply) == (miss.reason, miss.is_reply)) {
                Some(other) => other.servers |= miss.servers,
                None => misses.insert(misses.partition_point(|other| lowest(other) < lowest(&miss)), miss),
            }
        }
        Some(Moment { shown_at, replacement, ..Moment::new(at, op, Fact::Missed(misses), all_evidence) })
    }

    /// Returns the last time at which a picture agrees with the moment, if the `next` one happens then.
    pub fn shown_until(&self, next: Tick) -> Tick {
        let before_repair = self.repaired_at.map_or(next, |at| Tick(at.0.saturating_sub(1)));
        before_repair.min(next).max(self.at)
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
            _ => self.of_failure(operation),
        };

        let mut moments: Vec<Moment> = Vec::new();
        for moment in causes.into_iter().flatten().filter(|moment| moment.at <= anomaly.at) {
            moments.insert(moments.partition_point(|other| other.at <= moment.at), moment);
        }
        while moments.len() > MOMENTS_MAX {
            // A result that is not the anomaly's explains the least.
            let is_result = |moment: &Moment| matches!(moment.fact, Fact::Acknowledged(_)) && moment.op != anomaly.op;
            moments.remove(moments[..MOMENTS_MAX].iter().position(is_result).unwrap_or(MOMENTS_MAX - 1));
        }

        let mut next = anomaly.at;
        for moment in moments.iter_mut().rev() {
            moment.shown_at = moment.shown_at.min(moment.shown_until(next));
            next = moment.shown_at;
        }
        moments
    }

    /// Returns the moment at which these replicas missed a write, each by the time that comes with it.
    pub(super) fn missed_by(
        &self,
        write: &Operation,
        replicas: impl IntoIterator<Item = (u8, Tick)>,
    ) -> Option<Moment> {
        let exchange = self.exchange(write);
        let missed = |(replica, at)| self.missed_write(replica, write, &exchange, at);
        Moment::missed(write.id, replicas.into_iter().filter_map(missed).collect())
    }

    /// Returns the moment at which the servers that answered a read missed a write.
    fn missed_by_readers(&self, read: &Operation, write: &Operation) -> Option<Moment> {
        if let Some(discarded) = self.discarded_on_arrival(write) {
            return Some(discarded);
        }
        let replies = self.counted(&self.read_exchange(read));
        self.missed_by(write, replies.iter().map(|reply| (reply.replica, reply.sent)))
    }

    fn of_failure(&self, operation: &Operation) -> Vec<Option<Moment>> {
        let mut moments = vec![self.silence(operation), self.result(operation)];
        // A request that reached no server would have failed under any leader.
        if operation.received.is_some()
            && let Some(deposal) = self.deposal(operation)
        {
            moments.splice(..0, deposal.map(Some));
        }
        moments
    }

    fn of_stale_read(&self, read: &Operation, write: &Operation) -> Vec<Option<Moment>> {
        let mut moments = match self.loss_of(write.id).filter(|loss| Some(loss.at) <= read.returned) {
            Some(loss) => self.fate_of_write(loss),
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

    /// Returns the fate of a lost write, and the result of the write that replaced it.
    fn of_loss(&self, loss: &Loss) -> Vec<Option<Moment>> {
        let mut moments = self.fate_of_write(loss);
        let winner = moments.iter().flatten().find_map(|moment| match moment.fact {
            Fact::Overwritten { by, .. } => by,
            _ => None,
        });
        moments.insert(0, winner.and_then(|winner| self.result(self.operation(winner))));
        moments
    }

    fn fate_of_write(&self, loss: &Loss) -> Vec<Option<Moment>> {
        let write = self.operation(loss.write);
        let mut end = loss.last_copy.map(|last| self.end_of(loss, last));
        if let Some(discarded) = self.discarded_on_arrival(write) {
            // Another leader may have stored it for a while all the same.
            let later_end = end.filter(|end| end.at > discarded.at);
            return vec![Some(discarded), self.result(write), later_end];
        }

        let exchange = self.exchange(write);
        let lacks_at = |replica: u8, at: Tick| self.received(replica, write, &exchange, at).is_none();
        let mut moments = vec![self.result(write)];
        match (loss.election, &end) {
            (Some((leader, at)), _) => {
                moments.push(self.missed_by_new_leader(loss, &exchange, leader, at));
                moments.push(Some(self.elected(write.id, leader, at, write.invoked < at)));
                end = end.filter(|end| end.at > at);
            }
            (None, Some(Moment { fact: Fact::Overwritten { by: Some(winner), .. }, .. })) => {
                let origin = self.exchange(self.operation(*winner)).coordinator;
                moments.push(self.missed_by(write, origin.filter(|(replica, at)| lacks_at(*replica, *at))));
            }
            (None, _) => {
                let lacking = members(exchange.rules.homes).filter(|replica| lacks_at(*replica, loss.at));
                moments.push(self.missed_by(write, lacking.map(|replica| (replica, loss.at))));
            }
        }

        // The last copy may have gone for a write that had seen it, and that did not last either.
        let is_unexplained = |end: &Moment| matches!(end.fact, Fact::Overwritten { .. }) && end.replacement.is_none();
        if end.as_ref().is_some_and(is_unexplained) {
            moments.push(self.first_discarded(write.id));
        }
        moments.push(end);
        moments
    }
}
