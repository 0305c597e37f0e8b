//! A replica's log: its entries, which of them are applied, and where it diverges from another log.
//!
//! An entry is identified by its index, from 1, and its term. A term has one leader, which never changes an entry of
//! its own term, so two logs with the same term at an index are identical up to there. This is Log Matching (Ongaro and
//! Ousterhout, "In search of an understandable consensus algorithm", 2014). It holds only with fencing; without it,
//! each replica keeps the first entry that it received at an index.

use crate::sim::history::{ReadValue, Value};
use crate::sim::protocol::StoredValue;
use crate::units::ids::{OpId, ShortStr};

/// A leader's term. Elections on different sides of a partition may choose the same number, so the leader is part of
/// the term.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Term {
    /// Starts at 1.
    pub number: u16,
    pub leader: u8,
}

/// A log entry: the effect of one write.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    pub term: Term,
    pub op: OpId,
    pub client: u8,
    pub key: ShortStr,
    /// `None` for a declined withdrawal, which is logged so that duplicates are recognised.
    pub value: Option<Value>,
}

impl Entry {
    /// Returns the value that this entry, at `index`, stores.
    pub(super) fn stored_value(&self, index: u32) -> Option<StoredValue> {
        let about = format!("entry {index}, term {}", self.term.number);
        Some(StoredValue { key: self.key, value: self.value.clone()?, write: self.op, about, is_hint: false })
    }
}

/// An entry's progress towards being applied.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Stage {
    Received,
    /// Its lag has elapsed, but an earlier entry must be applied first.
    Applicable,
    Applied,
}

/// The last index of each term in a log, in order.
pub type TermEnds = [(Term, u32)];

#[derive(Clone, Debug, Default)]
pub struct Log {
    entries: Vec<Entry>,
    /// Parallel to `entries`.
    stages: Vec<Stage>,
    /// Length of the fully applied prefix.
    n_applied: usize,
    /// For each key, in sorted order, the index of the last applied entry with a value.
    served: Vec<(ShortStr, u32)>,
}

impl Log {
    /// Returns the number of entries, which is also the last index.
    pub fn len(&self) -> u32 {
        self.entries.len() as u32
    }

    pub fn get(&self, index: u32) -> Option<&Entry> {
        self.entries.get((index as usize).checked_sub(1)?)
    }

    /// Returns up to `n_max` entries starting at index `first`.
    pub fn slice(&self, first: u32, n_max: usize) -> &[Entry] {
        let from = (first as usize - 1).min(self.entries.len());
        &self.entries[from..self.entries.len().min(from + n_max)]
    }

    /// Returns the entries in order, each with whether it is applied.
    pub fn entries(&self) -> impl Iterator<Item = (&Entry, bool)> {
        self.entries.iter().zip(self.stages.iter().map(|stage| *stage == Stage::Applied))
    }

    /// Appends an entry.
    pub fn push(&mut self, entry: Entry) {
        self.entries.push(entry);
        self.stages.push(Stage::Received);
    }

    pub(crate) fn last_term(&self) -> Option<Term> {
        self.entries.last().map(|entry| entry.term)
    }

    /// Returns whether the log contains this operation or a later one from the same client.
    pub fn is_duplicate(&self, client: u8, op: OpId) -> bool {
        self.entries.iter().rev().find(|entry| entry.client == client).is_some_and(|entry| entry.op >= op)
    }

    /// Returns the value of every entry, applied or not.
    pub fn stored_values(&self) -> impl Iterator<Item = StoredValue> {
        self.entries.iter().zip(1..).filter_map(|(entry, index)| entry.stored_value(index))
    }

    /// Returns each key, in sorted order, with the index of the entry that reads return.
    pub fn served(&self) -> &[(ShortStr, u32)] {
        &self.served
    }

    /// Returns a key's applied value and the index of its entry.
    pub fn read(&self, key: ShortStr) -> Option<(ReadValue, u32)> {
        let at = self.served.binary_search_by_key(&key, |(known, _)| *known).ok()?;
        let index = self.served[at].1;
        let entry = self.get(index)?;
        Some((ReadValue { value: entry.value.clone()?, write: entry.op }, index))
    }

