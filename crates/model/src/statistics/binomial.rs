//! Exact sampling from the binomial distribution with one random word, however many trials there are (inverse CDF).
//!
//! The table is built outwards from the mode using the ratio P(k + 1)/P(k) = (n − k)/(k + 1) · p/(1 − p), so nothing
//! underflows. It uses only the four basic operations, which give the same results on every platform.

/// Counts whose probability relative to the mode is below this are omitted.
const WEIGHT_MIN: f64 = 1e-18;

/// A binomial distribution, tabulated for sampling.
#[derive(Clone, Debug)]
pub struct Binomial {
    /// The smallest count in the table.
    first: u32,
    /// The CDF scaled to 2⁶⁴, for every count but the last.
    cdf: Vec<u64>,
}

impl Binomial {
    /// Creates the distribution of `n` trials with a success probability of `ppm` parts per million.
    pub fn new(n: u32, ppm: u32) -> Binomial {
        if n == 0 || ppm == 0 || ppm >= 1_000_000 {
            return Binomial { first: if ppm == 0 { 0 } else { n }, cdf: Vec::new() };
        }
        let mode = (u64::from(n) + 1) * u64::from(ppm) / 1_000_000;
        let mode = (mode as u32).min(n);
        let odds = f64::from(ppm) / f64::from(1_000_000 - ppm);

        let mut weights = weights_below(mode, n, odds);
        let first = mode - weights.len() as u32;
        weights.push(1.0);
        push_weights_above(&mut weights, mode, n, odds);
        Binomial { first, cdf: cumulative(weights) }
    }

    /// Maps a uniformly random word to a number of successes.
    pub fn draw(&self, word: u64) -> u32 {
        self.first + self.cdf.partition_point(|limit| *limit <= word) as u32
    }
}

/// Returns the weights of the counts below `mode`, relative to the mode's, in ascending order of count.
fn weights_below(mode: u32, n: u32, odds: f64) -> Vec<f64> {
    let mut weights = Vec::new();
    let mut weight = 1.0;
    let mut count = mode;
    while count > 0 && weight > WEIGHT_MIN {
        weight *= f64::from(count) / f64::from(n - count + 1) / odds;
        weights.push(weight);
        count -= 1;
    }
    weights.reverse();
    weights
}

/// Appends the weights of the counts above `mode`, relative to the mode's.
fn push_weights_above(weights: &mut Vec<f64>, mode: u32, n: u32, odds: f64) {
    let mut weight = 1.0;
    let mut count = mode;
    while count < n && weight > WEIGHT_MIN {
        weight *= f64::from(n - count) / f64::from(count + 1) * odds;
        weights.push(weight);
        count += 1;
    }
}

/// Returns the cumulative probabilities scaled to 2^64, without the last, which is 1.
fn cumulative(mut weights: Vec<f64>) -> Vec<u64> {
    let all: f64 = weights.iter().sum();
    weights.pop();

    let mut sum = 0.0;
    let cdf = weights.iter().map(|weight| {
        sum += weight;
        // The cast saturates.
        (sum / all * 18_446_744_073_709_551_616.0) as u64
    });
    cdf.collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::units::prng;
    use rand_xoshiro::rand_core::Rng;

    #[test]
    fn probabilities_match_pascals_triangle() {
        // Three fair trials: 1, 3, 3, 1 out of 8.
        let three = Binomial::new(3, 500_000);
        let (eighth, rounding) = (u64::MAX / 8, 1 << 16);
        for (from, to, count) in [(0, 1, 0), (1, 4, 1), (4, 7, 2), (7, 8, 3)] {
            let (first, last) = (from * eighth + rounding, to * eighth - rounding);
            assert_eq!((three.draw(first), three.draw(last)), (count, count), "{from} to {to} eighths");
        }
    }

    #[test]
    fn degenerate_distributions_are_constant() {
        for word in [0, 1, u64::MAX] {
            assert_eq!(
                [(9, 0), (9, 1_000_000), (0, 500_000)].map(|(n, ppm)| Binomial::new(n, ppm).draw(word)),
                [0, 9, 0]
            );
        }
    }

    #[test]
    fn sample_mean_and_variance_match_the_formulae() {
        let mut rng = prng::stream(1, "test", "binomial");
        for (n, ppm) in [(1, 1_000), (17, 500), (1_667, 10_000), (16_667, 500_000), (100_000, 999_000)] {
            let binomial = Binomial::new(n, ppm);
            const DRAWS: u32 = 40_000;
            let (mut sum, mut squares) = (0.0, 0.0);
            let mean = f64::from(n) * f64::from(ppm) / 1e6;
            for _ in 0..DRAWS {
                let deviation = f64::from(binomial.draw(rng.next_u64())) - mean;
                sum += deviation;
                squares += deviation * deviation;
            }
            let variance = mean * (1.0 - f64::from(ppm) / 1e6);
            let error = (variance / f64::from(DRAWS)).sqrt();
            assert!((sum / f64::from(DRAWS)).abs() < 4.0 * error, "{n} trials of {ppm} ppm");
            assert!((squares / f64::from(DRAWS) / variance - 1.0).abs() < 0.2, "{n} trials of {ppm} ppm");
        }
    }
}
