//! Requests that wait for servers: random arrivals, one queue or several, and a rule for who gets the next request.
//!
//! Nothing here depends on an answer: requests are never sent again, and nobody gives up. So a run needs no queue of
//! events. Each request goes to a queue, begins when the first of its servers is free, and is done after its work. All
//! that has to be known is when the servers are free, which is why a million requests take a fraction of a second.
//!
//! ```text
//! arrivals ──rule──▶ queue 0 ──▶ its servers
//!                └─▶ queue 1 ──▶ its servers …
//! ```
//!
//! One queue for ten servers is a single queue with ten servers; a queue for each is ten queues with one. Times are
//! whole microseconds, arrivals are counted in nanoseconds, and three streams of luck (arrivals, work, choices) see to
//! it that two rules are compared on the same requests. Closed forms stand in [`crate::maths::queueing`].
//!
//! Left out: retries, time-outs, priorities, queues with a limit, and requests that visit several services.

mod histogram;
pub mod rate_limit;
mod simulation;

use rand_xoshiro::rand_core::Rng;

use crate::prng::{Stream, short_name, stream};
use crate::tick::Tick;

pub use crate::deprecated::in_queueing::*;
pub use histogram::Times;
pub use simulation::Simulation;

/// The most queues, and the most servers of a queue.
pub const SERVERS_MAX: u16 = 100;
/// The batches into which a run is divided to see how much its mean varies.
pub const N_BATCHES: usize = 10;
/// How many moments of the whole run are kept.
pub const N_MOMENTS: usize = 240;
/// How many clients there are, all alike.
pub const N_CLIENTS: u64 = 100;
/// For how many mean services every request is kept, to be drawn.
pub const WINDOW_SERVICES: u64 = 100;

/// How much the work of requests varies around its mean.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Work {
    /// All need the same.
    Even,
    /// Exponential: the squared coefficient of variation is 1.
    Random,
    /// A few need very much (hyperexponential with balanced means): it is 4.
    Uneven,
}

/// Which queue gets the next request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Rule {
    /// One after the other.
    Turns,
    /// The same, but the turn of a slower server comes more rarely.
    Weighted,
    /// Any, by chance.
    Random,
    /// The one with fewer requests of two that are drawn by chance.
    TwoChoices,
    /// The one with the fewest requests.
    Fewest,
    /// The one with the least response time: what its last answers took, once for each request that is there and once
    /// for the new one.
    Quickest,
    /// Each client keeps its queue, as the hash of its name says.
    Client,
}

/// All that a run depends on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Setup {
    /// 1 to [`SERVERS_MAX`].
    pub n_queues: u16,
    /// Servers that take from each queue, 1 to [`SERVERS_MAX`].
    pub n_servers: u16,
    pub rule: Rule,
    /// The load in per cent of what all servers can do together, at least 1.
    pub busy_percent: u16,
    pub work: Work,
    /// What a request needs on average, from a server that is not slow.
    pub service: Tick,
    /// How many times as long the first server needs; 1 if all are alike.
    pub slowness: u16,
    /// Whether the first queue's servers answer at once, and with an error.
    pub is_failing: bool,
    /// How old the numbers may get by which a queue is chosen; zero if they are always fresh.
    pub news: Tick,
    /// At least 100. The first tenth fills the queues and is not counted.
    pub n_requests: u32,
    pub seed: u64,
}

/// A setup whose requests may come at a rate of their own.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Paced {
    pub setup: Setup,
    /// So many requests a second, at least 1; none for as many as keep the servers busy as the setup says.
    pub per_s: Option<u32>,
}

/// A request's way through the service.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Request {
    /// When it is answered.
    pub done: Tick,
    pub arrived: Tick,
    /// When a server began with it.
    pub began: Tick,
    pub queue: u16,
    /// Which of the queue's servers.
    pub server: u16,
}

/// Some requests in a row: how many, and the sum of their response times.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Batch {
    pub n: u32,
    pub total: Tick,
}

/// How a run went.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct QueueOutcome {
    /// The response times of all that were counted, without errors.
    pub times: Times,
    /// The same requests in the order of their arrival.
    pub batches: Vec<Batch>,
    /// How many of them had to wait.
    pub n_waited: u32,
    /// How many requests each queue got, errors included.
    pub served: Vec<u32>,
    /// How many others were there when each of them came, in all.
    pub n_found: u64,
    /// Moments of the whole run: when, and how many requests were there.
    pub moments: Vec<(Tick, u32)>,
    /// When counting began. The requests from here on are kept for a while, with those that were still there.
    pub counted_from: Tick,
    /// By arrival, for [`WINDOW_SERVICES`].
    pub window: Vec<Request>,
    /// A fingerprint of all requests.
    pub fingerprint: u64,
}

