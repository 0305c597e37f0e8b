//! Rebalancing on a small hash space, with hashes and tokens that the caller chooses, as in a textbook exercise.

use std::fmt;

use crate::partitioning::placement::rebalance::{Plan, PlanError, Scheme, Setup, plan};
use crate::partitioning::placement::ring::{Node, Ring, node_label};

/// Chosen key hashes and ring tokens, as positions from 0 to `n_positions - 1`.
///
/// ```
/// use faultline_model::job;
/// use faultline_model::partitioning::placement::rebalance::{Example, Setup};
/// use faultline_model::partitioning::placement::ring::equal_nodes;
///
/// // A is at 12 and B at 47. C joins at 35, and takes the key at 30 from B.
/// let example = Example::new(100, &[30, 40, 85], &[(12, 0), (47, 1), (35, 2)])?;
/// let outcome = job::run(example.plan(&Setup { nodes: equal_nodes(2), n_keys: 3, ..Setup::default() })?);
/// assert_eq!(outcome.stages[0].n_moved, 1);
/// assert_eq!(outcome.tracked[0].owners, [Some(1), Some(2)]);
/// # Ok::<(), Box<dyn std::error::Error>>(())
/// ```
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Example {
    n_positions: u16,
    hashes: Vec<u16>,
    tokens: Vec<(u16, u16)>,
}

/// Error for an [`Example`] that is invalid, or does not fit a setup.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum ExampleError {
    /// A hash or token lies outside the hash space; contains it and the number of positions.
    OutOfRange(u16, u16),
    /// Two tokens have this position.
    SharedPosition(u16),
    /// The setup needs more keys than this number of hashes.
    TooFewHashes(usize),
    /// This node is on the ring at some time, but has no token.
    NoToken(u16),
    /// The setup itself is invalid.
    Plan(PlanError),
}

impl Example {
    /// Creates an example from each key's hash and from (position, node id) pairs, including those of nodes that join.
    ///
    /// # Errors
    /// Fails if a position is not below `n_positions`, or if two tokens share one.
    pub fn new(n_positions: u16, hashes: &[u16], tokens: &[(u16, u16)]) -> Result<Example, ExampleError> {
        let positions = || tokens.iter().map(|(position, _)| *position);
        if let Some(position) = hashes.iter().copied().chain(positions()).find(|position| *position >= n_positions) {
            return Err(ExampleError::OutOfRange(position, n_positions));
        }
        if let Some(position) = positions().find(|one| positions().filter(|other| other == one).count() > 1) {
            return Err(ExampleError::SharedPosition(position));
        }
        Ok(Example { n_positions, hashes: hashes.to_vec(), tokens: tokens.to_vec() })
    }

    /// Creates the planning job for a setup, whose keys are the first `n_keys` of this example. Consistent hashing uses
    /// the example's tokens, whatever its number of virtual nodes.
    ///
    /// # Errors
    /// Fails if the setup is invalid, or needs a hash or token that the example lacks.
    pub fn plan(&self, setup: &Setup) -> Result<Plan, ExampleError> {
        plan(setup).map_err(ExampleError::Plan)?.with_example(self)
    }

    /// Returns the 64-bit hash that stands for a position under a scheme. Hash mod N divides the position itself. For
    /// the other schemes, the positions are spread evenly over all hashes.
    fn hash_at(&self, position: u16, scheme: Scheme) -> u64 {
        match scheme {
            Scheme::ModN => position.into(),
            // Fixed shards look only at the top 32 bits. Rounding up keeps a shard's first position inside it.
            _ => (u64::from(position) << 32).div_ceil(self.n_positions.max(1).into()) << 32,
        }
    }

    /// Returns the hashes of the first `n` keys.
    pub(super) fn key_hashes(&self, n: usize, scheme: Scheme) -> Result<Vec<u64>, ExampleError> {
        let positions = self.hashes.get(..n).ok_or(ExampleError::TooFewHashes(self.hashes.len()))?;
        Ok(positions.iter().map(|position| self.hash_at(*position, scheme)).collect())
    }

