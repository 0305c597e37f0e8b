//! What a service stands, from the numbers that its monitoring shows: whether the servers keep up, how long people
//! wait, what an outage leads to, and what an empty cache asks of the database.
//!
//! How busy the servers are is exact: load × work. Response times assume random arrivals, random work and a common
//! queue (M/M/n, [`queueing`](super::queueing)). What follows an outage is a run of [`requests`](crate::requests), so
//! it comes with a run's luck and not with a formula.

use super::queueing::{Closed, response};
use super::storm::telling_end;
use crate::retry_storm::{Recovery, Settings};
use crate::tick::Tick;

/// How busy servers may be in the long run, in per cent: beyond, queues grow quickly.
const BUSY_WELL: u64 = 75;
/// From so many per cent on it is time for more servers.
const BUSY_MAX: u64 = 85;
/// The most servers of a run. More of them are run as so many quicker ones.
pub const SERVERS_MAX: u32 = 100;
/// How long the outage of a run is, when it begins, and how long the run can be.
const OUTAGE: [Tick; 3] = [Tick(10_000_000), Tick(10_000_000), Tick(320_000_000)];
/// The cure: so many retries for each hundred requests, and a queue as long as half a time-out can empty.
pub const BUDGET_PERCENT: u8 = 10;
const QUEUES: [u32; 6] = [1, 10, 30, 100, 300, 1_000];
/// How many errors of a million requests are allowed, and what share of a month's may go in an hour before somebody is
/// woken: 14.4 times as fast as allowed (Google's SRE workbook).
pub const ERRORS_PPM: u64 = 1_000;
const BURN_TENTHS: u64 = 144;

/// The numbers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Service {
    /// Requests a second, at least 1.
    pub load: u32,
    /// At least 1.
    pub servers: u32,
    /// How long a server works on a request on average; more than none.
    pub work: Tick,
    /// How long callers wait.
    pub timeout: Tick,
    /// How often they try, at least 1.
    pub tries: u8,
    /// Of a hundred requests, how many the cache answers.
    pub hits_percent: u8,
    /// Queries a second that the database can do.
    pub database: u32,
}

impl Service {
    /// How much of all servers the requests take, in per cent; more than 100 if they cannot keep up.
    pub fn busy_percent(&self) -> u64 {
        (self.work_a_second() * 100).div_ceil(u64::from(self.servers) * Tick::SECOND.0)
    }

    /// Microseconds of work that arrive in a second.
    fn work_a_second(&self) -> u64 {
        u64::from(self.load) * self.work.0
    }

    /// The fewest servers that keep up.
    pub fn least(&self) -> u32 {
        (self.work_a_second() / Tick::SECOND.0) as u32 + 1
    }

    /// Servers that are three quarters busy, with one to spare at least.
    pub fn advised(&self) -> u32 {
        let well = (self.work_a_second() * 100).div_ceil(BUSY_WELL * Tick::SECOND.0) as u32;
        well.max(self.least() + 1)
    }

    /// Whether the servers keep up.
    pub fn holds(&self) -> bool {
        self.servers >= self.least()
    }

    /// The same service with as many servers as it needs, if it has too few.
    pub fn holding(self) -> Service {
        if self.holds() { self } else { Service { servers: self.advised(), ..self } }
    }

    /// What all servers can answer in a second.
    pub fn capacity(&self) -> u64 {
        u64::from(self.servers) * Tick::SECOND.0 / self.work.0
    }

    /// The same for a run, which can answer something.
    pub fn capacity_of_run(&self) -> u32 {
        u32::try_from(self.capacity().max(1)).unwrap_or(u32::MAX)
    }

    /// The load from which on more servers are needed.
    pub fn load_max(&self) -> u64 {
        self.capacity() * BUSY_MAX / 100
    }

    fn responses(&self) -> Option<Closed> {
        let servers = u16::try_from(self.servers).ok().filter(|_| self.holds())?;
        Some(response(servers, f64::from(self.load), self.work))
    }

    /// The time within which 99 of 100 requests are answered; none if the servers do not keep up.
    pub fn p99(&self) -> Option<Tick> {
        self.within(990_000)
    }

    /// The time within which so many of a million requests are answered; none if the servers do not keep up.
    pub fn within(&self, ppm: u32) -> Option<Tick> {
        self.responses()?.quantile(ppm)
    }

    /// Of a thousand requests, how many find no free server; none if the servers do not keep up.
    pub fn waiting_permille(&self) -> Option<u32> {
        Some(libm::round(self.responses()?.waits() * 1_000.0) as u32)
    }

    /// The fewest servers with which 99 of 100 requests are answered before callers give up; none if the work alone
    /// takes too long.
    pub fn servers_in_time(&self) -> Option<u32> {
        let is_in_time = |servers: u32| {
            Service { servers, ..*self }
                .responses()
                .is_some_and(|all| all.slower(self.timeout).is_some_and(|s| s <= 0.01))
        };
        let (mut low, mut high) = (self.least() - 1, 2 * self.advised() + 10);
        if !is_in_time(high) {
            return None;
        }
        while high - low > 1 {
            let middle = low + (high - low) / 2;
            if is_in_time(middle) { high = middle } else { low = middle }
        }
        Some(high)
    }

    /// Of a thousand requests, how many take longer than callers wait; none if the servers do not keep up.
    pub fn late_permille(&self) -> Option<u32> {
        Some(libm::round(self.responses()?.slower(self.timeout)? * 1_000.0) as u32)
    }

    /// Queries a second that reach the database through the cache.
    pub fn misses(&self) -> u64 {
        (u64::from(self.load) * u64::from(100 - self.hits_percent.min(100))).div_ceil(100)
    }

    /// How many failed requests in an hour are worth waking somebody.
    pub fn alarm(&self) -> u64 {
        (u64::from(self.load) * 3_600 * ERRORS_PPM * BURN_TENTHS).div_ceil(10_000_000)
    }

    /// The run in which the service stops for ten seconds, as it is or with the cure.
    pub fn outage(&self, is_cured: bool) -> Settings {
        let [lasts, from, longest] = OUTAGE;
        let settings = Settings {
            asked_per_s: self.load,
            timeout: self.timeout,
            n_tries: self.tries,
            budget_percent: is_cured.then_some(BUDGET_PERCENT),
            queue_max: is_cured.then(|| self.queue()),
            n_servers: self.servers.min(SERVERS_MAX) as u8,
            capacity_per_s: self.capacity_of_run(),
            trouble_at: from,
            trouble_for: lasts,
            ..Settings::DEFAULT
        };
        Settings { end: telling_end(&settings).min(longest), ..settings }
    }

    /// How many requests should wait at most: what half a time-out can empty.
    pub fn queue(&self) -> u32 {
        let emptied = self.capacity() * self.timeout.0 / Tick::SECOND.0 / 2;
        QUEUES.into_iter().rev().find(|queue| u64::from(*queue) <= emptied).unwrap_or(QUEUES[0])
    }
}

/// How long the service stays down after the outage; none if it does not come back within the run.
pub fn down_for(recovery: Recovery) -> Option<Tick> {
    match recovery {
        Recovery::NeverDown => Some(Tick::ZERO),
        Recovery::After(time) => Some(time),
        Recovery::StillDown => None,
    }
}

#[cfg(test)]
mod tests;
