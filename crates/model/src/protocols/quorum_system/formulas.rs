//! Quorum arithmetic: overlap, fault tolerance and availability when writes wait for W of N replicas and reads for R.
//!
//! If R + W > N, every read quorum intersects every write quorum, so a read sees the latest acknowledged write (Gifford
//! 1979). Overlap guarantees no more than that; the simulator shows the anomalies that remain. Waiting for k of N
//! replicas tolerates N − k crashes. If each replica is independently up with probability A, at least k are up with
//! probability Σᵢ₌ₖᴺ C(N,i) Aⁱ (1 − A)ᴺ⁻ⁱ.
//!
//! Not modelled: sloppy quorums, which count nodes outside the replica set, and correlated failures (for those, see the
//! common cause in [`crate::reliability::availability`]).

use crate::statistics::confidence::Proportion;
use crate::statistics::probability::Probability;
use crate::units::prng::{self, SimRng};

/// Maximum number of replicas N.
pub const N_MAX: u8 = 12;

/// Returns the smallest intersection of a read and a write quorum: R + W − N, or 0.
pub fn min_overlap(n: u8, r: u8, w: u8) -> u8 {
    // A quorum cannot be larger than n.
    r.min(n).saturating_sub(n - w.min(n))
}

/// Returns whether every read quorum intersects every write quorum: R + W > N.
pub fn is_overlapping(n: u8, r: u8, w: u8) -> bool {
    min_overlap(n, r, w) > 0
}

/// Returns how many of `n` replicas can be down while a quorum of `k` remains. Use `k` = R for reads and `k` = W for
/// writes.
pub fn n_crashes_survived(n: u8, k: u8) -> u8 {
    n.saturating_sub(k)
}

/// Returns the probability that at least `k` of `n` independent replicas are up, each with probability `node`.
pub fn availability(n: u8, k: u8, node: Probability) -> Probability {
    Probability::at_least(k.into(), &vec![node; n.into()])
}

/// Returns the probability that, of `n` independent replicas, exactly the members of one of `n_sets` sets of `size` are
/// up.
fn probability_of_sets(n_sets: u32, size: u8, n: u8, node: Probability) -> f64 {
    (0..n).fold(f64::from(n_sets), |product, replica| product * if replica < size { node.up } else { node.down })
}

/// Returns the probability that a quorum is up, given the number of quorums of each size from 0 to N, as
/// [`Family::counts_by_size`](crate::protocols::quorum_system::Family::counts_by_size) returns them.
pub fn availability_by_size(counts: &[u32], node: Probability) -> Probability {
    let n = counts.len().saturating_sub(1) as u8;
    let mut up = 0.0;
    let mut down = 0.0;
    let mut n_sets = 1_u64;
    for (size, n_quorums) in (0..).zip(counts) {
        up += probability_of_sets(*n_quorums, size, n, node);
        down += probability_of_sets((n_sets as u32).saturating_sub(*n_quorums), size, n, node);
        n_sets = n_sets * u64::from(n - size) / (u64::from(size) + 1);
    }
    Probability { up: f64::min(up, 1.0), down: f64::min(down, 1.0) }
}

