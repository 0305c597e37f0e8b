//! Closed-form response times from queueing theory, and the confidence interval of a simulated mean.
//!
//! With offered load a = λS (in Erlangs) and c servers that share a queue:
//!
//! - M/M/c, Poisson arrivals and exponential service (Erlang 1917): the probability of waiting is Erlang's C, the mean
//!   response time is S·(1 + C/(c − a)), and P(T > t) = e^(−t/S) + C·(e^(−t/S) − e^(−(c − a)t/S))/(c − a − 1).
//! - M/G/1, one server and any service distribution (Pollaczek 1930, Khinchine 1932): the mean response time is
//!   S·(1 + ρ(1 + c²)/(2(1 − ρ))), where c² is the squared coefficient of variation of the service time.
//! - Round robin over n queues gives each queue every nth arrival. With exponential service this is GI/M/1 (Kendall
//!   1953): a request waits with the probability σ that solves σ = (λ/(λ + (1 − σ)/S))ⁿ, and its response time is
//!   exponential with mean S/(1 − σ).
//!
//! By Little's law (1961), the mean number of requests in the system is λ times the mean response time.
//!
//! Where there is no exact formula, [`NoClosedForm`] says why. Approximations are deliberately not used, since students
//! would take them for exact.

use std::fmt;

use crate::statistics::confidence::Mean;
use crate::statistics::service_time::variation;
use crate::topics::queueing::{BalancingPolicy, QueueOutcome, ServiceTimeDist, Setup, Workload};
use crate::units::tick::Tick;

/// Returns the mean response time, in service times, for the power of d choices: each request joins the shortest of
/// `choices` out of very many queues, at a utilisation `busy` below 1. It is Σ ρ^((dⁱ − d)/(d − 1)) over i = 1, 2 …
/// (Mitzenmacher 1996), or 1/(1 − ρ) for a single choice.
pub fn choices_response(busy: f64, choices: u32) -> f64 {
    if choices < 2 {
        return 1.0 / (1.0 - busy);
    }
    // Each exponent is d times the previous one, plus d.
    let d = f64::from(choices);
    let mut exponent = 0.0;
    let mut sum = 0.0;
    loop {
        let term = libm::exp(exponent * libm::log(busy));
        sum += term;
        if term < 1e-12 {
            return sum;
        }
        exponent = exponent * d + d;
    }
}

/// Closed-form response time distribution of a setup.
#[derive(Clone, Debug, PartialEq)]
pub struct ClosedForm {
    /// Each kind of queue, with the share of requests that it receives.
    queues: Vec<(f64, Queue)>,
    /// Arrival rate per microsecond.
    rate: f64,
}

/// A queue with its servers; times in microseconds.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Queue {
    /// M/M/c: mean service time, probability of waiting, and mean number of idle servers.
    Erlang { service: f64, waits: f64, free: f64 },
    /// GI/M/1, whose response time is exponential.
    Exponential { mean: f64, waits: f64 },
    /// M/G/1, for which only the mean has a simple formula.
    General { mean: f64, waits: f64 },
}

/// Reason why a setup has no closed form.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NoClosedForm {
    /// A queue is unstable: its load exceeds its servers' capacity.
    Unstable,
    /// Servers of different speeds share a queue.
    HeterogeneousServers,
    /// M/G/c: several servers per queue, with non-exponential service times.
    SeveralServers,
    /// GI/G/1: round-robin arrivals, with non-exponential service times.
    RoundRobin,
    /// Routing depends on the state of the queues.
    LoadAware,
}

/// Erlang's C formula: the probability of waiting for one of `servers` at an offered `load`, which must be below their
/// number.
pub fn erlang_c(servers: u16, load: f64) -> f64 {
    let blocked = (1..=servers).fold(1.0, |blocked, n| load * blocked / (f64::from(n) + load * blocked));
    let utilisation = load / f64::from(servers);
    blocked / (1.0 - utilisation * (1.0 - blocked))
}

