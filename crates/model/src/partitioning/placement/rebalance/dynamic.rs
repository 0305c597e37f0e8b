//! Dynamic partitioning: hash ranges that split when they grow too large and merge when they shrink.
//!
//! An empty database is one shard on one node. A shard above the limit is split at its median key, and one half moves
//! to the least loaded node if that improves the two nodes' balance. Adjacent shards merge if together they hold at
//! most half the limit, on the node of the larger. After a membership change or a merge, whole shards move from the
//! most to the least loaded node until no single move improves their balance.
//!
//! This module splits hash ranges, so that all schemes work on the same hashes; databases with sorted keys split key
//! ranges in the same way. Keys are counted in 2^16 cells of equal width, and splits fall on cell boundaries.

use crate::partitioning::placement::rebalance::placement::NodeIndices;
use crate::partitioning::placement::ring::Node;

/// Number of top hash bits that select a key's cell.
const CELL_BITS: u32 = 16;
const N_CELLS: usize = 1 << CELL_BITS;

/// A dynamically partitioned hash space, with key counts.
#[derive(Clone, Debug)]
pub struct Dynamic {
    /// Number of keys in each cell.
    cells: Vec<u32>,
    /// The shard of each cell.
    shard_of: Vec<u16>,
    shards: Vec<Shard>,
    nodes: Vec<Node>,
    /// Number of keys on each node, in the order of `nodes`.
    loads: Vec<u32>,
    /// A shard with more keys is split.
    keys_max: u32,
}

#[derive(Clone, Copy, Debug)]
struct Shard {
    /// Half-open range of the shard's cells.
    cells: (u32, u32),
    /// Index of the shard's node.
    node_index: usize,
    n_keys: u32,
}

impl Dynamic {
    /// Creates one empty shard on the first node. Shards split above `keys_max` keys.
    pub fn new(nodes: &[Node], keys_max: u32) -> Dynamic {
        assert!(!nodes.is_empty(), "at least one node is required");
        Dynamic {
            cells: vec![0; N_CELLS],
            shard_of: vec![0; N_CELLS],
            shards: vec![Shard { cells: (0, N_CELLS as u32), node_index: 0, n_keys: 0 }],
            nodes: nodes.to_vec(),
            loads: vec![0; nodes.len()],
            keys_max: keys_max.max(1),
        }
    }

    /// Returns the node that owns a key hash.
    pub fn owner(&self, hash: u64) -> u16 {
        let shard = self.shard_of[cell(hash)];
        self.nodes[self.shards[usize::from(shard)].node_index].id
    }

    /// Returns the current number of shards.
    pub fn n_shards(&self) -> u32 {
        self.shards.len() as u32
    }

    /// Returns each shard's last hash and node, in hash order.
    pub fn tokens(&self) -> Vec<(u64, u16)> {
        let last = |end: u32| (u64::from(end) << (64 - CELL_BITS)).wrapping_sub(1);
        let token = |shard: Shard| (last(shard.cells.1), self.nodes[shard.node_index].id);
        self.left_to_right().map(token).collect()
    }

    /// Inserts a key, splitting its shard if it becomes too large.
    pub fn insert(&mut self, hash: u64) {
        let cell = cell(hash);
        let shard = usize::from(self.shard_of[cell]);
        self.cells[cell] += 1;
        self.shards[shard].n_keys += 1;
        self.loads[self.shards[shard].node_index] += 1;
        if self.shards[shard].n_keys > self.keys_max {
            self.split(shard);
        }
    }

    /// Deletes a key, which must exist.
    pub fn delete(&mut self, hash: u64) {
        let cell = cell(hash);
        let shard = usize::from(self.shard_of[cell]);
        self.cells[cell] -= 1;
        self.shards[shard].n_keys -= 1;
        self.loads[self.shards[shard].node_index] -= 1;
    }

    /// Merges adjacent shards that have become small.
    pub fn merge(&mut self) {
        let mut merged: Vec<Shard> = Vec::with_capacity(self.shards.len());
        for next in self.left_to_right() {
            match merged.last_mut() {
                Some(last) if last.n_keys + next.n_keys <= self.keys_max / 2 => {
                    if next.n_keys > last.n_keys {
                        last.node_index = next.node_index;
                    }
                    last.n_keys += next.n_keys;
                    last.cells.1 = next.cells.1;
                }
                _ => merged.push(next),
            }
        }
        self.shards = merged;
        (0..self.shards.len()).for_each(|shard| self.index_cells(shard));
        self.loads.fill(0);
        self.shards.iter().for_each(|shard| self.loads[shard.node_index] += shard.n_keys);
    }

