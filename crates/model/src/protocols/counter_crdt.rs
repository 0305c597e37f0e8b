//! A counter CRDT for multi-leader replication: a base value plus each leader's net increments.
//!
//! Only a leader changes its own entry, so the newer version of an entry includes the older. Merging takes the newer
//! version of each entry, in any order. This is the counter of Shapiro et al. 2011 ("A comprehensive study of
//! convergent and commutative replicated data types"), with one signed entry per leader.
//!
//! Counters with different base writes cannot be merged.

use crate::protocols::version::Dot;

/// Maximum number of leaders that update a counter.
const LEADERS_MAX: usize = 3;

/// A mergeable counter with one entry per leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub struct CounterCrdt {
    /// The write that set the base value, if any.
    set_by: Option<Dot>,
    base: i64,
    entries: [LeaderEntry; LEADERS_MAX],
}

/// One leader's contribution.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
struct LeaderEntry {
    /// Sequence number of the leader's last write to this entry.
    seq: u16,
    sum: i64,
}

impl CounterCrdt {
    /// Creates a counter with a base value and the write that set it.
    pub fn new(set_by: Option<Dot>, base: i64) -> CounterCrdt {
        CounterCrdt { set_by, base, entries: Default::default() }
    }

    /// Returns the counter's value.
    pub fn value(&self) -> i64 {
        self.entries.iter().fold(self.base, |sum, entry| sum.saturating_add(entry.sum))
    }

    /// Adds `amount`, which may be negative, to a leader's entry. `seq` is the sequence number of that leader's write.
    pub fn add(&mut self, leader: u8, seq: u16, amount: i64) {
        if let Some(entry) = self.entries.get_mut(usize::from(leader)) {
            *entry = LeaderEntry { seq, sum: entry.sum.saturating_add(amount) };
        }
    }

    /// Merges two counters, or returns `None` if their base writes differ.
    pub fn merge(mut self, other: &CounterCrdt) -> Option<CounterCrdt> {
        for (mine, theirs) in self.entries.iter_mut().zip(&other.entries) {
            if theirs.seq > mine.seq {
                *mine = *theirs;
            }
        }
        (self.set_by == other.set_by).then_some(self)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn concurrent_increments_merge_and_count_once() {
        let mut left = CounterCrdt::new(None, 10);
        left.add(0, 1, 3);
        let mut right = left;
        left.add(0, 2, 1);
        right.add(1, 1, -5);
        let both = left.merge(&right);
        assert_eq!(both.map(|both| both.value()), Some(9));
        assert_eq!(both, right.merge(&left));
        assert_eq!(both, both.and_then(|both| both.merge(&right)));
    }

    #[test]
    fn counters_with_different_base_writes_do_not_merge() {
        let set_by = |counter| Some(Dot { replica: 0, counter });
        assert_eq!(CounterCrdt::new(set_by(1), 5).merge(&CounterCrdt::new(set_by(2), 5)), None);
    }
}
