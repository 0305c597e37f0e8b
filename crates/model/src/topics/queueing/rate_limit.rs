//! Rate-limiting algorithms against a greedy client: what a limit of “100 a minute” really admits.
//!
//! The client starts just before a minute boundary and sends a request every millisecond, which is the worst case for
//! each limiter. All arithmetic is in integers.
//!
//! Not modelled: multiple clients, distributed limiters, and queueing instead of rejecting.

/// The limit's window, in milliseconds.
pub const MINUTE_MS: u32 = 60_000;
/// Time of the client's first request.
const FIRST_MS: u32 = 59_900;
/// Time at which the client stops.
const LAST_MS: u32 = 4 * MINUTE_MS;

/// One token. Tokens are scaled by the milliseconds in a minute, so that each millisecond adds exactly the limit.
const TOKEN: u64 = MINUTE_MS as u64;

/// A rate-limiting algorithm.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Limiter {
    /// The counter resets at every minute boundary.
    FixedWindow,
    /// Stores the time of every request and counts those in the last minute.
    SlidingLog,
    /// Adds the current window's count to the previous one's, weighted by its overlap with the last minute.
    SlidingCounter,
    /// Each request takes a token from a bucket of `size` that refills at a constant rate. GCRA is equivalent.
    TokenBucket { size: u32 },
}

/// Returns the times in milliseconds at which a limiter of `limit` requests a minute admits the client's requests.
pub fn admitted(limiter: Limiter, limit: u32) -> Vec<u32> {
    let mut times: Vec<u32> = Vec::new();
    let mut tokens = if let Limiter::TokenBucket { size } = limiter { u64::from(size) * TOKEN } else { 0 };

    for now in FIRST_MS..LAST_MS {
        let is_allowed = match limiter {
            Limiter::FixedWindow => n_since(&times, start_of_minute(now)) < limit as usize,
            Limiter::SlidingLog => n_since(&times, (now + 1).saturating_sub(MINUTE_MS)) < limit as usize,
            Limiter::SlidingCounter => sliding_count(&times, now) + TOKEN <= u64::from(limit) * TOKEN,
            Limiter::TokenBucket { size } => {
                if now > FIRST_MS {
                    tokens = (tokens + u64::from(limit)).min(u64::from(size) * TOKEN);
                }
                tokens >= TOKEN
            }
        };
        if is_allowed {
            tokens = tokens.saturating_sub(TOKEN);
            times.push(now);
        }
    }
    times
}

fn start_of_minute(now: u32) -> u32 {
    now / MINUTE_MS * MINUTE_MS
}

fn n_since(times: &[u32], from: u32) -> usize {
    times.len() - times.partition_point(|at| *at < from)
}

/// Estimates the requests of the last 60 s, scaled by [`TOKEN`]. Those of the previous minute count by its overlap.
fn sliding_count(times: &[u32], now: u32) -> u64 {
    let minute = start_of_minute(now);
    let current = n_since(times, minute);
    let previous = n_since(times, minute.saturating_sub(MINUTE_MS)) - current;
    let overlap_ms = MINUTE_MS - (now - minute);
    previous as u64 * u64::from(overlap_ms) + current as u64 * TOKEN
}

/// Returns the largest number of admitted requests in any span of `span_ms`.
pub fn most_within(times: &[u32], span_ms: u32) -> usize {
    let from = |(at, first): (usize, &u32)| times.partition_point(|time| *time < first + span_ms) - at;
    times.iter().enumerate().map(from).max().unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn limiters_admit_different_bursts_for_the_same_limit() {
        let table = [
            (Limiter::FixedWindow, 200, 200),
            (Limiter::SlidingLog, 100, 100),
            (Limiter::SlidingCounter, 101, 199),
            (Limiter::TokenBucket { size: 100 }, 101, 199),
            (Limiter::TokenBucket { size: 10 }, 11, 109),
        ];
        for (limiter, in_a_second, in_a_minute) in table {
            let times = admitted(limiter, 100);
            let most = [1_000, MINUTE_MS].map(|span| most_within(&times, span));
            assert_eq!(most, [in_a_second, in_a_minute], "{limiter:?}");
        }
    }
}
