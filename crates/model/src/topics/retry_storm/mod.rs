//! Retry storm simulation: clients with timeouts and retries, a request queue, and an optional circuit breaker.
//!
//! It reproduces the *metastable failure* of Bronson and others (HotOS 2021): the service stays down after an outage
//! has ended, because retries multiply the load and servers work on requests that have already timed out. The model:
//!
//! 1. Clients arrive in an open loop, regardless of the service's state. An attempt times out after `timeout`, without
//!    the servers being told. A client makes up to `n_tries` attempts, with an optional backoff between them.
//! 2. Requests wait for a server in one shared queue. A full queue rejects an attempt, which then fails immediately.
//! 3. A server handles one request at a time, and finishes it even if its client has timed out.
//! 4. A retry budget allows a percentage of retries per first attempt, and banks up to what [`BUDGET_WINDOW`] of them
//!    earn.
//! 5. All clients share one circuit breaker ([`breaker`]). It counts attempts, and calls that it rejects are not
//!    retried.
//! 6. An [`Incident`] affects the servers from `incident_start` for `incident_duration`. There may be earlier ones.
//! 7. A fallback changes what a failed client gets, and nothing else. It is never goodput.
//!
//! Individual messages say little about an overloaded service, so a run is a [`Job`](crate::job::Job) that records
//! counts for every tenth of a second instead of a trace. The next event is the earliest of five candidates: an
//! arrival, a timeout, a completion, a retry, and the end of the incident. Timeouts expire in the order of their
//! attempts, so a FIFO queue holds them; only backoffs need a heap. The closed forms are in [`crate::topics::retry_storm::formulas`].
//! A [`RecordingJob`] also returns a [`Record`], from which a small run can be drawn request by request.
//!
//! Not modelled: network delays, chains of services, connection pools, and adaptive limits.

pub mod breaker;
pub mod contention;
pub mod formulas;
mod outcome;
mod record;
mod recovery;
mod run;

use std::ops::Range;

use crate::units::tick::Tick;
use breaker::Defaults;

pub use breaker::Breaker;
pub use outcome::{Event, EventKind, Recovery, SLOTS_IN_SECOND, ServiceOutcome, Slot};
pub use record::{AttemptRecord, ClientRecord, FailureCount, Record, Reply};
pub use run::{RecordingJob, ServiceJob};

/// Number of first attempts whose earnings a retry budget can bank.
pub const BUDGET_WINDOW: u32 = 1_000;
/// The first backoff delay; each further one doubles.
pub const BASE_BACKOFF: Tick = Tick::SECOND;
/// Duration of a [`Slot`].
pub const SLOT: Tick = Tick::from_millis(100);

/// Delay before a retry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RetryBackoff {
    /// Retry immediately.
    None,
    /// Exponential backoff, starting at [`BASE_BACKOFF`].
    Doubling,
    /// Full jitter: a uniformly random fraction of the exponential backoff.
    Jitter,
}

/// Order in which queued requests are served: FIFO or LIFO.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum QueueDiscipline {
    Fifo,
    Lifo,
}

/// A temporary fault of the servers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Incident {
    /// The servers stall, and requests queue up.
    Stopped,
    /// Service times double.
    Slow,
    /// One request in ten fails immediately, as if one of ten shards were down.
    Shard,
    /// Every request fails immediately.
    Down,
}

/// A period during which an incident affects the servers.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Outage {
    pub incident: Incident,
    pub span: Range<Tick>,
}

impl Outage {
    pub fn new(incident: Incident, span: Range<Tick>) -> Outage {
        Outage { incident, span }
    }
}

/// All inputs of a retry storm run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Settings {
    /// Arrival rate of new clients per second, at least 1.
    pub arrival_rate: u32,
    /// Whether arrivals are Poisson; otherwise they are evenly spaced.
    pub is_random: bool,
    /// Client timeout per attempt; must be positive.
    pub timeout: Tick,
    /// Maximum attempts per client. The minimum of 1 means no retries.
    pub n_tries: u8,
    /// Backoff before a retry.
    pub backoff: RetryBackoff,
    /// Retry budget, in retries per hundred first attempts; `None` for unlimited.
    pub budget_percent: Option<u8>,
    /// At least 1.
    pub n_servers: u8,
    /// Total capacity of the servers in requests per second, at least 1.
    pub capacity_per_s: u32,
    /// Whether service times are exponential; otherwise they are constant.
    pub is_work_random: bool,
    /// Maximum queue length; `None` for unbounded.
    pub queue_max: Option<u32>,
    pub queue_discipline: QueueDiscipline,
    /// Whether servers skip requests that have already timed out (deadline propagation).
    pub drops_expired: bool,
    pub breaker: Option<Breaker>,
    /// The incident to simulate.
    pub incident: Incident,
    /// Start of the incident.
    pub incident_start: Tick,
    /// Duration of the incident.
    pub incident_duration: Tick,
    /// Length of the run.
    pub end: Tick,
    pub seed: u64,
    /// The outages before the incident, in order and without overlaps. Recovery is measured from the
    /// end of that last incident.
    pub earlier_outages: Vec<Outage>,
    /// Replaces the library's defaults, if there is a circuit breaker.
    pub breaker_rules: Option<Defaults>,
    /// The periods in which a client that gives up gets a fallback. It still counts as failed.
    pub fallback: Vec<Range<Tick>>,
    /// Whether to record every client and attempt, which takes too much memory under a high load.
    pub records_requests: bool,
}

impl Settings {
    /// The example of Bronson and others: 280 requests a second against a capacity of 300, one retry after a one-second
    /// timeout, and a ten-second outage.
    pub const DEFAULT: Settings = Settings {
        arrival_rate: 280,
        is_random: true,
        timeout: Tick::SECOND,
        n_tries: 2,
        backoff: RetryBackoff::None,
        budget_percent: None,
        n_servers: 1,
        capacity_per_s: 300,
        is_work_random: true,
        queue_max: None,
        queue_discipline: QueueDiscipline::Fifo,
        drops_expired: false,
        breaker: None,
        incident: Incident::Stopped,
        incident_start: Tick::from_secs(20),
        incident_duration: Tick::from_secs(10),
        end: Tick::from_mins(2),
        seed: 1,
        earlier_outages: Vec::new(),
        breaker_rules: None,
        fallback: Vec::new(),
        records_requests: false,
    };

    /// Returns all outages of a run, in order.
    pub fn outages(&self) -> Vec<Outage> {
        let mut outages = self.earlier_outages.clone();
        if self.incident_duration > Tick::ZERO {
            outages.push(Outage::new(self.incident, self.incident_start..self.incident_end()));
        }
        outages
    }

    /// Returns the rules of a run's circuit breaker, if it has one.
    pub fn breaker_in_use(&self) -> Option<Defaults> {
        self.breaker.map(|library| self.breaker_rules.unwrap_or(library.defaults()))
    }

    /// Returns whether the fallback is switched on at a time.
    pub fn has_fallback(&self, at: Tick) -> bool {
        self.fallback.iter().any(|span| span.contains(&at))
    }

    /// Returns whether the incident begins before the run ends.
    pub fn reaches_incident(&self) -> bool {
        self.incident_start < self.end
    }

    /// Returns the time at which the incident ends.
    pub fn incident_end(&self) -> Tick {
        self.incident_start + self.incident_duration
    }
}

#[cfg(test)]
mod tests;
