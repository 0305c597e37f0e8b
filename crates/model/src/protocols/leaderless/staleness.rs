//! k-staleness: the probability that a read returns one of the last k versions, with randomly chosen quorums.
//!
//! Each write reaches W of N replicas and each read contacts R, all chosen uniformly and independently, with no
//! propagation in between. A read then misses one write with probability p = C(N−W, R) / C(N, R), the share of read
//! quorums that contain no written replica. It misses all of the last k with probability pᵏ, so it returns one of them
//! with probability 1 − pᵏ (Bailis et al., VLDB 2012, section 3.1, after the probabilistic quorums of Malkhi et al.
//! 2001).
//!
//! Time is not modelled. A Dynamo-style write goes to all N replicas and only waits for W, so nearly every read is
//! current soon afterwards; see [`super::wars`]. This module gives the lower bound that applies without any
//! propagation.

use crate::statistics::probability::Probability;

/// Returns the binomial coefficient C(n, k), which is 0 if `k` exceeds `n`. Exact for `n` up to 124.
pub fn binomial(n: u8, k: u8) -> u128 {
    let mut ways = 1;
    for i in 0..u128::from(k) {
        // C(n, i+1) = C(n, i)·(n − i)/(i + 1), and the division is exact.
        ways = ways * u128::from(n).saturating_sub(i) / (i + 1);
    }
    ways
}

/// Returns, as `up`, the probability that a read quorum intersects the last write's quorum: 1 − C(N−W, R)/C(N, R).
///
/// Requires 1 ≤ r, w ≤ n ≤ [`crate::protocols::quorum_system::formulas::N_MAX`]. The result is 1 if the quorums always overlap.
pub fn is_current(n: u8, r: u8, w: u8) -> Probability {
    let missing = binomial(n.saturating_sub(w), r);
    let all = binomial(n, r);
    Probability::from_parts(all - missing, missing)
}

/// Returns, as `up`, the probability that a read returns one of the last `k` versions: 1 − pᵏ, which is 0 for `k` = 0.
pub fn within_k(n: u8, r: u8, w: u8, k: u8) -> Probability {
    Probability::parallel(std::iter::repeat_n(is_current(n, r, w), k.into()))
}

#[cfg(test)]
mod tests {
    use rand_xoshiro::rand_core::Rng;

    use super::*;
    use crate::statistics::confidence::Proportion;
    use crate::units::prng::{self, SimRng};

    /// Maximum number of versions to look back.
    const K_MAX: u8 = 20;

    /// Estimates [`within_k`] by sampling quorums `n_trials` times.
    ///
    /// `k` is capped at [`K_MAX`]. The read and each version have their own RNG streams, so a larger `k` only adds hits.
    fn sampled_within_k(n: u8, r: u8, w: u8, k: u8, n_trials: u32, seed: u64) -> Proportion {
        let mut reads = prng::stream(seed, "k-staleness", "read");
        let mut writes: Vec<SimRng> =
            (0..k.min(K_MAX)).map(|age| prng::stream(seed, "k-staleness", &format!("write{age}"))).collect();
        let mut hits = 0;
        for _ in 0..n_trials {
            let read = sample_quorum(n, r, &mut reads);
            // Sample every write without short-circuiting, so that one trial's result does not shift the next one's random
            // numbers.
            let written = writes.iter_mut().fold(0, |all, rng| all | sample_quorum(n, w, rng));
            hits += u32::from(read & written != 0);
        }
        Proportion { hits, trials: n_trials }
    }

    /// Samples a uniformly random subset of `size` of `n` replicas as a bit mask, consuming `n` words (selection sampling:
    /// Knuth, volume 2, 3.4.2, algorithm S).
    fn sample_quorum(n: u8, size: u8, rng: &mut SimRng) -> u32 {
        let mut set = 0;
        let mut wanted = u128::from(size);
        for left in (1..=n).rev() {
            // Uniform from 0 to left − 1, with a bias below one part in 2^56.
            let draw = (u128::from(rng.next_u64()) * u128::from(left)) >> 64;
            if draw < wanted {
                set |= 1 << (left - 1);
                wanted -= 1;
            }
        }
        set
    }

