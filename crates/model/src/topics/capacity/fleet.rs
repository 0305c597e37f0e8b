//! Capacity planning for servers with several workers behind a load balancer, against an SLO.
//!
//! A request that times out counts against the SLO, so a fleet is large enough when its timeouts fit the error budget.

use super::waiting::{self, Waiting};
use super::{BUDGET_PERCENT, SERVERS_MAX, Service, UTILISATION_MAX, UTILISATION_TARGET, recovery_time};
use crate::job;
use crate::topics::queueing::formulas::ClosedForm;
use crate::topics::retry_storm::{ServiceJob, Settings, formulas};
use crate::units::tick::Tick;

/// The search for enough servers gives up at this multiple of [`Fleet::servers_baseline`].
const SEARCH_FACTOR: u32 = 20;
/// Highest load, in requests a second, at which an outage is simulated.
const SIMULATED_LOAD_MAX: u32 = 2_000;
/// Longest timeout with which an outage is simulated.
const SIMULATED_TIMEOUT_MAX: Tick = Tick::from_secs(30);
/// Limits beyond which the least-connections simulation is too short to reach its steady state.
const SIMULATED_WORKERS_MAX: u32 = 20;
const SIMULATED_UTILISATION_MAX: f64 = 0.95;

/// As in the simulation, a service that fails one request in ten is down.
const DOWN_PPM: u32 = 100_000;

/// How requests are distributed among the servers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Balancing {
    /// Requests wait in one queue until any worker is free.
    SharedQueue,
    /// Each request joins the server with the fewest requests.
    LeastConnections,
    RoundRobin,
    Random,
}

/// How a figure was obtained.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Method {
    Formula,
    Simulation,
    /// The formula for round robin, as an upper bound for least connections.
    UpperBound,
}

/// A service together with its concurrency, load balancing and SLO.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Fleet {
    pub service: Service,
    /// Requests that each server handles at once, at least 1.
    pub workers: u32,
    pub balancing: Balancing,
    /// Share of requests that the SLO allows to fail, in parts per million.
    pub allowed_ppm: u32,
}

/// Response time distribution of a stable fleet.
#[derive(Clone, Debug, PartialEq)]
pub struct ResponseTimes {
    distribution: ClosedForm,
    waiting: Waiting,
    pub method: Method,
}

/// What happens once a ten-second outage has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OutageResult {
    /// The service recovers after this time.
    Recovers(Tick),
    /// The service is still down when the simulation ends, this long after the outage.
    StillDown(Tick),
    /// Retries keep the service down for as long as the load lasts.
    Never,
}

/// Converts a share to parts per million, rounding up so that it exceeds a limit exactly if the share does.
fn ceil_ppm(share: f64) -> u32 {
    libm::ceil(share * 1e6) as u32
}

impl ResponseTimes {
    /// Returns a quantile, given in parts per million.
    pub fn quantile(&self, ppm: u32) -> Tick {
        self.distribution.quantile(ppm).unwrap_or_default()
    }

    /// Returns the share of requests that take longer than `time`, in parts per million, rounded up.
    pub fn slower_ppm(&self, time: Tick) -> u32 {
        ceil_ppm(self.distribution.tail_probability(time).unwrap_or(1.0))
    }
}

impl Fleet {
    /// Creates a fleet with one worker per server, a shared queue and an SLO of 99.9 %.
    pub const fn new(service: Service) -> Fleet {
        Fleet { service, workers: 1, balancing: Balancing::SharedQueue, allowed_ppm: super::ERRORS_PPM as u32 }
    }

    /// Returns the same fleet with another number of servers.
    pub fn with_servers(&self, servers: u32) -> Fleet {
        Fleet { service: Service { servers, ..self.service }, ..*self }
    }

    /// Returns the service in which every worker counts as a server.
    pub fn pooled(&self) -> Service {
        Service { servers: self.service.servers.saturating_mul(self.workers), ..self.service }
    }

    /// Returns the fewest servers that keep up with the load.
    pub fn servers_min(&self) -> u32 {
        self.service.servers_min().div_ceil(self.workers)
    }

    /// Returns whether the servers keep up with the load.
    pub fn is_stable(&self) -> bool {
        self.service.servers >= self.servers_min()
    }

    /// Returns the fewest servers for at most 75 % utilisation with one spare, regardless of the timeouts.
    fn servers_baseline(&self) -> u32 {
        let per_server = UTILISATION_TARGET * Tick::SECOND.0 * u64::from(self.workers);
        ((self.service.work_per_second() * 100).div_ceil(per_server) as u32).max(self.servers_min() + 1)
    }

