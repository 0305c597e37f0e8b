//! How long requests take that wait for servers, in closed form, beside the mean of a simulation with its interval.
//!
//! With load a = λS (in servers that it keeps busy) and c servers of a common queue:
//!
//! - M/M/c, random arrivals and exponential work (Erlang 1917): the chance to wait is Erlang's C, the mean response is
//!   S·(1 + C/(c − a)), and P(T > t) = e^(−t/S) + C·(e^(−t/S) − e^(−(c − a)t/S))/(c − a − 1).
//! - M/G/1, a single server and any work (Pollaczek 1930, Khinchine 1932): the mean response is
//!   S·(1 + ρ(1 + c²)/(2(1 − ρ))), c² being the squared coefficient of variation of the work.
//! - Requests that go to n queues by turns reach each of them as every nth arrival. With exponential work that is
//!   GI/M/1 (Kendall 1953): a request waits with the chance σ that solves σ = (λ/(λ + (1 − σ)/S))ⁿ, and its response is
//!   exponential with the mean S/(1 − σ).
//!
//! Little's law (1961) ties them to the number of requests present: λ times the mean response.
//!
//! Left out: what has no exact formula. Approximations are good, and would be taken for the truth here.

use std::fmt;

use super::confidence::Mean;
use super::service_time::variation;
use crate::queueing::{Paced, QueueOutcome, Rule, Setup, Work};
use crate::tick::Tick;

/// The mean response in services where each request looks at `choices` of very many queues and takes the shortest, and
/// their servers are busy a share of the time below 1: Σ ρ^((dⁱ − d)/(d − 1)) over i = 1, 2 … (Mitzenmacher 1996). With
/// a single choice it is 1/(1 − ρ).
pub fn choices_response(busy: f64, choices: u32) -> f64 {
    if choices < 2 {
        return 1.0 / (1.0 - busy);
    }
    // The next exponent is d times the last one, and d.
    let (d, mut exponent, mut sum) = (f64::from(choices), 0.0, 0.0);
    loop {
        let term = libm::exp(exponent * libm::log(busy));
        sum += term;
        if term < 1e-12 {
            return sum;
        }
        exponent = exponent * d + d;
    }
}

/// What formulae say of a setup.
#[derive(Clone, Debug, PartialEq)]
pub struct Closed {
    /// The queues by kind: which share of the requests goes there, and how long they take.
    parts: Vec<(f64, Queue)>,
    /// Requests a microsecond.
    rate: f64,
}

/// A queue with its servers; times in microseconds.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Queue {
    /// M/M/c: the mean work, the chance to wait, and how many servers are free on average.
    Erlang { service: f64, waits: f64, free: f64 },
    /// GI/M/1: exponential responses.
    Exponential { mean: f64, waits: f64 },
    /// M/G/1, whose mean alone is simple.
    AnyWork { mean: f64, waits: f64 },
}

/// Why there is no formula.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unknown {
    /// A queue gets more than its servers can do.
    Grows,
    /// Servers that differ share a queue.
    UnlikeServers,
    /// Work that is not exponential, and several servers on a queue.
    SeveralServers,
    /// Work that is not exponential, and arrivals at a queue that are not random.
    ByTurns,
    /// The queue depends on what is there.
    Informed,
}

/// Erlang's C: the chance to wait for one of `servers` that a load of `load` keeps busy, which is below their number.
pub fn erlang_c(servers: u16, load: f64) -> f64 {
    let blocked = (1..=servers).fold(1.0, |blocked, n| load * blocked / (f64::from(n) + load * blocked));
    let busy = load / f64::from(servers);
    blocked / (1.0 - busy * (1.0 - blocked))
}

/// What the formulae say.
///
/// # Errors
/// Why they say nothing.
pub fn closed(setup: &Setup) -> Result<Closed, Unknown> {
    closed_paced(&Paced::from(*setup))
}

/// The same for requests that may come at a rate of their own.
///
/// # Errors
/// Why the formulae say nothing.
pub fn closed_paced(paced: &Paced) -> Result<Closed, Unknown> {
    let setup = &paced.setup;
    if !paced.settles() {
        return Err(Unknown::Grows);
    }
    if !matches!(setup.rule, Rule::Turns | Rule::Random) && setup.n_queues > 1 || setup.is_failing {
        return Err(Unknown::Informed);
    }
    let rate = 1_000.0 / paced.gap_ns() as f64;
    let n = f64::from(setup.n_queues);
    let queue = |slowness: u16| queue(setup, rate, setup.service.0 as f64 * f64::from(slowness));
    if setup.slowness == 1 {
        return Ok(Closed { parts: vec![(1.0, queue(1)?)], rate });
    }
    match (setup.n_servers, setup.n_queues) {
        (1, 1) => Ok(Closed { parts: vec![(1.0, queue(setup.slowness)?)], rate }),
        (1, _) => Ok(Closed { parts: vec![(1.0 / n, queue(setup.slowness)?), (1.0 - 1.0 / n, queue(1)?)], rate }),
        _ => Err(Unknown::UnlikeServers),
    }
}

/// The same for random arrivals, random work and a common queue: `load` requests a second, each of which needs
/// `service` on average. The servers must keep up.
pub fn response(servers: u16, load: f64, service: Tick) -> Closed {
    let (rate, service) = (load / Tick::SECOND.0 as f64, service.0 as f64);
    let (waits, free) = (erlang_c(servers, rate * service), f64::from(servers) - rate * service);
    Closed { parts: vec![(1.0, Queue::Erlang { service, waits, free })], rate }
}

