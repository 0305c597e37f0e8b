//! Backoff and jitter under contention: a fixed set of clients that all update the same row at once.
//!
//! Each client reads the row and then writes it. The write succeeds only if no other client has written in between
//! (optimistic concurrency control); otherwise the client backs off and starts again. The rules and times are those of
//! Brooker's simulation (Exponential Backoff and Jitter, AWS Architecture Blog, 2015): a message takes 10 ms with a
//! standard deviation of 2 ms, the first backoff is at most 10 ms, and the cap is 2 s.
//!
//! With an open-loop stream of clients, by contrast, backoff only delays the retries ([`super::RetryBackoff`]).

use std::cmp::Reverse;
use std::collections::BinaryHeap;

use rand_xoshiro::rand_core::Rng;

use crate::units::prng::{SimRng, stream};
use crate::units::tick::Tick;

/// Backoff after a rejected write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BackoffStrategy {
    /// No backoff.
    None,
    /// Exponential backoff.
    Doubling,
    /// Full jitter: a uniformly random fraction of the exponential backoff.
    Jitter,
    /// Decorrelated jitter: a random delay of up to three times the previous one.
    Decorrelated,
}

impl BackoffStrategy {
    /// All strategies.
    pub const ALL: [BackoffStrategy; 4] =
        [BackoffStrategy::None, BackoffStrategy::Doubling, BackoffStrategy::Jitter, BackoffStrategy::Decorrelated];
}

/// The cost of getting every client's write through.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Effort {
    /// Total number of write attempts.
    pub n_writes: u32,
    /// Time at which the last client finishes.
    pub until: Tick,
}

/// Base delay: half of the first exponential backoff.
const BASE_US: u64 = 5_000;
const CAP_US: u64 = 2_000_000;

/// A client with a message in flight.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Client {
    /// Arrival time of its next message at the row.
    at: Tick,
    number: u16,
    /// The row version that it read; `None` if its next message is a read.
    read_version: Option<u32>,
    n_conflicts: u8,
    last_backoff_us: u64,
}

/// Simulates `n_clients` that all start at the same time.
pub fn update(n_clients: u16, strategy: BackoffStrategy, seed: u64) -> Effort {
    let mut rng = stream(seed, "crowd", "");
    let mut clients: BinaryHeap<Reverse<Client>> =
        (0..n_clients).map(|number| Reverse(Client::new(number, message_delay(&mut rng)))).collect();

    let mut version = 0;
    let mut effort = Effort { n_writes: 0, until: Tick::ZERO };
    while let Some(Reverse(mut client)) = clients.pop() {
        // The response travels to the client.
        client.at = client.at + message_delay(&mut rng);
        match client.read_version {
            None => client.read_version = Some(version),
            Some(read_version) => {
                effort.n_writes += 1;
                if read_version == version {
                    version += 1;
                    effort.until = effort.until.max(client.at);
                    continue;
                }
                client.back_off(strategy, &mut rng);
            }
        }

        // The next request travels to the server.
        client.at = client.at + message_delay(&mut rng);
        clients.push(Reverse(client));
    }
    effort
}

impl Client {
    fn new(number: u16, at: Tick) -> Client {
        Client { at, number, read_version: None, n_conflicts: 0, last_backoff_us: BASE_US }
    }

    /// Waits after a conflict, and starts again with a read.
    fn back_off(&mut self, strategy: BackoffStrategy, rng: &mut SimRng) {
        self.n_conflicts = self.n_conflicts.saturating_add(1);
        self.last_backoff_us = backoff_us(strategy, self.n_conflicts, self.last_backoff_us, rng);
        self.at = self.at + Tick(self.last_backoff_us);
        self.read_version = None;
    }
}

/// Samples a message delay. The sum of twelve uniform numbers approximates a normal distribution without floats.
fn message_delay(rng: &mut SimRng) -> Tick {
    let four = |word: u64| (word & 0xffff) + (word >> 16 & 0xffff) + (word >> 32 & 0xffff) + (word >> 48);
    let sum: u64 = (0..3).map(|_| four(rng.next_u64())).sum();
    Tick(((2_000 * sum) >> 16).abs_diff(2_000))
}

fn backoff_us(strategy: BackoffStrategy, n_conflicts: u8, last_backoff_us: u64, rng: &mut SimRng) -> u64 {
    let longest = (BASE_US << n_conflicts.min(10)).min(CAP_US);
    match strategy {
        BackoffStrategy::None => 0,
        BackoffStrategy::Doubling => longest,
        BackoffStrategy::Jitter => rng.next_u64() % longest,
        BackoffStrategy::Decorrelated => (BASE_US + rng.next_u64() % (3 * last_backoff_us - BASE_US)).min(CAP_US),
    }
}
