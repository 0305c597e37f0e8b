//! A counter CRDT for multi-leader replication: a base value plus each leader's net increments.
//!
//! Only a leader changes its own entry, so the newer version of an entry includes the older. Merging takes the newer
//! version of each entry, in any order. This is the counter of Shapiro et al. 2011 ("A comprehensive study of
//! convergent and commutative replicated data types"), with one signed entry per leader.
//!
//! Counters with different base writes cannot be merged.

use crate::version::Dot;

/// Maximum number of leaders that update a counter.
pub const LEADERS_MAX: usize = 3;

/// A mergeable counter with one entry per leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub struct Tally {
    /// The write that set the base value, if any.
    set_by: Option<Dot>,
    start: i64,
    parts: [Part; LEADERS_MAX],
}

/// One leader's contribution.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
struct Part {
    /// Sequence number of the leader's last write to this entry.
    newest: u16,
    sum: i64,
}

impl Tally {
    /// Creates a counter with a base value and the write that set it.
    pub fn from(set_by: Option<Dot>, start: i64) -> Tally {
        Tally { set_by, start, parts: Default::default() }
    }

    /// Returns the counter's value.
    pub fn value(&self) -> i64 {
        self.parts.iter().fold(self.start, |sum, part| sum.saturating_add(part.sum))
    }

    /// Adds `amount`, which may be negative, to a leader's entry. `seq` is the sequence number of that leader's write.
    pub fn add(&mut self, leader: u8, number: u16, amount: i64) {
        if let Some(part) = self.parts.get_mut(usize::from(leader)) {
            *part = Part { newest: number, sum: part.sum.saturating_add(amount) };
        }
    }

    /// Merges two counters, or returns `None` if their base writes differ.
    pub fn merge(mut self, other: &Tally) -> Option<Tally> {
        for (mine, theirs) in self.parts.iter_mut().zip(&other.parts) {
            if theirs.newest > mine.newest {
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
    fn what_is_added_on_both_sides_adds_up_and_counts_once() {
        let mut left = Tally::from(None, 10);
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
    fn counts_that_started_from_different_writes_are_not_merged() {
        let set_by = |counter| Some(Dot { replica: 0, counter });
        assert_eq!(Tally::from(set_by(1), 5).merge(&Tally::from(set_by(2), 5)), None);
    }
}
