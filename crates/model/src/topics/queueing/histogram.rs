//! Log-linear histogram of durations. Bucket width grows with the duration, so percentiles are accurate to a quarter of
//! a percent at any scale.

use crate::units::tick::Tick;

/// Each power of two is divided into 2^`BITS` buckets.
const BITS: u32 = 8;

/// A histogram of durations.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Histogram {
    counts: Vec<u32>,
    n: u32,
}

/// Returns the bucket of a duration in microseconds.
fn bucket(us: u64) -> usize {
    let shift = us.checked_ilog2().unwrap_or(0).saturating_sub(BITS);
    ((u64::from(shift) << BITS) + (us >> shift)) as usize
}

/// Returns a bucket's lower bound.
fn bucket_start(bucket: usize) -> u64 {
    let bucket = bucket as u64;
    match (bucket >> BITS).saturating_sub(1) {
        0 => bucket,
        shift => (bucket - (shift << BITS)) << shift,
    }
}

impl Histogram {
    /// Records a duration.
    pub fn add(&mut self, time: Tick) {
        let bucket = bucket(time.0);
        if bucket >= self.counts.len() {
            self.counts.resize(bucket + 1, 0);
        }
        self.counts[bucket] += 1;
        self.n += 1;
    }

    /// Returns a quantile, given in parts per million, interpolating linearly within its bucket.
    pub fn quantile(&self, ppm: u32) -> Tick {
        let wanted = u64::from(self.n) * u64::from(ppm.min(1_000_000));
        let mut below = 0;
        for (bucket, count) in self.counts.iter().enumerate().filter(|(_, count)| **count > 0) {
            let up_to = below + u64::from(*count) * 1_000_000;
            if up_to >= wanted {
                let from = bucket_start(bucket);
                let to = bucket_start(bucket + 1);
                let part = u128::from(to - from) * u128::from(wanted - below) / u128::from(up_to - below);
                return Tick(from + part as u64);
            }
            below = up_to;
        }
        Tick::ZERO
    }

    /// Returns the share of durations longer than `time`, in parts per million.
    pub fn slower_ppm(&self, time: Tick) -> u32 {
        let slower: u64 = self.counts.iter().skip(bucket(time.0) + 1).map(|count| u64::from(*count)).sum();
        (slower * 1_000_000 / u64::from(self.n.max(1))) as u32
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn buckets_are_contiguous_and_narrow() {
        let mut last = 0;
        for us in (0..5_000).chain((20..50).flat_map(|bit| [(1 << bit) - 1, 1 << bit, (1 << bit) + 12_345])) {
            let at = bucket(us);
            assert!(at >= last && bucket_start(at) <= us && us < bucket_start(at + 1), "{us} in {at}");
            assert!(bucket_start(at + 1) - bucket_start(at) <= 1 + us / 200, "{us}");
            last = at;
        }
    }

    #[test]
    fn quantiles_of_uniform_durations_are_accurate() {
        let mut histogram = Histogram::default();
        (1..=10_000).for_each(|ms| histogram.add(Tick(ms * 1_000)));
        for (ppm, expect) in [(10_000, 100_000), (500_000, 5_000_000), (990_000, 9_900_000), (1_000_000, 10_000_000)] {
            let quantile = histogram.quantile(ppm).0;
            assert!(quantile.abs_diff(expect) * 250 < expect, "{ppm}: {quantile} against {expect}");
        }
        assert!(histogram.slower_ppm(Tick(7_500_000)).abs_diff(250_000) < 2_000);
        assert_eq!((histogram.slower_ppm(Tick::MINUTE), Histogram::default().quantile(500_000)), (0, Tick::ZERO));
    }
}
