//! Simulation of request routing and service discovery while shards move.
//!
//! Some machine must know which node currently owns a shard. The routing table usually lives in one of three places
//! (Kleppmann, *Designing Data-Intensive Applications*, ch. 6, "Request routing"):
//!
//! - *Any node*: a client contacts any node, which forwards the request if it does not own the shard.
//! - A *routing tier* between the clients and the nodes, which stores no data.
//! - The *client*, which contacts the owner directly.
//!
//! A coordination service such as ZooKeeper holds the authoritative mapping. Every other copy may be stale: it is
//! either polled periodically or notified of each move. The nodes involved in a move know of it at once, and the old
//! owner remembers the new one. A request that reaches a former owner is *forwarded*, *redirected* (the caller corrects
//! its table and retries), or *fails* (the caller reloads its table).
//!
//! A *hop* is one message on the way to the owner; the response is not counted. For two of the run's five minutes, a
//! random shard moves to a random other node at regular intervals.
//!
//! Not modelled: the duration of a move (see [`super::overload`]), retries, and failure of the coordination service.

pub mod formulas;

use rand_xoshiro::rand_core::Rng;

use crate::units::prng::{Fnv1a, SimRng, base32_id, stream};

/// Length of a run, in seconds.
pub const DURATION_S: u32 = 300;
/// Time at which shards start moving, in seconds.
pub const MOVES_FROM_S: u32 = 60;
/// Time at which shards stop moving, in seconds.
pub const MOVES_TO_S: u32 = 180;
/// Delay of a move notification, in milliseconds.
const NOTIFICATION_MS: u32 = 50;
/// Number of routers in the routing tier.
const N_ROUTERS: u16 = 2;
/// Maximum number of nodes. The minimum is 2.
pub const NODES_MAX: u16 = 100;
pub const SHARDS_MAX: u16 = 1_024;
pub const CLIENTS_MAX: u16 = 1_000;
pub const REFRESH_S_MAX: u16 = 300;
pub const MOVES_PER_MIN_MAX: u16 = 600;
/// Hop counts above this share the histogram's last bucket.
pub(crate) const HOPS_MAX: usize = 9;

/// Location of the routing table.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Route {
    AnyNode,
    Tier,
    Client,
}

/// A node's response to a request for a shard that it no longer owns.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OnWrongNode {
    Forward,
    Redirect,
    Error,
}

/// All inputs of a routing run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Routing {
    pub n_nodes: u16,
    pub n_shards: u16,
    pub n_clients: u16,
    pub route: Route,
    /// Polling interval of the routing tables, in seconds; 0 means that they are notified of each move.
    pub refresh_s: u16,
    pub moves_per_min: u16,
    pub requests_per_s: u16,
    pub on_wrong_node: OnWrongNode,
    pub seed: u64,
}

impl Routing {
    /// Ten nodes, a hundred shards and client-side routing, with one shard moving every two seconds.
    pub const DEFAULT: Routing = Routing {
        n_nodes: 10,
        n_shards: 100,
        n_clients: 50,
        route: Route::Client,
        refresh_s: 60,
        moves_per_min: 30,
        requests_per_s: 100,
        on_wrong_node: OnWrongNode::Forward,
        seed: 1,
    };

    /// Returns the number of machines that have a routing table.
    pub fn n_tables(&self) -> u16 {
        match self.route {
            Route::AnyNode => self.n_nodes,
            Route::Tier => N_ROUTERS,
            Route::Client => self.n_clients,
        }
    }
}

/// Request statistics for a second or a longer period.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct RoutingStats {
    pub n_requests: u32,
    /// Total hops of the successful requests.
    pub n_hops: u32,
    /// Requests that were first sent to a former owner.
    pub n_misrouted: u32,
    pub n_failed: u32,
}

impl RoutingStats {
    fn add(&mut self, other: RoutingStats) {
        self.n_requests += other.n_requests;
        self.n_hops += other.n_hops;
        self.n_misrouted += other.n_misrouted;
        self.n_failed += other.n_failed;
    }

    /// Returns the mean hops of successful requests, in thousandths.
    pub fn hops_milli(&self) -> u32 {
        let n_arrived = u64::from(self.n_requests - self.n_failed);
        (u64::from(self.n_hops) * 1_000).checked_div(n_arrived).unwrap_or(0) as u32
    }

    /// Returns the misrouted requests per hundred thousand.
    pub fn wrong_milli_percent(&self) -> u32 {
        (u64::from(self.n_misrouted) * 100_000).checked_div(u64::from(self.n_requests)).unwrap_or(0) as u32
    }
}

