//! Quorum systems: which sets of replicas may complete a read or a write.
//!
//! A [`Quorum`] is a predicate on a set of replicas. It counts replicas or votes (Gifford, "Weighted voting for
//! replicated data", SOSP 1979), or combines other quorums. The [leaderless protocol](crate::protocols::leaderless) and
//! the analysis in [`Family`] ask the same predicate. A set of replicas is a bitmask, in which bit 0 is `r0`, or A.
//!
//! ```
//! use faultline_model::protocols::quorum_system::{Family, Quorum};
//!
//! let rows: Quorum = "A > B | C > D".parse()?;
//! assert!(rows.is_met(0b0011) && !rows.is_met(0b0101));
//! let (reads, writes) = (Family::new(&rows, 4), Family::new(&rows.dual(), 4));
//! assert_eq!((writes.minimal().len(), writes.first_disjoint(&reads)), (4, None));
//! # Ok::<(), faultline_model::protocols::quorum_system::NotationError>(())
//! ```

mod family;
pub mod formulas;
mod grid;
mod load;
mod notation;
mod pairs;
mod round_trips;
#[cfg(test)]
mod tests;

pub use family::{ENUMERATED_MAX, Family};
pub use load::Load;
pub use notation::{NAMED_MAX, NOTATION_CHARS_MAX, NotationError, letters};
pub use pairs::VotingRules;
pub use round_trips::RoundTrips;

/// A predicate that says which sets of replicas are quorums. Every superset of a quorum is a quorum.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Quorum(Rule);

#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
enum Rule {
    /// At least `needed` of the replicas in the bitmask `among`.
    Count {
        among: u32,
        needed: u32,
    },
    Votes {
        votes: Vec<u8>,
        needed: u32,
    },
    AtLeast {
        parts: Vec<Quorum>,
        needed: u32,
    },
}

impl Quorum {
    /// Creates the quorum of any `needed` of the replicas in the set `among`.
    pub fn from_count(needed: u32, among: u32) -> Quorum {
        Quorum(Rule::Count { among, needed })
    }

    /// Creates the quorum of any replicas that hold `needed` votes together. Replica `i` holds `votes[i]`.
    ///
    /// # Panics
    /// If there are more than 32 replicas.
    pub fn from_votes(needed: u32, votes: &[u8]) -> Quorum {
        assert!(votes.len() <= 32, "a set holds at most 32 replicas");
        Quorum(Rule::Votes { votes: votes.to_vec(), needed })
    }

    /// Creates the quorum that is met when at least `needed` of the parts are.
    pub fn from_parts(needed: u32, parts: Vec<Quorum>) -> Quorum {
        Quorum(Rule::AtLeast { parts, needed })
    }

    /// Returns whether a set of replicas is a quorum.
    pub fn is_met(&self, set: u32) -> bool {
        match &self.0 {
            Rule::Count { among, needed } => (set & among).count_ones() >= *needed,
            Rule::Votes { votes, needed } => weight(votes, set) >= *needed,
            Rule::AtLeast { parts, needed } => {
                parts.iter().filter(|part| part.is_met(set)).take(*needed as usize).count() == *needed as usize
            }
        }
    }

    /// Returns the votes that a set holds, if this quorum counts votes.
    pub fn votes_of(&self, set: u32) -> Option<u32> {
        if let Rule::Votes { votes, .. } = &self.0 { Some(weight(votes, set)) } else { None }
    }

    /// Returns the quorum of all sets that overlap every one of these quorums.
    pub fn dual(&self) -> Quorum {
        let rest = |total: u32, needed: &u32| (total + 1).saturating_sub(*needed);
        match &self.0 {
            Rule::Count { among, needed } => Quorum::from_count(rest(among.count_ones(), needed), *among),
            Rule::Votes { votes, needed } => Quorum::from_votes(rest(weight(votes, u32::MAX), needed), votes),
            Rule::AtLeast { parts, needed } => {
                Quorum::from_parts(rest(parts.len() as u32, needed), parts.iter().map(Quorum::dual).collect())
            }
        }
    }

    /// Returns the number of replicas up to the last one that this quorum names.
    pub fn n_replicas(&self) -> u8 {
        match &self.0 {
            Rule::Count { among, .. } => (u32::BITS - among.leading_zeros()) as u8,
            Rule::Votes { votes, .. } => votes.len() as u8,
            Rule::AtLeast { parts, .. } => parts.iter().map(Quorum::n_replicas).max().unwrap_or(0),
        }
    }

    /// Returns the fewest replicas that must join `set` to make it a quorum, or `None` if no set is one. The time that
    /// this takes doubles with each replica outside `set`.
    pub fn n_missing(&self, set: u32) -> Option<u8> {
        let others = first(self.n_replicas()) & !set;
        let mut fewest = None;
        let mut added = others;
        loop {
            let size = added.count_ones() as u8;
            if fewest.is_none_or(|fewest| size < fewest) && self.is_met(set | added) {
                fewest = Some(size);
            }
            if added == 0 {
                return fewest;
            }
            added = (added - 1) & others;
        }
    }
}

/// The quorums of reads and of writes.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[non_exhaustive]
pub struct QuorumSystem {
    pub read: Quorum,
    pub write: Quorum,
}

impl QuorumSystem {
    pub fn new(read: Quorum, write: Quorum) -> QuorumSystem {
        QuorumSystem { read, write }
    }
}

/// Returns the set of the first `n` replicas.
pub fn first(n: u8) -> u32 {
    1_u32.checked_shl(n.into()).map_or(u32::MAX, |next| next - 1)
}

/// Returns the replicas in a set, in ascending order.
pub fn members(set: u32) -> impl Iterator<Item = u8> {
    (0..32_u8).filter(move |replica| set >> replica & 1 == 1)
}

fn weight(votes: &[u8], set: u32) -> u32 {
    votes.iter().enumerate().map(|(replica, votes)| u32::from(*votes) * (set >> replica & 1)).sum()
}
