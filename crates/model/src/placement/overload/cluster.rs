//! The overload simulation's state and its per-second steps: serving, failure detection, rebalancing and transfers.

use rand_xoshiro::rand_core::Rng;

use super::{
    BANDWIDTH_MB, CAPACITY, DURATION_S, Decider, Event, EventKind, LATE_MS, Moment, Order, Overload, OverloadOutcome,
    PATIENCE_S, SHARDS_EACH, TROUBLE_S, Trouble,
};
use crate::prng;

/// Maximum deviation of a shard's request rate from the mean, in percent.
const UNLIKE_PERCENT: u64 = 20;
/// Queueing delay above which a load-shedding node rejects requests, in milliseconds.
const SHED_MS: u32 = 1_000;

pub struct Cluster<'a> {
    settings: &'a Overload,
    second: u32,
    nodes: Vec<Node>,
    shards: Vec<Shard>,
    transfers: Vec<Transfer>,
    human: Human,
    /// Whether any node's suspicion has changed since the cluster last settled.
    is_stirred: bool,
    outcome: OverloadOutcome,
}

struct Node {
    /// Number of queued requests.
    queue: u32,
    is_down: bool,
    is_suspected: bool,
    /// Whether the operator has dealt with the current suspicion.
    is_seen: bool,
    /// Requests that would wait longer fail.
    wait_max_ms: u32,
}

struct Shard {
    /// Requests per second, before the incident.
    rate: u32,
    /// Whether the incident affects this shard.
    is_troubled: bool,
    owner: usize,
    copy: Option<usize>,
}

/// A transfer of a shard's data from its owner to another node.
struct Transfer {
    shard: usize,
    to: usize,
    /// Whether the receiver becomes the owner; otherwise it gets the copy.
    is_handing_over: bool,
    left_s: u32,
}

struct Human {
    looks_s: Option<u32>,
    is_awake: bool,
    /// The node that was added.
    added: Option<usize>,
}

