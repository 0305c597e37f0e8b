//! The analysis of a quorum predicate, by enumerating all sets of replicas.

use std::cmp::Reverse;

use super::{Quorum, first, members};

/// Maximum number of replicas that a [`Family`] enumerates.
pub const ENUMERATED_MAX: u8 = 20;

/// All sets of `n` replicas that meet a [`Quorum`]. Sets are ordered by size, and then alphabetically.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Family {
    n: u8,
    /// Indexed by set.
    is_quorum: Vec<bool>,
    minimal: Vec<u32>,
}

impl Family {
    /// Evaluates a quorum on every set of the first `n` replicas.
    ///
    /// # Panics
    /// If `n` is greater than [`ENUMERATED_MAX`].
    pub fn new(quorum: &Quorum, n: u8) -> Family {
        assert!(n <= ENUMERATED_MAX, "too many replicas to enumerate");
        let is_quorum: Vec<bool> = (0..=first(n)).map(|set| quorum.is_met(set)).collect();
        let is_minimal = |set: &u32| {
            is_quorum[*set as usize] && members(*set).all(|replica| !is_quorum[(set ^ (1 << replica)) as usize])
        };
        let mut minimal: Vec<u32> = (0..=first(n)).filter(is_minimal).collect();
        minimal.sort_unstable_by_key(|set| rank(*set));
        Family { n, is_quorum, minimal }
    }

    /// Returns the number of replicas.
    pub fn n_replicas(&self) -> u8 {
        self.n
    }

    /// Returns the quorums that need every one of their replicas.
    pub fn minimal(&self) -> &[u32] {
        &self.minimal
    }

    /// Returns the first of the smallest sets whose crash leaves no quorum, or `None` if even the empty set is a quorum.
    pub fn smallest_blocking(&self) -> Option<u32> {
        (0..=first(self.n)).filter(|down| !self.survives(*down)).min_by_key(|down| rank(*down))
    }

    /// Returns how many replicas may crash, in the worst case, while a quorum remains.
    pub fn n_crashes_survived(&self) -> u8 {
        self.smallest_blocking().map_or(self.n, |down| (down.count_ones() as u8).saturating_sub(1))
    }

    /// Returns the first of these quorums that one of `other` does not overlap, and the first such quorum of `other`.
    pub fn first_disjoint(&self, other: &Family) -> Option<(u32, u32)> {
        let own = *self.minimal.iter().find(|own| other.survives(**own))?;
        Some((own, *other.minimal.iter().find(|theirs| *theirs & own == 0)?))
    }

    /// Returns the fewest replicas that one of these quorums shares with one of `other`.
    pub fn min_overlap(&self, other: &Family) -> u8 {
        let shared = |own: &u32| other.minimal.iter().map(|theirs| (own & theirs).count_ones() as u8).min();
        self.minimal.iter().filter_map(shared).min().unwrap_or(0)
    }

    /// Returns the number of quorums of each size from 0 to `n`, minimal or not.
    pub fn counts_by_size(&self) -> Vec<u32> {
        let mut counts = vec![0; usize::from(self.n) + 1];
        for (set, is_quorum) in self.is_quorum.iter().enumerate() {
            counts[set.count_ones() as usize] += u32::from(*is_quorum);
        }
        counts
    }

    fn survives(&self, down: u32) -> bool {
        self.is_quorum[(first(self.n) & !down) as usize]
    }
}

fn rank(set: u32) -> (u32, Reverse<u32>) {
    (set.count_ones(), Reverse(set.reverse_bits()))
}
