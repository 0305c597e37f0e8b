//! Requests to a service: callers that give up and try again, a queue, and a circuit breaker between them.
//!
//! It shows the *metastable failure* of Bronson and others (HotOS 2021): an outage ends, and the service stays down,
//! because everybody tries again and the servers work for people who have given up. The rules:
//!
//! 1. A stream of callers asks, however the service is doing. Each waits for `timeout`, then gives up on this try. The
//!    servers do not learn of that. A caller has `n_tries` in all, with a pause between them.
//! 2. What the servers cannot begin at once waits in one queue. A full queue refuses. A refused try has failed at once.
//! 3. A server works on one request at a time. Whatever it has begun it finishes, even if nobody waits any more.
//! 4. A retry budget allows so many retries for each hundred first tries, and saves up what [`SAVED_FOR`] of them earn.
//! 5. All callers share one circuit breaker ([`breaker`]). It counts tries, and while it refuses, nobody tries again.
//! 6. Between `trouble_at` and its end something is wrong with the servers ([`Trouble`]).
//!
//! A run is a [`Job`](crate::job::Job) that keeps counts for every tenth of a second, not the single requests.
//! Time-outs end in the order in which their tries were sent, so they wait in a plain line; only pauses need a heap.
//!
//! Left out: networks, services that call others, connection pools, limits that adapt.

pub mod breaker;
pub mod contention;
mod outcome;
mod run;

use crate::tick::Tick;

pub use crate::deprecated::in_retry_storm::*;
pub use breaker::Breaker;
pub use outcome::{Event, EventKind, Recovery, SLOTS_IN_SECOND, ServiceOutcome, Slot};
pub use run::ServiceJob;

/// A retry budget saves up what so many first tries earn.
pub const SAVED_FOR: u32 = 1_000;
/// The first pause between two tries; each further one is twice as long.
pub const PAUSE: Tick = Tick::SECOND;
/// How long a [`Slot`] of an outcome is.
pub const SLOT: Tick = Tick(100_000);

/// When a caller tries again.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pause {
    /// At once.
    None,
    /// After [`PAUSE`], then after twice as long, and so on.
    Doubling,
    /// After a random part of that ("full jitter").
    Jitter,
}

/// Which request is next.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Order {
    OldestFirst,
    NewestFirst,
}

/// What is wrong with the servers for a while.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Trouble {
    /// They begin nothing. Requests wait.
    Stopped,
    /// Everything takes them twice as long.
    Slow,
    /// One request in ten fails at once, such as those for one of ten shards.
    Shard,
    /// Every request fails at once.
    Down,
}

/// All that a run depends on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Settings {
    /// Callers a second, at least 1.
    pub asked_per_s: u32,
    /// Whether they come at random times, or evenly.
    pub is_random: bool,
    /// How long a caller waits for an answer; more than none.
    pub timeout: Tick,
    /// At least 1, which means no retry.
    pub n_tries: u8,
    pub pause: Pause,
    /// So many retries for each hundred first tries; None for as many as the callers like.
    pub budget_percent: Option<u8>,
    /// At least 1.
    pub n_servers: u8,
    /// What all servers together can answer in a second, at least 1.
    pub capacity_per_s: u32,
    /// Whether requests differ in how much work they are.
    pub is_work_random: bool,
    /// How many requests may wait; None for any number.
    pub queue_max: Option<u32>,
    pub order: Order,
    /// Whether a server skips requests whose callers have given up.
    pub drops_expired: bool,
    pub breaker: Option<Breaker>,
    pub trouble: Trouble,
    pub trouble_at: Tick,
    pub trouble_for: Tick,
    /// How long the run is.
    pub end: Tick,
    pub seed: u64,
}

impl Settings {
    /// The example of Bronson and others: 280 requests a second where 300 can be answered, one retry after a second,
    /// and an outage of ten seconds.
    pub const DEFAULT: Settings = Settings {
        asked_per_s: 280,
        is_random: true,
        timeout: Tick::SECOND,
        n_tries: 2,
        pause: Pause::None,
        budget_percent: None,
        n_servers: 1,
        capacity_per_s: 300,
        is_work_random: true,
        queue_max: None,
        order: Order::OldestFirst,
        drops_expired: false,
        breaker: None,
        trouble: Trouble::Stopped,
        trouble_at: Tick(20_000_000),
        trouble_for: Tick(10_000_000),
        end: Tick(120_000_000),
        seed: 1,
    };

    /// When the trouble is over.
    pub fn trouble_end(&self) -> Tick {
        self.trouble_at + self.trouble_for
    }
}

/// The earlier name of [`ServiceOutcome`].
#[deprecated(note = "now `ServiceOutcome`")]
pub type Outcome = ServiceOutcome;

/// The earlier name of [`ServiceJob`].
#[deprecated(note = "now `ServiceJob`")]
pub type Run = ServiceJob;

#[cfg(test)]
mod tests;
