//! Number of transactions that a coordinator crash leaves in doubt in two-phase commit.
//!
//! A transaction is in doubt from its first vote until its participants learn the decision: one message delay for the
//! vote, an fsync of the decision, and one message delay back. By Little's law (1961), the mean number in doubt is the
//! transaction rate times that span. With Poisson arrivals the number is Poisson-distributed, so at least one is in
//! doubt with probability 1 − e^(−mean). [`sample`] simulates the same.

use crate::statistics::confidence::{Mean, Proportion};
use crate::statistics::service_time::exponential_f64;
use crate::units::prng::stream;
use crate::units::tick::Tick;

/// Returns how long a transaction is in doubt, given the one-way message delay and the fsync time.
pub fn span(delay: Tick, fsync: Tick) -> Tick {
    Tick(2 * delay.0 + fsync.0)
}

/// Returns the mean number of transactions in doubt, if `per_second` start each second.
pub fn in_doubt(per_second: u32, span: Tick) -> f64 {
    f64::from(per_second) * span.0 as f64 / Tick::SECOND.0 as f64
}

/// Returns the probability that at least one transaction is in doubt.
pub fn any_in_doubt(per_second: u32, span: Tick) -> f64 {
    -libm::expm1(-in_doubt(per_second, span))
}

/// Result of simulated coordinator crashes.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Sample {
    /// Mean number of transactions in doubt at a crash; `None` for fewer than two crashes.
    pub in_doubt: Option<Mean>,
    /// Crashes that left at least one in doubt.
    pub any: Proportion,
}

/// Simulates `n_crashes` independent coordinator crashes under Poisson arrivals.
pub fn sample(per_second: u32, span: Tick, n_crashes: u32, seed: u64) -> Sample {
    let mut starts = stream(seed, "commit", "starts");
    let mean_gap = Tick::SECOND.0 as f64 / f64::from(per_second.max(1));
    let mut gap = || exponential_f64(mean_gap, &mut starts);
    // Look back from the crash: transactions that started within the span are in doubt.
    let mut n_in_doubt = || {
        let mut before = gap();
        let mut n = 0_u32;
        while before < span.0 as f64 {
            n += 1;
            before += gap();
        }
        n
    };
    let counts: Vec<u32> = (0..n_crashes).map(|_| n_in_doubt()).collect();
    let hits = counts.iter().filter(|n| **n > 0).count() as u32;
    Sample {
        in_doubt: Mean::from_samples(counts.iter().map(|n| f64::from(*n))),
        any: Proportion { hits, trials: n_crashes },
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn half_of_crashes_leave_a_transaction_in_doubt() {
        let span = span(Tick::MILLISECOND, Tick(5 * Tick::MILLISECOND.0));
        assert!((in_doubt(100, span) - 0.70).abs() < 1e-12);
        assert!((any_in_doubt(100, span) - 0.503).abs() < 5e-4);
        let sampled = sample(100, span, 100_000, 1);
        let mean = sampled.in_doubt.expect("there were crashes");
        assert!((mean.value - 0.70).abs() <= 0.04 && mean.contains(0.70), "{mean:?}");
        let (low, high) = sampled.any.interval95();
        assert!(0.47 <= low.up && high.up <= 0.52, "{low:?} to {high:?}");
        assert!(low.up <= any_in_doubt(100, span) && any_in_doubt(100, span) <= high.up);
    }
}
