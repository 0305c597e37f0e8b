//! Automatic versus manual rebalancing of an overloaded cluster, and the cascading failure that automation can cause.
//!
//! Rebalancing costs capacity, yet it is usually triggered by a lack of capacity. If a slow node is declared dead, the
//! others take on its requests and the work of re-replicating its data, slow down, and are declared dead in turn
//! (Kleppmann, *Designing Data-Intensive Applications*, ch. 6, "Operations: automatic or manual rebalancing"). If a
//! node has really crashed, however, automation reacts quickly while the operator is still asleep. Neither outcome is
//! scripted; both follow from these rules, applied once per second:
//!
//! 1. Each shard has a request rate and is served by its *owner*. One other node holds a passive *copy*. Each node
//!    starts with [`SHARDS_EACH`] shards, whose rates vary at random.
//! 2. A node serves up to [`CAPACITY`] requests a second in FIFO order. Requests fail if they would wait longer than
//!    [`CLIENT_TIMEOUT_S`] or are sent to a crashed node.
//! 3. A failure detector probes every node each second. Probes queue like requests, so a node whose response takes
//!    longer than `timeout_s` is *suspected* until its responses are on time again. The detector cannot tell slow from
//!    dead.
//! 4. A shard's owner and copy can swap roles instantly. Any other move is a *transfer* of the shard's data. A node
//!    takes part in one transfer at a time, which costs `throttle_percent` of its capacity; 100 % is [`BANDWIDTH_MB`] a
//!    second. Transfers start only between trusted nodes. One is aborted if its receiver is suspected, or if its sender
//!    is and another node has the shard.
//! 5. With *automatic* rebalancing, a suspected node's shards fail over to their copies. A shard without a copy gets a
//!    new one on the node that holds the fewest. Once no copy is missing, the node that owns the most shards hands one
//!    to the node that owns the fewest, until they differ by at most one. This balances shard counts, not requests.
//! 6. With *manual* rebalancing, nothing moves until `after_min` minutes after the first alert. The operator can tell
//!    slow from dead, and handles a dead node as the automation would and a slow one according to `action`. From then
//!    on the operator reacts immediately.
//!
//! Not modelled: client retries (which make it worse), writes to the copies, shards of different sizes, overload of the
//! detector itself, and repair of a crashed node.

mod cluster;
mod event;

use std::fmt;

use crate::units::prng::Fnv1a;

pub use event::{Event, EventKind};

/// Capacity of a node, in requests per second.
pub const CAPACITY: u32 = 1_000;
/// Client timeout, in seconds.
pub const CLIENT_TIMEOUT_S: u32 = 10;
/// Initial number of shards per node.
pub const SHARDS_EACH: usize = 10;
/// Transfer bandwidth of an otherwise idle node, in megabytes per second.
pub const BANDWIDTH_MB: u32 = 100;
/// Response time above which a request counts as late, in milliseconds.
pub const LATE_MS: u32 = 1_000;
/// Length of a run, in seconds.
pub const DURATION_S: u32 = 40 * 60;
/// Start of the incident, in seconds.
pub const INCIDENT_S: u32 = 2 * 60;
/// Minimum initial number of nodes.
pub const NODES_MIN: u8 = 2;
/// Maximum initial number of nodes.
pub const NODES_MAX: u8 = 12;

/// The incident that occurs two minutes into the run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Incident {
    /// A hot spot: the shards that n0 owns get more requests.
    Hot,
    /// All shards get more requests.
    Surge,
    /// n0 crashes, and stays down.
    Crash,
}

/// Automatic (the cluster) or manual (a human operator).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RebalancingMode {
    Cluster,
    Human,
}

/// The operator's response to a node that is slow but alive.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OperatorAction {
    /// Does nothing.
    Wait,
    /// Enables load shedding: the node immediately rejects requests that would wait more than a second.
    Shed,
    /// Adds a node, and moves shards to it from the busiest one.
    AddNode,
}