    /// Returns the ring of these nodes.
    pub(super) fn ring(&self, nodes: &[Node], scheme: Scheme) -> Result<Ring, ExampleError> {
        if let Some(node) = nodes.iter().find(|node| self.tokens.iter().all(|(_, id)| *id != node.id)) {
            return Err(ExampleError::NoToken(node.id));
        }
        let present = self.tokens.iter().filter(|(_, id)| nodes.iter().any(|node| node.id == *id));
        Ok(Ring::from_tokens(&present.map(|(position, id)| (self.hash_at(*position, scheme), *id)).collect::<Vec<_>>()))
    }
}

impl fmt::Display for ExampleError {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        match self {
            ExampleError::OutOfRange(position, n) => write!(f, "expected a position below {n}, not {position}"),
            ExampleError::SharedPosition(position) => write!(f, "position {position} is taken; choose a free one"),
            ExampleError::TooFewHashes(n) => write!(f, "there are more keys than hashes; use at most {n}"),
            ExampleError::NoToken(node) => write!(f, "server {} has no position; give it one", node_label(*node)),
            ExampleError::Plan(error) => error.fmt(f),
        }
    }
}

impl std::error::Error for ExampleError {}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::job;
    use crate::partitioning::placement::rebalance::{Change, RebalanceOutcome};
    use crate::partitioning::placement::ring::equal_nodes;

    /// Places a key at each of 60 positions on three nodes, which a fourth then joins.
    fn run(scheme: Scheme, tokens: &[(u16, u16)]) -> RebalanceOutcome {
        let example = Example::new(60, &(0..60).collect::<Vec<_>>(), tokens).expect("a valid example");
        job::run(
            example.plan(&Setup { scheme, nodes: equal_nodes(3), n_keys: 60, ..Setup::default() }).expect("a plan"),
        )
    }

    #[test]
    fn hash_mod_n_divides_the_position_itself() {
        for (position, key) in (0..).zip(run(Scheme::ModN, &[]).tracked) {
            assert_eq!(key.owners, [Some(position % 3), Some(position % 4)]);
        }
    }

    #[test]
    fn ring_owners_match_a_walk_from_position_to_position() {
        for joining in (0..60).filter(|position| ![5, 29, 44, 59].contains(position)) {
            let tokens = [(5, 0), (59, 0), (29, 1), (44, 2), (joining, 3)];
            let walk = |from: u16, tokens: &[(u16, u16)]| {
                (from..).find_map(|at| tokens.iter().find(|(position, _)| *position == at % 60).map(|(_, id)| *id))
            };
            for (position, key) in (0..).zip(run(Scheme::Ring { vnodes: 1 }, &tokens).tracked) {
                assert_eq!(key.owners, [walk(position, &tokens[..4]), walk(position, &tokens)], "{joining} {position}");
            }
        }
    }

    #[test]
    fn fixed_shards_are_equal_runs_of_positions() {
        let outcome = run(Scheme::Fixed { shards: 12 }, &[]);
        assert!(outcome.tracked.chunks(5).all(|shard| shard.iter().all(|key| key.owners == shard[0].owners)));
        assert_eq!(outcome.stages[0].n_moved, 15);
    }

    #[test]
    fn invalid_examples_are_reported_with_a_fix() {
        let error = |hashes: &[u16], tokens: &[(u16, u16)], changes: Vec<Change>| {
            let setup = Setup { nodes: equal_nodes(1), n_keys: 1, changes, ..Setup::default() };
            Example::new(60, hashes, tokens).and_then(|example| example.plan(&setup)).expect_err("invalid").to_string()
        };
        let (add, grow) = (Change::Add { n: 1, weight: 1 }, Change::Grow { factor_tenths: 20 });
        assert_eq!(error(&[60], &[(5, 0)], vec![]), "expected a position below 60, not 60");
        assert_eq!(error(&[1], &[(5, 0), (5, 1)], vec![]), "position 5 is taken; choose a free one");
        assert_eq!(error(&[1], &[(5, 0)], vec![add]), "server B has no position; give it one");
        assert_eq!(error(&[1], &[(5, 0)], vec![grow]), "there are more keys than hashes; use at most 1");
        assert_eq!(error(&[1], &[(5, 0)], vec![Change::Remove(0)]), "change 1: no server would be left; add one first");
    }
}
