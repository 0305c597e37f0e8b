//! Five partitioning strategies that map keys to shards.
//!
//! - *Fixed key ranges*: boundaries divide the space of possible keys ([`KeySpace`]) evenly, before any data is seen.
//!   One range may therefore get all the keys.
//! - *Adapted key ranges*: boundaries are the quantiles of a seeded sample of up to [`SAMPLE_MAX`] existing keys, since
//!   sorting a million keys in one go would block the page. They are as even as the sample allows, but only for the
//!   current keys.
//! - *Hash*: shard i of S owns the hashes from i/S to (i + 1)/S of the 2^64 range (hash-range partitioning).
//! - *Random*: each key goes to a random shard when it is written, so a lookup has to query all nodes.
//! - *Compound key*: only the part before the first `/` (or the whole key, if there is none) is hashed, and keys are
//!   sorted within the shard. This is Cassandra's compromise.
//!
//! Under every strategy a shard keeps its keys sorted, so a node finds its matches without a full scan. Shards are
//! assigned to nodes in contiguous blocks, in proportion to the nodes' weights ([`Nodes`]).

use std::ops::Range;

use rand_xoshiro::rand_core::Rng;

use super::dataset::{DataKind, N_POSTERS_MAX};
use super::keys::Keys;
use super::shuffle::Shuffle;
use super::timestamps::{self, YEAR_S};
use crate::units::prng::{self, Fnv1a};

/// Maximum number of shards.
pub const N_SHARDS_MAX: u32 = 4096;
/// Maximum sample size for adapted boundaries.
pub const SAMPLE_MAX: u32 = 10_000;

/// A partitioning strategy.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Strategy {
    /// Key ranges with boundaries chosen without looking at the data.
    RangeFixed,
    /// Key ranges with boundaries at the quantiles of the data.
    RangeAdapted,
    /// Ranges of the key's hash.
    Hash,
    /// Random placement, independent of the key.
    Random,
    /// Ranges of the hash of the key's first part.
    Compound,
}

/// The space of possible keys, as known before any data exists.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum KeySpace {
    /// `user-00000000` to `user-99999999`: a hundred million ids.
    UserIds,
    /// Three letters from a to z, ignoring letter frequencies.
    Letters,
    /// `user-0000` to `user-9999`.
    Posters,
    /// The year 2026, in seconds.
    Year,
    /// Two printable ASCII bytes, for imported keys about which nothing is known.
    Printable,
}

impl Strategy {
    /// All strategies.
    pub const ALL: [Strategy; 5] =
        [Strategy::RangeFixed, Strategy::RangeAdapted, Strategy::Hash, Strategy::Random, Strategy::Compound];
}

impl KeySpace {
    /// Returns the key space for a kind of data, or for imported keys if `kind` is `None`.
    pub(crate) fn for_kind(kind: Option<DataKind>) -> KeySpace {
        match kind {
            Some(DataKind::Users) => KeySpace::UserIds,
            Some(DataKind::Names) => KeySpace::Letters,
            Some(DataKind::Posts) => KeySpace::Posters,
            Some(DataKind::Sensors) => KeySpace::Year,
            None => KeySpace::Printable,
        }
    }

    /// Returns evenly spaced boundaries: the first key of every shard except the first.
    pub fn boundaries(self, n_shards: u32) -> Keys {
        let mut boundaries = Keys::with_capacity(n_shards as usize, 20);
        (1..n_shards).for_each(|shard| {
            boundaries.push(&self.at(u64::from(shard), u64::from(n_shards)));
        });
        boundaries
    }

    /// Returns the key at the fraction `part / all` of the space.
    fn at(self, part: u64, all: u64) -> Vec<u8> {
        let numbered = |text: &[u8], n_digits: usize, size: u64| {
            let mut key = text.to_vec();
            timestamps::write_digits(&mut key[text.len() - n_digits..], (size * part / all) as u32);
            key
        };
        let from_alphabet = |first: u8, radix: u64, length: u32| {
            let number = radix.pow(length) * part / all;
            (0..length).rev().map(|place| first + (number / radix.pow(place) % radix) as u8).collect()
        };
        match self {
            KeySpace::UserIds => numbered(b"user-00000000", 8, 100_000_000),
            KeySpace::Posters => numbered(b"user-0000", 4, N_POSTERS_MAX.into()),
            KeySpace::Year => timestamps::text((u64::from(YEAR_S) * part / all) as u32).to_vec(),
            KeySpace::Letters => from_alphabet(b'a', 26, 3),
            KeySpace::Printable => from_alphabet(b' ', 95, 2),
        }
    }
}

