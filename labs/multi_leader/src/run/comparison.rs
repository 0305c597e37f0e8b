//! What a leader decides when two versions of a key meet.

use faultline_model::protocols::multi_leader::{Conflicts, Version};
use faultline_model::units::ids::{OpId, ShortStr};
use faultline_model::units::tick::Tick;

/// Two versions of a key that have met at a leader.
pub struct Comparison {
    pub at: Tick,
    pub key: ShortStr,
    pub rule: Conflicts,
    /// Each version with the data centre that it stands for, sorted by data centre.
    pub sides: [(u8, Version); 2],
    /// Whether the leader was left with one value.
    pub has_one_value: bool,
}

/// What a comparison decides about one of its versions.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Fate {
    Kept,
    /// It gave way to a version whose writer had seen it.
    Replaced,
    /// It lost to a later timestamp, although the winner does not build on it.
    Discarded,
    Merged,
}

impl Comparison {
    /// Returns what becomes of the version on one side.
    pub fn fate(&self, side: usize) -> Fate {
        let (_, own) = &self.sides[side];
        let (_, other) = &self.sides[1 - side];
        match self.rule {
            Conflicts::LastWriteWins if own.is_later_than(other) => Fate::Kept,
            _ if other.replaces(own) => Fate::Replaced,
            Conflicts::LastWriteWins => Fate::Discarded,
            Conflicts::Merge if self.has_one_value && !own.replaces(other) => Fate::Merged,
            Conflicts::Merge | Conflicts::Siblings => Fate::Kept,
        }
    }

    /// Returns whether the comparison is more than one version replacing its predecessor.
    pub fn is_conflict(&self) -> bool {
        [0, 1].into_iter().all(|side| self.fate(side) != Fate::Replaced)
    }

    /// Returns the side whose version is the only one to stay, if there is one.
    pub fn winner(&self) -> Option<usize> {
        [0, 1].into_iter().find(|side| matches!(self.fate(1 - side), Fate::Replaced | Fate::Discarded))
    }

    /// Ranks the comparisons that a batch of updates causes: that of the newest write first, and a conflict first.
    pub fn interest(&self) -> (OpId, bool, OpId) {
        let [one, other] = self.sides.each_ref().map(|(_, version)| version.op);
        (one.max(other), self.is_conflict(), one.min(other))
    }
}