impl<'a> Cluster<'a> {
    pub fn new(settings: &'a Overload) -> Cluster<'a> {
        let n = usize::from(settings.n_nodes);
        let mean = CAPACITY * u32::from(settings.load_percent) / 100 / SHARDS_EACH as u32;
        let mut stream = prng::stream(settings.seed, "overload", "shards");
        let shard = |at: usize| {
            // Assign owners round robin, and spread each node's copies over all the others.
            let (owner, round) = (at % n, at / n);
            let percent = 100 - UNLIKE_PERCENT + stream.next_u64() % (2 * UNLIKE_PERCENT + 1);
            Shard {
                rate: (mean * percent as u32).div_ceil(100),
                is_troubled: owner == 0 || settings.trouble == Trouble::Surge,
                owner,
                copy: Some((owner + 1 + round % (n - 1)) % n),
            }
        };
        Cluster {
            settings,
            second: 0,
            shards: (0..n * SHARDS_EACH).map(shard).collect(),
            nodes: (0..n).map(|_| Node::new()).collect(),
            transfers: Vec::new(),
            human: Human { looks_s: None, is_awake: false, added: None },
            is_stirred: false,
            outcome: OverloadOutcome {
                moments: Vec::new(),
                failed: Vec::new(),
                events: Vec::new(),
                n_asked: 0,
                n_answered: 0,
                n_failed: 0,
                n_waiting: 0,
                n_late: 0,
                n_false_alarms: 0,
                n_suspected_max: 0,
                n_transfers: 0,
            },
        }
    }

    pub fn run(mut self) -> OverloadOutcome {
        for second in 0..DURATION_S {
            self.second = second;
            self.trouble();
            self.serve();
            self.detect();
            match self.settings.decider {
                Decider::Cluster => self.rebalance(),
                Decider::Human => self.attend(),
            }
            self.transfer();
        }
        self.outcome.n_waiting = self.nodes.iter().map(|node| u64::from(node.queue)).sum();
        self.outcome
    }

    fn note(&mut self, kind: EventKind) {
        self.outcome.events.push(Event { at_s: self.second, what: kind });
    }

    /// Starts or ends the incident when it is due.
    fn trouble(&mut self) {
        let trouble = self.settings.trouble;
        if self.second == TROUBLE_S {
            self.nodes[0].is_down = trouble == Trouble::Crash;
            self.note(EventKind::Trouble(trouble));
        }
        if self.second == self.trouble_end_s() && trouble != Trouble::Crash {
            self.note(EventKind::TroubleOver);
        }
    }

    fn trouble_end_s(&self) -> u32 {
        TROUBLE_S + 60 * u32::from(self.settings.extra_min)
    }

    /// Returns a shard's request rate in this second.
    fn rate(&self, shard: &Shard) -> u32 {
        let is_on = self.settings.trouble != Trouble::Crash
            && shard.is_troubled
            && (TROUBLE_S..self.trouble_end_s()).contains(&self.second);
        let percent = 100 + if is_on { u32::from(self.settings.extra_percent) } else { 0 };
        shard.rate * percent / 100
    }

    /// Serves this second's requests and records a snapshot of each node.
    fn serve(&mut self) {
        let asked = self.asked();
        let mut n_owned = vec![0; self.nodes.len()];
        self.shards.iter().for_each(|shard| n_owned[shard.owner] += 1);
        let mut failed = 0;
        let mut moments = Vec::with_capacity(self.nodes.len());
        for (at, asked) in asked.into_iter().enumerate() {
            let (capacity, is_busy, n_shards) = (self.capacity(at), self.is_busy(at), n_owned[at]);
            let node = &mut self.nodes[at];
            let answered = node.serve(asked, capacity, &mut failed);
            self.outcome.n_asked += u64::from(asked);
            self.outcome.n_answered += u64::from(answered);
            let wait_ms = (!node.is_down).then(|| node.queue * 1_000 / capacity);
            if wait_ms.is_some_and(|wait| wait > LATE_MS) {
                self.outcome.n_late += u64::from(answered);
            }
            moments.push(Moment { asked, wait_ms, is_suspected: node.is_suspected, is_busy, n_shards });
        }
        self.outcome.n_failed += u64::from(failed);
        self.outcome.failed.push(failed);
        self.outcome.moments.push(moments);
    }

    /// Returns each node's request rate in this second.
    fn asked(&self) -> Vec<u32> {
        let mut asked = vec![0; self.nodes.len()];
        for shard in &self.shards {
            asked[shard.owner] += self.rate(shard);
        }
        asked
    }

    fn is_busy(&self, node: usize) -> bool {
        self.transfers.iter().any(|transfer| transfer.to == node || self.shards[transfer.shard].owner == node)
    }

    /// Returns a node's current capacity, in requests per second.
    fn capacity(&self, node: usize) -> u32 {
        match self.is_busy(node) {
            true => CAPACITY * (100 - u32::from(self.settings.throttle_percent)) / 100,
            false => CAPACITY,
        }
    }

    /// Runs the failure detector: checks whether the probe sent one timeout ago has been answered.
    fn detect(&mut self) {
        let timeout = u32::from(self.settings.timeout_s);
        let Some(asked_s) = self.second.checked_sub(timeout) else { return };
        for at in 0..self.nodes.len() {
            let then = self.outcome.moments[asked_s as usize].get(at);
            let Some(then) = then else { continue };
            let is_late = then.wait_ms.is_none_or(|wait| wait > timeout * 1_000);
            if is_late != self.nodes[at].is_suspected {
                self.nodes[at].is_suspected = is_late;
                self.turned(at);
            }
        }
        let n_suspected = self.nodes.iter().filter(|node| node.is_suspected).count() as u8;
        self.outcome.n_suspected_max = self.outcome.n_suspected_max.max(n_suspected);
    }

    /// Handles a node that has just become suspected or trusted.
    fn turned(&mut self, at: usize) {
        let node = at as u8;
        let Node { is_down, is_suspected, .. } = self.nodes[at];
        self.nodes[at].is_seen = false;
        self.is_stirred = true;
        if !is_suspected {
            return self.note(EventKind::Trusted { node });
        }
        self.outcome.n_false_alarms += u32::from(!is_down);
        self.note(EventKind::Suspected { node, is_down, decider: self.settings.decider });
        match self.settings.decider {
            Decider::Cluster => self.take_over(at),
            Decider::Human => {
                let looks_s = self.second + 60 * u32::from(self.settings.after_min);
                self.human.looks_s.get_or_insert(looks_s);
            }
        }
    }

    /// Fails a node's shards over to their copies and discards the copies that it holds. Shards without a copy stay on
    /// it.
    fn take_over(&mut self, node: usize) {
        // Abort transfers to the node, and transfers of shards that change owner. A live sole holder keeps sending.
        let (shards, is_down) = (&self.shards, self.nodes[node].is_down);
        self.transfers.retain(|transfer| {
            let shard = &shards[transfer.shard];
            let is_only = shard.copy.is_none_or(|copy| copy == node);
            transfer.to != node && (shard.owner != node || is_only && !is_down)
        });
        let (mut n_shards, mut n_stranded) = (0, 0);
        for shard in &mut self.shards {
            if shard.copy == Some(node) {
                shard.copy = None;
            }
            if shard.owner == node {
                match shard.copy {
                    Some(copy) => {
                        (shard.owner, shard.copy) = (copy, None);
                        n_shards += 1;
                    }
                    None => n_stranded += 1,
                }
            }
        }
        if n_shards > 0 {
            self.note(EventKind::TookOver { node: node as u8, n_shards, n_stranded });
        }
    }

    /// Automatic rebalancing: restores missing copies, then evens out the shard counts.
    fn rebalance(&mut self) {
        if !self.is_stirred {
            return;
        }
        let is_whole = self.copy_what_is_missing();
        let is_even = is_whole && self.even_out();
        if is_even && self.transfers.is_empty() {
            self.is_stirred = false;
            self.note(EventKind::Settled);
        }
    }

    /// Returns whether a node can take part in a transfer, as far as the decider knows.
    fn is_free(&self, node: usize) -> bool {
        let is_out = match self.settings.decider {
            Decider::Cluster => self.nodes[node].is_suspected,
            Decider::Human => self.nodes[node].is_down,
        };
        !is_out && !self.is_busy(node)
    }

    /// Starts as many transfers of missing copies as possible. Returns whether no copy is missing.
    fn copy_what_is_missing(&mut self) -> bool {
        let mut is_whole = true;
        for at in 0..self.shards.len() {
            let Shard { owner, copy, .. } = self.shards[at];
            if copy.is_some() {
                continue;
            }
            is_whole = false;
            let others = (0..self.nodes.len()).filter(|node| *node != owner && self.is_free(*node));
            if self.is_free(owner)
                && let Some(to) = others.min_by_key(|node| self.n_held(*node))
            {
                self.send(at, to, false);
            }
        }
        is_whole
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
    fn even_out(&mut self) -> bool {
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
        let own = || (0..self.shards.len()).filter(|at| self.shards[*at].owner == from);
        let (known, first) = (own().find(|at| self.shards[*at].copy == Some(to)), own().next());
        match (known, first) {
            (Some(at), _) => (self.shards[at].owner, self.shards[at].copy) = (to, Some(from)),
            (None, Some(at)) if self.is_free(from) && self.is_free(to) => self.send(at, to, true),
            _ => {}
        }
    }

    fn send(&mut self, shard: usize, to: usize, is_handing_over: bool) {
        let mb_100s = u32::from(self.settings.shard_mb) * 100;
        let left_s = mb_100s.div_ceil(BANDWIDTH_MB * u32::from(self.settings.throttle_percent));
        self.transfers.push(Transfer { shard, to, is_handing_over, left_s });
    }

    /// Advances transfers by one second. Completed ones take effect from the next second.
    fn transfer(&mut self) {
        let shards = &mut self.shards;
        let n_before = self.transfers.len();
        self.transfers.retain_mut(|transfer| {
            transfer.left_s -= 1;
            if transfer.left_s == 0 {
                let shard = &mut shards[transfer.shard];
                match transfer.is_handing_over {
                    true => shard.owner = transfer.to,
                    false => shard.copy = Some(transfer.to),
                }
            }
            transfer.left_s > 0
        });
        self.outcome.n_transfers += (n_before - self.transfers.len()) as u32;
    }

    /// Manual rebalancing: runs the operator's decisions once the operator has responded.
    fn attend(&mut self) {
        if self.human.looks_s == Some(self.second) {
            self.human.is_awake = true;
            self.note(EventKind::Looks);
            if !self.nodes.iter().any(|node| node.is_suspected) {
                self.note(EventKind::FindsNothing);
            }
        }
        if !self.human.is_awake {
            return;
        }
        for at in 0..self.nodes.len() {
            if self.nodes[at].is_suspected && !self.nodes[at].is_seen {
                self.nodes[at].is_seen = true;
                self.decide(at);
            }
        }
        self.copy_what_is_missing();
        self.help();
    }

    /// Applies the operator's decision about a suspected node.
    fn decide(&mut self, at: usize) {
        let node = at as u8;
        if self.nodes[at].is_down {
            self.note(EventKind::FindsDown { node });
            return self.take_over(at);
        }
        let order = self.settings.order;
        self.note(EventKind::Orders { node, order });
        match order {
            Order::Wait => {}
            Order::Shed => self.nodes[at].wait_max_ms = SHED_MS,
            Order::AddNode if self.human.added.is_none() => {
                self.human.added = Some(self.nodes.len());
                self.nodes.push(Node::new());
            }
            Order::AddNode => {}
        }
    }

    /// Moves a shard from the busiest node to the added one, if that improves the balance.
    fn help(&mut self) {
        let Some(added) = self.human.added else { return };
        let asked = self.asked();
        let Some(most) = (0..added).max_by_key(|node| (asked[*node], usize::MAX - node)) else { return };
        let each = asked[most] / self.n_owned(most).max(1) as u32;
        if asked[added] + 2 * each <= asked[most] {
            self.hand_over(most, added);
        }
    }
}

impl Node {
    fn new() -> Node {
        Node { queue: 0, is_down: false, is_suspected: false, is_seen: false, wait_max_ms: PATIENCE_S * 1_000 }
    }

    /// Serves one second of requests. Returns the number answered, and adds the failures to `failed`.
    fn serve(&mut self, asked: u32, capacity: u32, failed: &mut u32) -> u32 {
        self.queue += asked;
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
