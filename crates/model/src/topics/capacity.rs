//! Capacity planning from a service's monitoring figures: utilisation, response times, recovery from an outage, and the
//! database load behind its cache.
//!
//! Utilisation is exact: load × service time. Response times assume Poisson arrivals, exponential service times and a
//! shared queue (M/M/n, [`queueing`](crate::topics::queueing::formulas)). Recovery from an outage has no formula; it comes from one
//! seeded run of [`retry_storm`](crate::topics::retry_storm), and so is subject to sampling noise.
//!
//! A [`Service`] has one worker per server. A [`Fleet`] adds several workers, a load-balancing policy and an SLO.

mod fleet;
mod waiting;

use crate::topics::queueing::formulas::{ClosedForm, response};
use crate::topics::retry_storm::formulas::conclusive_end;
use crate::topics::retry_storm::{Recovery, Settings};
use crate::units::tick::Tick;

pub use fleet::{Balancing, Fleet, Method, OutageResult, ResponseTimes};

/// Target utilisation in percent. Above it, queues grow quickly.
const UTILISATION_TARGET: u64 = 75;
/// Utilisation in percent at which more servers are needed.
const UTILISATION_MAX: u64 = 85;
/// Maximum number of servers in a run. Larger fleets are simulated as this many faster servers.
pub const SERVERS_MAX: u32 = 100;
/// Duration of the simulated outage.
const OUTAGE_DURATION: Tick = Tick::from_secs(10);
/// Time at which the simulated outage starts.
const OUTAGE_START: Tick = Tick::from_secs(10);
/// Maximum length of a run that simulates the outage.
const OUTAGE_RUN_MAX: Tick = Tick::from_secs(320);
/// Retry budget of the mitigated run, in retries per hundred requests.
pub const BUDGET_PERCENT: u8 = 10;
/// Queue limits that the mitigated run chooses from.
const QUEUES: [u32; 6] = [1, 10, 30, 100, 300, 1_000];
/// Error rate that the SLO allows, in parts per million.
pub(crate) const ERRORS_PPM: u64 = 1_000;

/// A service's monitoring figures.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Service {
    /// Requests a second, at least 1.
    pub load: u32,
    /// At least 1.
    pub servers: u32,
    /// Mean service time of a request; must be positive.
    pub service_time: Tick,
    /// Client timeout.
    pub timeout: Tick,
    /// Attempts per request, at least 1.
    pub tries: u8,
    /// Cache hit ratio, in percent.
    pub hits_percent: u8,
    /// Database capacity, in queries per second.
    pub database: u32,
}

impl Service {
    /// Returns the utilisation in percent, which exceeds 100 if the servers are overloaded.
    pub fn utilisation_percent(&self) -> u64 {
        (self.work_per_second() * 100).div_ceil(u64::from(self.servers) * Tick::SECOND.0)
    }

    /// Returns the microseconds of work that arrive per second.
    fn work_per_second(&self) -> u64 {
        u64::from(self.load) * self.service_time.0
    }

    /// Returns the smallest number of servers for which the queue is stable.
    pub fn servers_min(&self) -> u32 {
        (self.work_per_second() / Tick::SECOND.0) as u32 + 1
    }

    /// Returns the recommended number of servers: 75 % utilisation, with at least one spare.
    pub fn servers_recommended(&self) -> u32 {
        let at_target = (self.work_per_second() * 100).div_ceil(UTILISATION_TARGET * Tick::SECOND.0) as u32;
        at_target.max(self.servers_min() + 1)
    }

    /// Returns whether the servers keep up with the load.
    pub fn is_stable(&self) -> bool {
        self.servers >= self.servers_min()
    }

    /// Returns the maximum throughput, in requests per second.
    pub fn capacity(&self) -> u64 {
        u64::from(self.servers) * Tick::SECOND.0 / self.service_time.0
    }

    /// Returns the capacity to use in a simulation, which is at least 1.
    pub fn capacity_of_run(&self) -> u32 {
        u32::try_from(self.capacity().max(1)).unwrap_or(u32::MAX)
    }

    /// Returns the load at which more servers are needed.
    pub fn load_max(&self) -> u64 {
        u64::from(self.servers) * Tick::SECOND.0 * UTILISATION_MAX / (100 * self.service_time.0)
    }

    fn responses(&self) -> Option<ClosedForm> {
        let servers = u16::try_from(self.servers).ok()?;
        if !self.is_stable() {
            return None;
        }
        Some(response(servers, f64::from(self.load), self.service_time))
    }

    /// Returns the 99th percentile of the response time, or `None` if the servers are overloaded.
    pub fn p99(&self) -> Option<Tick> {
        self.quantile(990_000)
    }

    /// Returns a quantile of the response time, given in parts per million, or `None` if the servers are overloaded.
    pub fn quantile(&self, ppm: u32) -> Option<Tick> {
        self.responses()?.quantile(ppm)
    }

    /// Returns the share of requests that time out, in thousandths, or `None` if the servers are overloaded.
    pub fn late_permille(&self) -> Option<u32> {
        Some(libm::round(self.responses()?.tail_probability(self.timeout)? * 1_000.0) as u32)
    }

    /// Returns the queries per second that miss the cache and reach the database.
    pub fn misses(&self) -> u64 {
        (u64::from(self.load) * u64::from(100 - self.hits_percent.min(100))).div_ceil(100)
    }

    /// Returns the settings for simulating a ten-second outage, optionally mitigated by a retry budget and a bounded
    /// queue.
    pub fn outage(&self, is_mitigated: bool) -> Settings {
        let settings = Settings {
            arrival_rate: self.load,
            timeout: self.timeout,
            n_tries: self.tries,
            budget_percent: is_mitigated.then_some(BUDGET_PERCENT),
            queue_max: is_mitigated.then(|| self.queue()),
            n_servers: self.servers.min(SERVERS_MAX) as u8,
            capacity_per_s: self.capacity_of_run(),
            incident_start: OUTAGE_START,
            incident_duration: OUTAGE_DURATION,
            ..Settings::DEFAULT
        };
        Settings { end: conclusive_end(&settings).min(OUTAGE_RUN_MAX), ..settings }
    }

    /// Returns the recommended queue limit: a length that drains within half the timeout.
    pub fn queue(&self) -> u32 {
        let drained = self.capacity().saturating_mul(self.timeout.0) / Tick::SECOND.0 / 2;
        QUEUES.into_iter().rev().find(|queue| u64::from(*queue) <= drained).unwrap_or(QUEUES[0])
    }
}

/// Returns the time to recover after the outage, or `None` if the service does not recover within the run.
pub fn recovery_time(recovery: Recovery) -> Option<Tick> {
    match recovery {
        Recovery::NeverDown => Some(Tick::ZERO),
        Recovery::After(time) => Some(time),
        Recovery::StillDown => None,
    }
}

#[cfg(test)]
mod tests;
