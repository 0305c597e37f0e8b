//! The overload simulation's state and its per-second steps: serving, failure detection, rebalancing and transfers.

use rand_xoshiro::rand_core::Rng;

use super::{
    BANDWIDTH_MB, CAPACITY, CLIENT_TIMEOUT_S, DURATION_S, Event, EventKind, INCIDENT_S, Incident, LATE_MS,
    NodeSnapshot, OperatorAction, Overload, OverloadOutcome, RebalancingMode, SHARDS_EACH,
};
use crate::units::prng;

/// Maximum deviation of a shard's request rate from the mean, in percent.
const RATE_SPREAD_PERCENT: u64 = 20;
/// Queueing delay above which a load-shedding node rejects requests, in milliseconds.
const SHED_MS: u32 = 1_000;

pub struct Cluster<'a> {
    settings: &'a Overload,
    second: u32,
    nodes: Vec<Node>,
    shards: Vec<Shard>,
    transfers: Vec<Transfer>,
    operator: Operator,
    /// Whether any node's suspicion has changed since the cluster last settled.
    needs_rebalance: bool,
    outcome: OverloadOutcome,
}

struct Node {
    /// Number of queued requests.
    queue: u32,
    is_down: bool,
    is_suspected: bool,
    /// Whether the operator has dealt with the current suspicion.
    is_handled: bool,
    /// Requests that would wait longer fail.
    wait_max_ms: u32,
}

struct Shard {
    /// Requests per second, before the incident.
    rate: u32,
    /// Whether the incident affects this shard.
    is_affected: bool,
    owner: usize,
    copy: Option<usize>,
}

/// A transfer of a shard's data from its owner to another node.
struct Transfer {
    shard: usize,
    to: usize,
    purpose: Purpose,
    left_s: u32,
}

/// What a transfer is for.
#[derive(Clone, Copy)]
enum Purpose {
    /// The receiver gets the shard's copy.
    Copy,
    /// The receiver becomes the shard's owner.
    HandOver,
}

struct Operator {
    responds_at_s: Option<u32>,
    is_awake: bool,
    /// The node that was added.
    added: Option<usize>,
}

