//! Cache workload generator: Zipf-distributed keys with stable or shifting popularity, or with periodic scans.

use rand_xoshiro::rand_core::Rng;

use crate::statistics::zipf;
use crate::units::prng::{self, SimRng};

/// Number of requests between popularity shifts or scans.
pub const PERIOD: u32 = 20_000;
/// Number of most popular keys that a shift replaces.
pub const N_HOT_KEYS: u32 = 100;
/// Requests per period that belong to a sequential scan. Each scan continues where the last one ended.
pub const SCAN: u32 = 4_000;

/// Pattern of key popularity over time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AccessPattern {
    /// Stable popularity.
    Stay,
    /// The most popular keys are replaced periodically.
    Change,
    /// Stable popularity, interrupted by sequential scans.
    Scan,
}

/// Parameters of a cache workload.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Workload {
    /// Number of distinct keys, at least 1.
    pub n_keys: u32,
    /// The exponent of Zipf's law in hundredths.
    pub zipf: u16,
    pub access_pattern: AccessPattern,
    pub seed: u64,
}

/// An endless generator of requested keys.
pub struct Requests {
    workload: Workload,
    /// Cumulative Zipf weights by rank.
    sums: Vec<u64>,
    /// The key of each rank, from the most popular one.
    keys: Vec<u32>,
    rng: SimRng,
    /// Number of requests so far in this period.
    at: u32,
    scanned: u32,
}

impl Requests {
    pub fn new(workload: Workload) -> Requests {
        let n = workload.n_keys.max(1);
        let mut sum = 0;
        let sums = (1..=n).map(|rank| {
            sum += u64::from(zipf::weight(rank, workload.zipf));
            sum
        });
        let sums = sums.collect();
        let rng = prng::stream(workload.seed, "cache", "requests");
        Requests { workload, sums, keys: (0..n).collect(), rng, at: 0, scanned: 0 }
    }

    /// Returns the next requested key.
    pub fn draw(&mut self) -> u32 {
        self.at += 1;
        if self.at > PERIOD {
            self.at = 1;
            if self.workload.access_pattern == AccessPattern::Change {
                self.shift_popularity();
            }
        }
        if self.workload.access_pattern == AccessPattern::Scan && self.at > PERIOD - SCAN {
            self.scanned = (self.scanned + 1) % self.keys.len() as u32;
            return self.keys[self.scanned as usize];
        }
        let total = self.sums[self.sums.len() - 1];
        let sample = random_below(total, &mut self.rng);
        self.keys[self.sums.partition_point(|sum| *sum <= sample)]
    }

    /// Swaps each of the most popular keys with a random key.
    fn shift_popularity(&mut self) {
        let n = self.keys.len() as u64;
        for rank in 0..N_HOT_KEYS.min(n as u32) {
            let other = random_below(n, &mut self.rng);
            self.keys.swap(rank as usize, other as usize);
        }
    }
}

/// Returns a uniformly random number below `limit`.
fn random_below(limit: u64, rng: &mut SimRng) -> u64 {
    ((u128::from(rng.next_u64()) * u128::from(limit)) >> 64) as u64
}
