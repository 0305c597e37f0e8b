//! The redelivery rate of an at-least-once queue under random message loss.
//!
//! A message is redelivered until its acknowledgement arrives. If each acknowledgement is lost with probability p, the
//! number of deliveries is geometric with mean 1/(1 − p). Lost deliveries do not count, since no server sees them.

/// Returns the mean number of deliveries if `loss_percent` (below 100) of the acknowledgements are lost.
pub fn deliveries(loss_percent: u8) -> f64 {
    100.0 / (100.0 - f64::from(loss_percent))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::statistics::confidence::Mean;
    use crate::units::prng::{stream, uniform_53};

    /// Upper limit of `uniform_53`.
    const UNIT: f64 = (1_u64 << 53) as f64;

    /// Simulates the deliveries per message. Returns `None` for fewer than two messages.
    ///
    /// Deliveries and acknowledgements are lost with the same probability, which must be below 100 %.
    fn sample_deliveries(loss_percent: u8, n_messages: u32, seed: u64) -> Option<Mean> {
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

    #[test]
    fn simulated_deliveries_match_the_formula() {
        for (loss, expected) in [(0, 1.0), (1, 1.010), (10, 1.111), (30, 1.429)] {
            assert!((deliveries(loss) - expected).abs() < 5e-4, "{loss} %");
            let sampled = sample_deliveries(loss, 400_000, 1).expect("there were messages");
            assert!((sampled.value - deliveries(loss)).abs() <= 0.003, "{loss} %: {sampled:?}");
            assert!(sampled.contains(deliveries(loss)), "{loss} %: {sampled:?}");
        }
    }
}
