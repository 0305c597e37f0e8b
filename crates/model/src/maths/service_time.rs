//! Samplers for service times and inter-arrival times, by inverse transform with one random word per sample.

use crate::prng::{Stream, uniform_53};
use crate::queueing::Work;
use crate::tick::Tick;

const UNIT_53: f64 = (1u64 << 53) as f64;
/// Probability of the short branch of the hyperexponential distribution: p = (1 + √((c² − 1)/(c² + 1)))/2 for a squared
/// coefficient of variation c² = 4. The branch means are S/2p and S/2(1 − p), so each branch contributes half of the
/// work.
const SHORT_SHARE: f64 = 0.887_298_334_620_741_7;

/// Samples an exponential distribution, rounded to an integer in the unit of `mean`.
pub(crate) fn exponential(mean: u64, stream: &mut Stream) -> u64 {
    from_uniform(mean as f64, uniform_53(stream) as f64 / UNIT_53)
}

/// Samples an exponential distribution without rounding, in the unit of `mean`.
pub(crate) fn waited(mean: f64, stream: &mut Stream) -> f64 {
    -libm::log(uniform_53(stream) as f64 / UNIT_53) * mean
}

/// Samples a service time of at least one microsecond.
pub(crate) fn drawn(work: Work, mean: Tick, stream: &mut Stream) -> Tick {
    let u = uniform_53(stream) as f64 / UNIT_53;
    let mean_us = mean.0 as f64;
    let us = match work {
        Work::Even => mean.0,
        Work::Random => from_uniform(mean_us, u),
        // Small words select the long branch. Rescaled, each part of the interval is again uniform.
        Work::Uneven if u > 1.0 - SHORT_SHARE => {
            from_uniform(mean_us / (2.0 * SHORT_SHARE), (u - (1.0 - SHORT_SHARE)) / SHORT_SHARE)
        }
        Work::Uneven => from_uniform(mean_us / (2.0 * (1.0 - SHORT_SHARE)), u / (1.0 - SHORT_SHARE)),
    };
    Tick(us.max(1))
}

fn from_uniform(mean: f64, u: f64) -> u64 {
    (-libm::log(u) * mean + 0.5) as u64
}

/// Returns the distribution's squared coefficient of variation.
pub fn variation(work: Work) -> f64 {
    match work {
        Work::Even => 0.0,
        Work::Random => 1.0,
        Work::Uneven => 4.0,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::prng::stream;

    #[test]
    fn work_has_its_mean_and_its_variation() {
        const N: u32 = 1_000_000;
        for (work, tolerance) in [(Work::Even, 1e-9), (Work::Random, 0.02), (Work::Uneven, 0.08)] {
            let mut luck = stream(1, "test", "work");
            let (mut sum, mut squares) = (0.0, 0.0);
            for _ in 0..N {
                let us = drawn(work, Tick(100_000), &mut luck).0 as f64 / 100_000.0;
                sum += us;
                squares += us * us;
            }
            let mean = sum / f64::from(N);
            let cv2 = squares / f64::from(N) / (mean * mean) - 1.0;
            assert!((mean - 1.0).abs() < 0.01, "{work:?}: mean {mean}");
            assert!((cv2 - variation(work)).abs() < tolerance, "{work:?}: squared variation {cv2}");
        }
    }
}