/// Computes the closed form for a setup.
///
/// # Errors
/// Returns the reason if there is no exact formula.
pub fn closed_form(setup: &Setup) -> Result<ClosedForm, NoClosedForm> {
    closed_form_under(&Workload::from(*setup))
}

/// Like [`closed_form`], for a setup that may have an explicit arrival rate.
///
/// # Errors
/// Returns the reason if there is no exact formula.
pub fn closed_form_under(workload: &Workload) -> Result<ClosedForm, NoClosedForm> {
    let setup = &workload.setup;
    if !workload.is_stable() {
        return Err(NoClosedForm::Unstable);
    }
    if !matches!(setup.policy, BalancingPolicy::RoundRobin | BalancingPolicy::Random) && setup.n_queues > 1
        || setup.is_failing
    {
        return Err(NoClosedForm::LoadAware);
    }
    let rate = 1_000.0 / workload.gap_ns() as f64;
    let n = f64::from(setup.n_queues);
    let queue = |slowness: u16| queue(setup, rate, setup.service.0 as f64 * f64::from(slowness));
    if setup.slowness == 1 {
        return Ok(ClosedForm { queues: vec![(1.0, queue(1)?)], rate });
    }
    match (setup.n_servers, setup.n_queues) {
        (1, 1) => Ok(ClosedForm { queues: vec![(1.0, queue(setup.slowness)?)], rate }),
        (1, _) => Ok(ClosedForm { queues: vec![(1.0 / n, queue(setup.slowness)?), (1.0 - 1.0 / n, queue(1)?)], rate }),
        _ => Err(NoClosedForm::HeterogeneousServers),
    }
}

/// Computes the M/M/c closed form for `load` requests a second with mean service time `service`. The queue must be
/// stable.
pub fn response(servers: u16, load: f64, service: Tick) -> ClosedForm {
    let rate = load / Tick::SECOND.0 as f64;
    let service = service.0 as f64;
    let waits = erlang_c(servers, rate * service);
    let free = f64::from(servers) - rate * service;
    ClosedForm { queues: vec![(1.0, Queue::Erlang { service, waits, free })], rate }
}

/// Models one of the setup's queues, given the total arrival rate and its mean service time.
fn queue(setup: &Setup, rate: f64, service: f64) -> Result<Queue, NoClosedForm> {
    let load = rate / f64::from(setup.n_queues) * service;
    let is_round_robin = setup.n_queues > 1 && setup.policy == BalancingPolicy::RoundRobin;
    match (setup.n_servers, setup.service_time_distribution) {
        (1, ServiceTimeDist::Exponential) if is_round_robin => {
            let waits = round_robin_wait_probability(f64::from(setup.n_queues), rate * service);
            Ok(Queue::Exponential { mean: service / (1.0 - waits), waits })
        }
        (_, ServiceTimeDist::Exponential) if !is_round_robin => {
            let free = f64::from(setup.n_servers) - load;
            Ok(Queue::Erlang { service, waits: erlang_c(setup.n_servers, load), free })
        }
        (1, work) if !is_round_robin => {
            let mean = service * (1.0 + load * (1.0 + variation(work)) / (2.0 * (1.0 - load)));
            Ok(Queue::General { mean, waits: load })
        }
        (1, _) => Err(NoClosedForm::RoundRobin),
        _ => Err(NoClosedForm::SeveralServers),
    }
}

