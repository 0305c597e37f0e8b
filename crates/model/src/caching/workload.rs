//! Which keys are asked for: by Zipf's law, with favourites that stay or change, or with scans in between.

use rand_xoshiro::rand_core::Rng;

use crate::maths::zipf;
use crate::prng::{self, Stream};

/// After so many requests the favourites change, or a scan comes.
pub const PERIOD: u32 = 20_000;
/// So many of the most popular keys are others then.
pub const FAVOURITES: u32 = 100;
/// So many requests of a period are a scan: it reads one key after the other, and goes on where the last one ended.
pub const SCAN: u32 = 4_000;

/// What becomes of the favourites.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Habit {
    /// They stay.
    Stay,
    /// Others take their places.
    Change,
    /// They stay, but now and then a program reads many keys once.
    Scan,
}

/// Who asks for what.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Workload {
    /// At least one.
    pub n_keys: u32,
    /// The exponent of Zipf's law in hundredths.
    pub zipf: u16,
    pub habit: Habit,
    pub seed: u64,
}

/// Requests without end.
pub struct Requests {
    workload: Workload,
    /// The weights of all ranks up to each.
    sums: Vec<u64>,
    /// The key of each rank, from the most popular one.
    keys: Vec<u32>,
    stream: Stream,
    /// How many there were in this period.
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
        let (sums, stream) = (sums.collect(), prng::stream(workload.seed, "cache", "requests"));
        Requests { workload, sums, keys: (0..n).collect(), stream, at: 0, scanned: 0 }
    }

    /// The next key that is asked for.
    pub fn draw(&mut self) -> u32 {
        self.at += 1;
        if self.at > PERIOD {
            self.at = 1;
            if self.workload.habit == Habit::Change {
                self.change();
            }
        }
        if self.workload.habit == Habit::Scan && self.at > PERIOD - SCAN {
            self.scanned = (self.scanned + 1) % self.keys.len() as u32;
            return self.keys[self.scanned as usize];
        }
        let total = self.sums[self.sums.len() - 1];
        let drawn = below(total, &mut self.stream);
        self.keys[self.sums.partition_point(|sum| *sum <= drawn)]
    }

    /// Each favourite changes places with any other key.
    fn change(&mut self) {
        let n = self.keys.len() as u64;
        for rank in 0..FAVOURITES.min(n as u32) {
            let other = below(n, &mut self.stream);
            self.keys.swap(rank as usize, other as usize);
        }
    }
}

/// A number below a limit, each as likely.
fn below(limit: u64, stream: &mut Stream) -> u64 {
    ((u128::from(stream.next_u64()) * u128::from(limit)) >> 64) as u64
}
