//! Applying the log, which makes a stored entry visible to reads.
//!
//! A follower acknowledges an entry on receipt and applies it after the replication lag, as a database writes its log
//! before its tables. Entries' lags run concurrently, but no entry overtakes an earlier one (with [`Apply::PerKey`], an
//! earlier one for the same key). A leader applies entries immediately, or once they are acknowledged if it
//! [hides the others](SingleLeader::hides_unacknowledged). A new leader first applies its whole backlog.

use super::{Apply, Entry, Note, Replica, SingleLeader, Timer};
use crate::sim::protocol::Outbox;
use crate::units::tick::Tick;

/// The replication lag of the entry that has become applicable.
#[derive(Clone, Copy, PartialEq)]
enum Lag {
    Zero,
    Elapsed,
}

impl SingleLeader {
    /// Appends an entry to the log, and applies it or starts its lag.
    pub(super) fn store(&self, replica: &mut Replica, entry: Entry, out: &mut Outbox<Self>) {
        let term = entry.term;
        replica.log.push(entry);
        let index = replica.log.len();
        if replica.leader_state.is_some() {
            return self.apply_as_leader(replica, out);
        }
        self.start_lag(replica, index, term, out);
    }

    /// Applies the entries that a leader may show to its readers.
    pub(super) fn apply_as_leader(&self, replica: &mut Replica, out: &mut Outbox<Self>) {
        let first_hidden = match &replica.leader_state {
            Some(leader_state) if self.hides_unacknowledged => leader_state.first_pending(),
            _ => None,
        };
        replica.log.apply_before(first_hidden.unwrap_or(replica.log.len() + 1));
        self.answer_waiting(replica, out);
    }

    fn start_lag(&self, replica: &mut Replica, index: u32, term: super::Term, out: &mut Outbox<Self>) {
        let delay = out.delay(self.lag);
        if delay > Tick::ZERO {
            return out.timer(delay, Timer::Apply(index, term));
        }
        replica.log.mark_applicable(index);
        self.apply_ready(replica, Lag::Zero, out);
    }

    /// Handles the end of an entry's lag.
    pub(super) fn on_applicable(&self, replica: &mut Replica, index: u32, term: super::Term, out: &mut Outbox<Self>) {
        // The entry may have been truncated in the meantime and its index reused.
        if replica.log.get(index).is_some_and(|entry| entry.term == term) {
            replica.log.mark_applicable(index);
            self.apply_ready(replica, Lag::Elapsed, out);
        }
    }

    /// Applies every entry that is ready. The trace notes this only after a delay, or if the entry overtakes another.
    fn apply_ready(&self, replica: &mut Replica, lag: Lag, out: &mut Outbox<Self>) {
        while let Some(index) = replica.log.applicable(self.apply == Apply::PerKey) {
            let is_early = !replica.log.is_all_applied(index - 1);
            replica.log.apply(index);
            if (lag == Lag::Elapsed || is_early)
                && let Some(entry) = replica.log.get(index)
            {
                out.note(Note::Applies { entry: entry.clone(), index, is_early });
            }
        }
        self.answer_waiting(replica, out);
    }

    /// Restarts the lag of all unapplied entries, after a restart or after stepping down.
    pub(super) fn restart_lags(&self, replica: &mut Replica, out: &mut Outbox<Self>) {
        for index in replica.log.unapplied() {
            if let Some(term) = replica.log.get(index).map(|entry| entry.term) {
                self.start_lag(replica, index, term, out);
            }
        }
    }

    /// Applies the whole backlog before the replica becomes leader.
    pub(super) fn catch_up(&self, replica: &mut Replica, out: &mut Outbox<Self>) {
        let unapplied = replica.log.unapplied();
        if !unapplied.is_empty() {
            out.note(Note::CatchesUp { n_entries: unapplied.len() as u32 });
        }
        unapplied.into_iter().for_each(|index| replica.log.apply(index));
        self.answer_waiting(replica, out);
    }
}
