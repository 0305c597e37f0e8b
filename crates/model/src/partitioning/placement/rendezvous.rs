//! Rendezvous (highest random weight) hashing (Thaler and Ravishankar, 1998): every node scores every key, and the
//! highest score wins.
//!
//! The only state is the list of nodes. Load is as even as with random placement, and a new node takes exactly the keys
//! that it now wins. The cost is one hash per node for every lookup.
//!
//! A node of weight w computes w scores and uses its best. For integer weights this has the same win probabilities as
//! the usual weighted score −w / ln u, without needing a logarithm. Raising a weight only adds a score, so keys only
//! move to that node.

use crate::partitioning::placement::ring::Node;
use crate::units::prng::Fnv1a;

/// A set of nodes for rendezvous hashing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Rendezvous {
    /// The seed that is mixed with a key's hash, one per unit of weight.
    seeds: Vec<u64>,
    nodes: Vec<u16>,
}

impl Rendezvous {
    /// Creates the node set for a seed.
    ///
    /// # Panics
    /// Panics if `nodes` is empty.
    pub fn new(nodes: &[Node], seed: u64) -> Rendezvous {
        assert!(!nodes.is_empty(), "at least one node is required");
        let units = || nodes.iter().flat_map(|node| (0..node.weight).map(|unit| (node.id, unit)));
        let unit_seed = |(node, unit): (u16, u16)| {
            let mut hash = Fnv1a::default();
            hash.bytes(b"score");
            hash.word(seed);
            hash.word(node.into());
            hash.word(unit.into());
            hash.finalize()
        };
        Rendezvous { seeds: units().map(unit_seed).collect(), nodes: units().map(|(node, _)| node).collect() }
    }

    /// Returns the node with the highest score for a key hash; the first one if there is a tie.
    pub fn owner(&self, hash: u64) -> u16 {
        let mut best = score(hash, self.seeds[0]);
        let mut winner = 0;
        for (at, &seed) in self.seeds.iter().enumerate().skip(1) {
            let score = score(hash, seed);
            if score > best {
                best = score;
                winner = at;
            }
        }
        self.nodes[winner]
    }

    /// Returns a node's best score for a key hash, or `None` if there is no such node.
    pub fn score_of(&self, node: u16, hash: u64) -> Option<u64> {
        self.seeds.iter().zip(&self.nodes).filter(|(_, id)| **id == node).map(|(seed, _)| score(hash, *seed)).max()
    }
}

/// Scores a key for a node. Both inputs are already well mixed, so two multiplications are enough to combine them.
fn score(hash: u64, seed: u64) -> u64 {
    let word = (hash ^ seed).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    (word ^ word >> 32).wrapping_mul(0x94d0_49bb_1331_11eb)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::partitioning::placement::ring::equal_nodes;

    fn n_won(nodes: &[Node], id: u16) -> usize {
        let all = Rendezvous::new(nodes, 1);
        (0..20_000).filter(|i| all.owner(crate::partitioning::placement::hash::hash_number("test", *i)) == id).count()
    }

    #[test]
    fn a_node_wins_in_proportion_to_its_weight() {
        let nodes = [Node { id: 0, weight: 1 }, Node { id: 1, weight: 4 }, Node { id: 2, weight: 3 }];
        // Three standard deviations of a binomial count.
        for (id, expect, tolerance) in [(0, 2_500, 141), (1, 10_000, 213), (2, 7_500, 206)] {
            let n = n_won(&nodes, id);
            assert!(n.abs_diff(expect) <= tolerance, "n{id} wins {n}");
        }
    }

    #[test]
    fn keys_only_move_to_a_new_or_heavier_node() {
        let (ten, heavier) = (
            equal_nodes(10),
            equal_nodes(10).into_iter().map(|node| if node.id == 3 { Node { weight: 2, ..node } } else { node }),
        );
        let heavier: Vec<Node> = heavier.collect();
        let (before, eleven) = (Rendezvous::new(&ten, 5), Rendezvous::new(&equal_nodes(11), 5));
        let after = Rendezvous::new(&heavier, 5);
        for hash in (0..2_000).map(|i| crate::partitioning::placement::hash::hash_number("test", i)) {
            let owner = before.owner(hash);
            assert!([owner, 3].contains(&after.owner(hash)) && [owner, 10].contains(&eleven.owner(hash)));
        }
        assert_eq!((before.seeds.len(), after.seeds.len()), (10, 11));
    }
}
