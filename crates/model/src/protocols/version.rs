//! Version vectors, dots and last-write-wins timestamps.
//!
//! A [`VersionVector`] counts the writes that each replica has coordinated (Parker et al. 1983). Each write gets a
//! [`Dot`], its coordinator's next sequence number, and carries the vector that its client had read. A value is
//! superseded exactly by the values whose client had read its dot (dotted version vectors, Preguiça et al. 2010). Two
//! concurrent writes through the same coordinator therefore stay siblings, where a plain version vector would lose one.

use std::cmp::Ordering;
use std::fmt;

use crate::units::tick::Tick;

/// Maximum number of replicas in a version vector.
pub const COUNTED_MAX: usize = 9;

/// The number of known writes from each replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub struct VersionVector([u16; COUNTED_MAX]);

/// The identity of a write: the `counter`-th (from 1) that `replica` coordinated for a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Dot {
    pub replica: u8,
    pub counter: u16,
}

/// A last-write-wins timestamp from the coordinator's clock. Ties go to the higher replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Stamp {
    pub clock: Tick,
    pub replica: u8,
}

/// The causal order of two versions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CausalOrder {
    Before,
    After,
    Equal,
    Concurrent,
}

impl VersionVector {
    /// Returns whether the vector includes the write.
    pub fn contains(&self, dot: Dot) -> bool {
        self.0.get(usize::from(dot.replica)).is_some_and(|counter| *counter >= dot.counter)
    }

    /// Adds the write and all earlier writes of its replica.
    pub fn insert(&mut self, dot: Dot) {
        if let Some(counter) = self.0.get_mut(usize::from(dot.replica)) {
            *counter = (*counter).max(dot.counter);
        }
    }

    /// Merges `other` by taking the element-wise maximum.
    pub fn join(&mut self, other: &VersionVector) {
        for (mine, theirs) in self.0.iter_mut().zip(other.0) {
            *mine = (*mine).max(theirs);
        }
    }

    /// Returns the number of known writes from `replica`.
    pub fn count(&self, replica: u8) -> u16 {
        self.0.get(usize::from(replica)).copied().unwrap_or(0)
    }

    /// Returns whether this vector is before, after, equal to or concurrent with `other`.
    pub fn compare(&self, other: &VersionVector) -> CausalOrder {
        let pairs = || self.0.iter().zip(&other.0).map(|(mine, theirs)| mine.cmp(theirs));
        let is_less = pairs().any(Ordering::is_lt);
        let is_more = pairs().any(Ordering::is_gt);
        match (is_less, is_more) {
            (false, false) => CausalOrder::Equal,
            (true, false) => CausalOrder::Before,
            (false, true) => CausalOrder::After,
            (true, true) => CausalOrder::Concurrent,
        }
    }
}

/// `before`, `after`, `equal` or `concurrent`.
impl fmt::Display for CausalOrder {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            CausalOrder::Before => "before",
            CausalOrder::After => "after",
            CausalOrder::Equal => "equal",
            CausalOrder::Concurrent => "concurrent",
        })
    }
}

/// Formats the non-zero entries: `[r0:2 r2:1]`.
impl fmt::Display for VersionVector {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("[")?;
        let known = self.0.iter().enumerate().filter(|(_, counter)| **counter > 0);
        for (i, (replica, counter)) in known.enumerate() {
            write!(f, "{}r{replica}:{counter}", if i == 0 { "" } else { " " })?;
        }
        f.write_str("]")
    }
}

/// `r0:2`.
impl fmt::Display for Dot {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "r{}:{}", self.replica, self.counter)
    }
}

/// Formats as `12.5@r0`, with the clock in milliseconds.
impl fmt::Display for Stamp {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}@r{}", crate::sim::scenario::ms(self.clock), self.replica)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    fn vector(counters: [u16; 3]) -> VersionVector {
        let mut vector = VersionVector::default();
        for (replica, counter) in (0..).zip(counters) {
            vector.insert(Dot { replica, counter });
        }
        vector
    }

    #[test]
    fn two_vectors_are_before_after_equal_or_concurrent() {
        let table = [
            ([1, 0, 0], [1, 0, 0], CausalOrder::Equal),
            ([1, 0, 0], [1, 1, 0], CausalOrder::Before),
            ([2, 1, 0], [1, 1, 0], CausalOrder::After),
            ([1, 0, 0], [0, 0, 1], CausalOrder::Concurrent),
        ];
        for (left, right, expect) in table {
            assert_eq!(vector(left).compare(&vector(right)), expect, "{left:?} {right:?}");
        }
        assert_eq!(vector([2, 0, 1]).to_string(), "[r0:2 r2:1]");
    }

    proptest! {
        #[test]
        fn join_is_the_least_upper_bound(
            left in [0u16..4, 0u16..4, 0u16..4],
            right in [0u16..4, 0u16..4, 0u16..4],
        ) {
            let (left, right) = (vector(left), vector(right));
            let mut joined = left;
            joined.join(&right);
            for operand in [left, right] {
                prop_assert!(matches!(operand.compare(&joined), CausalOrder::Before | CausalOrder::Equal));
            }
            for replica in 0..3 {
                prop_assert_eq!(joined.count(replica), left.count(replica).max(right.count(replica)));
            }
        }
    }
}
