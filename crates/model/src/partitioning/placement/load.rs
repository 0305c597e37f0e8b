//! Load per shard and node under each partitioning strategy: data, reads and writes.
//!
//! A shard's [`Load`] is the records of its keys and the requests for them. Sums over shards are exact, counting every
//! key, byte and request once. A node's load is the sum of its shards', but it may also be *queried* for keys that it
//! does not store. With random placement a key's location is unknown, so every node receives every read and every
//! update (an appended record can go anywhere).
//!
//! [`Skew`] is the largest ratio of a node's load to its fair share, which is the total divided by weight. Hot keys can
//! be salted ([`super::salt`]).
//!
//! Not modelled: indexes, caches and replicas.

use std::rc::Rc;

use super::access::Traffic;
use super::dataset::DataKind;
use super::keys::Keys;
use super::strategy::{Nodes, Partitioner, Strategy};
use crate::job::Job;
use crate::partitioning::load_skew;

/// A set of records and their requests per day.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Load {
    /// Number of records.
    pub keys: u64,
    /// Total size of the records, in bytes.
    pub bytes: u64,
    /// Reads per day.
    pub reads: u64,
    /// Writes per day.
    pub writes: u64,
}

/// The load on a node.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct NodeLoad {
    /// The load of the node's own shards.
    pub own: Load,
    /// Reads that the node receives: those for its own keys, or all of them under random placement.
    pub reads_received: u64,
    /// Writes that the node receives.
    pub writes_received: u64,
}

/// Record sizes, in bytes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Bytes {
    /// The same size for every record.
    Each(u32),
    /// One size per key.
    Of(Rc<Vec<u32>>),
}

/// Input to placement: keys with their requests and record sizes.
#[derive(Clone, Debug)]
pub struct Data {
    /// The kind of data; `None` for imported keys.
    pub kind: Option<DataKind>,
    /// The keys.
    pub keys: Rc<Keys>,
    /// The requests for each key.
    pub traffic: Rc<Traffic>,
    /// The size of each record.
    pub bytes: Bytes,
}

/// The loads of all shards under one strategy.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct ShardLoads {
    /// The strategy.
    pub strategy: Strategy,
    /// The load of each shard, in order.
    pub shards: Vec<Load>,
    /// Whether the data is append-only.
    pub is_appended: bool,
}

/// Load imbalance across nodes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Skew {
    /// Largest ratio of a node's load to its fair share, in thousandths: 1,000 if perfectly balanced, and 0 if there is
    /// no load.
    pub max_permille: u64,
    /// The first node with that ratio.
    pub node: usize,
    /// Coefficient of variation of load per weight, in parts per million.
    pub cv_ppm: u32,
}

impl std::ops::AddAssign for Load {
    fn add_assign(&mut self, more: Load) {
        self.keys += more.keys;
        self.bytes += more.bytes;
        self.reads += more.reads;
        self.writes += more.writes;
    }
}

impl std::ops::SubAssign for Load {
    fn sub_assign(&mut self, less: Load) {
        self.keys -= less.keys;
        self.bytes -= less.bytes;
        self.reads -= less.reads;
        self.writes -= less.writes;
    }
}

impl ShardLoads {
    /// Returns the total load of all shards.
    pub fn total(&self) -> Load {
        sum(&self.shards)
    }

    /// Returns the load on each node.
    pub fn per_node(&self, nodes: &Nodes) -> Vec<NodeLoad> {
        let total = self.total();
        let is_broadcast = self.strategy == Strategy::Random;
        let load = |node: usize| {
            let shards = nodes.shards_of(node, self.shards.len() as u32);
            let own = sum(&self.shards[shards.start as usize..shards.end as usize]);
            let reads_received = if is_broadcast { total.reads } else { own.reads };
            let writes_received = if is_broadcast && !self.is_appended { total.writes } else { own.writes };
            NodeLoad { own, reads_received, writes_received }
        };
        (0..nodes.n()).map(load).collect()
    }
}

fn sum(loads: &[Load]) -> Load {
    let mut sum = Load::default();
    loads.iter().for_each(|&load| sum += load);
    sum
}

/// Computes the skew of the nodes' loads relative to their weights.
///
/// Nodes of weight 0 are ignored; they are never given shards.
pub fn skew(loads: &[u64], nodes: &Nodes) -> Skew {
    let total: u128 = loads.iter().map(|&load| u128::from(load)).sum();
    let mut skew = Skew { cv_ppm: load_skew::cv_ppm(loads, nodes.weights()), ..Skew::default() };
    for (node, (&load, &weight)) in loads.iter().zip(nodes.weights()).enumerate() {
        let relative = u128::from(load) * u128::from(nodes.weight()) * 1000;
        let permille = relative.checked_div(total * u128::from(weight)).unwrap_or(0) as u64;
        if permille > skew.max_permille {
            skew.max_permille = permille;
            skew.node = node;
        }
    }
    skew
}

/// Starts a job that assigns all keys to shards under every strategy, at about five units of work per key.
pub fn loads(data: &Data, partitioner: Rc<Partitioner>) -> LoadJob {
    let shards = |strategy| {
        let shards = vec![Load::default(); partitioner.n_shards() as usize];
        ShardLoads { strategy, shards, is_appended: data.kind.is_some_and(DataKind::is_appended) }
    };
    LoadJob { data: data.clone(), loads: Strategy::ALL.map(shards).into(), partitioner, at: 0 }
}

/// Resumable job that sums the load of each shard.
#[derive(Debug)]
pub struct LoadJob {
    data: Data,
    partitioner: Rc<Partitioner>,
    loads: Vec<ShardLoads>,
    at: u32,
}

