//! What requests need, and when they come: drawn by inversion, one word of luck each, rounded to whole numbers.

use crate::prng::{Stream, uniform_53};
use crate::queueing::Work;
use crate::tick::Tick;

const UNIT_53: f64 = (1u64 << 53) as f64;
/// The share of short requests where work is uneven: p = (1 + √((c² − 1)/(c² + 1)))/2 for the squared coefficient of
/// variation c² = 4, with means S/2p and S/2(1 − p), so that short and long requests make up half of the work each.
const SHORT_SHARE: f64 = 0.887_298_334_620_741_7;

/// An exponential number with that mean, in the same unit.
pub(crate) fn exponential(mean: u64, stream: &mut Stream) -> u64 {
    from_uniform(mean as f64, uniform_53(stream) as f64 / UNIT_53)
}

/// The time until something that happens at random, so often on average; in the unit of the mean.
pub(crate) fn waited(mean: f64, stream: &mut Stream) -> f64 {
    -libm::log(uniform_53(stream) as f64 / UNIT_53) * mean
}

/// How long a server works on a request, at least a microsecond.
pub(crate) fn drawn(work: Work, mean: Tick, stream: &mut Stream) -> Tick {
    let u = uniform_53(stream) as f64 / UNIT_53;
    let mean_us = mean.0 as f64;
    let us = match work {
        Work::Even => mean.0,
        Work::Random => from_uniform(mean_us, u),
        // Small words are long requests. What is left of the unit is as good as new.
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

/// The squared coefficient of variation.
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
