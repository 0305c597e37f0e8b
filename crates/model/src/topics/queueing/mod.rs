//! Queueing and load-balancing simulation: Poisson arrivals, FIFO queues, and a policy that picks the queue.
//!
//! There are no retries or timeouts, so no arrival depends on a response and no event queue is needed. Each request
//! joins a queue, starts when the first of that queue's servers is free, and finishes after its service time. The
//! simulation only has to track when servers become free, which makes a million requests cheap.
//!
//! ```text
//! arrivals ──policy──▶ queue 0 ──▶ its servers
//!                  └─▶ queue 1 ──▶ its servers …
//! ```
//!
//! A shared queue is one queue with ten servers; separate queues are ten queues with one each. Times are whole
//! microseconds, and arrivals are accumulated in nanoseconds. Arrivals, service times and choices have separate RNG
//! streams, so policies are compared on the same requests.
//!
//! The first tenth of the requests is a warm-up and is not counted. The confidence interval of the mean comes from ten
//! consecutive batches, because neighbouring requests have correlated waits; tests check that it covers the exact value
//! for about 95 of 100 seeds. The closed forms are in [`crate::topics::queueing::formulas`]. [`schedule`] serves a few given
//! requests instead. [`Health`] adds crashes and health checks.
//!
//! Not modelled: retries, timeouts, priorities, bounded queues, and requests that visit several services.

mod decision;
pub mod formulas;
mod health;
mod histogram;
pub mod rate_limit;
pub mod schedule;
mod simulation;
mod workload;

use rand_xoshiro::rand_core::Rng;

use crate::units::prng::{SimRng, base32_id, stream};
use crate::units::tick::Tick;

pub use decision::Decision;
pub use health::Health;
pub use histogram::Histogram;
pub use simulation::Simulation;
pub use workload::{ArrivalRate, Workload};

/// Maximum number of queues, and of servers per queue.
pub const SERVERS_MAX: u16 = 100;
/// Number of batches for the batch-means confidence interval.
pub const N_BATCHES: usize = 10;
/// Number of samples of the number of requests in the system.
pub(crate) const N_SAMPLES: usize = 240;
/// Number of clients, all with the same request rate.
pub const N_CLIENTS: u64 = 100;
/// Length of the window in which every request is recorded for drawing, in mean service times.
pub const WINDOW_SERVICES: u64 = 100;

/// Distribution of service times.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ServiceTimeDist {
    Deterministic,
    /// The squared coefficient of variation is 1.
    Exponential,
    /// Hyperexponential with balanced means: the squared coefficient of variation is 4.
    Hyperexponential,
}

/// Load-balancing policy that picks the queue for each request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BalancingPolicy {
    RoundRobin,
    /// Weighted round robin, in which the slow server gets fewer requests.
    Weighted,
    /// Uniformly random.
    Random,
    /// Power of two choices: the shorter of two random queues.
    TwoChoices,
    /// The queue with the fewest requests.
    LeastConnections,
    /// The lowest product of recent response time and number of requests, counting the new one.
    LeastResponseTime,
    /// Sticky sessions: each client always uses the same queue, as if chosen by a hash.
    Sticky,
}

/// All inputs of a queueing run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Setup {
    /// 1 to [`SERVERS_MAX`].
    pub n_queues: u16,
    /// Servers per queue, 1 to [`SERVERS_MAX`].
    pub n_servers: u16,
    /// Load-balancing policy.
    pub policy: BalancingPolicy,
    /// Utilisation, in percent of the servers' total capacity; at least 1.
    pub utilisation_percent: u16,
    /// Distribution of service times.
    pub service_time_distribution: ServiceTimeDist,
    /// Mean service time on a normal server.
    pub service: Tick,
    /// Slowdown factor of the first server; 1 if all are equal.
    pub slowness: u16,
    /// Whether the first queue's servers fail fast, returning errors almost immediately.
    pub is_failing: bool,
    /// Maximum age of the balancer's load information; zero if it is always current.
    pub staleness: Tick,
    /// At least 100. The first tenth is a warm-up and is not counted.
    pub n_requests: u32,
    pub seed: u64,
}

/// The timeline of one request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Request {
    /// Completion time.
    pub done: Tick,
    pub arrived: Tick,
    /// Start of service.
    pub began: Tick,
    pub queue: u16,
    /// Index of the server within its queue.
    pub server: u16,
}

impl Request {
    /// Returns the time that it spent in the queue.
    pub fn wait(&self) -> Tick {
        self.began - self.arrived
    }
}

/// A batch of consecutive requests: their number and total response time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Batch {
    pub n: u32,
    pub total: Tick,
}

/// Result of a queueing run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct QueueOutcome {
    /// Response times of the counted requests, excluding errors.
    pub times: Histogram,
    /// The same requests, batched in order of arrival.
    pub batches: Vec<Batch>,
    /// Number of those requests that had to wait.
    pub n_waited: u32,
    /// Number of requests sent to each queue, including errors.
    pub served: Vec<u32>,
    /// Sum over the counted requests of the number already in the system on arrival.
    pub n_found: u64,
    /// Samples over the whole run: the time, and the number of requests in the system.
    pub samples: Vec<(Tick, u32)>,
    /// End of the warm-up, and start of `window`.
    pub counted_from: Tick,
    /// Requests in progress at `counted_from` or arriving within [`WINDOW_SERVICES`] of it, in order of arrival.
    pub window: Vec<Request>,
    /// A hash of all requests.
    pub fingerprint: u64,
}

