//! Samplers for service times and inter-arrival times, by inverse transform with one random word per sample.

use crate::topics::queueing::ServiceTimeDist;
use crate::units::prng::{SimRng, uniform_53};
use crate::units::tick::Tick;

const UNIT_53: f64 = (1u64 << 53) as f64;
/// Probability of the short branch of the hyperexponential distribution: p = (1 + √((c² − 1)/(c² + 1)))/2 for a squared
/// coefficient of variation c² = 4. The branch means are S/2p and S/2(1 − p), so each branch contributes half of the
/// work.
const SHORT_SHARE: f64 = 0.887_298_334_620_741_7;

/// Samples an exponential distribution, rounded to an integer in the unit of `mean`.
pub(crate) fn exponential(mean: u64, rng: &mut SimRng) -> u64 {
    from_uniform(mean as f64, uniform_53(rng) as f64 / UNIT_53)
}

/// Samples an exponential distribution without rounding, in the unit of `mean`.
pub(crate) fn exponential_f64(mean: f64, rng: &mut SimRng) -> f64 {
    -libm::log(uniform_53(rng) as f64 / UNIT_53) * mean
}

/// Samples a service time of at least one microsecond.
pub(crate) fn sample_service_time(work: ServiceTimeDist, mean: Tick, rng: &mut SimRng) -> Tick {
    let u = uniform_53(rng) as f64 / UNIT_53;
    let mean_us = mean.0 as f64;
    let us = match work {
        ServiceTimeDist::Deterministic => mean.0,
        ServiceTimeDist::Exponential => from_uniform(mean_us, u),
        // Small words select the long branch. Rescaled, each part of the interval is again uniform.
        ServiceTimeDist::Hyperexponential if u > 1.0 - SHORT_SHARE => {
            from_uniform(mean_us / (2.0 * SHORT_SHARE), (u - (1.0 - SHORT_SHARE)) / SHORT_SHARE)
        }
        ServiceTimeDist::Hyperexponential => {
            from_uniform(mean_us / (2.0 * (1.0 - SHORT_SHARE)), u / (1.0 - SHORT_SHARE))
        }
    };
    Tick(us.max(1))
}

fn from_uniform(mean: f64, u: f64) -> u64 {
    (-libm::log(u) * mean + 0.5) as u64
}

/// Returns the distribution's squared coefficient of variation.
pub fn variation(work: ServiceTimeDist) -> f64 {
    match work {
        ServiceTimeDist::Deterministic => 0.0,
        ServiceTimeDist::Exponential => 1.0,
        ServiceTimeDist::Hyperexponential => 4.0,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::units::prng::stream;

    #[test]
    fn service_times_have_the_stated_mean_and_variance() {
        const N: u32 = 1_000_000;
        for (work, tolerance) in [
            (ServiceTimeDist::Deterministic, 1e-9),
            (ServiceTimeDist::Exponential, 0.02),
            (ServiceTimeDist::Hyperexponential, 0.08),
        ] {
            let mut rng = stream(1, "test", "work");
            let (mut sum, mut squares) = (0.0, 0.0);
            for _ in 0..N {
                let us = sample_service_time(work, Tick(100_000), &mut rng).0 as f64 / 100_000.0;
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