    /// Returns the response times, or `None` if the servers are overloaded.
    pub fn response_times(&self) -> Option<ResponseTimes> {
        self.is_stable().then(|| self.response_times_at(self.service.load.into()))
    }

    /// Returns the response times at `load` requests a second, which must be below the capacity.
    fn response_times_at(&self, load: f64) -> ResponseTimes {
        let Service { servers, service_time, .. } = self.service;
        let n = f64::from(servers);
        let c = f64::from(self.workers);
        let offered = load * service_time.0 as f64 / 1e6;
        let can_simulate = self.workers <= SIMULATED_WORKERS_MAX && offered <= SIMULATED_UTILISATION_MAX * n * c;
        let (waiting, method) = match if servers == 1 { Balancing::SharedQueue } else { self.balancing } {
            Balancing::SharedQueue => (waiting::round_robin(1, n * c, offered), Method::Formula),
            Balancing::Random => (waiting::round_robin(1, c, offered / n), Method::Formula),
            Balancing::RoundRobin => (waiting::round_robin(servers, c, offered), Method::Formula),
            Balancing::LeastConnections if can_simulate => {
                (waiting::least_connections(servers, self.workers, offered), Method::Simulation)
            }
            Balancing::LeastConnections => (waiting::round_robin(servers, c, offered), Method::UpperBound),
        };
        let distribution = ClosedForm::with_exponential_wait(load, service_time, waiting.probability, waiting.rate);
        ResponseTimes { distribution, waiting, method }
    }

    /// Returns the share of requests whose service time alone exceeds the timeout, in parts per million, rounded up.
    /// No number of servers has fewer timeouts.
    pub fn unavoidable_timeouts_ppm(&self) -> u32 {
        ceil_ppm(libm::exp(-(self.service.timeout.0 as f64) / self.service.service_time.0 as f64))
    }

    /// Returns whether the timeouts fit the error budget.
    pub fn meets_slo(&self) -> bool {
        self.is_stable() && self.meets_slo_at(self.service.load.into())
    }

    fn meets_slo_at(&self, load: f64) -> bool {
        self.response_times_at(load).slower_ppm(self.service.timeout) <= self.allowed_ppm
    }

    /// Returns the fewest servers that meet the SLO, or `None` if no practical number does.
    pub fn servers_for_slo(&self) -> Option<u32> {
        if self.unavoidable_timeouts_ppm() > self.allowed_ppm {
            return None;
        }
        let limit = SEARCH_FACTOR * self.servers_baseline();
        let mut low = self.servers_min() - 1;
        let mut high = self.servers_baseline();
        while !self.with_servers(high).meets_slo() {
            if high == limit {
                return None;
            }
            low = high;
            high = (2 * high).min(limit);
        }
        while high - low > 1 {
            let middle = low + (high - low) / 2;
            if self.with_servers(middle).meets_slo() { high = middle } else { low = middle }
        }
        Some(high)
    }

    /// Returns the recommended number of servers: the baseline, and one more than the SLO needs if it can be met.
    pub fn servers_recommended(&self) -> u32 {
        self.servers_baseline().max(self.servers_for_slo().map_or(0, |servers| servers + 1))
    }

    /// Returns the load, in requests a second, above which utilisation exceeds 85 % or the SLO is missed. Returns `None`
    /// if that is already so.
    pub fn load_max(&self) -> Option<f64> {
        let capacity = f64::from(self.pooled().servers) * 1e6 / self.service.service_time.0 as f64;
        let mut low = f64::from(self.service.load);
        let mut high = capacity * UTILISATION_MAX as f64 / 100.0;
        if !self.has_headroom() || !self.meets_slo() {
            return None;
        }
        if self.meets_slo_at(high) {
            return Some(high);
        }
        while high - low > 0.005 * low {
            let middle = (low + high) / 2.0;
            if self.meets_slo_at(middle) { low = middle } else { high = middle }
        }
        Some(low)
    }

    /// Returns whether utilisation is at most 85 %.
    pub fn has_headroom(&self) -> bool {
        self.pooled().utilisation_percent() <= UTILISATION_MAX
    }

    /// Returns the recommended limit on waiting requests, for all servers together. A full queue drains within half the
    /// timeout. The limit is the round number of [`Service::queue`], unless that would reject too much normal traffic.
    pub fn queue_limit(&self) -> u32 {
        let pooled = self.pooled();
        let drained = u64::from(pooled.servers) * pooled.timeout.0 / pooled.service_time.0 / 2;
        let round = pooled.queue();
        let longest = u32::try_from(drained.max(1)).unwrap_or(u32::MAX);
        // Simulated outages can be replayed in the retry storm lab, which offers only the round numbers.
        let is_enough = self.outage_method() == Method::Simulation && self.rejected_ppm(round) <= self.allowed_ppm / 10;
        if is_enough { round } else { longest }
    }

