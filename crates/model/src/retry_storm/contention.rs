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

use crate::prng::{Stream, stream};
use crate::tick::Tick;

/// Backoff after a rejected write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Rest {
    /// No backoff.
    None,
    /// Exponential backoff.
    Doubling,
    /// Full jitter: a uniformly random fraction of the exponential backoff.
    Jitter,
    /// Decorrelated jitter: a random delay of up to three times the previous one.
    Decorrelated,
}

impl Rest {
    /// All strategies.
    pub const ALL: [Rest; 4] = [Rest::None, Rest::Doubling, Rest::Jitter, Rest::Decorrelated];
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
const LONGEST_US: u64 = 2_000_000;

/// A client with a message in flight.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Client {
    /// Arrival time of its next message at the row.
    at: Tick,
    number: u16,
    /// The row version that it read; `None` if its next message is a read.
    seen: Option<u32>,
    n_refused: u8,
    last_us: u64,
}

/// Simulates `n_clients` that all start at the same time.
pub fn update(n_clients: u16, rest: Rest, seed: u64) -> Effort {
    let mut luck = stream(seed, "crowd", "");
    let begin = |number| Client { at: message(&mut luck), number, seen: None, n_refused: 0, last_us: BASE_US };
    let mut clients: BinaryHeap<Reverse<Client>> = (0..n_clients).map(begin).map(Reverse).collect();
    let (mut n_written, mut effort) = (0, Effort { n_writes: 0, until: Tick::ZERO });
    while let Some(Reverse(client)) = clients.pop() {
        let answered = client.at + message(&mut luck);
        let next = match client.seen {
            None => Client { seen: Some(n_written), at: answered, ..client },
            Some(seen) => {
                effort.n_writes += 1;
                if seen == n_written {
                    n_written += 1;
                    effort.until = effort.until.max(answered);
                    continue;
                }
                let n_refused = client.n_refused.saturating_add(1);
                let last_us = pause(rest, n_refused, client.last_us, &mut luck);
                Client { seen: None, at: answered + Tick(last_us), n_refused, last_us, ..client }
            }
        };
        clients.push(Reverse(Client { at: next.at + message(&mut luck), ..next }));
    }
    effort
}

/// Samples a message delay. The sum of twelve uniform numbers approximates a normal distribution without floats.
fn message(luck: &mut Stream) -> Tick {
    let four = |word: u64| (word & 0xffff) + (word >> 16 & 0xffff) + (word >> 32 & 0xffff) + (word >> 48);
    let sum: u64 = (0..3).map(|_| four(luck.next_u64())).sum();
    Tick(((2_000 * sum) >> 16).abs_diff(2_000))
}

fn pause(rest: Rest, n_refused: u8, last_us: u64, luck: &mut Stream) -> u64 {
    let longest = (BASE_US << n_refused.min(10)).min(LONGEST_US);
    match rest {
        Rest::None => 0,
        Rest::Doubling => longest,
        Rest::Jitter => luck.next_u64() % longest,
        Rest::Decorrelated => (BASE_US + luck.next_u64() % (3 * last_us - BASE_US)).min(LONGEST_US),
    }
}
