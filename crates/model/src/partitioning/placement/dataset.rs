//! Seeded generators of realistic database keys: user ids, names, posts and sensor readings.
//!
//! Keys are distinct and in order of creation, so the last ones are the newest:
//!
//! - *Users* are sequential: `user-00000000`, `user-00000001` … (independent of the seed).
//! - *Names* such as `miller.anna` cluster in the alphabet, with many under s, m and b and few under q and x. They are
//!   created in random order. Once a surname has used every given name, it continues with `miller.anna.2`.
//! - *Posts* are a user and a timestamp, `user-0042/2026-03-14T09:26:53`, one in each of n equal intervals of 180 days.
//!   The r-th most active user posts in proportion to 1/(r + 9), a Zipf–Mandelbrot distribution.
//! - *Sensor readings* are a timestamp and a sensor, `2026-05-01T00:00:10/sensor-07`, from 20 sensors every 10 s
//!   (independent of the seed).
//!
//! These numbers and the letter weights were chosen to resemble real data; none is measured.

use rand_xoshiro::rand_core::Rng;

use super::keys::Keys;
use super::shuffle::Shuffle;
use super::timestamps::{self, DAY_S, write_digits};
use crate::job::Job;
use crate::units::prng::{self, SimRng};

/// Maximum number of generated keys.
pub const N_KEYS_MAX: u32 = 1_000_000;
/// Number of sensors that report at each timestamp.
pub(crate) const N_SENSORS: u32 = 20;
/// Maximum number of posting users, since their ids have four digits.
pub(crate) const N_POSTERS_MAX: u32 = 10_000;
/// Seconds from the year's start to the first reading, 1 May.
const SENSORS_START_S: u32 = 120 * DAY_S;
/// Seconds between two readings of a sensor.
const SENSORS_STEP_S: u32 = 10;
/// Time covered by the posts, in seconds from the start of the year.
const POSTS_SPAN_S: u32 = 180 * DAY_S;

/// The kind of data that keys identify.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum DataKind {
    /// `user-00012345`, sequential.
    Users,
    /// `miller.anna`, in alphabetical clusters.
    Names,
    /// `user-0042/2026-03-14T09:26:53`, append-only.
    Posts,
    /// `2026-05-01T00:00:10/sensor-07`, append-only.
    Sensors,
}

/// Parameters of a generated dataset.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Dataset {
    /// The kind of data.
    pub kind: DataKind,
    /// Number of keys, clamped to between 1 and [`N_KEYS_MAX`].
    pub n: u32,
    /// Seed of the generator.
    pub seed: u64,
}

impl DataKind {
    /// All kinds.
    pub const ALL: [DataKind; 4] = [DataKind::Users, DataKind::Names, DataKind::Posts, DataKind::Sensors];

    /// Returns whether the data is append-only, so that writes create new keys instead of updating old ones.
    pub fn is_appended(self) -> bool {
        matches!(self, DataKind::Posts | DataKind::Sensors)
    }

    /// Returns the assumed size of one record in bytes, including its key.
    pub fn record_bytes(self) -> u32 {
        match self {
            DataKind::Users => 1000,
            DataKind::Names => 500,
            DataKind::Posts => 300,
            DataKind::Sensors => 100,
        }
    }

    fn key_bytes(self) -> usize {
        match self {
            DataKind::Users => 13,
            DataKind::Names => 16,
            DataKind::Posts => 29,
            DataKind::Sensors => 29,
        }
    }
}

/// Returns the number of posting users: one per twenty posts, at most [`N_POSTERS_MAX`].
fn n_posters(n_posts: u32) -> u32 {
    (n_posts / 20).clamp(1, N_POSTERS_MAX)
}

/// Returns the user id of a generated post key: 42 for `user-0042/…`.
///
/// # Panics
/// For any other key, this may panic or return a meaningless number.
pub fn poster(key: &[u8]) -> u32 {
    key[5..9].iter().fold(0, |sum, digit| sum * 10 + u32::from(digit - b'0'))
}