/// Maps keys to shards under every strategy, for one number of shards.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Partitioner {
    n_shards: u32,
    fixed: Boundaries,
    adapted: Boundaries,
    /// Seed for random placement.
    random: u64,
}

impl Partitioner {
    /// Returns the number of shards.
    pub fn n_shards(&self) -> u32 {
        self.n_shards
    }

    /// Returns the shard of the key with index `at`. Only [`Strategy::Random`] uses the index.
    pub fn shard_of(&self, strategy: Strategy, at: u32, key: &[u8]) -> u32 {
        match strategy {
            Strategy::RangeFixed => self.fixed.shard_of(key),
            Strategy::RangeAdapted => self.adapted.shard_of(key),
            Strategy::Random => self.random_shard(at),
            Strategy::Hash => self.shard_of_hash(hashes(key).0),
            Strategy::Compound => self.shard_of_hash(hashes(key).1),
        }
    }

    /// Returns the key's shard under each of [`Strategy::ALL`], hashing it only once.
    pub fn shards_of(&self, at: u32, key: &[u8]) -> [u32; 5] {
        let (whole, first) = hashes(key);
        let fixed = self.fixed.shard_of(key);
        let adapted = self.adapted.shard_of(key);
        [fixed, adapted, self.shard_of_hash(whole), self.random_shard(at), self.shard_of_hash(first)]
    }

    /// Returns the first key of every shard except the first, or `None` unless the strategy uses key ranges.
    pub fn boundaries(&self, strategy: Strategy) -> Option<&Keys> {
        match strategy {
            Strategy::RangeFixed => Some(&self.fixed.keys),
            Strategy::RangeAdapted => Some(&self.adapted.keys),
            _ => None,
        }
    }

    /// Returns the shard whose range contains a hash: ⌊hash · S / 2^64⌋.
    fn shard_of_hash(&self, hash: u64) -> u32 {
        // Multiply in two halves, which is exact; 128-bit multiplication is slow in WebAssembly.
        let n = u64::from(self.n_shards);
        let low = hash & u64::from(u32::MAX);
        (((hash >> 32) * n + ((low * n) >> 32)) >> 32) as u32
    }

    /// Returns the random shard for a key index, derived from a SplitMix64-style counter.
    fn random_shard(&self, at: u32) -> u32 {
        let mut hash = Fnv1a::default();
        hash.word(self.random.wrapping_add(u64::from(at).wrapping_mul(0x9e37_79b9_7f4a_7c15)));
        self.shard_of_hash(hash.finalize())
    }
}

/// Returns the hashes of a key and of its first part, as [`super::hash::hash_key`] would, in one pass.
fn hashes(key: &[u8]) -> (u64, u64) {
    let mut hash = Fnv1a::default();
    let Some(end) = key.iter().position(|&byte| byte == b'/') else {
        hash.bytes(key);
        return (hash.finalize(), hash.finalize());
    };
    hash.bytes(&key[..end]);
    let first = hash.finalize();
    hash.bytes(&key[end..]);
    (hash.finalize(), first)
}

/// Key range boundaries, prepared for binary search.
///
/// Boundaries often share a prefix, so the search compares the next eight bytes as one integer first.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
struct Boundaries {
    keys: Keys,
    n_shared: usize,
    words: Vec<u64>,
}

impl Boundaries {
    /// Prepares sorted boundary keys.
    fn new(keys: Keys) -> Boundaries {
        let n_shared = common_prefix_len(&keys);
        let words = keys.iter().map(|key| word(key, n_shared)).collect();
        Boundaries { keys, n_shared, words }
    }

