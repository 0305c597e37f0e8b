//! Closed forms for Raft's commit latency and for the probability of an uncontested election.

/// Returns the mean time until the `k`-th fastest of `n` replies with exponential latencies of the given mean (Rényi
/// 1953): mean · Σ 1/i, for i from n − k + 1 to n. A leader of 2k + 1 servers waits for k of 2k.
pub fn kth_answer(mean: f64, k: u8, n: u8) -> f64 {
    mean * (0..k.min(n)).map(|done| 1.0 / f64::from(n - done)).sum::<f64>()
}

/// Returns the probability that no other of `n` servers times out before the first candidate's vote request arrives,
/// with election timeouts uniform over a range of length `spread`: (1 − latency / spread)ⁿ.
pub fn uncontested_probability(latency: f64, spread: f64, n: u8) -> f64 {
    let free = 1.0 - latency / spread;
    if free > 0.0 { libm::pow(free, f64::from(n)) } else { 0.0 }
}

#[cfg(test)]
mod tests {
    use rand_xoshiro::rand_core::Rng;

    use super::*;
    use crate::statistics::confidence::Proportion;
    use crate::units::prng::stream;

    #[test]
    fn a_commit_waits_for_the_fastest_followers() {
        for (n, majority, all) in [(3, 5.0, 15.0), (5, 5.833, 20.833), (7, 6.167, 24.5)] {
            let took = [n / 2, n - 1].map(|k| kth_answer(10.0, k, n - 1));
            assert!((took[0] - majority).abs() < 0.001 && (took[1] - all).abs() < 0.001, "{n}: {took:?}");
        }
    }

    #[test]
    fn uncontested_probability_matches_sampling() {
        let mut rng = stream(1, "election", "");
        for (latency, spread, n) in [(5, 50, 4), (5, 150, 4), (10, 150, 2)] {
            let is_uncontested = |_: &u32| {
                let mut timeouts: Vec<u64> = (0..n).map(|_| rng.next_u64() % (spread * 1_000)).collect();
                timeouts.sort();
                timeouts[1] - timeouts[0] >= latency * 1_000
            };
            let hits = (0..20_000_u32).filter(is_uncontested).count() as u32;
            let (low, high) = Proportion { hits, trials: 20_000 }.interval95();
            let exact = uncontested_probability(latency as f64, spread as f64, n as u8);
            assert!(low.up - 0.004 < exact && exact < high.up + 0.004, "{n}: {exact}, {hits}");
        }
    }
}