/// All inputs of an overload run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Overload {
    /// [`NODES_MIN`] to [`NODES_MAX`].
    pub n_nodes: u8,
    /// Load before the incident, in percent of the cluster's capacity; 1 to 100.
    pub load_percent: u8,
    /// The incident to simulate.
    pub incident: Incident,
    /// Extra load on the affected shards, in percent; up to 300.
    pub extra_percent: u16,
    /// Duration of the extra load, in minutes; 1 to 30.
    pub extra_min: u8,
    /// Failure detector timeout, in seconds; 1 to 60.
    pub timeout_s: u8,
    /// Share of a node's capacity that a transfer takes; 1 to 90.
    pub throttle_percent: u8,
    /// Size of a shard, in megabytes; 1 to 60,000.
    pub shard_mb: u16,
    pub mode: RebalancingMode,
    /// Minutes from the first alert until the operator responds; up to 40.
    pub after_min: u8,
    /// The operator's action for a slow node.
    pub action: OperatorAction,
    pub seed: u64,
}

impl Overload {
    /// Six nodes at 60 % load, with a hot spot on one for ten minutes. The cluster survives that if nothing is moved.
    pub const DEFAULT: Overload = Overload {
        n_nodes: 6,
        load_percent: 60,
        incident: Incident::Hot,
        extra_percent: 100,
        extra_min: 10,
        timeout_s: 5,
        throttle_percent: 30,
        shard_mb: 1_000,
        mode: RebalancingMode::Cluster,
        after_min: 20,
        action: OperatorAction::Wait,
        seed: 1,
    };
}

/// State of a node at the end of a second.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NodeSnapshot {
    /// Requests received in this second.
    pub requests: u32,
    /// Queueing delay of a request that arrives now, in milliseconds; `None` if the node is down.
    pub wait_ms: Option<u32>,
    /// Whether the failure detector suspects the node.
    pub is_suspected: bool,
    /// Whether the node is sending or receiving a shard.
    pub is_busy: bool,
    /// Number of shards that the node owns.
    pub n_shards: u8,
}

/// Result of an overload run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OverloadOutcome {
    /// Snapshots by second and node. An added node appears only once it has been added.
    pub snapshots: Vec<Vec<NodeSnapshot>>,
    /// Requests that failed, by second.
    pub failed: Vec<u32>,
    pub events: Vec<Event>,
    /// Total number of requests: those answered, failed or still queued at the end.
    pub n_asked: u64,
    pub n_answered: u64,
    pub n_failed: u64,
    pub n_waiting: u64,
    /// Answered requests that waited longer than [`LATE_MS`].
    pub n_late: u64,
    /// False positives: suspicions of a node that was alive.
    pub n_false_positives: u32,
    /// Largest number of nodes suspected at the same time.
    pub n_suspected_max: u8,
    /// Number of completed transfers.
    pub n_transfers: u32,
}

impl OverloadOutcome {
    /// Returns the failed requests per thousand.
    pub fn failed_permille(&self) -> u32 {
        (self.n_failed * 1_000).checked_div(self.n_asked).unwrap_or(0) as u32
    }

    /// Returns the late responses per thousand requests.
    pub fn late_permille(&self) -> u32 {
        (self.n_late * 1_000).checked_div(self.n_asked).unwrap_or(0) as u32
    }

    /// Returns the last second in which a request failed.
    pub fn last_failure_s(&self) -> Option<u32> {
        self.failed.iter().rposition(|failed| *failed > 0).map(|second| second as u32)
    }

    /// Returns the longest queueing delay of any node, in milliseconds.
    pub fn wait_max_ms(&self) -> u32 {
        self.snapshots.iter().flatten().filter_map(|snapshot| snapshot.wait_ms).max().unwrap_or(0)
    }

    /// Returns a short hash of the outcome.
    pub fn fingerprint(&self) -> String {
        let mut hash = Fnv1a::default();
        for snapshot in self.snapshots.iter().flatten() {
            hash.word(u64::from(snapshot.requests) << 32 | u64::from(snapshot.wait_ms.unwrap_or(u32::MAX)));
            let flags = u64::from(snapshot.is_suspected) << 1 | u64::from(snapshot.is_busy);
            hash.word(u64::from(snapshot.n_shards) << 2 | flags);
        }
        self.failed.iter().for_each(|failed| hash.word(u64::from(*failed)));
        crate::units::prng::base32_id(hash.finalize())
    }
}

/// Runs the simulation.
pub fn run(settings: &Overload) -> OverloadOutcome {
    cluster::Cluster::new(settings).run()
}

impl fmt::Display for OverloadOutcome {
    /// Writes the events, one per line.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.events.iter().try_for_each(|event| writeln!(f, "{event}"))
    }
}

#[cfg(test)]
mod tests;
