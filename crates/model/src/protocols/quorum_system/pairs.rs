//! Gifford's two rules for choosing R and W: R + W > V and 2W > V, where V is the total of the votes.
//!
//! The rules guarantee overlap. With one vote for each replica they are also necessary, but otherwise quorums may overlap
//! without them, because a replica's votes cannot be split.

/// The rules of voting for a total number of votes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct VotingRules {
    total: u32,
}

impl VotingRules {
    pub fn new(total: u8) -> VotingRules {
        VotingRules { total: total.into() }
    }

    /// Returns whether quorums of `one` and of `other` votes must overlap.
    pub fn must_overlap(self, one: u8, other: u8) -> bool {
        u32::from(one) + u32::from(other) > self.total
    }

    /// Returns the number of pairs (R, W) that keep the first rule.
    pub fn n_overlapping(self) -> u32 {
        (1..=self.total).sum()
    }

    /// Returns the number of legal pairs, which keep both rules.
    pub fn n_legal(self) -> u32 {
        (self.total / 2 + 1..=self.total).sum()
    }

    /// Returns the legal pairs (R, W) in which neither can be lowered, in ascending order of W.
    pub fn minimal(self) -> Vec<(u8, u8)> {
        (self.total / 2 + 1..=self.total).map(|w| ((self.total + 1 - w) as u8, w as u8)).collect()
    }
}
