//! Counters for the keys that one change moves between each pair of nodes.

use crate::partitioning::placement::hash;
use crate::partitioning::placement::rebalance::outcome::{FLOWS_MAX, Flow, Load, MigrationSource, Stage};
use crate::partitioning::placement::rebalance::placement::NodeIndices;
use crate::partitioning::placement::rebalance::{Change, Setup};
use crate::partitioning::placement::ring::Node;
use crate::units::tick::Tick;

/// Movement counters between two states. Per-node vectors are indexed like `nodes`.
#[derive(Clone, Debug, Default)]
pub(crate) struct Tally {
    /// The nodes before the change, followed by those that joined.
    nodes: Vec<Node>,
    n_before: usize,
    /// Whether each node is present after the change.
    stays: Vec<bool>,
    /// Indices of the nodes that are present afterwards, in order.
    after: Vec<usize>,
    indices: NodeIndices,
    /// Index of the failed node, if any.
    failed: Option<usize>,
    /// Number of each node's previous keys that still exist.
    n_kept: Vec<u32>,
    /// Number of keys on each node afterwards.
    n_after: Vec<u32>,
    /// Number of keys that each node sends. The extra last entry is the backup.
    n_sent: Vec<u32>,
    /// Number of keys that each node receives.
    n_received: Vec<u32>,
    /// Keys moved between nodes that are present both before and after.
    n_between_old: u32,
    /// Matrix of key counts by sender and receiver. The last row is the backup.
    flows: Vec<u32>,
}

impl Tally {
    pub(crate) fn new(before: &[Node], after: &[Node], failed: Option<u16>) -> Tally {
        let old_indices = NodeIndices::new(before);
        let mut nodes = before.to_vec();
        nodes.extend(after.iter().filter(|node| old_indices.get(node.id).is_none()));
        let indices = NodeIndices::new(&nodes);
        let n = nodes.len();
        let after: Vec<usize> = after.iter().filter_map(|node| indices.get(node.id)).collect();
        let mut stays = vec![false; n];
        after.iter().for_each(|at| stays[*at] = true);
        Tally {
            n_before: before.len(),
            stays,
            after,
            n_between_old: 0,
            failed: failed.and_then(|node| indices.get(node)),
            n_kept: vec![0; n],
            n_after: vec![0; n],
            n_sent: vec![0; n + 1],
            n_received: vec![0; n],
            flows: if before.is_empty() { Vec::new() } else { vec![0; (n + 1) * n] },
            indices,
            nodes,
        }
    }

    /// Counts an existing key with its old and new owner, which may be the same.
    pub(crate) fn existing_key(&mut self, hash: u64, from: u16, to: u16) {
        let from = self.index_of(from);
        let to = self.index_of(to);
        self.n_kept[from] += 1;
        self.n_after[to] += 1;
        if from != to {
            let sender = if self.failed == Some(from) { self.replica_sender(hash, to) } else { from };
            self.n_sent[sender] += 1;
            self.n_received[to] += 1;
            self.flows[sender * self.nodes.len() + to] += 1;
            self.n_between_old += u32::from(self.stays[from] && to < self.n_before);
        }
    }

    /// Counts a new key.
    pub(crate) fn new_key(&mut self, to: u16) {
        let to = self.index_of(to);
        self.n_after[to] += 1;
    }

    /// Returns the nodes after the change, each with its number of keys.
    pub(crate) fn nodes_after(&self) -> Vec<(Node, u32)> {
        self.after.iter().map(|at| (self.nodes[*at], self.n_after[*at])).collect()
    }