    /// Returns the share of normal traffic that finds `limit` requests waiting, in parts per million. A queue with that
    /// limit rejects no more than this. Separate queues each get an equal part of the limit.
    pub fn rejected_ppm(&self, limit: u32) -> u32 {
        let Some(ResponseTimes { waiting, .. }) = self.response_times() else { return 1_000_000 };
        let (workers, limit) = match self.balancing {
            Balancing::SharedQueue => (self.pooled().servers, limit),
            _ => (self.workers, limit.div_ceil(self.service.servers)),
        };
        // The queue length that a waiting request finds is geometric.
        let ratio = (1.0 - waiting.rate / f64::from(workers)).max(0.0);
        ceil_ppm(waiting.probability * libm::pow(ratio, limit.into()))
    }

    /// Returns how [`Fleet::after_outage`] gets its result. The simulator handles a limited load and number of workers,
    /// and only whole requests a second.
    pub fn outage_method(&self) -> Method {
        let pooled = self.pooled();
        let is_small = pooled.servers <= SERVERS_MAX
            && pooled.load <= SIMULATED_LOAD_MAX
            && pooled.timeout <= SIMULATED_TIMEOUT_MAX
            && pooled.service_time >= Tick::MILLISECOND;
        let is_precise = pooled.capacity() * pooled.service_time.0 * 100
            >= 98 * u64::from(pooled.servers) * Tick::SECOND.0
            && pooled.capacity() > u64::from(pooled.load);
        if is_small && is_precise { Method::Simulation } else { Method::Formula }
    }

    /// Returns the result of a ten-second outage, optionally with the [queue limit](Fleet::queue_limit) and a retry
    /// budget. All workers are assumed to share one queue.
    pub fn after_outage(&self, is_mitigated: bool) -> OutageResult {
        if self.outage_method() == Method::Formula {
            return self.predict_outage(is_mitigated);
        }
        let run =
            Settings { queue_max: is_mitigated.then(|| self.queue_limit()), ..self.pooled().outage(is_mitigated) };
        match recovery_time(job::run(ServiceJob::new(&run)).recovery) {
            Some(time) => OutageResult::Recovers(time),
            None if formulas::closed_form(&run) == Some(formulas::ClosedForm::Never) => OutageResult::Never,
            None => OutageResult::StillDown(run.end - run.incident_end()),
        }
    }

    /// Predicts the result of the outage with the fluid model of [`crate::topics::retry_storm::formulas`].
    fn predict_outage(&self, is_mitigated: bool) -> OutageResult {
        // Only the ratio of load to capacity matters, and large rates keep its precision.
        const CAPACITY: u32 = 1_000_000_000;
        let pooled = self.pooled();
        let server_us_per_second = f64::from(pooled.servers) * 1e6;
        let utilisation = pooled.work_per_second() as f64 / server_us_per_second;
        let settings = Settings {
            arrival_rate: ((utilisation * f64::from(CAPACITY)) as u32).max(1),
            capacity_per_s: CAPACITY,
            timeout: pooled.timeout,
            n_tries: pooled.tries,
            budget_percent: is_mitigated.then_some(BUDGET_PERCENT),
            incident_duration: super::OUTAGE_DURATION,
            ..Settings::DEFAULT
        };

        if !is_mitigated {
            return match formulas::closed_form(&settings) {
                Some(formulas::ClosedForm::Harmless) => OutageResult::Recovers(Tick::ZERO),
                Some(formulas::ClosedForm::Recovers(time)) => OutageResult::Recovers(time),
                Some(formulas::ClosedForm::Never) => OutageResult::Never,
                // With these settings, the formula fails to apply only under permanent overload.
                None => OutageResult::Never,
            };
        }

        // A full queue leaves half the timeout for the work. It drains if that goodput exceeds the load, or if the
        // capacity exceeds the load with every permitted retry. Work times are taken to be exponential.
        let share_in_time = 1.0 - libm::exp(-(pooled.timeout.0 as f64) / (2.0 * pooled.service_time.0 as f64));
        let drains = share_in_time > utilisation || formulas::load_in_storm(&settings) < f64::from(CAPACITY);
        if drains && self.unavoidable_timeouts_ppm() < DOWN_PPM {
            OutageResult::Recovers(Tick::ZERO)
        } else {
            OutageResult::Never
        }
    }
}

#[cfg(test)]
mod tests;