/// A queue that gets its share of all requests, where a request needs `service`.
fn queue(setup: &Setup, rate: f64, service: f64) -> Result<Queue, Unknown> {
    let load = rate / f64::from(setup.n_queues) * service;
    let is_by_turns = setup.n_queues > 1 && setup.rule == Rule::Turns;
    match (setup.n_servers, setup.work) {
        (1, Work::Random) if is_by_turns => {
            let waits = waits_by_turns(f64::from(setup.n_queues), rate * service);
            Ok(Queue::Exponential { mean: service / (1.0 - waits), waits })
        }
        (_, Work::Random) if !is_by_turns => {
            let free = f64::from(setup.n_servers) - load;
            Ok(Queue::Erlang { service, waits: erlang_c(setup.n_servers, load), free })
        }
        (1, work) if !is_by_turns => {
            let mean = service * (1.0 + load * (1.0 + variation(work)) / (2.0 * (1.0 - load)));
            Ok(Queue::AnyWork { mean, waits: load })
        }
        (1, _) => Err(Unknown::ByTurns),
        _ => Err(Unknown::SeveralServers),
    }
}

/// The root below 1 of σ = (1 + (1 − σ)/a)⁻ⁿ, where all requests together are a load of a.
fn waits_by_turns(n: f64, load: f64) -> f64 {
    let (mut low, mut high) = (0.0, 1.0);
    for _ in 0..60 {
        let middle = (low + high) / 2.0;
        let next = libm::exp(-n * libm::log1p((1.0 - middle) / load));
        if next > middle { low = middle } else { high = middle }
    }
    low
}

impl Queue {
    fn mean(self) -> f64 {
        match self {
            Queue::Erlang { service, waits, free } => service * (1.0 + waits / free),
            Queue::Exponential { mean, .. } | Queue::AnyWork { mean, .. } => mean,
        }
    }

    fn waits(self) -> f64 {
        match self {
            Queue::Erlang { waits, .. } | Queue::Exponential { waits, .. } | Queue::AnyWork { waits, .. } => waits,
        }
    }

    /// The share of requests that take longer.
    fn slower(self, us: f64) -> Option<f64> {
        match self {
            Queue::Erlang { service, waits, free } => {
                let (t, more) = (us / service, free - 1.0);
                let alone = libm::exp(-t);
                // Near one the difference of the two exponentials is their slope.
                let queued = if more.abs() < 1e-6 { t * alone } else { (alone - libm::exp(-free * t)) / more };
                Some(alone + waits * queued)
            }
            Queue::Exponential { mean, .. } => Some(libm::exp(-us / mean)),
            Queue::AnyWork { .. } => None,
        }
    }
}

impl Closed {
    fn sum(&self, of: impl Fn(Queue) -> f64) -> f64 {
        self.parts.iter().map(|(share, queue)| share * of(*queue)).sum()
    }

    /// The mean response time in microseconds.
    pub fn mean_us(&self) -> f64 {
        self.sum(Queue::mean)
    }

    /// The share of requests that have to wait.
    pub fn waits(&self) -> f64 {
        self.sum(Queue::waits)
    }

    /// How many requests are there on average: Little's law.
    pub fn present(&self) -> f64 {
        self.rate * self.mean_us()
    }

    /// The share of requests that take longer; none where only the mean has a formula.
    pub fn slower(&self, time: Tick) -> Option<f64> {
        self.parts.iter().map(|(share, queue)| Some(share * queue.slower(time.0 as f64)?)).sum()
    }

    /// The time that so many of a million requests stay below; none where only the mean has a formula.
    pub fn quantile(&self, ppm: u32) -> Option<Tick> {
        let wanted = f64::from(1_000_000 - ppm.min(999_999)) / 1e6;
        let (mut low, mut high) = (0, 1);
        while self.slower(Tick(high))? > wanted {
            (low, high) = (high, high * 2);
        }
        while high - low > 1 {
            let middle = low + (high - low) / 2;
            if self.slower(Tick(middle))? > wanted { low = middle } else { high = middle }
        }
        Some(Tick(high))
    }
}

/// The mean response time of a run in microseconds, with the interval of its batches: requests behind each other wait
/// together, so each of them alone says less than an independent one.
pub fn mean_response(outcome: &QueueOutcome) -> Option<Mean> {
    let mean = |batch: &crate::queueing::Batch| batch.total.0 as f64 / f64::from(batch.n.max(1));
    Mean::of(outcome.batches.iter().map(mean))
}

/// The quantile of one call, in millionths, that half of the pages exceed which need `n` calls: 2^(−1/n).
pub fn median_of_slowest_ppm(n: u32) -> u32 {
    libm::round(libm::exp(-std::f64::consts::LN_2 / f64::from(n.max(1))) * 1e6) as u32
}

impl fmt::Display for Unknown {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Unknown::Grows => "a server gets more than it can do, so its queue grows without end",
            Unknown::UnlikeServers => "there is no exact formula for unlike servers with a common queue",
            Unknown::SeveralServers => "there is no exact formula for several servers, unless the work is random",
            Unknown::Informed => "there is no exact formula for this rule",
            Unknown::ByTurns => "there is no simple formula for queues by turns, unless the work is random",
        })
    }
}

#[cfg(test)]
mod tests;