impl Job for LoadJob {
    /// The loads, in the order of [`Strategy::ALL`].
    type Output = Vec<ShardLoads>;

    fn advance(&mut self, units: u32) -> Option<Vec<ShardLoads>> {
        let n = self.data.keys.len() as u32;
        let end = self.at.saturating_add((units / 5).max(1)).min(n);
        (self.at..end).for_each(|at| self.place(at));
        self.at = end;
        (end == n).then(|| std::mem::take(&mut self.loads))
    }

    fn done_permille(&self) -> u16 {
        (u64::from(self.at) * 1000 / (self.data.keys.len() as u64).max(1)) as u16
    }
}

impl LoadJob {
    fn place(&mut self, at: u32) {
        let load = self.data.load(at);
        let shards = self.partitioner.shards_of(at, self.data.keys.get(at as usize));
        for (loads, shard) in self.loads.iter_mut().zip(shards) {
            loads.shards[shard as usize] += load;
        }
    }
}

impl Data {
    /// Returns the load of one record.
    pub(super) fn load(&self, at: u32) -> Load {
        let at = at as usize;
        let bytes = match &self.bytes {
            Bytes::Each(bytes) => *bytes,
            Bytes::Of(each) => each[at],
        };
        let reads = self.traffic.reads[at];
        let writes = self.traffic.writes[at];
        Load { keys: 1, bytes: bytes.into(), reads: reads.into(), writes: writes.into() }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::job::run;
    use crate::partitioning::placement::access::{Access, READS_A_DAY, WRITES_A_DAY, traffic};
    use crate::partitioning::placement::dataset::{Dataset, generate};
    use crate::partitioning::placement::strategy::partitioner;

    fn data(kind: DataKind, n: u32, access: Access) -> Data {
        let keys = Rc::new(run(generate(Dataset { kind, n, seed: 1 })));
        let traffic = Rc::new(run(traffic(access, Some(kind), keys.clone(), 1)));
        Data { kind: Some(kind), keys, traffic, bytes: Bytes::Each(kind.record_bytes()) }
    }

    fn placed(data: &Data, n_shards: u32) -> Vec<ShardLoads> {
        run(loads(data, Rc::new(partitioner(&data.keys, data.kind, n_shards, 1))))
    }

    #[test]
    fn loads_add_up_to_the_totals() {
        for kind in DataKind::ALL {
            let data = data(kind, 3000, Access::Zipf { exponent_hundredths: 110 });
            let all = Load {
                keys: 3000,
                bytes: 3000 * u64::from(kind.record_bytes()),
                reads: READS_A_DAY,
                writes: WRITES_A_DAY,
            };
            for loads in placed(&data, 16) {
                assert_eq!(loads.total(), all, "{kind:?} {:?}", loads.strategy);
                let per_node = loads.per_node(&Nodes::new(&[1, 2, 3]));
                assert_eq!(sum(&per_node.iter().map(|load| load.own).collect::<Vec<_>>()), all);
            }
        }
    }

    #[test]
    fn random_placement_queries_all_nodes() {
        for kind in DataKind::ALL {
            for loads in placed(&data(kind, 3000, Access::Uniform), 16) {
                for load in loads.per_node(&Nodes::equal(4)) {
                    let is_random = loads.strategy == Strategy::Random;
                    let expect = if is_random { READS_A_DAY } else { load.own.reads };
                    assert_eq!(load.reads_received, expect);
                    let is_broadcast = is_random && !kind.is_appended();
                    assert_eq!(load.writes_received, if is_broadcast { WRITES_A_DAY } else { load.own.writes });
                }
            }
        }
    }

    #[test]
    fn sequential_ids_skew_fixed_ranges_but_not_hashes() {
        let loads = placed(&data(DataKind::Users, 100_000, Access::Uniform), 64);
        let nodes = Nodes::equal(8);
        let keys = |loads: &ShardLoads| loads.per_node(&nodes).iter().map(|load| load.own.keys).collect::<Vec<_>>();
        assert_eq!(keys(&loads[0]), [100_000, 0, 0, 0, 0, 0, 0, 0]);
        assert_eq!(skew(&keys(&loads[0]), &nodes), Skew { max_permille: 8000, node: 0, cv_ppm: 2_645_751 });
        // √(7/100,000) is 8,367 ppm.
        let hashed = skew(&keys(&loads[2]), &nodes);
        assert!(hashed.max_permille < 1030 && hashed.cv_ppm.abs_diff(8367) < 5000, "{hashed:?}");
    }

    #[test]
    fn skew_is_relative_to_the_fair_share() {
        let table: [(&[u64], &[u16], u64, usize); 5] = [
            (&[5, 5], &[1, 1], 1000, 0),
            (&[10, 20], &[1, 2], 1000, 0),
            (&[10, 20], &[1, 1], 1333, 1),
            (&[0, 8, 0, 0], &[1; 4], 4000, 1),
            (&[0, 0], &[1, 1], 0, 0),
        ];
        for (loads, weights, max_permille, node) in table {
            let skew = skew(loads, &Nodes::new(weights));
            assert_eq!((skew.max_permille, skew.node), (max_permille, node), "{loads:?}");
        }
    }

    #[test]
    fn loads_are_independent_of_slicing() {
        let data = data(DataKind::Names, 3000, Access::Uniform);
        let mut job = loads(&data, Rc::new(partitioner(&data.keys, data.kind, 16, 1)));
        let sliced = loop {
            if let Some(loads) = job.advance(777) {
                break loads;
            }
            assert!(job.done_permille() < 1000);
        };
        assert_eq!(sliced, placed(&data, 16));
    }
}
