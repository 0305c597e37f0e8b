//! Why a server replaced a write with another.

use super::RunFacts;
use super::evidence::Evidence;
use super::losses::{LastCopy, Loss};
use super::moments::{Fact, Moment};
use crate::protocols::discards::Discard;
use crate::sim::history::{Command, Operation};
use crate::sim::trace::{Event, EventKind};
use crate::units::ids::OpId;
use crate::units::tick::Tick;

/// The reason that a server no longer has a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Replacement {
    /// Last write wins preferred another.
    Timestamp { discard: Discard, skew: Option<Skew> },
    /// An update read several siblings, built on one of them, and replaced them all.
    OneSibling,
    /// An update had read a value without the write.
    Unread,
    /// It follows a leader that was elected without the write.
    NewLeader,
}

/// A wrong clock that gave the earlier of two writes the later timestamp.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Skew {
    pub server: u8,
    /// How far the clock was ahead, in microseconds. Negative if it was behind.
    pub ahead_us: i64,
}

impl RunFacts {
    /// Returns the first discard of a write by a replica, if there was one by `at`.
    pub(super) fn discard_of(&self, write: OpId, replica: u8, at: Tick) -> Option<&Discard> {
        self.discards.iter().find(|it| it.dropped == write && it.replica == replica && it.at <= at)
    }

    /// Returns the discard by which a write's own coordinator never stored it, if there is one.
    pub fn discard_on_arrival(&self, write: OpId) -> Option<&Discard> {
        let is_by_coordinator = |it: &&Discard| it.dropped == write && it.replica == it.dropped_stamp.replica;
        let discard = self.discards.iter().find(is_by_coordinator)?;

        // A write that has been stored and replaced can come back from another replica.
        let mut carriers = self.carriers(self.operation(write), discard.at);
        let has_come_back = carriers.any(|message| message.to.replica() == Some(discard.replica));
        (!discard.was_stored && !has_come_back).then_some(discard)
    }

    /// Returns the reason for a discard, with its evidence: the event that caused it, and the step of a wrong clock.
    pub(super) fn by_timestamp(&self, discard: &Discard) -> (Replacement, Evidence) {
        let skew = self.reversing_skew(discard);
        let mut evidence = self.arrival_at(discard.replica, discard.at);
        if let Some((step, _)) = skew {
            evidence = evidence.and(Evidence::of(step));
        }
        (Replacement::Timestamp { discard: *discard, skew: skew.map(|(_, skew)| skew) }, evidence)
    }

    /// Returns the wrong clock of one of the two writes, if the write that was made first has won.
    fn reversing_skew(&self, discard: &Discard) -> Option<(Event, Skew)> {
        let accepted = |write| Some(self.exchange(self.operation(write)).coordinator?.1);
        let kept_at = accepted(discard.kept)?;
        let dropped_at = accepted(discard.dropped)?;
        if kept_at >= dropped_at {
            return None;
        }

        let skew = |replica: u8, at: Tick| {
            let (step, ahead_us) = self.skew_of(replica, at)?;
            Some((step, Skew { server: self.source.server(replica)?, ahead_us }))
        };
        let ahead = skew(discard.kept_stamp.replica, kept_at).filter(|(_, skew)| skew.ahead_us > 0);
        ahead.or_else(|| skew(discard.dropped_stamp.replica, dropped_at).filter(|(_, skew)| skew.ahead_us < 0))
    }

    /// Returns the deliveries to a replica at one time.
    fn arrival_at(&self, replica: u8, at: Tick) -> Evidence {
        let is_arrival = |event: &&Event| match event.kind {
            EventKind::Delivered(message) => self.message(message).to.replica() == Some(replica),
            _ => false,
        };
        Evidence { events: self.events_between(at, at).filter(is_arrival).copied().collect(), repaired_at: None }
    }

    /// Returns the moment at which a write's coordinator discarded it at once, if it did.
    pub(super) fn discarded_on_arrival(&self, write: &Operation) -> Option<Moment> {
        self.discarded(self.discard_on_arrival(write.id)?)
    }

    /// Returns the moment at which a server first discarded a write, if one did.
    pub(super) fn first_discarded(&self, write: OpId) -> Option<Moment> {
        self.discarded(self.discards.iter().filter(|it| it.dropped == write).min_by_key(|it| it.at)?)
    }

    fn discarded(&self, discard: &Discard) -> Option<Moment> {
        let fact = Fact::Overwritten { server: self.source.server(discard.replica)?, by: Some(discard.kept) };
        let (replacement, evidence) = self.by_timestamp(discard);
        Some(Moment { replacement: Some(replacement), ..Moment::new(discard.at, discard.dropped, fact, evidence) })
    }

    /// Returns the moment at which a lost write's `last` copy ended.
    pub(super) fn end_of(&self, loss: &Loss, last: LastCopy) -> Moment {
        let LastCopy { server, at, .. } = last;
        if last.has_crashed {
            return Moment::new(at, loss.write, Fact::Crashed { server }, self.crash_of(server, at));
        }

        let by = if self.elections.is_empty() { last.replaced_by } else { None };
        let (replacement, evidence) = match by.and_then(|winner| self.deciding_discard(loss.write, winner, last)) {
            Some(discard) => {
                let (replacement, evidence) = self.by_timestamp(discard);
                (Some(replacement), evidence)
            }
            None if loss.election.is_some() => (Some(Replacement::NewLeader), Evidence::default()),
            None => (by.and_then(|winner| self.by_update(winner)), Evidence::default()),
        };
        let evidence = evidence.and(self.arrival_at(server, at));
        Moment { replacement, ..Moment::new(at, loss.write, Fact::Overwritten { server, by }, evidence) }
    }

    /// Returns the discard that ended a last copy. A server that only adopts another's decision has recorded none.
    fn deciding_discard(&self, write: OpId, winner: OpId, last: LastCopy) -> Option<&Discard> {
        let for_winner = || self.discards.iter().filter(|it| it.kept == winner && it.at <= last.at);
        let own = for_winner().find(|it| (it.replica, it.at) == (last.server, last.at) && it.was_stored);
        own.or_else(|| for_winner().find(|it| it.dropped == write))
    }

    /// Explains how an addition, a withdrawal or an increment replaced a write without containing it.
    fn by_update(&self, winner: OpId) -> Option<Replacement> {
        let update = self.operation(winner);
        if matches!(update.command, Command::Write(_)) || !update.outcome.is_done() {
            return None;
        }
        let seen = update.outcome.seen();
        let has_read_siblings = seen.iter().any(|other| other.value != seen[0].value);
        Some(if has_read_siblings { Replacement::OneSibling } else { Replacement::Unread })
    }
}