    /// Returns a key's newest value in a leader's log, applied or not.
    pub fn newest(&self, key: ShortStr) -> Option<ReadValue> {
        let mut unapplied = self.entries[self.n_applied..].iter().rev().filter(|entry| entry.key == key);
        let hidden = unapplied.find_map(|entry| Some(ReadValue { value: entry.value.clone()?, write: entry.op }));
        hidden.or_else(|| Some(self.read(key)?.0))
    }

    /// Returns whether an entry is applied. Index 0 counts as applied.
    pub fn is_applied(&self, index: u32) -> bool {
        index == 0 || self.stages.get(index as usize - 1) == Some(&Stage::Applied)
    }

    /// Records that an entry's lag has elapsed.
    pub(crate) fn mark_applicable(&mut self, index: u32) {
        if let Some(stage @ Stage::Received) = self.stages.get_mut(index as usize - 1) {
            *stage = Stage::Applicable;
        }
    }

    /// Returns an applicable entry that is not blocked by an earlier one (with `is_per_key`, an earlier one for the
    /// same key).
    pub fn applicable(&self, is_per_key: bool) -> Option<u32> {
        let is_unblocked = |at: &usize| {
            let blocks = |earlier: usize| {
                let is_ordered_before = !is_per_key || self.entries[earlier].key == self.entries[*at].key;
                is_ordered_before && self.stages[earlier] != Stage::Applied
            };
            !(self.n_applied..*at).any(blocks)
        };
        let ready = (self.n_applied..self.stages.len()).filter(|at| self.stages[*at] == Stage::Applicable);
        ready.take(if is_per_key { usize::MAX } else { 1 }).find(is_unblocked).map(|at| at as u32 + 1)
    }

    /// Returns whether all entries up to `index` are applied.
    pub(crate) fn is_all_applied(&self, index: u32) -> bool {
        self.n_applied >= index as usize
    }

    /// Applies an entry, which makes it visible to reads.
    pub fn apply(&mut self, index: u32) {
        self.stages[index as usize - 1] = Stage::Applied;
        while self.stages.get(self.n_applied) == Some(&Stage::Applied) {
            self.n_applied += 1;
        }
        self.serve(index);
    }

    /// Applies all entries before index `end`, in order.
    pub(crate) fn apply_before(&mut self, end: u32) {
        while self.n_applied as u32 + 1 < end {
            self.apply(self.n_applied as u32 + 1);
        }
    }

    fn serve(&mut self, index: u32) {
        let entry = &self.entries[index as usize - 1];
        if entry.value.is_none() {
            return;
        }
        match self.served.binary_search_by_key(&entry.key, |(known, _)| *known) {
            Ok(at) => self.served[at].1 = index,
            Err(at) => self.served.insert(at, (entry.key, index)),
        }
    }

    /// Returns the indices of the unapplied entries.
    pub(crate) fn unapplied(&self) -> Vec<u32> {
        (self.n_applied as u32 + 1..=self.len()).filter(|index| !self.is_applied(*index)).collect()
    }

    /// Returns the last index of each term.
    pub(crate) fn term_ends(&self) -> Vec<(Term, u32)> {
        let mut term_ends: Vec<(Term, u32)> = Vec::new();
        for (entry, index) in self.entries.iter().zip(1..) {
            match term_ends.last_mut() {
                Some(last) if last.0 == entry.term => last.1 = index,
                _ => term_ends.push((entry.term, index)),
            }
        }
        term_ends
    }

    /// Returns the length of the prefix shared with a log that has these term ends.
    pub fn n_shared(&self, term_ends: &TermEnds) -> u32 {
        let term_at = |index: u32| term_ends.iter().find(|(_, last)| index <= *last).map(|(term, _)| *term);
        let is_same = |index: &u32| self.get(*index).map(|entry| entry.term) == term_at(*index);
        (1..=self.len()).rev().find(is_same).unwrap_or(0)
    }

    /// Truncates the log to `len` entries, undoes the effects of the removed ones and returns them.
    pub fn truncate(&mut self, len: u32) -> Vec<Entry> {
        let dropped = self.entries.split_off(len as usize);
        self.stages.truncate(len as usize);
        self.n_applied = self.n_applied.min(len as usize);
        self.served.clear();
        for index in 1..=len {
            if self.is_applied(index) {
                self.serve(index);
            }
        }
        dropped
    }
}