/// Result of a routing run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RoutingOutcome {
    pub seconds: Vec<RoutingStats>,
    pub total: RoutingStats,
    /// Histogram of hop counts. The last bucket includes all higher counts.
    pub by_hops: [u32; HOPS_MAX + 1],
    pub n_moves: u32,
    /// Number of reads of, and notifications from, the coordination service.
    pub n_table_reads: u32,
}

impl RoutingOutcome {
    /// Returns the statistics from second `from_s` up to, but excluding, `to_s`.
    pub fn between(&self, from_s: u32, to_s: u32) -> RoutingStats {
        let mut sum = RoutingStats::default();
        self.seconds[from_s as usize..to_s as usize].iter().for_each(|stats| sum.add(*stats));
        sum
    }

    /// Returns a short hash of the outcome.
    pub fn fingerprint(&self) -> String {
        let mut hash = Fnv1a::default();
        for stats in &self.seconds {
            hash.word(u64::from(stats.n_requests) << 32 | u64::from(stats.n_hops));
            hash.word(u64::from(stats.n_misrouted) << 32 | u64::from(stats.n_failed));
        }
        hash.word(u64::from(self.n_table_reads));
        base32_id(hash.finalize())
    }
}

/// Runs the simulation.
pub fn run(settings: &Routing) -> RoutingOutcome {
    let mut world = Simulator::new(settings);
    let requests = u32::from(settings.requests_per_s);
    let mut seconds = Vec::with_capacity(DURATION_S as usize);
    for second in 0..DURATION_S {
        let mut stats = RoutingStats::default();
        for at in 0..requests {
            world.move_until(second * 1_000 + at * 1_000 / requests);
            stats.add(world.request());
        }
        seconds.push(stats);
    }
    let mut total = RoutingStats::default();
    seconds.iter().for_each(|stats| total.add(*stats));
    let n_table_reads = world.n_table_reads();
    RoutingOutcome { seconds, total, by_hops: world.by_hops, n_moves: world.moves.len() as u32, n_table_reads }
}

/// A change of a shard's owner.
struct Move {
    at_ms: u32,
    shard: u16,
    to: u16,
}

/// One machine's copy of the routing table.
struct RoutingTable {
    owners: Vec<u16>,
    /// Number of moves applied so far.
    n_applied: usize,
    /// Offset of its polling times within the refresh period.
    phase_ms: u32,
}

struct Simulator<'a> {
    settings: &'a Routing,
    now_ms: u32,
    owners: Vec<u16>,
    moves: Vec<Move>,
    /// Time of the next shard move.
    next_move_ms: u32,
    /// The node that each node last handed each shard to, indexed by node and shard.
    handed_to: Vec<u16>,
    tables: Vec<RoutingTable>,
    n_reads_after_errors: u32,
    by_hops: [u32; HOPS_MAX + 1],
    move_rng: SimRng,
    request_rng: SimRng,
}

/// Returns a uniformly random number below `limit`.
fn random_below(rng: &mut SimRng, limit: u16) -> u16 {
    (((rng.next_u64() >> 32) * u64::from(limit)) >> 32) as u16
}

