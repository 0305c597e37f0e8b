//! Clients that all update the same row at the same moment: what pauses do for a crowd that does not grow.
//!
//! Each client reads the row and writes it. The write counts only if nobody else has written meanwhile (optimistic
//! concurrency control); otherwise the client pauses and begins anew. Rules and times are those of Brooker's simulation
//! (Exponential Backoff and Jitter, AWS Architecture Blog, 2015): a message takes 10 ms with a standard deviation of
//! 2 ms, the first pause is at most 10 ms, and none is longer than 2 s.
//!
//! A stream of callers is something else: there, pauses only move the retries ([`super::Pause`]).

use std::cmp::Reverse;
use std::collections::BinaryHeap;

use rand_xoshiro::rand_core::Rng;

use crate::prng::{Stream, stream};
use crate::tick::Tick;

/// How long a client pauses after its write was refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Rest {
    /// Not at all.
    None,
    /// Twice as long each time.
    Doubling,
    /// A random part of that ("full jitter").
    Jitter,
    /// A random time of up to three times the last pause ("decorrelated jitter").
    Decorrelated,
}

impl Rest {
    /// All of them.
    pub const ALL: [Rest; 4] = [Rest::None, Rest::Doubling, Rest::Jitter, Rest::Decorrelated];
}

/// What it took until every client had written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Effort {
    /// How many writes were sent.
    pub n_writes: u32,
    pub until: Tick,
}

/// Half of the first pause that doubles.
const BASE_US: u64 = 5_000;
const LONGEST_US: u64 = 2_000_000;

/// A client on its way.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Client {
    /// When its next message arrives at the row.
    at: Tick,
    number: u16,
    /// What it has read of the row: how many writes there had been. None if it comes to read.
    seen: Option<u32>,
    n_refused: u8,
    last_us: u64,
}

/// So many clients, who begin at once.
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

/// How long a message takes: twelve random numbers add up to a nearly normal one, without a float.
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
