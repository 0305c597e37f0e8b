//! Cache cold start: a cache-aside cache is flushed, and the misses overload the database (thundering herd).
//!
//! Clients request random keys at a constant rate. On a miss they query the database, which serves one query at a time
//! in FIFO order. A query's completion time is therefore known on arrival, and no event queue is needed. Clients time
//! out after one second. Since the client fills the cache, only responses that arrive in time are cached.
//!
//! The request rate is derived from the warm cache's miss ratio, so that the database has the configured utilisation
//! before the flush. A better cache thus implies more clients, and a bigger surge once it is empty. [`run_at`] takes an
//! explicit rate instead.
//!
//! Not modelled: retries (a retry storm), writes, and key expiry.

use std::collections::VecDeque;

use super::workload::{Requests, Workload};
use super::{Cache, EvictionPolicy, cache};
use crate::job::Job;

/// Time at which the cache is flushed, in seconds.
pub const FLUSH_TIME_S: u32 = 30;
/// End of the run in seconds: four minutes after the flush.
pub const END_S: u32 = 270;
/// Client timeout, in microseconds.
pub const CLIENT_TIMEOUT_US: u64 = 1_000_000;
/// Queueing delay above which load shedding rejects a query, in microseconds.
const SHORT_QUEUE_US: u64 = 500_000;
/// Maximum simulated request rate, per second.
pub const RATE_MAX: u32 = 30_000;
/// Number of warm-up requests. The miss ratio of their second half determines the request rate.
const N_WARM_UP: u32 = 400_000;

/// Configuration of a cold-start run: workload, cache and database.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ColdStartConfig {
    pub workload: Workload,
    /// Eviction policy. Must not be Bélády's, which would need to know when responses arrive.
    pub policy: EvictionPolicy,
    /// Cache capacity, in keys.
    pub cache_capacity: u32,
    /// Database throughput in queries per second, at least 1.
    pub capacity: u32,
    /// Database utilisation while the cache is warm, in percent.
    pub utilisation_percent: u8,
    /// Mitigations that are enabled.
    pub mitigations: Mitigations,
}

/// Mitigations for a cold start.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Mitigations {
    /// Load shedding: the database immediately rejects a query that would wait more than half a second.
    pub has_load_shedding: bool,
    /// Request coalescing: while the first client waits for a key, later ones share its query.
    pub has_request_coalescing: bool,
    /// Whether responses are cached even after their client has timed out.
    pub keeps_late: bool,
}

/// Statistics for one second of the run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct SecondStats {
    /// Number of requests.
    pub requests: u32,
    /// Cache hits.
    pub hits: u32,
    /// Requests answered before the timeout, by the cache or the database.
    pub in_time: u32,
    /// Requests that the database rejected.
    pub refused: u32,
    /// Length of the database's queue at the start of the second.
    pub waiting: u32,
    /// Queued queries whose client has already timed out.
    pub stale: u32,
    /// Number of cached keys at the start of the second.
    pub cached: u32,
}

/// Result of a cold-start run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ColdStartOutcome {
    /// Requests per second.
    pub rate: u32,
    /// Hit ratio of the warm cache, in parts per million.
    pub warm_ppm: u32,
    pub seconds: Vec<SecondStats>,
}

/// Starts a run at the request rate that gives the configured database utilisation.
pub fn run(config: ColdStartConfig) -> ColdStartJob {
    run_at(config, None)
}

/// Starts a run at `rate` requests per second, capped at [`RATE_MAX`]. With `None`, behaves like [`run`].
pub fn run_at(config: ColdStartConfig, rate: Option<u32>) -> ColdStartJob {
    let n_keys = config.workload.n_keys.max(1);
    let mut cache = cache(config.policy, config.cache_capacity, n_keys, &[]);
    // Insert the most popular keys last, so that the cache starts nearly warm.
    (0..n_keys).rev().for_each(|key| cache.put(key));
    ColdStartJob {
        config,
        rate,
        requests: Requests::new(config.workload),
        cache,
        n_warmed: 0,
        n_missed: 0,
        n_requests: 0,
        database: Database::new(config.capacity, if config.mitigations.has_request_coalescing { n_keys } else { 0 }),
        outcome: ColdStartOutcome { rate: 0, warm_ppm: 0, seconds: Vec::new() },
    }
}

/// A cold-start run as a resumable job. One unit of work is one request.
pub struct ColdStartJob {
    config: ColdStartConfig,
    /// Explicit request rate per second, if any.
    rate: Option<u32>,
    requests: Requests,
    cache: Box<dyn Cache>,
    /// Warm-up requests so far, and the misses in the second half of the warm-up.
    n_warmed: u32,
    n_missed: u32,
    n_requests: u64,
    database: Database,
    outcome: ColdStartOutcome,
}

impl ColdStartJob {
    /// Issues one warm-up request, and sets the request rate after the last.
    fn warm_up(&mut self) {
        let key = self.requests.draw();
        if !self.cache.get(key) {
            self.cache.put(key);
            self.n_missed += u32::from(self.n_warmed >= N_WARM_UP / 2);
        }
        self.n_warmed += 1;
        if self.n_warmed == N_WARM_UP {
            let counted = u64::from(N_WARM_UP / 2);
            let missed = u64::from(self.n_missed.max(1));
            let rate =
                u64::from(self.config.capacity) * u64::from(self.config.utilisation_percent) * counted / (100 * missed);
            let rate = self.rate.map_or(rate, u64::from);
            self.outcome.rate = rate.clamp(1, RATE_MAX.into()) as u32;
            self.outcome.warm_ppm = 1_000_000 - (u64::from(self.n_missed) * 1_000_000 / counted) as u32;
        }
    }