impl Setup {
    /// One server at 80 % utilisation, with exponential service times of 100 ms.
    pub const DEFAULT: Setup = Setup {
        n_queues: 1,
        n_servers: 1,
        policy: BalancingPolicy::Random,
        utilisation_percent: 80,
        service_time_distribution: ServiceTimeDist::Exponential,
        service: Tick::from_millis(100),
        slowness: 1,
        is_failing: false,
        staleness: Tick::ZERO,
        n_requests: 100_000,
        seed: 1,
    };

    /// Returns the total capacity in units of the slow first server; each other server counts `slowness`.
    fn capacity(&self) -> u64 {
        let n = u64::from(self.n_queues) * u64::from(self.n_servers);
        (n - 1) * u64::from(self.slowness) + 1
    }

    /// Returns the mean inter-arrival time, in nanoseconds.
    pub fn gap_ns(&self) -> u64 {
        let work = self.service.0 * 1_000 * 100 * u64::from(self.slowness);
        (work / (u64::from(self.utilisation_percent.max(1)) * self.capacity())).max(1)
    }

    /// Returns the length of the outcome's `window`.
    pub fn window_length(&self) -> Tick {
        Tick(self.service.0 * WINDOW_SERVICES)
    }

    /// Returns whether every queue is stable: its load is below its servers' capacity.
    pub fn is_stable(&self) -> bool {
        Workload::from(*self).is_stable()
    }

    /// Like [`Setup::is_stable`], for a load of `load / unit` in the units of [`Setup::capacity`], shared by `queues`.
    fn is_stable_under(&self, [load, unit]: [u64; 2], queues: &[u16]) -> bool {
        let slowness = u64::from(self.slowness);
        let n = queues.len() as u64;
        // Whether a queue can serve the fraction `numerator / denominator` of the load.
        let is_enough = |queue: u16, numerator: u64, denominator: u64| {
            load * numerator < unit * self.queue_capacity(queue) * denominator
        };

        match (self.policy, queues) {
            (BalancingPolicy::RoundRobin | BalancingPolicy::Random, _) => {
                queues.iter().all(|queue| is_enough(*queue, 1, n))
            }
            // The weights assume that all of the first queue's servers are slow, so the last queue fills up first.
            (BalancingPolicy::Weighted, [0, .., last]) => is_enough(*last, slowness, (n - 1) * slowness + 1),
            // These policies send less to a slower queue, so only the total matters.
            (
                BalancingPolicy::Weighted
                | BalancingPolicy::TwoChoices
                | BalancingPolicy::LeastConnections
                | BalancingPolicy::LeastResponseTime,
                _,
            ) => load < unit * queues.iter().map(|queue| self.queue_capacity(*queue)).sum::<u64>(),
            (BalancingPolicy::Sticky, _) => {
                let homes = self.queues_of_clients();
                queues.iter().all(|queue| is_enough(*queue, n_clients_of(*queue, &homes, queues), N_CLIENTS))
            }
        }
    }

    /// Returns a queue's capacity, in which the slow server counts as 1. That is the first server of the first queue.
    fn queue_capacity(&self, queue: u16) -> u64 {
        let slowness = u64::from(self.slowness);
        let full = u64::from(self.n_servers) * slowness;
        if queue == 0 { full - slowness + 1 } else { full }
    }

    /// Returns each client's queue under sticky sessions.
    fn queues_of_clients(&self) -> Vec<u16> {
        let mut rng = stream(self.seed, "queueing", "clients");
        (0..N_CLIENTS).map(|_| random_below(self.n_queues, &mut rng)).collect()
    }
}

impl QueueOutcome {
    /// Returns the number of counted requests.
    pub fn n_counted(&self) -> u32 {
        self.batches.iter().map(|batch| batch.n).sum()
    }

    /// Returns the fingerprint as a short base-32 id.
    pub fn fingerprint_text(&self) -> String {
        base32_id(self.fingerprint)
    }
}

/// Returns a client's queue under sticky sessions: its `home`, or a fixed substitute while that is not in service.
fn sticky_queue(client: u16, home: u16, in_service: &[u16]) -> u16 {
    if in_service.contains(&home) { home } else { in_service[usize::from(client) % in_service.len()] }
}

/// Returns a uniformly random number below `n`, with a bias of at most 2⁻⁴⁸.
fn random_below(n: u16, rng: &mut SimRng) -> u16 {
    (((rng.next_u64() >> 16) * u64::from(n)) >> 48) as u16
}

/// Runs the whole simulation at once.
pub fn run(setup: &Setup) -> QueueOutcome {
    crate::job::run(Simulation::new(setup))
}

/// Counts the clients that use `queue`, given each client's home queue.
fn n_clients_of(queue: u16, homes: &[u16], in_service: &[u16]) -> u64 {
    let used = (0..).zip(homes).map(|(client, home)| sticky_queue(client, *home, in_service));
    used.filter(|other| *other == queue).count() as u64
}

#[cfg(test)]
mod tests;