impl<'a> Simulator<'a> {
    fn new(settings: &'a Routing) -> Simulator<'a> {
        let owners: Vec<u16> = (0..settings.n_shards).map(|shard| shard % settings.n_nodes).collect();
        let mut phases = stream(settings.seed, "routing", "phases");
        let period_ms = u64::from(settings.refresh_s.max(1)) * 1_000;
        let mut table = |_| {
            let phase_ms = (phases.next_u64() % period_ms) as u32;
            RoutingTable { owners: owners.clone(), n_applied: 0, phase_ms }
        };
        let next_move_ms = if settings.moves_per_min == 0 { u32::MAX } else { MOVES_FROM_S * 1_000 };
        Simulator {
            settings,
            now_ms: 0,
            moves: Vec::new(),
            next_move_ms,
            handed_to: vec![0; usize::from(settings.n_nodes) * usize::from(settings.n_shards)],
            tables: (0..settings.n_tables()).map(&mut table).collect(),
            owners,
            n_reads_after_errors: 0,
            by_hops: [0; HOPS_MAX + 1],
            move_rng: stream(settings.seed, "routing", "moves"),
            request_rng: stream(settings.seed, "routing", "requests"),
        }
    }

    /// Advances the clock to `now_ms`, performing the moves that are due.
    fn move_until(&mut self, now_ms: u32) {
        self.now_ms = now_ms;
        while self.next_move_ms <= now_ms && self.next_move_ms < MOVES_TO_S * 1_000 {
            let n_moved = self.moves.len() as u32 + 1;
            self.move_one();
            self.next_move_ms = MOVES_FROM_S * 1_000 + n_moved * 60_000 / u32::from(self.settings.moves_per_min);
        }
    }

    fn move_one(&mut self) {
        let n_nodes = self.settings.n_nodes;
        let shard = random_below(&mut self.move_rng, self.settings.n_shards);
        let from = self.owners[usize::from(shard)];
        let to = (from + 1 + random_below(&mut self.move_rng, n_nodes - 1)) % n_nodes;
        self.owners[usize::from(shard)] = to;
        let at = self.handover_index(from, shard);
        self.handed_to[at] = to;
        self.moves.push(Move { at_ms: self.next_move_ms, shard, to });
        if self.settings.route == Route::AnyNode {
            for node in [from, to] {
                self.tables[usize::from(node)].owners[usize::from(shard)] = to;
            }
        }
    }

    fn handover_index(&self, node: u16, shard: u16) -> usize {
        usize::from(node) * usize::from(self.settings.n_shards) + usize::from(shard)
    }

    /// Routes one request from a random client for a random shard.
    fn request(&mut self) -> RoutingStats {
        let caller = usize::from(random_below(&mut self.request_rng, self.settings.n_tables()));
        let shard = random_below(&mut self.request_rng, self.settings.n_shards);
        self.refresh(caller, self.current_as_of_ms(caller));
        let owner = self.owners[usize::from(shard)];
        // The first hop leads to a machine with a table, unless the client has one.
        let mut n_hops = u32::from(self.settings.route != Route::Client);
        let is_local = self.settings.route == Route::AnyNode && caller == usize::from(owner);
        let target = self.tables[caller].owners[usize::from(shard)];
        let is_misrouted = !is_local && target != owner;
        if !is_local {
            n_hops += 1;
        }
        if is_misrouted && self.settings.on_wrong_node == OnWrongNode::Error {
            self.n_reads_after_errors += 1;
            self.refresh(caller, self.now_ms);
            return RoutingStats { n_requests: 1, n_hops: 0, n_misrouted: 1, n_failed: 1 };
        }
        if is_misrouted {
            n_hops += self.follow_moves(caller, shard, target);
        }
        self.by_hops[(n_hops as usize).min(HOPS_MAX)] += 1;
        RoutingStats { n_requests: 1, n_hops, n_misrouted: u32::from(is_misrouted), n_failed: 0 }
    }

    /// Follows a shard from a former owner to the current one, and returns the extra hops.
    fn follow_moves(&mut self, caller: usize, shard: u16, from: u16) -> u32 {
        let mut at = from;
        let mut n_hops = 0;
        while at != self.owners[usize::from(shard)] {
            at = self.handed_to[self.handover_index(at, shard)];
            n_hops += match self.settings.on_wrong_node {
                // One hop back to the caller, and one to the new address.
                OnWrongNode::Redirect => 2,
                _ => 1,
            };
        }
        if self.settings.on_wrong_node == OnWrongNode::Redirect {
            self.tables[caller].owners[usize::from(shard)] = at;
        }
        n_hops
    }

    /// Returns the time up to which a caller's table reflects the moves.
    fn current_as_of_ms(&self, caller: usize) -> u32 {
        let RoutingTable { phase_ms, .. } = self.tables[caller];
        match u32::from(self.settings.refresh_s) * 1_000 {
            0 => self.now_ms.saturating_sub(NOTIFICATION_MS),
            _ if self.now_ms < phase_ms => 0,
            period => self.now_ms - (self.now_ms - phase_ms) % period,
        }
    }

    fn refresh(&mut self, caller: usize, until_ms: u32) {
        let table = &mut self.tables[caller];
        while let Some(moved) = self.moves.get(table.n_applied).filter(|moved| moved.at_ms <= until_ms) {
            table.owners[usize::from(moved.shard)] = moved.to;
            table.n_applied += 1;
        }
    }

    fn n_table_reads(&self) -> u32 {
        let regular: u32 = match u32::from(self.settings.refresh_s) * 1_000 {
            0 => self.moves.len() as u32 * self.tables.len() as u32,
            period => self.tables.iter().map(|table| (DURATION_S * 1_000 - table.phase_ms).div_ceil(period)).sum(),
        };
        regular + self.n_reads_after_errors
    }
}

#[cfg(test)]
mod tests;