/// Solves σ = (1 + (1 − σ)/a)⁻ⁿ for the root below 1 by bisection, where a is the total offered load.
pub(crate) fn round_robin_wait_probability(n: f64, load: f64) -> f64 {
    let mut low = 0.0;
    let mut high = 1.0;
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
            Queue::Exponential { mean, .. } | Queue::General { mean, .. } => mean,
        }
    }

    fn wait_probability(self) -> f64 {
        match self {
            Queue::Erlang { waits, .. } | Queue::Exponential { waits, .. } | Queue::General { waits, .. } => waits,
        }
    }

    /// Returns the share of requests that take longer than `us`.
    fn tail_probability(self, us: f64) -> Option<f64> {
        match self {
            Queue::Erlang { service, waits, free } => {
                let t = us / service;
                let more = free - 1.0;
                let unqueued = libm::exp(-t);
                // With about one idle server the quotient is 0/0, so use its limit.
                let queued = if more.abs() < 1e-6 { t * unqueued } else { (unqueued - libm::exp(-free * t)) / more };
                Some(unqueued + waits * queued)
            }
            Queue::Exponential { mean, .. } => Some(libm::exp(-us / mean)),
            Queue::General { .. } => None,
        }
    }
}

impl ClosedForm {
    /// Creates the distribution for exponential service times, where the share `waits` of the requests first waits for
    /// an exponential time with mean `service / rate`.
    pub(crate) fn with_exponential_wait(load: f64, service: Tick, waits: f64, rate: f64) -> ClosedForm {
        let queue = Queue::Erlang { service: service.0 as f64, waits, free: rate };
        ClosedForm { queues: vec![(1.0, queue)], rate: load / Tick::SECOND.0 as f64 }
    }

    fn sum(&self, measure: impl Fn(Queue) -> f64) -> f64 {
        self.queues.iter().map(|(share, queue)| share * measure(*queue)).sum()
    }

    /// Returns the mean response time in microseconds.
    pub fn mean_us(&self) -> f64 {
        self.sum(Queue::mean)
    }

    /// Returns the share of requests that have to wait.
    pub fn wait_probability(&self) -> f64 {
        self.sum(Queue::wait_probability)
    }

    /// Returns the mean number of requests in the system, by Little's law.
    pub fn mean_in_system(&self) -> f64 {
        self.rate * self.mean_us()
    }

    /// Returns the share of requests that take longer than `time`, or `None` if only the mean has a formula.
    pub fn tail_probability(&self, time: Tick) -> Option<f64> {
        self.queues.iter().map(|(share, queue)| Some(share * queue.tail_probability(time.0 as f64)?)).sum()
    }

    /// Returns a quantile of the response time, given in parts per million, or `None` if only the mean has a formula.
    pub fn quantile(&self, ppm: u32) -> Option<Tick> {
        let wanted = f64::from(1_000_000 - ppm.min(999_999)) / 1e6;
        let mut low = 0;
        let mut high = 1;
        while self.tail_probability(Tick(high))? > wanted {
            low = high;
            high *= 2;
        }
        while high - low > 1 {
            let middle = low + (high - low) / 2;
            if self.tail_probability(Tick(middle))? > wanted { low = middle } else { high = middle }
        }
        Some(Tick(high))
    }
}

/// Returns a run's mean response time in microseconds. The interval uses batch means, because the waiting times of
/// consecutive requests are correlated.
pub fn mean_response(outcome: &QueueOutcome) -> Option<Mean> {
    let mean = |batch: &crate::topics::queueing::Batch| batch.total.0 as f64 / f64::from(batch.n.max(1));
    Mean::from_samples(outcome.batches.iter().map(mean))
}

/// Returns 2^(−1/n) in parts per million: the quantile of a single call's latency that equals the median of the slowest
/// of `n` calls.
pub fn median_of_slowest_ppm(n: u32) -> u32 {
    libm::round(libm::exp(-std::f64::consts::LN_2 / f64::from(n.max(1))) * 1e6) as u32
}

impl fmt::Display for NoClosedForm {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            NoClosedForm::Unstable => "a server gets more than it can do, so its queue grows without end",
            NoClosedForm::HeterogeneousServers => "there is no exact formula for unlike servers with a common queue",
            NoClosedForm::SeveralServers => "there is no exact formula for several servers, unless the work is random",
            NoClosedForm::LoadAware => "there is no exact formula for this rule",
            NoClosedForm::RoundRobin => "there is no simple formula for queues by turns, unless the work is random",
        })
    }
}

#[cfg(test)]
mod tests;