    #[test]
    fn binomials_match_pascals_triangle() {
        let mut row = vec![1u128];
        for n in 0..=124 {
            for (k, &ways) in row.iter().enumerate() {
                assert_eq!(binomial(n, k as u8), ways, "C({n}, {k})");
            }
            assert_eq!(binomial(n, n + 1), 0);
            let inner = row.windows(2).map(|pair| pair[0] + pair[1]);
            row = [1].into_iter().chain(inner).chain([1]).collect();
        }
    }

    #[test]
    fn probabilities_match_the_published_table() {
        let table = [
            ((3, 1, 1, 1), 0.333_333),
            ((3, 1, 1, 2), 0.555_556),
            ((3, 1, 1, 3), 0.703_704),
            ((3, 1, 1, 5), 0.868_313),
            ((3, 1, 1, 10), 0.982_658),
            ((3, 1, 2, 1), 0.666_667),
            ((3, 1, 2, 2), 0.888_889),
            ((3, 2, 2, 1), 1.0),
            ((3, 1, 1, 0), 0.0),
        ];
        for ((n, r, w, k), expect) in table {
            let probability = within_k(n, r, w, k);
            assert!((probability.up - expect).abs() < 5.1e-7, "({n},{r},{w}) k={k}: {probability:?}");
            assert!((probability.up + probability.down - 1.0).abs() < 1e-15);
        }
    }

    #[test]
    fn closed_form_matches_enumeration_of_all_quorum_pairs() {
        let sets = |n: u8, k: u8| (0..1u32 << n).filter(move |set| set.count_ones() == u32::from(k));
        for n in 1..=7 {
            for (r, w) in (1..=n).flat_map(|r| (1..=n).map(move |w| (r, w))) {
                let pairs = || sets(n, r).flat_map(|read| sets(n, w).map(move |written| read & written));
                let n_overlapping = pairs().filter(|&shared| shared != 0).count() as u128;
                let counted = Probability::from_parts(n_overlapping, pairs().count() as u128 - n_overlapping);
                let probability = is_current(n, r, w);
                assert!((probability.down - counted.down).abs() < 1e-15, "N={n} R={r} W={w}");
                assert_eq!(probability.down <= 0.0, r + w > n);
            }
        }
    }

    #[test]
    fn sampled_quorums_agree_with_the_closed_form() {
        const N: u32 = 4_000;
        const N_SEEDS: u32 = 40;
        let mut n_missed = 0;
        for (n, r, w, k) in [(3, 1, 1, 1), (3, 1, 1, 3), (3, 1, 2, 2), (5, 2, 1, 4), (9, 3, 3, 2), (9, 1, 1, 20)] {
            let exact = within_k(n, r, w, k);
            let mut all = Proportion { hits: 0, trials: N * N_SEEDS };
            for seed in 0..N_SEEDS {
                let share = sampled_within_k(n, r, w, k, N, seed.into());
                let (low, high) = share.interval95();
                n_missed += u32::from(exact.up < low.up || high.up < exact.up);
                all.hits += share.hits;
            }
            let error = (exact.up * exact.down / f64::from(all.trials)).sqrt();
            let deviation = (all.value().up - exact.up).abs();
            assert!(deviation < 4.0 * error, "({n},{r},{w}) k={k}: off by {deviation}, the standard error is {error}");
        }
        // 5 % of the 240 intervals are expected to miss: 12, with a deviation of 3.4.
        assert!((2..=24).contains(&n_missed), "{n_missed} of 240 intervals miss");
    }

    #[test]
    fn overlapping_quorums_always_hit_and_k_zero_never_does() {
        assert_eq!(sampled_within_k(3, 2, 2, 1, 5_000, 11).hits, 5_000);
        assert_eq!(sampled_within_k(3, 2, 2, 0, 5_000, 11).hits, 0);
    }

    #[test]
    fn sampled_quorums_are_uniform() {
        const N: u32 = 56_000;
        let mut rng = prng::stream(3, "test", "quorum");
        let mut counts = [0u32; 1 << 8];
        (0..N).for_each(|_| counts[sample_quorum(8, 3, &mut rng) as usize] += 1);
        let seen: Vec<u32> = counts.into_iter().filter(|&count| count > 0).collect();
        assert_eq!(seen.len(), 56);
        // Each is binomial around 1000 with a deviation of 31.
        assert!(seen.iter().all(|count| (850..1150).contains(count)), "{seen:?}");
    }
}
