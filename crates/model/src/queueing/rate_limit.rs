//! Rate limiters against a client that sends as much as it can: what “100 a minute” lets through.
//!
//! The client begins shortly before a full minute and tries every millisecond, which is the worst that can happen to
//! each of the limiters. All of it is counted in whole numbers.
//!
//! Left out: several clients, limiters that share their count over a network, and requests that wait instead of being
//! refused.

/// The time over which the limit is meant, in milliseconds.
pub const MINUTE_MS: u32 = 60_000;
/// When the client begins.
pub const FIRST_MS: u32 = 59_900;
/// How long it goes on.
const LAST_MS: u32 = 4 * MINUTE_MS;

/// How a limiter counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Limiter {
    /// The count begins anew with each full minute.
    FixedWindow,
    /// It knows when each request came, and looks back over a minute.
    SlidingLog,
    /// It counts by full minutes, and takes the share of the last one that still lies within a minute.
    SlidingCounter,
    /// Each request takes a token. New ones drop in evenly, and so many have room. (GCRA decides alike.)
    TokenBucket { size: u32 },
}

/// When the limiter lets the client's requests through, in milliseconds: `limit` a minute are allowed.
pub fn passed(limiter: Limiter, limit: u32) -> Vec<u32> {
    let mut passed: Vec<u32> = Vec::new();
    // Tokens in parts of a minute: each millisecond brings `limit` of them.
    let token = u64::from(MINUTE_MS);
    let size = |size: u32| u64::from(size) * token;
    let mut tokens = if let Limiter::TokenBucket { size: full } = limiter { size(full) } else { 0 };
    for now in FIRST_MS..LAST_MS {
        let since = |from: u32| passed.len() - passed.partition_point(|at| *at < from);
        let minute = now / MINUTE_MS * MINUTE_MS;
        let is_free = match limiter {
            Limiter::FixedWindow => since(minute) < limit as usize,
            Limiter::SlidingLog => since((now + 1).saturating_sub(MINUTE_MS)) < limit as usize,
            Limiter::SlidingCounter => {
                let present = since(minute);
                let before = since(minute.saturating_sub(MINUTE_MS)) - present;
                let weighed = before as u64 * u64::from(MINUTE_MS - (now - minute));
                weighed + (present as u64 + 1) * token <= u64::from(limit) * token
            }
            Limiter::TokenBucket { size: full } => {
                if now > FIRST_MS {
                    tokens = (tokens + u64::from(limit)).min(size(full));
                }
                tokens >= token
            }
        };
        if is_free {
            tokens = tokens.saturating_sub(token);
            passed.push(now);
        }
    }
    passed
}

/// The most that were let through in any span of so many milliseconds.
pub fn most_within(passed: &[u32], span_ms: u32) -> usize {
    let from = |(at, first): (usize, &u32)| passed.partition_point(|time| *time < first + span_ms) - at;
    passed.iter().enumerate().map(from).max().unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_hundred_a_minute_is_five_different_things() {
        let table = [
            (Limiter::FixedWindow, 200, 200),
            (Limiter::SlidingLog, 100, 100),
            (Limiter::SlidingCounter, 101, 199),
            (Limiter::TokenBucket { size: 100 }, 101, 199),
            (Limiter::TokenBucket { size: 10 }, 11, 109),
        ];
        for (limiter, in_a_second, in_a_minute) in table {
            let passed = passed(limiter, 100);
            let most = [1_000, MINUTE_MS].map(|span| most_within(&passed, span));
            assert_eq!(most, [in_a_second, in_a_minute], "{limiter:?}");
        }
    }
}