/// Starts a job that generates the keys, at one unit of work per key.
pub fn generate(dataset: Dataset) -> GenerationJob {
    let dataset = Dataset { n: dataset.n.clamp(1, N_KEYS_MAX), ..dataset };
    let generator = match dataset.kind {
        DataKind::Users => KeyGenerator::Users,
        DataKind::Names => KeyGenerator::Names(NameGenerator::new(dataset.seed)),
        DataKind::Posts => KeyGenerator::Posts(PostGenerator::new(dataset.n, dataset.seed)),
        DataKind::Sensors => KeyGenerator::Sensors,
    };
    GenerationJob { dataset, generator, keys: Keys::with_capacity(dataset.n as usize, dataset.kind.key_bytes()) }
}

/// Resumable job that generates a dataset's keys.
#[derive(Debug)]
pub struct GenerationJob {
    dataset: Dataset,
    generator: KeyGenerator,
    keys: Keys,
}

impl Job for GenerationJob {
    type Output = Keys;

    fn advance(&mut self, units: u32) -> Option<Keys> {
        let start = self.keys.len() as u32;
        let end = start.saturating_add(units.max(1)).min(self.dataset.n);
        (start..end).for_each(|at| self.generator.push(at, &mut self.keys));
        (end == self.dataset.n).then(|| std::mem::take(&mut self.keys))
    }

    fn done_permille(&self) -> u16 {
        (self.keys.len() as u64 * 1000 / u64::from(self.dataset.n)) as u16
    }
}

#[derive(Debug)]
enum KeyGenerator {
    Users,
    Names(NameGenerator),
    Posts(PostGenerator),
    Sensors,
}

impl KeyGenerator {
    fn push(&mut self, at: u32, keys: &mut Keys) {
        match self {
            KeyGenerator::Users => {
                let mut key = *b"user-00000000";
                write_digits(&mut key[5..], at);
                keys.push(&key);
            }
            KeyGenerator::Names(names) => names.push(keys),
            KeyGenerator::Posts(posts) => posts.push(at, keys),
            KeyGenerator::Sensors => {
                let mut key = *b"2026-00-00T00:00:00/sensor-00";
                key[..19].copy_from_slice(&timestamps::text(SENSORS_START_S + at / N_SENSORS * SENSORS_STEP_S));
                write_digits(&mut key[27..], at % N_SENSORS);
                keys.push(&key);
            }
        }
    }
}

/// Generator of post keys.
#[derive(Debug)]
struct PostGenerator {
    n: u32,
    rng: SimRng,
    /// Cumulative weights of the users, most active first.
    activity: Vec<u64>,
    order: Shuffle,
}

impl PostGenerator {
    fn new(n: u32, seed: u64) -> PostGenerator {
        let n_posters = n_posters(n);
        let weights = (0..u64::from(n_posters)).map(|rank| (1 << 40) / (rank + 10));
        let activity = weights.scan(0, |sum, weight| {
            *sum += weight;
            Some(*sum)
        });
        let order = Shuffle::new(n_posters, seed, "posters");
        PostGenerator { n, rng: prng::stream(seed, "dataset", "posts"), activity: activity.collect(), order }
    }

    fn push(&mut self, at: u32, keys: &mut Keys) {
        let draw = random_below(&mut self.rng, self.activity[self.activity.len() - 1]);
        let rank = self.activity.partition_point(|&sum| sum <= draw);
        // Each post has its own time interval, so timestamps are distinct.
        let interval_start = |at: u32| (u64::from(at) * u64::from(POSTS_SPAN_S) / u64::from(self.n)) as u32;
        let start = interval_start(at);
        let end = interval_start(at + 1);
        let second = start + random_below(&mut self.rng, u64::from(end - start)) as u32;
        let mut key = *b"user-0000/2026-00-00T00:00:00";
        write_digits(&mut key[5..9], self.order.at(rank as u32));
        key[10..].copy_from_slice(&timestamps::text(second));
        keys.push(&key);
    }
}

