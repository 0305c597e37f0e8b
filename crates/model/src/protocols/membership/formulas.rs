//! Closed forms for failure detectors: suspicion timeouts, false-positive rates and φ-accrual thresholds.
//!
//! SWIM's timeouts follow HashiCorp's memberlist (`util.go` and `suspicion.go`): a suspicion lasts longer in a larger
//! cluster, and much longer while it is unconfirmed. φ is that of Hayashibara and others (2004).

use crate::statistics::probability::Probability;
use crate::units::tick::Tick;

/// Ratio of an unconfirmed suspicion's timeout to the minimum timeout.
const UNCONFIRMED_MULTIPLIER: u64 = 6;

/// Returns the minimum suspicion timeout in a cluster of `n` nodes: `multiplier` × max(1, log₁₀ n) probe intervals.
pub fn shortest_suspicion(multiplier: u8, n: u32, interval: Tick) -> Tick {
    let scale = libm::log10(f64::from(n.max(10)));
    // Rounded to thousandths, as in memberlist.
    Tick(u64::from(multiplier) * interval.0 * (libm::round(scale * 1_000.0) as u64) / 1_000)
}

/// Returns the suspicion timeout after `n_confirmed` of `n_wanted` confirmations. It falls logarithmically from six
/// times `shortest` to `shortest`.
pub fn suspicion(shortest: Tick, n_confirmed: u8, n_wanted: u8) -> Tick {
    if n_confirmed >= n_wanted {
        return shortest;
    }
    let share = libm::log(f64::from(n_confirmed) + 1.0) / libm::log(f64::from(n_wanted) + 1.0);
    let longer = (shortest.0 * (UNCONFIRMED_MULTIPLIER - 1)) as f64;
    Tick(shortest.0 + (longer * (1.0 - share)) as u64)
}

/// Returns the probability that one probe suspects a healthy node if each message is lost with probability p =
/// `loss.up`: (1 − (1 − p)²)·(1 − (1 − p)⁴)ᵏ. The direct ping takes two messages, and each of the k indirect pings
/// takes four.
pub fn false_positive_probability(loss: Probability, n_helpers: u8) -> Probability {
    let fails = |n_messages: f64| -libm::expm1(n_messages * libm::log1p(-loss.up));
    Probability::from_up(fails(2.0) * libm::pow(fails(4.0), f64::from(n_helpers)))
}

/// Returns the mean seconds between false positives in a cluster of `n` nodes that each send one probe per interval.
/// Infinite if no messages are lost.
pub fn between_false_positives(false_positive: Probability, n: u32, interval: Tick) -> f64 {
    interval.0 as f64 / Tick::SECOND.0 as f64 / (f64::from(n) * false_positive.up)
}

/// Returns the mean number of rounds until a crashed node is first probed, if every other node probes one random node
/// per round: 1/(1 − (1 − 1/(n−1))ⁿ⁻¹) (Das, Gupta and Motivala 2002). It approaches e/(e − 1).
pub fn rounds_until_probed(n: u32) -> f64 {
    let others = f64::from(n.max(2) - 1);
    1.0 / (1.0 - libm::pow(1.0 - 1.0 / others, others))
}

/// Distribution that a φ-accrual detector assumes for the intervals between heartbeats.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Intervals {
    /// Normal, with the observed standard deviation but at least 0.1 s, as in Akka.
    Normal,
    /// Exponential, as in Cassandra.
    Exponential,
}

/// Returns the quantile with tail probability 10⁻ᵠ, in millionths of a standard deviation (normal) or of the mean
/// (exponential).
pub(crate) fn phi_quantile(phi: u8, intervals: Intervals) -> u64 {
    let log = f64::from(phi) * core::f64::consts::LN_10;
    let times = match intervals {
        Intervals::Exponential => log,
        Intervals::Normal => {
            // The tail probability is monotonic, so use bisection.
            let mut low = 0.0;
            let mut high = 20.0;
            for _ in 0..50 {
                let middle = (low + high) / 2.0;
                let tail = libm::erfc(middle / core::f64::consts::SQRT_2) / 2.0;
                (low, high) = if tail > libm::exp(-log) { (middle, high) } else { (low, middle) };
            }
            low
        }
    };
    (times * 1e6) as u64
}

/// Lower bound on the standard deviation that a detector assumes.
const DEVIATION_MIN: Tick = Tick::from_millis(100);

/// Returns the time without a heartbeat after which φ reaches its threshold, given the threshold's [`phi_quantile`] and
/// the count (at least 1), sum and sum of squares of the observed intervals in milliseconds.
pub(crate) fn phi_timeout(quantile: u64, intervals: Intervals, (n, sum, squares): (u64, u64, u64)) -> Tick {
    let mean = sum as f64 / n as f64;
    let times = quantile as f64 / 1e6;
    let limit_ms = match intervals {
        Intervals::Exponential => mean * times,
        Intervals::Normal => {
            let variance = (squares as f64 / n as f64 - mean * mean).max(0.0);
            mean + times * variance.sqrt().max(DEVIATION_MIN.0 as f64 / 1e3)
        }
    };
    Tick((limit_ms * 1e3) as u64)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn suspicions_last_as_in_memberlist() {
        let shortest = |n| shortest_suspicion(4, n, Tick::SECOND);
        assert_eq!([3, 10, 100, 1_000].map(shortest), [4, 4, 8, 12].map(|s| Tick(s * 1_000_000)));
        let lasts = [0, 1, 2, 3].map(|n| suspicion(Tick(4_000_000), n, 2).0 / 1_000);
        assert_eq!(lasts, [24_000, 11_381, 4_000, 4_000]);
        assert_eq!(suspicion(Tick(4_000_000), 0, 0), Tick(4_000_000), "no other node can confirm it");
    }

    #[test]
    fn indirect_probes_make_false_positives_rare() {
        // Computed by an independent script: 2.0 %, 0.078 %, 1.2 × 10⁻⁶; every 0.5 s, 13 s, 2 h 17 min.
        let table = [(0, 0.0199, 0.503), (1, 7.841e-4, 12.75), (3, 1.2175e-6, 8_213.0)];
        for (n_helpers, probability, seconds) in table {
            let found = false_positive_probability(Probability::from_up(0.01), n_helpers);
            assert!((found.up / probability - 1.0).abs() < 1e-3, "{n_helpers}: {found:?}");
            let between = between_false_positives(found, 100, Tick::SECOND);
            assert!((between / seconds - 1.0).abs() < 2e-3, "{n_helpers}: {between}");
        }
    }

    #[test]
    fn rounds_until_probed_barely_grow_with_cluster_size() {
        for (n, rounds) in [(2, 1.0), (10, 1.530), (1_000, 1.582)] {
            assert!((rounds_until_probed(n) - rounds).abs() < 0.001, "{n}");
        }
    }

    #[test]
    fn phi_timeout_depends_on_the_assumed_distribution() {
        // Ten heartbeats, one second apart.
        let moments = (10, 10_000, 10_000_000);
        let after = |intervals| phi_timeout(phi_quantile(8, intervals), intervals, moments).0 / 10_000;
        assert_eq!([Intervals::Normal, Intervals::Exponential].map(after), [156, 1_842]);
        // φ = 1 is a tail probability of 0.1; compare with the published normal quantile.
        assert_eq!(phi_quantile(1, Intervals::Normal) / 100, 12_815);
    }
}
