//! Results of a rebalancing plan: the key distribution before and after each change, and the keys moved.

use crate::partitioning::load_skew::cv_ppm;
use crate::partitioning::placement::rebalance::Change;
use crate::partitioning::placement::ring::{Arc, Handover, Node};
use crate::units::prng::{Fnv1a, base32_id};
use crate::units::tick::Tick;

/// The sequence of cluster states, and the stages between them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct RebalanceOutcome {
    /// The initial state, then the state after each change.
    pub states: Vec<State>,
    /// The data moved by each change.
    pub stages: Vec<Stage>,
    /// A sample of keys, with their owner in each state.
    pub tracked: Vec<TrackedKey>,
}

/// Distribution of keys over the nodes.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct State {
    /// The nodes in id order, each with its number of keys.
    pub nodes: Vec<(Node, u32)>,
    /// Total number of keys.
    pub n_keys: u32,
    /// Number of shards or tokens; 0 if the scheme places keys individually.
    pub n_shards: u32,
    /// Balance of the nodes' loads.
    pub balance: Balance,
    /// Arcs of the hash ring for drawing; empty unless the scheme assigns hash ranges.
    pub arcs: Vec<Arc>,
    /// For dynamic partitioning, whose shards depend on the data: each shard's last hash and node, in hash order.
    pub shards: Vec<(u64, u16)>,
}

/// Load balance, measured against each node's fair share, which is proportional to its weight.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Balance {
    /// Coefficient of variation of load per unit of weight, in parts per million.
    pub cv_ppm: u32,
    /// The most loaded node's load as a multiple of its fair share, in thousandths.
    pub max_permille: u32,
    /// The least loaded node's load as a multiple of its fair share, in thousandths.
    pub min_permille: u32,
}

/// The data moved by one change.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Stage {
    pub change: Change,
    /// Nodes present before or after the change, in id order.
    pub loads: Vec<Load>,
    /// Number of keys that exist both before and after.
    pub n_kept: u32,
    /// Number of those keys whose owner changed.
    pub n_moved: u32,
    /// Minimum number that any scheme must move to give every node its fair share.
    pub n_moved_min: u32,
    /// Keys moved unnecessarily, from a remaining node to another existing node.
    pub n_between_old: u32,
    /// The largest flows, in descending order; at most [`FLOWS_MAX`].
    pub flows: Vec<Flow>,
    /// Total number of node pairs between which keys move.
    pub n_flows: u32,
    /// The node that serves keys while they move.
    pub migration_source: MigrationSource,
    /// Time until the busiest inbound or outbound link finishes, at the setup's bandwidth.
    pub duration: Tick,
    /// The node with that link, and whether the link is outbound.
    pub busiest: Option<(u16, bool)>,
    /// Arcs of the ring that change owner; empty unless the scheme assigns hash ranges.
    pub handovers: Vec<Handover>,
}

/// A node's key counts before and after a change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Load {
    pub node: Node,
    /// `None` if the node has just joined.
    pub n_before: Option<u32>,
    /// `None` if the node has left.
    pub n_after: Option<u32>,
    pub n_sent: u32,
    pub n_received: u32,
}

/// Keys that move from one node to another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Flow {
    /// The sender; `None` if no replica is left and the keys are restored from a backup.
    pub from: Option<u16>,
    pub to: u16,
    pub n_keys: u32,
}

/// The source that serves and sends a key until its new owner has all the data.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum MigrationSource {
    /// Nothing moves.
    Nobody,
    /// The old owner.
    OldOwner,
    /// A replica for the keys of this failed node; the old owner for other keys.
    CopiesOf(u16),
    /// This node failed in a cluster of two, so its data is on the remaining node or in a backup.
    BackupOf(u16),
}

/// A key whose owner is tracked through all states.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct TrackedKey {
    /// The key's index: 7 for `user-00000007`.
    pub number: u32,
    pub hash: u64,
    /// The owner in each state; `None` while the key does not exist.
    pub owners: Vec<Option<u16>>,
}

/// Maximum number of flows in a [`Stage`].
pub const FLOWS_MAX: usize = 24;
/// Maximum number of arcs in a [`State`], and of handovers in a [`Stage`].
pub(crate) const ARCS_MAX: usize = 720;
/// Number of keys, from the first, that each get a [`TrackedKey`].
pub(crate) const TRACKED_MAX: u32 = 200;

impl Balance {
    /// Computes the balance of these loads. Without any load, it is perfect.
    pub(crate) fn from_loads(loads: &[(Node, u32)]) -> Balance {
        let total: u64 = loads.iter().map(|(_, n)| u64::from(*n)).sum();
        let weights: u64 = loads.iter().map(|(node, _)| u64::from(node.weight)).sum();
        if total == 0 {
            return Balance { cv_ppm: 0, max_permille: 1_000, min_permille: 1_000 };
        }
        let counts: Vec<u64> = loads.iter().map(|(_, n)| u64::from(*n)).collect();
        let node_weights: Vec<u16> = loads.iter().map(|(node, _)| node.weight).collect();
        let relative = loads.iter().map(|(node, n)| u64::from(*n) * weights * 1_000 / (total * u64::from(node.weight)));
        Balance {
            cv_ppm: cv_ppm(&counts, &node_weights),
            max_permille: relative.clone().max().unwrap_or_default() as u32,
            min_permille: relative.min().unwrap_or_default() as u32,
        }
    }
}

impl State {
    /// Returns the owner of a key hash under dynamic partitioning. For other schemes, use [`super::Placement`].
    pub fn owner(&self, hash: u64) -> Option<u16> {
        self.shards.get(self.shards.partition_point(|(last, _)| *last < hash)).map(|(_, node)| *node)
    }
}

impl Stage {
    /// Returns the share of surviving keys that moved, in parts per million.
    pub fn moved_ppm(&self) -> u32 {
        ppm(self.n_moved, self.n_kept)
    }
}

fn ppm(part: u32, all: u32) -> u32 {
    (u64::from(part) * 1_000_000 / u64::from(all.max(1))) as u32
}

impl RebalanceOutcome {
    /// Returns a short hash of all states and stages.
    pub fn fingerprint(&self) -> String {
        let mut hash = Fnv1a::default();
        let mut hash_words = |words: &[u32]| words.iter().for_each(|word| hash.word(u64::from(*word)));
        for state in &self.states {
            hash_words(&[state.n_keys, state.n_shards, state.balance.cv_ppm]);
            state.nodes.iter().for_each(|(node, n)| hash_words(&[node.id.into(), node.weight.into(), *n]));
        }
        for stage in &self.stages {
            hash_words(&[stage.n_kept, stage.n_moved, stage.n_moved_min, stage.n_flows]);
            hash_words(&[stage.duration.0 as u32, (stage.duration.0 >> 32) as u32]);
            stage.loads.iter().for_each(|load| hash_words(&[load.n_sent, load.n_received]));
        }
        base32_id(hash.finalize())
    }
}