    /// Issues one client request. Returns whether it was the last of the run.
    fn request(&mut self) -> bool {
        let rate = u64::from(self.outcome.rate);
        let now_us = self.n_requests * 1_000_000 / rate;
        let second = self.n_requests / rate;
        self.fill(now_us);
        if self.n_requests.is_multiple_of(rate) {
            self.begin_second(now_us, second as u32);
        }
        self.n_requests += 1;
        let key = self.requests.draw();
        let is_hit = self.cache.get(key);
        let answer = if is_hit { Some(now_us) } else { self.database.submit(key, now_us, self.config.mitigations) };
        if let Some(stats) = self.outcome.seconds.last_mut() {
            stats.requests += 1;
            stats.hits += u32::from(is_hit);
            stats.refused += u32::from(answer.is_none());
            stats.in_time += u32::from(answer.is_some_and(|at_us| at_us <= now_us + CLIENT_TIMEOUT_US));
        }
        self.n_requests == rate * u64::from(END_S)
    }

    /// Caches the responses that the database has completed by `now_us`.
    fn fill(&mut self, now_us: u64) {
        while let Some(query) = self.database.pop_completed(now_us) {
            if self.config.mitigations.keeps_late || query.done_us <= query.arrived_us + CLIENT_TIMEOUT_US {
                self.cache.put(query.key);
            }
        }
    }

    fn begin_second(&mut self, now_us: u64, second: u32) {
        if second == FLUSH_TIME_S {
            self.cache = cache(self.config.policy, self.config.cache_capacity, self.config.workload.n_keys.max(1), &[]);
        }
        let [waiting, stale] = self.database.backlog(now_us);
        self.outcome.seconds.push(SecondStats { waiting, stale, cached: self.cache.len(), ..SecondStats::default() });
    }
}

impl Job for ColdStartJob {
    type Output = ColdStartOutcome;

    fn advance(&mut self, units: u32) -> Option<ColdStartOutcome> {
        for _ in 0..units.max(1) {
            if self.n_warmed < N_WARM_UP {
                self.warm_up();
            } else if self.request() {
                return Some(self.outcome.clone());
            }
        }
        None
    }

    fn done_permille(&self) -> u16 {
        let all = u64::from(N_WARM_UP) + u64::from(self.outcome.rate) * u64::from(END_S);
        ((u64::from(self.n_warmed) + self.n_requests) * 1_000 / all) as u16
    }
}

/// A pending database query.
struct Query {
    key: u32,
    done_us: u64,
    arrived_us: u64,
}

/// A single FIFO server with a constant service time.
pub(super) struct Database {
    service_us: u64,
    /// Time at which the queue will be empty.
    free_us: u64,
    queue: VecDeque<Query>,
    /// Number of completed queries.
    n_answered: u64,
    /// With request coalescing, the sequence number (from 1) of the latest query for each key.
    latest_query: Vec<u64>,
}

impl Database {
    pub(super) fn new(capacity: u32, n_coalesced_keys: u32) -> Database {
        Database {
            service_us: (1_000_000 / u64::from(capacity.max(1))).max(1),
            free_us: 0,
            queue: VecDeque::new(),
            n_answered: 0,
            latest_query: vec![0; n_coalesced_keys as usize],
        }
    }

    /// Submits a query. Returns its completion time, or `None` if it is rejected.
    pub(super) fn submit(&mut self, key: u32, now_us: u64, mitigations: Mitigations) -> Option<u64> {
        let number = self.latest_query.get(key as usize).copied().unwrap_or_default();
        if let Some(at) = number.checked_sub(self.n_answered + 1) {
            let query = &self.queue[at as usize];
            if now_us <= query.arrived_us + CLIENT_TIMEOUT_US {
                return Some(query.done_us);
            }
        }
        let begun_us = self.free_us.max(now_us);
        if mitigations.has_load_shedding && begun_us > now_us + SHORT_QUEUE_US {
            return None;
        }
        self.free_us = begun_us + self.service_us;
        self.queue.push_back(Query { key, done_us: self.free_us, arrived_us: now_us });
        if let Some(number) = self.latest_query.get_mut(key as usize) {
            *number = self.n_answered + self.queue.len() as u64;
        }
        Some(self.free_us)
    }

    /// Removes and returns the oldest query if it has completed.
    fn pop_completed(&mut self, now_us: u64) -> Option<Query> {
        let is_done = self.queue.front().is_some_and(|query| query.done_us <= now_us);
        self.n_answered += u64::from(is_done);
        if is_done { self.queue.pop_front() } else { None }
    }

    /// Returns the queue length, and the number of queued queries whose client has timed out.
    pub(super) fn backlog(&self, now_us: u64) -> [u32; 2] {
        let n_stale = self.queue.partition_point(|query| query.arrived_us + CLIENT_TIMEOUT_US < now_us);
        [self.queue.len(), n_stale].map(|n| n as u32)
    }
}