    /// Returns the number of boundaries at or before the key.
    fn shard_of(&self, key: &[u8]) -> u32 {
        if self.words.is_empty() {
            return 0;
        }
        let shared = &self.keys.get(0)[..self.n_shared];
        if !key.starts_with(shared) {
            return if key < shared { 0 } else { self.words.len() as u32 };
        }
        let word = word(key, self.n_shared);
        let mut shard = self.words.partition_point(|&boundary| boundary < word);
        while self.words.get(shard) == Some(&word) && self.keys.get(shard) <= key {
            shard += 1;
        }
        shard as u32
    }
}

/// Returns the length of the keys' common prefix. The keys need not be sorted.
fn common_prefix_len(keys: &Keys) -> usize {
    let Some(first) = (!keys.is_empty()).then(|| keys.get(0)) else { return 0 };
    let prefix_len = |key: &[u8]| first.iter().zip(key).take_while(|(left, right)| left == right).count();
    keys.iter().map(prefix_len).min().unwrap_or(0)
}

/// Returns the eight bytes at `from` as a big-endian integer, padded with zeros.
fn word(key: &[u8], from: usize) -> u64 {
    let mut bytes = [0; 8];
    let tail = key.get(from..).unwrap_or(&[]);
    let n = tail.len().min(8);
    bytes[..n].copy_from_slice(&tail[..n]);
    u64::from_be_bytes(bytes)
}

/// Builds a [`Partitioner`] for these keys; `kind` is `None` for imported keys.
///
/// This is not a resumable job, since it sorts only a sample of bounded size.
pub fn partitioner(keys: &Keys, kind: Option<DataKind>, n_shards: u32, seed: u64) -> Partitioner {
    let n_shards = n_shards.clamp(1, N_SHARDS_MAX);
    let fixed = Boundaries::new(KeySpace::for_kind(kind).boundaries(n_shards));
    let adapted = Boundaries::new(quantiles(&sample(keys, seed), n_shards));
    Partitioner { n_shards, fixed, adapted, random: prng::stream(seed, "placement", "random").next_u64() }
}

/// Returns a sorted sample of up to [`SAMPLE_MAX`] keys.
fn sample(keys: &Keys, seed: u64) -> Keys {
    let n = keys.len() as u32;
    let mut sample = Keys::with_capacity(n.min(SAMPLE_MAX) as usize, 32);
    Shuffle::new(n, seed, "sample").iter().take(n.min(SAMPLE_MAX) as usize).for_each(|at| {
        sample.push(keys.get(at as usize));
    });
    let n_shared = common_prefix_len(&sample);
    let mut order: Vec<SortKey> = (0..sample.len()).map(|at| (word(sample.get(at), n_shared), at as u32)).collect();
    order.sort_unstable_by_key(|&(prefix, at)| (prefix, sample.get(at as usize)));
    let mut sorted = Keys::with_capacity(sample.len(), 32);
    order.iter().for_each(|&(_, at)| {
        sorted.push(sample.get(at as usize));
    });
    sorted
}

/// A sampled key's sort prefix and index.
type SortKey = (u64, u32);

/// Returns the boundaries that divide sorted keys into `n_shards` equal shards.
fn quantiles(sorted: &Keys, n_shards: u32) -> Keys {
    let mut quantiles = Keys::with_capacity(n_shards as usize, 32);
    if !sorted.is_empty() {
        (1..u64::from(n_shards)).for_each(|shard| {
            quantiles.push(sorted.get((shard * sorted.len() as u64 / u64::from(n_shards)) as usize));
        });
    }
    quantiles
}

/// The weighted nodes n0, n1 … of a cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Nodes {
    weights: Vec<u16>,
    /// Prefix sums of the weights, ending with the total.
    sums: Vec<u64>,
}

impl Nodes {
    /// Maximum number of nodes.
    pub const N_MAX: usize = 1000;

    /// Creates nodes from the first [`Nodes::N_MAX`] weights. If all weights are 0 they become 1, and there is always
    /// at least one node.
    pub fn new(weights: &[u16]) -> Nodes {
        let mut weights = weights[..weights.len().min(Nodes::N_MAX)].to_vec();
        if weights.iter().all(|&weight| weight == 0) {
            weights = vec![1; weights.len().max(1)];
        }
        let mut sums = vec![0];
        weights.iter().for_each(|&weight| sums.push(sums[sums.len() - 1] + u64::from(weight)));
        Nodes { weights, sums }
    }

