//! Key-to-node lookup for each scheme: a shard table, a ring, or just the list of nodes.

use std::borrow::Cow;

use crate::partitioning::placement::jump;
use crate::partitioning::placement::rebalance::{Dynamic, Scheme, per_node};
use crate::partitioning::placement::rendezvous::Rendezvous;
use crate::partitioning::placement::ring::{Node, Ring};

/// The mapping from key hashes to nodes under one scheme.
#[derive(Clone, Debug)]
pub enum Placement {
    /// Hash mod N over slots; a node has one slot per unit of weight.
    ModN { slots: Vec<u16> },
    /// The node of each shard; shards are equal ranges of hashes.
    Fixed { owners: Vec<u16> },
    /// Dynamic partitioning of hash ranges.
    Dynamic(Dynamic),
    /// A token ring, from consistent hashing or from splitting the largest shards.
    Ring(Ring),
    /// Rendezvous hashing.
    Rendezvous(Rendezvous),
    /// Jump hashing over slots; a node has one slot per unit of weight.
    Jump { slots: Vec<u16> },
}

impl Placement {
    /// Creates the initial placement of an empty cluster. Dynamic shards split above `split_keys` keys.
    ///
    /// # Panics
    /// Panics if `nodes` is empty.
    pub fn new(scheme: Scheme, nodes: &[Node], split_keys: u32, seed: u64) -> Placement {
        match scheme {
            Scheme::ModN => Placement::ModN { slots: slots(nodes) },
            Scheme::Fixed { shards } => {
                let mut owners = vec![NO_NODE; shards as usize];
                assign_shards(&mut owners, nodes);
                Placement::Fixed { owners }
            }
            Scheme::Dynamic { .. } => Placement::Dynamic(Dynamic::new(nodes, split_keys)),
            Scheme::PerNode { shards } => Placement::Ring(per_node::ring(nodes, shards, seed)),
            Scheme::Ring { vnodes } => Placement::Ring(Ring::new(nodes, vnodes, seed)),
            Scheme::Rendezvous => Placement::Rendezvous(Rendezvous::new(nodes, seed)),
            Scheme::Jump => Placement::Jump { slots: slots(nodes) },
        }
    }

    /// Replaces the set of nodes, moving only what the scheme requires. Dynamic shards must then be rebalanced with
    /// [`Dynamic::rebalance`].
    ///
    /// # Panics
    /// Panics if `nodes` is empty.
    pub fn set_nodes(&mut self, scheme: Scheme, nodes: &[Node], seed: u64) {
        match (self, scheme) {
            (Placement::Fixed { owners }, _) => assign_shards(owners, nodes),
            (Placement::Dynamic(shards), _) => shards.set_nodes(nodes),
            (Placement::Ring(ring), Scheme::PerNode { shards }) => *ring = per_node::update(ring, nodes, shards, seed),
            (placement, _) => *placement = Placement::new(scheme, nodes, 0, seed),
        }
    }

    /// Returns the node that owns a key hash.
    pub fn owner(&self, hash: u64) -> u16 {
        match self {
            Placement::ModN { slots } => slots[(hash % slots.len() as u64) as usize],
            Placement::Fixed { owners } => owners[fixed_shard(hash, owners.len() as u64)],
            Placement::Dynamic(shards) => shards.owner(hash),
            Placement::Ring(ring) => ring.owner(hash),
            Placement::Rendezvous(nodes) => nodes.owner(hash),
            Placement::Jump { slots } => slots[jump::slot(hash, slots.len() as u32) as usize],
        }
    }

    /// Returns the number of shards, or 0 if the scheme places keys individually.
    pub fn n_shards(&self) -> u32 {
        match self {
            Placement::Fixed { owners } => owners.len() as u32,
            Placement::Dynamic(shards) => shards.n_shards(),
            Placement::Ring(ring) => ring.n_tokens() as u32,
            Placement::ModN { .. } | Placement::Rendezvous(_) | Placement::Jump { .. } => 0,
        }
    }