/// Weights of the first letters of surnames, a to z, in thousandths.
const FIRST: [u16; 26] =
    [36, 92, 78, 48, 20, 36, 54, 74, 6, 30, 40, 48, 96, 20, 15, 50, 2, 56, 102, 36, 3, 15, 64, 1, 6, 12];
/// Weights of the vowel after the first letter.
const VOWELS: [(u8, u16); 5] = [(b'a', 30), (b'e', 24), (b'i', 18), (b'o', 19), (b'u', 9)];
const MIDDLES: [&str; 16] = ["ll", "n", "r", "rt", "ck", "nd", "s", "tt", "m", "rn", "ld", "b", "g", "v", "nk", "sk"];
const ENDINGS: [&str; 12] = ["er", "en", "", "son", "s", "man", "ez", "a", "ing", "well", "ova", "ini"];
const GIVEN: [&str; 24] = [
    "anna", "ben", "clara", "david", "emma", "felix", "greta", "hugo", "ida", "jonas", "kate", "leo", "maria", "nora",
    "oscar", "paula", "quinn", "rosa", "sam", "tina", "uma", "victor", "wanda", "yusuf",
];

/// Generator of name keys, which counts the uses of each surname.
#[derive(Debug)]
struct NameGenerator {
    rng: SimRng,
    n_each: Vec<u32>,
}

impl NameGenerator {
    fn new(seed: u64) -> NameGenerator {
        let n_surnames = FIRST.len() * VOWELS.len() * MIDDLES.len() * ENDINGS.len();
        NameGenerator { rng: prng::stream(seed, "dataset", "names"), n_each: vec![0; n_surnames] }
    }

    /// Draws a surname, and appends a unique key such as `baller.anna` or `baller.anna.2`.
    fn push(&mut self, keys: &mut Keys) {
        let initial = self.weighted(FIRST.into_iter());
        let vowel = self.weighted(VOWELS.into_iter().map(|(_, weight)| weight));
        let middle = self.skewed(MIDDLES.len());
        let ending = self.skewed(ENDINGS.len());
        let surname = ((initial * VOWELS.len() + vowel) * MIDDLES.len() + middle) * ENDINGS.len() + ending;
        let n_before = self.n_each[surname];
        self.n_each[surname] += 1;

        let mut key = [0; 32];
        let mut length = 0;
        let mut add = |bytes: &[u8]| {
            key[length..length + bytes.len()].copy_from_slice(bytes);
            length += bytes.len();
        };
        add(&[b'a' + initial as u8, VOWELS[vowel].0]);
        add(MIDDLES[middle].as_bytes());
        add(ENDINGS[ending].as_bytes());
        add(b".");
        // Offset by the surname, or every surname would start with Anna.
        add(GIVEN[(n_before as usize * 5 + surname) % GIVEN.len()].as_bytes());

        // A number keeps the key unique once the surname has had every given name.
        let round = n_before / GIVEN.len() as u32 + 1;
        if round > 1 {
            let mut digits = [0; 6];
            write_digits(&mut digits, round);
            let n_zeros = digits.iter().take_while(|&&digit| digit == b'0').count();
            add(b".");
            add(&digits[n_zeros..]);
        }
        keys.push(&key[..length]);
    }

    /// Samples an index with probability proportional to its weight.
    fn weighted(&mut self, weights: impl Iterator<Item = u16> + Clone) -> usize {
        let sum: u64 = weights.clone().map(u64::from).sum();
        let draw = random_below(&mut self.rng, sum);
        let mut before = 0;
        weights
            .take_while(|&weight| {
                before += u64::from(weight);
                before <= draw
            })
            .count()
    }

    /// Samples an index below `n`, skewed towards 0 by taking the smaller of two draws.
    fn skewed(&mut self, n: usize) -> usize {
        random_below(&mut self.rng, n as u64).min(random_below(&mut self.rng, n as u64)) as usize
    }
}