impl<'a> Cluster<'a> {
    pub fn new(settings: &'a Overload) -> Cluster<'a> {
        Cluster {
            settings,
            second: 0,
            shards: initial_shards(settings),
            nodes: (0..settings.n_nodes).map(|_| Node::new()).collect(),
            transfers: Vec::new(),
            operator: Operator { responds_at_s: None, is_awake: false, added: None },
            needs_rebalance: false,
            outcome: OverloadOutcome {
                snapshots: Vec::new(),
                failed: Vec::new(),
                events: Vec::new(),
                n_asked: 0,
                n_answered: 0,
                n_failed: 0,
                n_waiting: 0,
                n_late: 0,
                n_false_positives: 0,
                n_suspected_max: 0,
                n_transfers: 0,
            },
        }
    }

    pub fn run(mut self) -> OverloadOutcome {
        for second in 0..DURATION_S {
            self.second = second;
            self.inject_incident();
            self.serve();
            self.detect();
            match self.settings.mode {
                RebalancingMode::Cluster => self.rebalance(),
                RebalancingMode::Human => self.run_operator(),
            }
            self.advance_transfers();
        }
        self.outcome.n_waiting = self.nodes.iter().map(|node| u64::from(node.queue)).sum();
        self.outcome
    }

    fn record(&mut self, kind: EventKind) {
        self.outcome.events.push(Event { at_s: self.second, kind });
    }

    /// Starts or ends the incident when it is due.
    fn inject_incident(&mut self) {
        let incident = self.settings.incident;
        if self.second == INCIDENT_S {
            self.nodes[0].is_down = incident == Incident::Crash;
            self.record(EventKind::Incident(incident));
        }
        if self.second == self.incident_end_s() && incident != Incident::Crash {
            self.record(EventKind::IncidentOver);
        }
    }

    fn incident_end_s(&self) -> u32 {
        INCIDENT_S + 60 * u32::from(self.settings.extra_min)
    }

    /// Returns a shard's request rate in this second.
    fn rate(&self, shard: &Shard) -> u32 {
        let is_active = self.settings.incident != Incident::Crash
            && shard.is_affected
            && (INCIDENT_S..self.incident_end_s()).contains(&self.second);
        let percent = 100 + if is_active { u32::from(self.settings.extra_percent) } else { 0 };
        shard.rate * percent / 100
    }

    /// Serves this second's requests and records a snapshot of each node.
    fn serve(&mut self) {
        let load = self.load_per_node();
        let mut n_owned = vec![0; self.nodes.len()];
        self.shards.iter().for_each(|shard| n_owned[shard.owner] += 1);
        let mut failed = 0;
        let mut snapshots = Vec::with_capacity(self.nodes.len());
        for (at, load) in load.into_iter().enumerate() {
            let capacity = self.capacity(at);
            let is_busy = self.is_busy(at);
            let n_shards = n_owned[at];
            let node = &mut self.nodes[at];
            let answered = node.serve(load, capacity, &mut failed);
            self.outcome.n_asked += u64::from(load);
            self.outcome.n_answered += u64::from(answered);
            let wait_ms = (!node.is_down).then(|| node.queue * 1_000 / capacity);
            if wait_ms.is_some_and(|wait| wait > LATE_MS) {
                self.outcome.n_late += u64::from(answered);
            }
            snapshots.push(NodeSnapshot {
                requests: load,
                wait_ms,
                is_suspected: node.is_suspected,
                is_busy,
                n_shards,
            });
        }
        self.outcome.n_failed += u64::from(failed);
        self.outcome.failed.push(failed);
        self.outcome.snapshots.push(snapshots);
    }

    /// Returns each node's request rate in this second.
    fn load_per_node(&self) -> Vec<u32> {
        let mut load = vec![0; self.nodes.len()];
        for shard in &self.shards {
            load[shard.owner] += self.rate(shard);
        }
        load
    }

    fn is_busy(&self, node: usize) -> bool {
        self.transfers.iter().any(|transfer| transfer.to == node || self.shards[transfer.shard].owner == node)
    }

    /// Returns a node's current capacity, in requests per second.
    fn capacity(&self, node: usize) -> u32 {
        if self.is_busy(node) { CAPACITY * (100 - u32::from(self.settings.throttle_percent)) / 100 } else { CAPACITY }
    }

    /// Runs the failure detector: checks whether the probe sent one timeout ago has been answered.
    fn detect(&mut self) {
        let timeout = u32::from(self.settings.timeout_s);
        let Some(probed_s) = self.second.checked_sub(timeout) else { return };
        for at in 0..self.nodes.len() {
            let snapshot = self.outcome.snapshots[probed_s as usize].get(at);
            let Some(snapshot) = snapshot else { continue };
            let is_late = snapshot.wait_ms.is_none_or(|wait| wait > timeout * 1_000);
            if is_late != self.nodes[at].is_suspected {
                self.nodes[at].is_suspected = is_late;
                self.on_suspicion_change(at);
            }
        }
        let n_suspected = self.nodes.iter().filter(|node| node.is_suspected).count() as u8;
        self.outcome.n_suspected_max = self.outcome.n_suspected_max.max(n_suspected);
    }

    /// Handles a node that has just become suspected or trusted.
    fn on_suspicion_change(&mut self, at: usize) {
        let node = at as u8;
        let Node { is_down, is_suspected, .. } = self.nodes[at];
        self.nodes[at].is_handled = false;
        self.needs_rebalance = true;
        if !is_suspected {
            return self.record(EventKind::Trusted { node });
        }
        self.outcome.n_false_positives += u32::from(!is_down);
        self.record(EventKind::Suspected { node, is_down, mode: self.settings.mode });
        match self.settings.mode {
            RebalancingMode::Cluster => self.fail_over(at),
            RebalancingMode::Human => {
                let responds_at_s = self.second + 60 * u32::from(self.settings.after_min);
                self.operator.responds_at_s.get_or_insert(responds_at_s);
            }
        }
    }

    /// Fails a node's shards over to their copies and discards the copies that it holds. Shards without a copy stay on
    /// it.
    fn fail_over(&mut self, node: usize) {
        self.abort_transfers(node);

        let mut n_shards = 0;
        let mut n_stranded = 0;
        for shard in &mut self.shards {
            if shard.copy == Some(node) {
                shard.copy = None;
            }
            if shard.owner != node {
                continue;
            }
            match shard.copy.take() {
                Some(copy) => {
                    shard.owner = copy;
                    n_shards += 1;
                }
                None => n_stranded += 1,
            }
        }

        if n_shards > 0 {
            self.record(EventKind::Failover { node: node as u8, n_shards, n_stranded });
        }
    }

    /// Aborts transfers to a node, and transfers of its shards that change owner. A live sole holder keeps sending.
    fn abort_transfers(&mut self, node: usize) {
        let is_down = self.nodes[node].is_down;
        self.transfers.retain(|transfer| {
            let shard = &self.shards[transfer.shard];
            let is_only_holder = shard.copy.is_none_or(|copy| copy == node);
            let is_sender = shard.owner == node;
            let keeps_sending = is_only_holder && !is_down;
            transfer.to != node && (!is_sender || keeps_sending)
        });
    }

    /// Automatic rebalancing: restores missing copies, then evens out the shard counts.
    fn rebalance(&mut self) {
        if !self.needs_rebalance {
            return;
        }
        let is_fully_replicated = self.re_replicate();
        let is_even = is_fully_replicated && self.move_one_shard();
        if is_even && self.transfers.is_empty() {
            self.needs_rebalance = false;
            self.record(EventKind::Settled);
        }
    }

    /// Returns whether a node can take part in a transfer, as far as the decider knows.
    fn is_free(&self, node: usize) -> bool {
        let is_out = match self.settings.mode {
            RebalancingMode::Cluster => self.nodes[node].is_suspected,
            RebalancingMode::Human => self.nodes[node].is_down,
        };
        !is_out && !self.is_busy(node)
    }

    /// Starts as many transfers of missing copies as possible. Returns whether no copy is missing.
    fn re_replicate(&mut self) -> bool {
        let mut is_fully_replicated = true;
        for at in 0..self.shards.len() {
            let Shard { owner, copy, .. } = self.shards[at];
            if copy.is_some() {
                continue;
            }
            is_fully_replicated = false;
            let others = (0..self.nodes.len()).filter(|node| *node != owner && self.is_free(*node));
            if self.is_free(owner)
                && let Some(to) = others.min_by_key(|node| self.n_held(*node))
            {
                self.start_transfer(at, to, Purpose::Copy);
            }
        }
        is_fully_replicated
    }

    /// Returns the number of shards that a node owns or has a copy of.
    fn n_held(&self, node: usize) -> usize {
        self.shards.iter().filter(|shard| shard.owner == node || shard.copy == Some(node)).count()
    }

    fn n_owned(&self, node: usize) -> usize {
        self.shards.iter().filter(|shard| shard.owner == node).count()
    }

    /// Hands one shard from the node with the most to the node with the fewest. Returns whether they were already
    /// balanced.
    fn move_one_shard(&mut self) -> bool {
        let trusted = || (0..self.nodes.len()).filter(|node| !self.nodes[*node].is_suspected);
        let most = trusted().max_by_key(|node| (self.n_owned(*node), usize::MAX - node));
        let least = trusted().min_by_key(|node| self.n_owned(*node));
        let (Some(most), Some(least)) = (most, least) else { return false };
        if self.n_owned(most) < self.n_owned(least) + 2 {
            return true;
        }
        self.hand_over(most, least);
        false
    }

    /// Changes one shard's owner: instantly if the new owner has its copy, otherwise by a transfer.
    fn hand_over(&mut self, from: usize, to: usize) {
        let owned = || (0..self.shards.len()).filter(|at| self.shards[*at].owner == from);
        let with_copy = owned().find(|at| self.shards[*at].copy == Some(to));
        let first = owned().next();
        match (with_copy, first) {
            (Some(at), _) => (self.shards[at].owner, self.shards[at].copy) = (to, Some(from)),
            (None, Some(at)) if self.is_free(from) && self.is_free(to) => {
                self.start_transfer(at, to, Purpose::HandOver)
            }
            _ => {}
        }
    }

    fn start_transfer(&mut self, shard: usize, to: usize, purpose: Purpose) {
        let mb_times_100 = u32::from(self.settings.shard_mb) * 100;
        let left_s = mb_times_100.div_ceil(BANDWIDTH_MB * u32::from(self.settings.throttle_percent));
        self.transfers.push(Transfer { shard, to, purpose, left_s });
    }

    /// Advances transfers by one second. Completed ones take effect from the next second.
    fn advance_transfers(&mut self) {
        let shards = &mut self.shards;
        let n_before = self.transfers.len();
        self.transfers.retain_mut(|transfer| {
            transfer.left_s -= 1;
            if transfer.left_s == 0 {
                let shard = &mut shards[transfer.shard];
                match transfer.purpose {
                    Purpose::Copy => shard.copy = Some(transfer.to),
                    Purpose::HandOver => shard.owner = transfer.to,
                }
            }
            transfer.left_s > 0
        });
        self.outcome.n_transfers += (n_before - self.transfers.len()) as u32;
    }

    /// Manual rebalancing: runs the operator's decisions once the operator has responded.
    fn run_operator(&mut self) {
        if self.operator.responds_at_s == Some(self.second) {
            self.operator.is_awake = true;
            self.record(EventKind::OperatorResponds);
            if !self.nodes.iter().any(|node| node.is_suspected) {
                self.record(EventKind::FindsNothing);
            }
        }
        if !self.operator.is_awake {
            return;
        }
        for at in 0..self.nodes.len() {
            if self.nodes[at].is_suspected && !self.nodes[at].is_handled {
                self.nodes[at].is_handled = true;
                self.decide(at);
            }
        }
        self.re_replicate();
        self.fill_added_node();
    }

    /// Applies the operator's decision about a suspected node.
    fn decide(&mut self, at: usize) {
        let node = at as u8;
        if self.nodes[at].is_down {
            self.record(EventKind::FindsDown { node });
            return self.fail_over(at);
        }
        let action = self.settings.action;
        self.record(EventKind::Orders { node, order: action });
        match action {
            OperatorAction::Wait => {}
            OperatorAction::Shed => self.nodes[at].wait_max_ms = SHED_MS,
            OperatorAction::AddNode if self.operator.added.is_none() => {
                self.operator.added = Some(self.nodes.len());
                self.nodes.push(Node::new());
            }
            OperatorAction::AddNode => {}
        }
    }

    /// Moves a shard from the busiest node to the added one, if that improves the balance.
    fn fill_added_node(&mut self) {
        let Some(added) = self.operator.added else { return };
        let load = self.load_per_node();
        let Some(most) = (0..added).max_by_key(|node| (load[*node], usize::MAX - node)) else { return };
        let each = load[most] / self.n_owned(most).max(1) as u32;
        if load[added] + 2 * each <= load[most] {
            self.hand_over(most, added);
        }
    }
}

impl Node {
    fn new() -> Node {
        Node { queue: 0, is_down: false, is_suspected: false, is_handled: false, wait_max_ms: CLIENT_TIMEOUT_S * 1_000 }
    }

