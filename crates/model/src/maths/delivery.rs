//! Redelivery rates of an at-least-once queue under random message loss and random processing times.
//!
//! A message is redelivered until its acknowledgement arrives. If each acknowledgement is lost with probability p, the
//! number of deliveries is geometric with mean 1/(1 − p). Lost deliveries do not count, since no server sees them. If
//! the processing time is exponential with mean m, it exceeds the visibility timeout v with probability e^(−v/m), and a
//! second server gets the message. Each formula has a simulation as an independent check.

use crate::maths::confidence::{Mean, Share};
pub use crate::maths::deprecated::in_maths_delivery::*;
use crate::maths::service_time::exponential_f64;
use crate::prng::{stream, uniform_53};
use crate::tick::Tick;

/// Upper limit of `uniform_53`.
const UNIT: f64 = (1_u64 << 53) as f64;

/// Returns the mean number of deliveries if `loss_percent` (below 100) of the acknowledgements are lost.
pub fn deliveries(loss_percent: u8) -> f64 {
    100.0 / (100.0 - f64::from(loss_percent))
}

/// Returns the probability that an exponential processing time of mean `work` exceeds the visibility timeout.
pub fn redelivery_probability(visibility_timeout: Tick, work: Tick) -> f64 {
    if work == Tick::ZERO { 0.0 } else { libm::exp(-(visibility_timeout.0 as f64) / work.0 as f64) }
}

/// Simulates the deliveries per message. Returns `None` for fewer than two messages.
///
/// Deliveries and acknowledgements are lost with the same probability, which must be below 100 %.
pub fn sample_deliveries(loss_percent: u8, n_messages: u32, seed: u64) -> Option<Mean> {
    let mut losses = stream(seed, "delivery", "loss");
    let mut is_lost = || uniform_53(&mut losses) as f64 <= UNIT * f64::from(loss_percent) / 100.0;
    let mut n_delivered = || {
        let mut n = 0_u32;
        loop {
            if !is_lost() {
                n += 1;
                if !is_lost() {
                    return n;
                }
            }
        }
    };
    let counts: Vec<u32> = (0..n_messages).map(|_| n_delivered()).collect();
    Mean::from_samples(counts.iter().map(|n| f64::from(*n)))
}

/// Simulates messages with exponential processing times, and counts those that are redelivered.
pub fn sample_redeliveries(visibility_timeout: Tick, work: Tick, n_messages: u32, seed: u64) -> Share {
    let mut times = stream(seed, "delivery", "work");
    let durations = (0..n_messages).map(|_| exponential_f64(work.0 as f64, &mut times));
    let n_slow = durations.filter(|duration| *duration > visibility_timeout.0 as f64).count();
    Share { hits: n_slow as u32, trials: n_messages }
}

#[cfg(test)]
mod tests {
    use super::*;

    const VISIBILITY_TIMEOUT: Tick = Tick(30 * Tick::SECOND.0);

    #[test]
    fn simulated_deliveries_match_the_formula() {
        for (loss, expected) in [(0, 1.0), (1, 1.010), (10, 1.111), (30, 1.429)] {
            assert!((deliveries(loss) - expected).abs() < 5e-4, "{loss} %");
            let sampled = sample_deliveries(loss, 400_000, 1).expect("there were messages");
            assert!((sampled.value - deliveries(loss)).abs() <= 0.003, "{loss} %: {sampled:?}");
            assert!(sampled.contains(deliveries(loss)), "{loss} %: {sampled:?}");
        }
    }

    #[test]
    fn simulated_redeliveries_match_the_formula() {
        for (mean_s, percent, tolerance) in [(0, 0.0, 0.0), (5, 0.25, 0.005), (10, 5.0, 0.05), (20, 22.0, 0.5)] {
            let work = Tick(mean_s * Tick::SECOND.0);
            let exact = redelivery_probability(VISIBILITY_TIMEOUT, work);
            assert!((exact * 100.0 - percent).abs() <= tolerance, "{mean_s} s: {exact}");
            let (low, high) = sample_redeliveries(VISIBILITY_TIMEOUT, work, 100_000, 1).interval95();
            assert!(low.up <= exact && exact <= high.up, "{mean_s} s: {exact} in {low:?} to {high:?}");
        }
    }
}