/// Samples from 0 to `n` − 1 by multiply-shift, with a bias below n/2^64.
fn random_below(rng: &mut SimRng, n: u64) -> u64 {
    ((u128::from(rng.next_u64()) * u128::from(n)) >> 64) as u64
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::job::run;
    use std::collections::BTreeSet;

    fn keys(kind: DataKind, n: u32, seed: u64) -> Keys {
        run(generate(Dataset { kind, n, seed }))
    }

    fn texts(keys: &Keys) -> Vec<&str> {
        keys.iter().map(|key| str::from_utf8(key).expect("ASCII")).collect()
    }

    #[test]
    fn generated_keys_match_examples() {
        let first = |kind| texts(&keys(kind, 40, 7)).join(" ");
        assert!(first(DataKind::Users).starts_with("user-00000000 user-00000001 user-00000002"));
        let sensors = keys(DataKind::Sensors, 40, 7);
        assert_eq!(texts(&sensors)[19..21], ["2026-05-01T00:00:00/sensor-19", "2026-05-01T00:00:10/sensor-00"]);
        let names = ["kitten.nora", "zurtman.rosa", "hilds.emma", "solding.ida", "tins.quinn", "hilling.ida"];
        assert_eq!(texts(&keys(DataKind::Names, 12, 7))[..6], names);
        let posts = ["user-0000/2026-01-02T20:08:04", "user-0002/2026-01-06T07:42:35", "user-0002/2026-01-07T11:49:52"];
        assert_eq!(texts(&keys(DataKind::Posts, 60, 7))[..3], posts);
    }

    #[test]
    fn no_two_keys_are_equal() {
        for kind in DataKind::ALL {
            for n in [1, 2, 1000, 100_000] {
                let keys = keys(kind, n, 3);
                assert_eq!(keys.iter().collect::<BTreeSet<_>>().len(), n as usize, "{kind:?}");
            }
        }
    }

    #[test]
    fn keys_are_independent_of_slicing() {
        for kind in DataKind::ALL {
            let mut job = generate(Dataset { kind, n: 1000, seed: 5 });
            let mut sizes = [1, 7, 0, 300].into_iter().cycle();
            let sliced = loop {
                if let Some(keys) = job.advance(sizes.next().expect("endless")) {
                    break keys;
                }
                assert!(job.done_permille() < 1000);
            };
            assert_eq!(sliced, keys(kind, 1000, 5), "{kind:?}");
        }
    }

    #[test]
    fn posts_are_skewed_towards_few_users() {
        let keys = keys(DataKind::Posts, 100_000, 1);
        let mut n_each = vec![0u32; 10_000];
        keys.iter().for_each(|key| n_each[poster(key) as usize] += 1);
        n_each.sort_unstable();
        assert!(n_each[..5000].iter().all(|&n| n == 0), "5,000 users of 10,000 possible");
        let busiest: u32 = n_each.iter().rev().take(500).sum();
        assert!((55_000..70_000).contains(&busiest), "the busiest tenth wrote {busiest} of 100,000");
    }

    #[test]
    fn append_only_keys_are_in_time_order() {
        for (kind, start) in [(DataKind::Posts, 10), (DataKind::Sensors, 0)] {
            let keys = keys(kind, 5000, 2);
            assert!(texts(&keys).windows(2).all(|pair| pair[0][start..] < pair[1][start..]), "{kind:?}");
        }
    }

    #[test]
    fn initials_follow_the_letter_weights() {
        let keys = keys(DataKind::Names, 100_000, 1);
        let n_with = |letter| keys.iter().filter(|key| key[0] == letter).count();
        let weights: u16 = FIRST.iter().sum();
        for letter in b'a'..=b'z' {
            let expected = 100_000 * usize::from(FIRST[usize::from(letter - b'a')]) / usize::from(weights);
            assert!(n_with(letter).abs_diff(expected) < 60 + expected / 10, "{}", char::from(letter));
        }
    }
}