    /// Builds the [`Stage`] for a change, given each node's previous number of keys.
    pub(crate) fn stage(&self, change: Change, before: &[(Node, u32)], setup: &Setup) -> Stage {
        let loads: Vec<Load> = (0..self.nodes.len()).map(|at| self.load(at, before.get(at).map(|(_, n)| *n))).collect();
        let (flows, n_flows) = self.top_flows();
        let n_moved = self.n_received.iter().sum();

        let traffic = |load: &Load| load.n_sent.max(load.n_received);
        // In reverse, so that the first of several equally busy nodes is chosen.
        let busiest = if n_moved > 0 { loads.iter().rev().max_by_key(|load| traffic(load)) } else { None };
        let bits = u64::from(busiest.map_or(0, traffic)) * u64::from(setup.key_bytes) * 8;

        Stage {
            change,
            n_kept: self.n_kept.iter().sum(),
            n_moved,
            n_moved_min: self.n_moved_min(),
            n_between_old: self.n_between_old,
            flows,
            n_flows,
            migration_source: self.migration_source(change, n_moved),
            duration: Tick(bits.div_ceil(u64::from(setup.mbit_per_s.max(1)))),
            busiest: busiest.map(|load| (load.node.id, load.n_sent >= load.n_received)),
            handovers: Vec::new(),
            loads,
        }
    }

    fn index_of(&self, node: u16) -> usize {
        self.indices.get(node).unwrap_or_default()
    }

    /// Chooses the sender of a failed node's key: uniformly among the nodes other than the receiver, or the backup if
    /// there are none.
    fn replica_sender(&self, hash: u64, to: usize) -> usize {
        let n_others = self.after.len() as u64 - 1;
        if n_others == 0 {
            return self.nodes.len();
        }
        let choice = ((hash::hash_number("copy", hash) >> 32) * n_others) >> 32;
        let others = self.after.iter().filter(|at| **at != to);
        others.copied().nth(choice as usize).unwrap_or_default()
    }

    fn load(&self, at: usize, n_before: Option<u32>) -> Load {
        Load {
            node: self.nodes[at],
            n_before,
            n_after: self.stays[at].then_some(self.n_after[at]),
            n_sent: self.n_sent[at],
            n_received: self.n_received[at],
        }
    }

    /// Returns the largest flows and the total number of flows.
    fn top_flows(&self) -> (Vec<Flow>, u32) {
        let mut top: Vec<Flow> = Vec::with_capacity(FLOWS_MAX + 1);
        let mut n_flows: u32 = 0;
        for (pair, &n_keys) in self.flows.iter().enumerate().filter(|(_, n_keys)| **n_keys > 0) {
            n_flows += 1;
            let at = top.iter().rposition(|flow| flow.n_keys >= n_keys).map_or(0, |at| at + 1);
            if at < FLOWS_MAX {
                let from = pair / self.nodes.len();
                let to = pair % self.nodes.len();
                let from = self.nodes.get(from).map(|node| node.id);
                top.insert(at, Flow { from, to: self.nodes[to].id, n_keys });
                top.truncate(FLOWS_MAX);
            }
        }
        (top, n_flows)
    }

    /// Returns the minimum number of keys to move: the sum of each node's excess over its new fair share, which is
    /// rounded up.
    fn n_moved_min(&self) -> u32 {
        let total: u64 = self.n_after.iter().map(|n| u64::from(*n)).sum();
        let weights: u64 = self.after.iter().map(|at| u64::from(self.nodes[*at].weight)).sum();
        let mut fair = vec![0; self.nodes.len()];
        for at in &self.after {
            fair[*at] = (total * u64::from(self.nodes[*at].weight)).div_ceil(weights.max(1)) as u32;
        }
        self.n_kept.iter().zip(fair).map(|(held, fair)| held.saturating_sub(fair)).sum()
    }

    fn migration_source(&self, change: Change, n_moved: u32) -> MigrationSource {
        match change {
            _ if n_moved == 0 => MigrationSource::Nobody,
            Change::Fail(node) if self.after.len() > 1 => MigrationSource::CopiesOf(node),
            Change::Fail(node) => MigrationSource::BackupOf(node),
            _ => MigrationSource::OldOwner,
        }
    }
}