    /// Returns the placement as a ring with a token at each shard's last hash, or `None` if the scheme places keys
    /// individually.
    pub(crate) fn as_ring(&self) -> Option<Cow<'_, Ring>> {
        match self {
            Placement::Ring(ring) => Some(Cow::Borrowed(ring)),
            Placement::Fixed { owners } => {
                let n = owners.len() as u64;
                // The next shard's first hash minus one, rounded up because `fixed_shard` rounds down.
                let last = |shard: u64| (((shard + 1) << 32).div_ceil(n) << 32).wrapping_sub(1);
                let tokens: Vec<_> = owners.iter().zip(0..).map(|(owner, shard)| (last(shard), *owner)).collect();
                Some(Cow::Owned(Ring::from_tokens(&tokens)))
            }
            Placement::Dynamic(shards) => Some(Cow::Owned(Ring::from_tokens(&shards.tokens()))),
            Placement::ModN { .. } | Placement::Rendezvous(_) | Placement::Jump { .. } => None,
        }
    }
}

/// Sentinel for an unassigned shard or an absent node.
const NO_NODE: u16 = u16::MAX;

/// Lists each node once per unit of weight.
fn slots(nodes: &[Node]) -> Vec<u16> {
    assert!(!nodes.is_empty(), "at least one node is required");
    nodes.iter().flat_map(|node| std::iter::repeat_n(node.id, node.weight.into())).collect()
}

/// Maps a hash to one of `n_shards` equal ranges, using its top 32 bits.
fn fixed_shard(hash: u64, n_shards: u64) -> usize {
    (((hash >> 32) * n_shards) >> 32) as usize
}

/// Assigns shards to nodes by weight, moving as few as possible.
fn assign_shards(owners: &mut [u16], nodes: &[Node]) {
    let indices = NodeIndices::new(nodes);
    let mut n_held = vec![0u32; nodes.len()];
    for at in owners.iter().filter_map(|owner| indices.get(*owner)) {
        n_held[at] += 1;
    }
    let mut remaining_quota = quotas(owners.len() as u32, nodes, &n_held);
    let mut next = 0;
    // Each node keeps its shards, in order, up to its quota.
    let mut unassigned = Vec::new();
    for (shard, &owner) in owners.iter().enumerate() {
        match indices.get(owner).filter(|at| remaining_quota[*at] > 0) {
            Some(at) => remaining_quota[at] -= 1,
            None => unassigned.push(shard),
        }
    }
    for shard in unassigned {
        while remaining_quota[next] == 0 {
            next = (next + 1) % nodes.len();
        }
        remaining_quota[next] -= 1;
        owners[shard] = nodes[next].id;
        next = (next + 1) % nodes.len();
    }
}

/// Returns each node's shard quota: its share rounded down, with the leftovers going to the nodes that already exceed
/// theirs most.
fn quotas(n_shards: u32, nodes: &[Node], n_held: &[u32]) -> Vec<u32> {
    let total: u64 = nodes.iter().map(|node| u64::from(node.weight)).sum();
    let fair_share = |node: &Node| (u64::from(n_shards) * u64::from(node.weight) / total) as u32;
    let mut quotas: Vec<u32> = nodes.iter().map(fair_share).collect();
    let n_left = n_shards - quotas.iter().sum::<u32>();
    let mut has_extra = vec![false; nodes.len()];
    for _ in 0..n_left {
        let above = |at: &usize| (i64::from(n_held[*at]) - i64::from(quotas[*at]), std::cmp::Reverse(*at));
        if let Some(at) = (0..nodes.len()).filter(|at| !has_extra[*at]).max_by_key(above) {
            quotas[at] += 1;
            has_extra[at] = true;
        }
    }
    quotas
}

/// Map from node id to index in a list of nodes.
#[derive(Clone, Debug, Default)]
pub(crate) struct NodeIndices(Vec<u16>);

impl NodeIndices {
    pub(crate) fn new(nodes: &[Node]) -> NodeIndices {
        let n = nodes.iter().map(|node| usize::from(node.id) + 1).max().unwrap_or_default();
        let mut indices = vec![NO_NODE; n];
        nodes.iter().enumerate().for_each(|(at, node)| indices[usize::from(node.id)] = at as u16);
        NodeIndices(indices)
    }

    pub(crate) fn get(&self, node: u16) -> Option<usize> {
        self.0.get(usize::from(node)).filter(|at| **at != NO_NODE).map(|at| usize::from(*at))
    }
}