    /// Creates `n` nodes of equal weight.
    pub fn equal(n: u16) -> Nodes {
        Nodes::new(&vec![1; n.into()])
    }

    /// Returns the number of nodes.
    pub fn n(&self) -> usize {
        self.weights.len()
    }

    /// Returns each node's weight.
    pub fn weights(&self) -> &[u16] {
        &self.weights
    }

    /// Returns the total weight, which is positive.
    pub fn weight(&self) -> u64 {
        self.sums[self.weights.len()]
    }

    /// Returns a node's contiguous block of shards. Nodes of equal weight differ by at most one shard.
    pub fn shards_of(&self, node: usize, n_shards: u32) -> Range<u32> {
        let start = |node: usize| (u64::from(n_shards) * self.sums[node] / self.weight()) as u32;
        start(node)..start(node + 1)
    }

    /// Returns the node that owns a shard.
    pub fn node_of(&self, shard: u32, n_shards: u32) -> usize {
        (0..self.n()).find(|&node| self.shards_of(node, n_shards).contains(&shard)).unwrap_or(0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::job::run;
    use crate::partitioning::placement::dataset::{Dataset, generate};
    use crate::partitioning::placement::hash;

    fn keys_and_partitioner(kind: DataKind, n: u32, n_shards: u32) -> (Keys, Partitioner) {
        let keys = run(generate(Dataset { kind, n, seed: 1 }));
        let partitioner = partitioner(&keys, Some(kind), n_shards, 1);
        (keys, partitioner)
    }

    fn texts(keys: &Keys) -> Vec<&str> {
        keys.iter().map(|key| str::from_utf8(key).expect("ASCII")).collect()
    }

    #[test]
    fn fixed_boundaries_divide_the_key_space_evenly() {
        let table: [(KeySpace, &[&str]); 5] = [
            (KeySpace::UserIds, &["user-25000000", "user-50000000", "user-75000000"]),
            (KeySpace::Posters, &["user-2500", "user-5000", "user-7500"]),
            (KeySpace::Letters, &["gna", "naa", "tna"]),
            (KeySpace::Year, &["2026-04-02T06:00:00", "2026-07-02T12:00:00", "2026-10-01T18:00:00"]),
            (KeySpace::Printable, &["7g", "OO", "g7"]),
        ];
        for (space, expect) in table {
            assert_eq!(texts(&space.boundaries(4)), expect, "{space:?}");
            let many = space.boundaries(N_SHARDS_MAX);
            assert!((1..many.len()).all(|at| many.get(at - 1) < many.get(at)), "{space:?}: all differ, in order");
        }
    }

    #[test]
    fn fixed_boundaries_are_independent_of_the_data() {
        let (_, some) = keys_and_partitioner(DataKind::Names, 10, 64);
        let (_, others) = keys_and_partitioner(DataKind::Names, 5000, 64);
        assert_eq!(some.boundaries(Strategy::RangeFixed), others.boundaries(Strategy::RangeFixed));
        assert_ne!(some.boundaries(Strategy::RangeAdapted), others.boundaries(Strategy::RangeAdapted));
        assert_eq!(some.boundaries(Strategy::Hash), None);
    }

    #[test]
    fn range_lookup_matches_linear_search() {
        for kind in DataKind::ALL {
            for n_shards in [1, 2, 3, 16, 1000] {
                let (keys, partitioner) = keys_and_partitioner(kind, 3000, n_shards);
                for strategy in [Strategy::RangeFixed, Strategy::RangeAdapted] {
                    let boundaries = partitioner.boundaries(strategy).expect("ranges");
                    assert_eq!(boundaries.len() as u32, n_shards - 1);
                    for key in keys.iter() {
                        let expect = boundaries.iter().filter(|boundary| *boundary <= key).count();
                        assert_eq!(
                            partitioner.shard_of(strategy, 0, key),
                            expect as u32,
                            "{kind:?} {strategy:?} {key:?}"
                        );
                    }
                }
            }
        }
    }

    #[test]
    fn one_pass_hashes_match_hash_key() {
        for (key, first) in [("user-0042/2026", "user-0042"), ("anna", "anna"), ("", ""), ("/a/b", "")] {
            assert_eq!(
                hashes(key.as_bytes()),
                (hash::hash_key(key.as_bytes()), hash::hash_key(first.as_bytes())),
                "{key}"
            );
        }
    }

    #[test]
    fn shards_of_agrees_with_shard_of() {
        let (keys, partitioner) = keys_and_partitioner(DataKind::Posts, 2000, 37);
        for (at, key) in keys.iter().enumerate() {
            let each = Strategy::ALL.map(|strategy| partitioner.shard_of(strategy, at as u32, key));
            assert_eq!(partitioner.shards_of(at as u32, key), each);
            assert!(each.iter().all(|&shard| shard < 37));
        }
    }

    #[test]
    fn a_compound_key_keeps_a_user_together() {
        let (keys, partitioner) = keys_and_partitioner(DataKind::Posts, 20_000, 64);
        let mut shard_of_user = vec![None; 10_000];
        for key in keys.iter() {
            let user: usize = str::from_utf8(&key[5..9]).expect("ASCII").parse().expect("digits");
            let shard = partitioner.shard_of(Strategy::Compound, 0, key);
            assert_eq!(*shard_of_user[user].get_or_insert(shard), shard);
        }
    }

    #[test]
    fn adapted_ranges_are_even_up_to_sampling_error() {
        for kind in DataKind::ALL {
            let (keys, partitioner) = keys_and_partitioner(kind, 10_000, 16);
            let n_in = |keys: &Keys, partitioner: &Partitioner, shard| {
                keys.iter().filter(|key| partitioner.shard_of(Strategy::RangeAdapted, 0, key) == shard).count()
            };
            assert!((0..16).all(|shard| n_in(&keys, &partitioner, shard) == 625), "{kind:?}");
            // With 10,000 sampled keys, a shard's share has a standard deviation of √(1/16·15/16/10,000), which is 3.9
            // % of its expected share.
            let (keys, partitioner) = keys_and_partitioner(kind, 64_000, 16);
            assert!((0..16).all(|shard| n_in(&keys, &partitioner, shard).abs_diff(4000) < 640), "{kind:?}");
        }
    }

    #[test]
    fn placer_handles_few_or_no_keys() {
        let none = partitioner(&Keys::default(), None, 16, 1);
        assert_eq!(none.boundaries(Strategy::RangeAdapted).map(Keys::len), Some(0));
        let two: Keys = ["b", "d"].into_iter().collect();
        let partitioner = partitioner(&two, None, 8, 1);
        assert_eq!(
            ["a", "b", "c", "d"].map(|key| partitioner.shard_of(Strategy::RangeAdapted, 0, key.as_bytes())),
            [0, 3, 3, 7]
        );
        assert_eq!(self::partitioner(&two, None, 0, 1).n_shards(), 1);
        assert_eq!(self::partitioner(&two, None, u32::MAX, 1).n_shards(), N_SHARDS_MAX);
    }

    #[test]
    fn nodes_take_blocks_by_weight() {
        let table: [(&[u16], u32, &[u32]); 6] = [
            (&[1, 1, 1, 1], 8, &[2, 2, 2, 2]),
            (&[1, 1, 1], 8, &[2, 3, 3]),
            (&[1, 2, 1], 8, &[2, 4, 2]),
            (&[1, 0, 3], 8, &[2, 0, 6]),
            (&[0, 0], 4, &[2, 2]),
            (&[], 4, &[4]),
        ];
        for (weights, n_shards, expect) in table {
            let nodes = Nodes::new(weights);
            let blocks: Vec<_> = (0..nodes.n()).map(|node| nodes.shards_of(node, n_shards)).collect();
            assert_eq!(blocks.iter().map(|block| block.len() as u32).collect::<Vec<_>>(), expect, "{weights:?}");
            for (node, block) in blocks.iter().enumerate() {
                assert!(block.clone().all(|shard| nodes.node_of(shard, n_shards) == node));
            }
        }
        assert_eq!(Nodes::equal(3).weights(), [1, 1, 1]);
    }
}
