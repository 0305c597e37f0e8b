//! How long a silent node is waited for, and how often a healthy one is accused, in closed form.
//!
//! The times of SWIM are those of HashiCorp's memberlist (`util.go` and `suspicion.go`): a suspicion lasts longer in a
//! larger cluster, and much longer while nobody confirms it. φ is that of Hayashibara and others (2004).

use super::probability::Chance;
use crate::tick::Tick;

/// How much longer a suspicion lasts that nobody confirms.
const ALONE: u64 = 6;

/// How long a suspicion lasts at least: `patience` × max(1, log₁₀ n) intervals, for a cluster of `n` nodes.
pub fn shortest_suspicion(patience: u8, n: u32, interval: Tick) -> Tick {
    let scale = libm::log10(f64::from(n.max(10)));
    // In thousandths, as memberlist has it.
    Tick(u64::from(patience) * interval.0 * (libm::round(scale * 1_000.0) as u64) / 1_000)
}

/// How long it lasts once `n_confirmed` of the `n_wanted` confirmations are there: from six times `shortest` down to
/// that, on a logarithmic scale.
pub fn suspicion(shortest: Tick, n_confirmed: u8, n_wanted: u8) -> Tick {
    if n_confirmed >= n_wanted {
        return shortest;
    }
    let share = libm::log(f64::from(n_confirmed) + 1.0) / libm::log(f64::from(n_wanted) + 1.0);
    let longer = (shortest.0 * (ALONE - 1)) as f64;
    Tick(shortest.0 + (longer * (1.0 - share)) as u64)
}

/// (1 − (1 − p)²)·(1 − (1 − p)⁴)ᵏ: the chance that a healthy node is accused by one probe, if each message is lost with
/// the chance p = `loss.up`. There are a question and its answer, and through each of the k helpers two of both.
pub fn accused(loss: Chance, n_helpers: u8) -> Chance {
    let fails = |n_messages: f64| -libm::expm1(n_messages * libm::log1p(-loss.up));
    Chance::from_up(fails(2.0) * libm::pow(fails(4.0), f64::from(n_helpers)))
}

/// The mean time between two such accusations in a cluster of `n` nodes that each probe one other in every interval, in
/// seconds; infinite where nothing is lost.
pub fn between_accusations(accused: Chance, n: u32, interval: Tick) -> f64 {
    interval.0 as f64 / Tick::SECOND.0 as f64 / (f64::from(n) * accused.up)
}

/// 1/(1 − (1 − 1/(n−1))ⁿ⁻¹): the mean number of rounds until somebody asks a crashed node, if each of the others asks
/// one node in a round, drawn at random (Das, Gupta and Motivala 2002). It grows to e/(e − 1).
pub fn rounds_until_asked(n: u32) -> f64 {
    let others = f64::from(n.max(2) - 1);
    1.0 / (1.0 - libm::pow(1.0 - 1.0 / others, others))
}

/// What an accrual detector takes the times between heartbeats for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Intervals {
    /// Near their mean, with the deviation that was seen and at least 0.1 s, as Akka does.
    Normal,
    /// Anything, short ones more often than long ones, as Cassandra does.
    Exponential,
}

/// How much of a deviation, or of a mean, a silence lasts until it has the chance 10⁻ᵠ, in millionths.
pub fn surprise(phi: u8, intervals: Intervals) -> u64 {
    let log = f64::from(phi) * core::f64::consts::LN_10;
    let times = match intervals {
        Intervals::Exponential => log,
        Intervals::Normal => {
            // The tail of the normal distribution falls all the way, so halving finds the place.
            let (mut low, mut high) = (0.0, 20.0);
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

/// The least deviation that a detector assumes.
const DEVIATION_MIN: Tick = Tick(100_000);

/// After which silence φ is reached, by its [`surprise`], where `n` intervals had this sum and this sum of squares, in
/// milliseconds. At least one interval.
pub fn silence(surprise: u64, intervals: Intervals, (n, sum, squares): (u64, u64, u64)) -> Tick {
    let mean = sum as f64 / n as f64;
    let times = surprise as f64 / 1e6;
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
        assert_eq!(suspicion(Tick(4_000_000), 0, 0), Tick(4_000_000), "nobody is there who could confirm it");
    }

    #[test]
    fn helpers_make_accusations_of_healthy_nodes_rare() {
        // Computed by an independent script: 2.0 %, 0.078 %, 1.2 × 10⁻⁶; every 0.5 s, 13 s, 2 h 17 min.
        let table = [(0, 0.0199, 0.503), (1, 7.841e-4, 12.75), (3, 1.2175e-6, 8_213.0)];
        for (n_helpers, chance, seconds) in table {
            let found = accused(Chance::from_up(0.01), n_helpers);
            assert!((found.up / chance - 1.0).abs() < 1e-3, "{n_helpers}: {found:?}");
            let between = between_accusations(found, 100, Tick::SECOND);
            assert!((between / seconds - 1.0).abs() < 2e-3, "{n_helpers}: {between}");
        }
    }

    #[test]
    fn somebody_asks_as_soon_in_a_large_cluster() {
        for (n, rounds) in [(2, 1.0), (10, 1.530), (1_000, 1.582)] {
            assert!((rounds_until_asked(n) - rounds).abs() < 0.001, "{n}");
        }
    }

    #[test]
    fn the_same_phi_means_another_silence_by_what_is_assumed() {
        // Ten beats, each a second after the last one.
        let seen = (10, 10_000, 10_000_000);
        let after = |intervals| silence(surprise(8, intervals), intervals, seen).0 / 10_000;
        assert_eq!([Intervals::Normal, Intervals::Exponential].map(after), [156, 1_842]);
        // φ = 1 is one time in ten: the published quantile of the normal distribution.
        assert_eq!(surprise(1, Intervals::Normal) / 100, 12_815);
    }
}
