//! The Raft log.

use std::fmt;
use std::rc::Rc;

use crate::sim::history::{Outcome, ReadValue, Value};
use crate::sim::protocol::{Origin, StoredValue};
use crate::units::ids::{OpId, ShortStr};

/// A log entry: one client operation and its effect.
#[derive(Debug, PartialEq, Eq)]
pub struct Entry {
    /// The term of the leader that created the entry.
    pub term: u16,
    pub op: OpId,
    pub client: u8,
    /// The leader that accepted the request, and that responds to the client.
    pub accepted_by: u8,
    pub key: ShortStr,
    pub is_read: bool,
    /// The key's new value; `None` for a read or a declined withdrawal.
    pub value: Option<Value>,
}

/// Inlines the common cases, because an entry is cloned twice per follower.
impl Clone for Entry {
    #[inline(always)]
    fn clone(&self) -> Entry {
        let value = match self.value {
            None => None,
            Some(Value::Number(number)) => Some(Value::Number(number)),
            Some(ref value) => Some(value.clone()),
        };
        Entry { value, ..*self }
    }
}

/// The term and index of a log entry, such as `lastLogTerm` and `lastLogIndex`. A more up-to-date log compares greater:
/// by term first, then by index.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Default)]
pub struct LogPosition {
    /// The entry's term; 0 for an empty log.
    pub term: u16,
    /// The entry's index, starting at 1; 0 for an empty log.
    pub index: u32,
}

#[derive(Default)]
pub(super) struct Log {
    entries: Vec<Entry>,
    /// The suffix last sent. Most followers are sent the same entries, so their messages share it.
    last_sent: Option<Rc<[Entry]>>,
}

impl Log {
    pub fn entries(&self) -> &[Entry] {
        &self.entries
    }

    pub fn len(&self) -> u32 {
        self.entries.len() as u32
    }

    /// Returns the position of the entry at `index`, or `None` if the log is shorter.
    pub fn position(&self, index: u32) -> Option<LogPosition> {
        match index as usize {
            0 => Some(LogPosition::default()),
            at => self.entries.get(at - 1).map(|entry| LogPosition { term: entry.term, index }),
        }
    }

    pub fn last(&self) -> LogPosition {
        LogPosition { term: self.entries.last().map_or(0, |entry| entry.term), index: self.len() }
    }

    /// Returns the entries from `index` on, for an AppendEntries message.
    pub(crate) fn share_from(&mut self, index: u32) -> Rc<[Entry]> {
        let suffix = self.entries.get(index as usize - 1..).unwrap_or_default();
        match &self.last_sent {
            Some(sent) if sent.len() == suffix.len() => sent.clone(),
            _ => self.last_sent.insert(suffix.into()).clone(),
        }
    }

    pub fn push(&mut self, entry: &Entry) {
        self.last_sent = None;
        self.entries.push(entry.clone());
    }

    /// Truncates the log to `len` entries and returns the removed ones.
    pub fn truncate(&mut self, len: u32) -> Vec<Entry> {
        self.last_sent = None;
        self.entries.split_off((len as usize).min(self.entries.len()))
    }

    /// Returns whether the log contains this operation or a later one from the same client.
    pub fn is_duplicate(&self, client: u8, op: OpId) -> bool {
        self.entries.iter().rev().find(|entry| entry.client == client).is_some_and(|entry| entry.op >= op)
    }

    /// Returns a key's value after applying the first `len` entries.
    pub fn read(&self, key: ShortStr, len: u32) -> Option<ReadValue> {
        let entry =
            self.entries[..len as usize].iter().rev().find(|entry| entry.key == key && entry.value.is_some())?;
        Some(ReadValue { value: entry.value.clone()?, write: entry.op })
    }

    /// Returns the client's outcome for the entry at `index`.
    pub fn outcome(&self, index: u32) -> Outcome {
        let entry = &self.entries[index as usize - 1];
        let found = self.read(entry.key, index - 1).into_iter().collect();
        if entry.is_read || entry.value.is_some() { Outcome::Done(found) } else { Outcome::Declined(found) }
    }

    /// Returns, for each write, the preceding write to the same key.
    pub fn origins(&self) -> Vec<Origin> {
        let is_change = |entry: &&Entry| entry.value.is_some();
        let changes: Vec<&Entry> = self.entries.iter().filter(is_change).collect();
        let before = |at: usize| changes[..at].iter().rev().find(|entry| entry.key == changes[at].key);
        (0..changes.len()).map(|at| Origin::new(changes[at].op, before(at).map(|entry| entry.op))).collect()
    }

    /// Returns each key's value after applying all entries, sorted by key.
    pub fn stored_values(&self) -> Vec<StoredValue> {
        let mut values: Vec<StoredValue> = Vec::new();
        for (before, entry) in self.entries.iter().enumerate().rev() {
            let Some(value) = entry.value.clone() else { continue };
            if let Err(at) = values.binary_search_by_key(&entry.key, |stored| stored.key) {
                let about = format!("entry {}, term {}", before + 1, entry.term);
                values.insert(at, StoredValue { key: entry.key, value, write: entry.op, about, is_hint: false });
            }
        }
        values
    }
}

impl Clone for Log {
    fn clone(&self) -> Log {
        Log { entries: self.entries.clone(), last_sent: self.last_sent.clone() }
    }

    /// Reuses the allocation and the prefix that both logs share.
    fn clone_from(&mut self, other: &Log) {
        let n_same = self.entries.iter().zip(&other.entries).take_while(|(own, theirs)| own == theirs).count();
        self.entries.truncate(n_same);
        other.entries[n_same..].iter().for_each(|entry| self.push(entry));
        self.last_sent = other.last_sent.clone();
    }
}

/// Prints only the entries, because searches hash the `Debug` output to identify states.
impl fmt::Debug for Log {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Log").field(&self.entries).finish()
    }
}