    /// Serves one second of requests. Returns the number answered, and adds the failures to `failed`.
    fn serve(&mut self, load: u32, capacity: u32, failed: &mut u32) -> u32 {
        self.queue += load;
        if self.is_down {
            *failed += std::mem::take(&mut self.queue);
            return 0;
        }
        let answered = self.queue.min(capacity);
        self.queue -= answered;
        let excess = self.queue.saturating_sub(capacity * self.wait_max_ms / 1_000);
        self.queue -= excess;
        *failed += excess;
        answered
    }
}

fn initial_shards(settings: &Overload) -> Vec<Shard> {
    let n = usize::from(settings.n_nodes);
    let mean = CAPACITY * u32::from(settings.load_percent) / 100 / SHARDS_EACH as u32;
    let mut rng = prng::stream(settings.seed, "overload", "shards");

    let shards = (0..n * SHARDS_EACH).map(|at| {
        // Assign owners round robin, and spread each node's copies over all the others.
        let owner = at % n;
        let round = at / n;
        let percent = 100 - RATE_SPREAD_PERCENT + rng.next_u64() % (2 * RATE_SPREAD_PERCENT + 1);
        Shard {
            rate: (mean * percent as u32).div_ceil(100),
            is_affected: owner == 0 || settings.incident == Incident::Surge,
            owner,
            copy: Some((owner + 1 + round % (n - 1)) % n),
        }
    });
    shards.collect()
}