    /// Replaces the set of nodes. Each shard of a departed node moves to the least loaded node.
    pub fn set_nodes(&mut self, nodes: &[Node]) {
        let indices = NodeIndices::new(nodes);
        let old = std::mem::replace(&mut self.nodes, nodes.to_vec());
        let new_index: Vec<Option<usize>> =
            self.shards.iter().map(|shard| indices.get(old[shard.node_index].id)).collect();
        self.loads = vec![0; nodes.len()];
        for (shard, at) in new_index.iter().enumerate() {
            if let Some(at) = *at {
                self.shards[shard].node_index = at;
                self.loads[at] += self.shards[shard].n_keys;
            }
        }
        for shard in (0..new_index.len()).filter(|shard| new_index[*shard].is_none()) {
            let at = self.least_loaded();
            self.shards[shard].node_index = at;
            self.loads[at] += self.shards[shard].n_keys;
        }
    }

    /// Moves up to `n_max` shards from the most to the least loaded node while that improves their balance. Returns
    /// whether no further move helps.
    pub fn rebalance(&mut self, n_max: u32) -> bool {
        let mut held: Vec<Vec<u16>> = vec![Vec::new(); self.nodes.len()];
        self.shards.iter().enumerate().for_each(|(shard, state)| held[state.node_index].push(shard as u16));
        for _ in 0..n_max {
            let from = self.most_loaded();
            let to = self.least_loaded();
            let n_keys = |shard: u16| self.shards[usize::from(shard)].n_keys;
            let helps = |(_, shard): &(usize, u16)| self.is_more_even(from, to, n_keys(*shard));
            // Choose the shard that minimises the higher of the two loads; the first on a tie.
            let candidates = held[from].iter().copied().enumerate().filter(helps);
            let best = candidates.min_by_key(|(_, shard)| self.higher_after(from, to, n_keys(*shard)));
            let Some((position, shard)) = best else { return true };
            let n_keys = n_keys(shard);
            held[from].remove(position);
            let position = held[to].partition_point(|other| *other < shard);
            held[to].insert(position, shard);
            self.shards[usize::from(shard)].node_index = to;
            self.loads[from] -= n_keys;
            self.loads[to] += n_keys;
        }
        false
    }

    /// Iterates over the shards in hash order.
    fn left_to_right(&self) -> impl Iterator<Item = Shard> {
        let mut cell = 0;
        std::iter::from_fn(move || {
            let shard = self.shards[usize::from(*self.shard_of.get(cell)?)];
            cell = shard.cells.1 as usize;
            Some(shard)
        })
    }

    /// Splits a shard at the median of its keys, if it has more than one cell.
    fn split(&mut self, shard: usize) {
        let Shard { cells: (first, end), node_index: at, n_keys } = self.shards[shard];
        if end - first < 2 {
            return;
        }
        let mut middle = first + 1;
        let mut n_lower = self.cells[first as usize];
        while middle + 1 < end && n_lower + self.cells[middle as usize] <= n_keys / 2 {
            n_lower += self.cells[middle as usize];
            middle += 1;
        }
        let n_upper = n_keys - n_lower;
        let least = self.least_loaded();
        let upper_at = if self.is_more_even(at, least, n_upper) { least } else { at };
        self.shards[shard] = Shard { cells: (first, middle), node_index: at, n_keys: n_lower };
        self.shards.push(Shard { cells: (middle, end), node_index: upper_at, n_keys: n_upper });
        self.index_cells(self.shards.len() - 1);
        self.loads[at] -= n_upper;
        self.loads[upper_at] += n_upper;
    }

    /// Returns whether moving `n_keys` lowers the higher of the two nodes' loads.
    fn is_more_even(&self, from: usize, to: usize, n_keys: u32) -> bool {
        n_keys > 0 && from != to && self.higher_after(from, to, n_keys) < self.relative(from, self.loads[from])
    }

    /// Returns the higher of the two nodes' loads after moving `n_keys`.
    fn higher_after(&self, from: usize, to: usize, n_keys: u32) -> u64 {
        self.relative(from, self.loads[from] - n_keys).max(self.relative(to, self.loads[to] + n_keys))
    }

    /// Returns a load per unit of weight, scaled so that the division is exact.
    fn relative(&self, at: usize, load: u32) -> u64 {
        // 840 is the least common multiple of 1 to 8.
        u64::from(load) * 840 / u64::from(self.nodes[at].weight)
    }

    fn least_loaded(&self) -> usize {
        (0..self.loads.len()).min_by_key(|at| self.relative(*at, self.loads[*at])).unwrap_or_default()
    }

    fn most_loaded(&self) -> usize {
        let load = |at: &usize| (self.relative(*at, self.loads[*at]), std::cmp::Reverse(*at));
        (0..self.loads.len()).max_by_key(load).unwrap_or_default()
    }

    fn index_cells(&mut self, shard: usize) {
        let (first, end) = self.shards[shard].cells;
        self.shard_of[first as usize..end as usize].fill(shard as u16);
    }
}

fn cell(hash: u64) -> usize {
    (hash >> (64 - CELL_BITS)) as usize
}