/// Estimates [`availability`] from `n_trials` random trials.
///
/// Each node has its own RNG stream, so existing nodes keep their samples when `n` grows.
pub fn sampled_availability(n: u8, k: u8, node: Probability, n_trials: u32, seed: u64) -> Proportion {
    let mut rngs: Vec<SimRng> = (0..n).map(|i| prng::stream(seed, "quorum-availability", &format!("n{i}"))).collect();
    // Draws range from 1 to 2^53; those up to this threshold mean down.
    let down_max = (node.down * (1u64 << 53) as f64) as u64;
    let is_enough_up = |rngs: &mut Vec<SimRng>| {
        let n_up = rngs.iter_mut().map(|rng| u32::from(prng::uniform_53(rng) > down_max)).sum::<u32>();
        n_up >= k.into()
    };
    let hits = (0..n_trials).map(|_| u32::from(is_enough_up(&mut rngs))).sum();
    Proportion { hits, trials: n_trials }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Yields all subsets of `k` of `n` replicas as bit masks.
    fn sets(n: u8, k: u8) -> impl Iterator<Item = u32> {
        (0..1u32 << n).filter(move |set| set.count_ones() == u32::from(k))
    }

    #[test]
    fn overlap_is_the_smallest_of_all_pairs_of_sets() {
        for n in 1..=6 {
            for (r, w) in (1..=n).flat_map(|r| (1..=n).map(move |w| (r, w))) {
                let pairs = sets(n, r).flat_map(|read| sets(n, w).map(move |written| (read & written).count_ones()));
                let smallest = pairs.min().expect("there are sets");
                assert_eq!(u32::from(min_overlap(n, r, w)), smallest, "N={n} R={r} W={w}");
                assert_eq!(is_overlapping(n, r, w), r + w > n, "N={n} R={r} W={w}");
            }
        }
    }

    #[test]
    fn quorums_larger_than_n_are_clamped() {
        assert_eq!((min_overlap(3, 200, 200), min_overlap(0, 1, 1), min_overlap(255, 255, 255)), (3, 0, 255));
        assert_eq!((n_crashes_survived(3, 2), n_crashes_survived(3, 3), n_crashes_survived(3, 4)), (1, 0, 0));
    }

    #[test]
    fn availability_agrees_with_the_published_figures() {
        let node = Probability::from_parts(99, 1);
        let table = [(3, 2, 0.999_702, 0.000_298), (3, 3, 0.970_299, 0.029_701), (3, 1, 0.999_999, 0.000_001)];
        for (n, k, up, down) in table {
            let probability = availability(n, k, node);
            assert!(
                (probability.up - up).abs() < 1e-12 && (probability.down - down).abs() < 1e-15,
                "{k} of {n}: {probability:?}"
            );
        }
        assert_eq!(availability(3, 2, node).percent(), "99.9702");
        assert_eq!(availability(9, 0, Probability::DOWN).up, 1.0);
        assert_eq!(availability(3, 4, Probability::UP).up, 0.0);
    }

    #[test]
    fn sampled_availability_agrees_with_the_closed_form() {
        let mut n_missed = 0;
        for n in 1..=N_MAX {
            for k in 1..=n {
                let node = Probability::from_up(0.8);
                let (low, high) = sampled_availability(n, k, node, 10_000, 7).interval95();
                let exact = availability(n, k, node);
                n_missed += u32::from(exact.up < low.up || exact.down < high.down);
                let error = (exact.up * exact.down / 10_000.0).sqrt();
                let deviation = (sampled_availability(n, k, node, 10_000, 7).value().up - exact.up).abs();
                assert!(deviation <= 4.5 * error + 1e-3, "{k} of {n}: off by {deviation}");
            }
        }
        // Four of the 78 intervals are expected to miss, but misses are correlated because the cases share nodes.
        assert!(n_missed <= 8, "{n_missed} of 78 intervals miss");
    }

    #[test]
    fn sampling_handles_nodes_that_are_always_up_or_down() {
        assert_eq!(sampled_availability(3, 3, Probability::UP, 1000, 1), Proportion { hits: 1000, trials: 1000 });
        assert_eq!(sampled_availability(3, 1, Probability::DOWN, 1000, 1), Proportion { hits: 0, trials: 1000 });
        assert_eq!(
            sampled_availability(0, 0, Probability::DOWN, 0, 1).interval95(),
            (Probability::DOWN, Probability::UP)
        );
    }

    #[test]
    fn samples_are_deterministic_and_monotonic_in_n_and_k() {
        let sample = |n, k, seed| sampled_availability(n, k, Probability::from_up(0.9), 5000, seed).hits;
        assert_eq!(sample(5, 3, 1), sample(5, 3, 1));
        assert_ne!(sample(5, 3, 1), sample(5, 3, 2));
        // With common random numbers, one more replica or a smaller quorum can only help.
        for n in 1..N_MAX {
            for k in 1..n {
                assert!(sample(n + 1, k, 1) >= sample(n, k, 1) && sample(n, k, 1) >= sample(n, k + 1, 1));
            }
        }
    }
}