impl Setup {
    /// One server that is busy 80 % of the time with random work of 100 ms.
    pub const DEFAULT: Setup = Setup {
        n_queues: 1,
        n_servers: 1,
        rule: Rule::Random,
        busy_percent: 80,
        work: Work::Random,
        service: Tick(100_000),
        slowness: 1,
        is_failing: false,
        news: Tick::ZERO,
        n_requests: 100_000,
        seed: 1,
    };

    /// How many mean services the servers together do in one, in parts of `slowness`: all but the first do `slowness`.
    fn power(&self) -> u64 {
        let n = u64::from(self.n_queues) * u64::from(self.n_servers);
        (n - 1) * u64::from(self.slowness) + 1
    }

    /// The mean time between two arrivals, in nanoseconds.
    pub fn gap_ns(&self) -> u64 {
        let work = self.service.0 * 1_000 * 100 * u64::from(self.slowness);
        (work / (u64::from(self.busy_percent.max(1)) * self.power())).max(1)
    }

    /// Whether each queue gets less than its servers can do, so that none grows without end.
    pub fn settles(&self) -> bool {
        Paced::from(*self).settles()
    }

    /// The same for requests that need `load` / `unit` of what [`Setup::power`] counts.
    fn settles_under(&self, [load, unit]: [u64; 2]) -> bool {
        let (all, slowness) = (self.power(), u64::from(self.slowness));
        let others = u64::from(self.n_servers) * slowness;
        let power = |queue: usize| if queue == 0 { others - slowness + 1 } else { others };
        let n = usize::from(self.n_queues);
        // Which part of the load a queue gets, of how many.
        let is_enough = |queue: usize, part: u64, of: u64| load * part < unit * power(queue) * of;
        match self.rule {
            Rule::Turns | Rule::Random => is_enough(0, 1, n as u64),
            // These give a queue that is behind less.
            Rule::Weighted | Rule::TwoChoices | Rule::Fewest | Rule::Quickest => load < unit * all,
            Rule::Client => {
                let queues = self.queues_of_clients();
                let n_clients = |queue: usize| queues.iter().filter(|it| usize::from(**it) == queue).count() as u64;
                (0..n).all(|queue| is_enough(queue, n_clients(queue), N_CLIENTS))
            }
        }
    }

    /// The queue of each client, if it keeps it.
    fn queues_of_clients(&self) -> Vec<u16> {
        let mut luck = stream(self.seed, "queueing", "clients");
        (0..N_CLIENTS).map(|_| any_below(self.n_queues, &mut luck)).collect()
    }
}

impl From<Setup> for Paced {
    fn from(setup: Setup) -> Paced {
        Paced { setup, per_s: None }
    }
}

impl Paced {
    /// The mean time between two arrivals, in nanoseconds.
    pub fn gap_ns(&self) -> u64 {
        self.per_s.map_or_else(|| self.setup.gap_ns(), |per_s| 1_000_000_000 / u64::from(per_s.max(1)))
    }

    /// What the requests need, as a number and its unit, where the servers together do [`Setup::power`].
    fn load(&self) -> [u64; 2] {
        let Setup { busy_percent, service, slowness, .. } = self.setup;
        match self.per_s {
            None => [u64::from(busy_percent) * self.setup.power(), 100],
            Some(per_s) => [u64::from(per_s) * service.0 * u64::from(slowness), Tick::SECOND.0],
        }
    }

    /// How much of all servers the requests need, in thousandths; more than 1,000 if they cannot keep up.
    pub fn busy_permille(&self) -> u64 {
        let [load, unit] = self.load();
        load * 1_000 / (unit * self.setup.power())
    }

    /// Whether each queue gets less than its servers can do, so that none grows without end.
    pub fn settles(&self) -> bool {
        self.setup.settles_under(self.load())
    }
}

impl QueueOutcome {
    /// How many requests were counted.
    pub fn n_counted(&self) -> u32 {
        self.batches.iter().map(|batch| batch.n).sum()
    }

    /// The fingerprint, for people.
    pub fn fingerprint_text(&self) -> String {
        short_name(self.fingerprint)
    }
}

/// Any number below another, all with the same chance but for 2⁻⁴⁸.
fn any_below(n: u16, stream: &mut Stream) -> u16 {
    (((stream.next_u64() >> 16) * u64::from(n)) >> 48) as u16
}

/// All of a run at once.
pub fn run(setup: &Setup) -> QueueOutcome {
    crate::job::run(Simulation::new(setup))
}

/// The earlier name of [`QueueOutcome`].
#[deprecated(note = "now `QueueOutcome`")]
pub type Outcome = QueueOutcome;

#[cfg(test)]
mod tests;
