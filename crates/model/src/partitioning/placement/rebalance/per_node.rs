//! Partitioning proportional to nodes: each node has a fixed number of shards. A joining node splits that many of the
//! largest shards and takes half of each. A leaving node's shards merge into their successors on the ring.
//!
//! Only those halves move. With N equal nodes, a new node gets about half of its fair share, 1/(2N), because it splits
//! only as many shards as it is to own; after N more have joined, all are equal again. Splitting random shards instead,
//! as is often described, overloads the first nodes: the N-th node takes 1/(2N) of each node's data regardless of its
//! size, so the first still has about 1/√N of the total.
//!
//! Shard sizes are compared by power of two, and ties are broken at random.

use rand_xoshiro::rand_core::Rng;

use crate::partitioning::placement::rebalance::placement::NodeIndices;
use crate::partitioning::placement::ring::{Node, Ring};
use crate::units::prng;

#[derive(Clone, Copy)]
struct Shard {
    /// Number of hashes in the shard, minus one.
    width: u64,
    /// The shard's last hash.
    end: u64,
    node: u16,
}

/// Builds the ring by joining `nodes` in order. The first node starts with equal shards.
///
/// # Panics
/// Panics if `nodes` is empty.
pub fn ring(nodes: &[Node], shards: u16, seed: u64) -> Ring {
    let n = u64::from(shards) * u64::from(nodes[0].weight);
    let end = |i: u64| ((u128::from(i) << 64) / u128::from(n)) as u64;
    let width = |i| end(i + 1).wrapping_sub(end(i)).wrapping_sub(1);
    let first = (0..n).map(|i| Shard { width: width(i), end: end(i + 1), node: nodes[0].id });
    join(first, &nodes[1..], shards, seed)
}

/// Updates a ring for a new node set: missing nodes leave and new ones join.
///
/// # Panics
/// Panics if no node remains.
pub fn update(before: &Ring, nodes: &[Node], shards: u16, seed: u64) -> Ring {
    let indices = NodeIndices::new(nodes);
    let stay: Vec<(u64, u16)> = before.tokens().filter(|(_, node)| indices.get(*node).is_some()).collect();
    let mut is_old = vec![false; nodes.len()];
    stay.iter().filter_map(|(_, node)| indices.get(*node)).for_each(|at| is_old[at] = true);
    let joining: Vec<Node> = nodes.iter().zip(is_old).filter(|(_, is_old)| !is_old).map(|(node, _)| *node).collect();
    let ring = Ring::from_tokens(&stay);
    let shard = |(at, (end, node))| Shard { width: (ring.width(at) - 1) as u64, end, node };
    join(ring.tokens().enumerate().map(shard), &joining, shards, seed)
}

/// Joins `nodes` in order to a ring of the `first` shards.
fn join(first: impl Iterator<Item = Shard>, nodes: &[Node], shards: u16, seed: u64) -> Ring {
    // Size classes by the width's leading zeros, so the largest shards come first.
    let mut by_size: Vec<Vec<Shard>> = vec![Vec::new(); 65];
    let mut halves: Vec<Shard> = Vec::new();
    let put = |by_size: &mut Vec<Vec<Shard>>, shard: Shard| by_size[shard.width.leading_zeros() as usize].push(shard);
    first.for_each(|shard| put(&mut by_size, shard));
    for node in nodes {
        let mut rng = prng::stream(seed, "halves", &format!("n{}", node.id));
        for _ in 0..u32::from(shards) * u32::from(node.weight) {
            if by_size.iter().all(Vec::is_empty) {
                // The node needs more shards than there were, so split the halves again.
                halves.drain(..).for_each(|half| put(&mut by_size, half));
            }
            // The last class holds shards of one hash, which cannot be split.
            let Some(largest) = by_size[..64].iter_mut().find(|class| !class.is_empty()) else { break };
            let choice = ((rng.next_u64() >> 32) * largest.len() as u64) >> 32;
            let old = largest.swap_remove(choice as usize);
            let lower = Shard { width: old.width / 2, node: node.id, ..old };
            let upper = Shard { width: old.width - lower.width - 1, ..old };
            halves.push(Shard { end: old.end.wrapping_sub(upper.width).wrapping_sub(1), ..lower });
            halves.push(upper);
        }
        halves.drain(..).for_each(|half| put(&mut by_size, half));
    }
    Ring::from_tokens(&by_size.iter().flatten().map(|shard| (shard.end, shard.node)).collect::<Vec<_>>())
}
