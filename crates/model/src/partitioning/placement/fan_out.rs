//! Query fan-out under each partitioning strategy: which shards are queried, which have results, how many keys they
//! read, and how many the client receives.
//!
//! - *Point lookup*: one shard. With random placement the shard is unknown, so all are queried.
//! - *Range scan*: with range partitioning, the shards from the first key's to the last key's. With hash or random
//!   placement, all shards (scatter-gather). With a compound key, one shard if the whole range has the same partition
//!   key (one user's posts in a week), and otherwise all.
//! - *Next n keys*: with range partitioning, consecutive shards until there are n. Otherwise every shard returns its
//!   own first n, since any of them might hold them all, and most of what is read is discarded.
//!
//! Each shard keeps its keys sorted ([`super::strategy`]), so it reads only what it returns. A node is queried if any
//! of its shards is. Empty shards are queried too, since the client cannot know that they are empty.
//!
//! Not modelled: replicas, secondary indexes, and early termination of scans.

use std::ops::Range;
use std::rc::Rc;

use super::access::partition_key;
use super::keys::Keys;
use super::strategy::{Nodes, Partitioner, Strategy};
use super::timestamps::{self, WEEK_S, write_digits};
use crate::job::Job;

/// Maximum number of keys in a [`Request::Next`].
pub const N_NEXT_MAX: u16 = 1000;

/// A query on keys.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Request {
    /// A point lookup.
    Point(Vec<u8>),
    /// A range scan, including the first key and excluding the second.
    Range(Vec<u8>, Vec<u8>),
    /// The next n keys from this one on, with n from 1 to [`N_NEXT_MAX`].
    Next(Vec<u8>, u16),
}

/// The fan-out of a request under one strategy.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct FanOut {
    /// The strategy.
    pub strategy: Strategy,
    /// The queried shards, which are contiguous.
    pub queried: Range<u32>,
    /// Number of keys read by each shard, including those not queried.
    pub read: Vec<u32>,
    /// Number of keys returned to the client.
    pub n_returned: u32,
}

impl Request {
    /// Creates a scan of a user's posts in the week from `from_s`, in seconds since the start of the year.
    pub fn posts_in_week(user: u32, from_s: u32) -> Request {
        let post = |second| {
            let mut key = *b"user-0000/2026-00-00T00:00:00";
            write_digits(&mut key[5..9], user);
            key[10..].copy_from_slice(&timestamps::text(second));
            key.to_vec()
        };
        Request::Range(post(from_s), post(from_s.saturating_add(WEEK_S)))
    }

    /// Creates a scan of all keys whose first part is `name`.
    pub fn all_of(name: &[u8]) -> Request {
        // `0` is the character after `/`.
        Request::Range([name, b"/"].concat(), [name, b"0"].concat())
    }

    fn matches(&self, key: &[u8]) -> bool {
        match self {
            Request::Point(point) => key == point,
            Request::Range(from, to) => from.as_slice() <= key && key < to.as_slice(),
            Request::Next(from, _) => from.as_slice() <= key,
        }
    }

    /// Returns whether all keys that can match have the same first part.
    fn has_one_partition_key(&self) -> bool {
        match self {
            Request::Point(_) => true,
            Request::Next(..) => false,
            Request::Range(from, to) => {
                let name = partition_key(from);
                name.len() < from.len() && *to <= [name, b"0"].concat()
            }
        }
    }
}

impl FanOut {
    /// Returns the total number of keys read.
    pub fn n_read(&self) -> u64 {
        self.read.iter().map(|&n| u64::from(n)).sum()
    }

    /// Returns the number of nodes queried.
    pub fn n_nodes(&self, nodes: &Nodes) -> usize {
        let is_queried = |node: &usize| {
            let shards = nodes.shards_of(*node, self.read.len() as u32);
            shards.start.max(self.queried.start) < shards.end.min(self.queried.end)
        };
        (0..nodes.n()).filter(is_queried).count()
    }
}

/// Starts a job that measures a request's fan-out, at one unit of work per key and five more per match.
pub fn measure(request: Request, keys: Rc<Keys>, partitioner: Rc<Partitioner>) -> FanOutJob {
    let request = match request {
        Request::Next(from, n) => Request::Next(from, n.clamp(1, N_NEXT_MAX)),
        other => other,
    };
    let read = Strategy::ALL.map(|_| vec![0; partitioner.n_shards() as usize]);
    FanOutJob { request, keys, partitioner, read, first: Vec::new(), n_found: 0, at: 0 }
}

/// Resumable job that measures fan-out under all strategies.
#[derive(Debug)]
pub struct FanOutJob {
    request: Request,
    keys: Rc<Keys>,
    partitioner: Rc<Partitioner>,
    read: [Vec<u32>; 5],
    /// Indices of the smallest matching keys for [`Request::Next`], sorted by key.
    first: Vec<u32>,
    n_found: u32,
    at: u32,
}

impl Job for FanOutJob {
    /// The fan-outs, in the order of [`Strategy::ALL`].
    type Output = Vec<FanOut>;

    fn advance(&mut self, units: u32) -> Option<Vec<FanOut>> {
        let n = self.keys.len() as u32;
        let mut left = units.max(1);
        while left > 0 && self.at < n {
            let is_found = self.request.matches(self.keys.get(self.at as usize));
            if is_found {
                self.record_match(self.at);
            }
            left = left.saturating_sub(if is_found { 6 } else { 1 });
            self.at += 1;
        }
        (self.at == n).then(|| Strategy::ALL.iter().map(|&strategy| self.fan_out(strategy)).collect())
    }

    fn done_permille(&self) -> u16 {
        (u64::from(self.at) * 1000 / (self.keys.len() as u64).max(1)) as u16
    }
}

impl FanOutJob {
    fn record_match(&mut self, at: u32) {
        let n_max = if let Request::Next(_, n) = self.request { n.into() } else { u32::MAX };
        self.n_found += 1;
        for (read, shard) in self.read.iter_mut().zip(self.partitioner.shards_of(at, self.keys.get(at as usize))) {
            let n = &mut read[shard as usize];
            *n = (*n + 1).min(n_max);
        }
        if n_max < u32::MAX {
            let key = |at: u32| self.keys.get(at as usize);
            let is_beyond_limit =
                self.first.len() as u32 == n_max && self.first.last().is_none_or(|&last| key(last) < key(at));
            if !is_beyond_limit {
                let rank = self.first.partition_point(|&before| key(before) < key(at));
                self.first.insert(rank, at);
                self.first.truncate(n_max as usize);
            }
        }
    }

    fn fan_out(&mut self, strategy: Strategy) -> FanOut {
        let queried = self.queried_shards(strategy);
        let mut read = std::mem::take(&mut self.read[strategy as usize]);
        if !matches!(self.request, Request::Next(..)) {
            return FanOut { strategy, queried, read, n_returned: self.n_found };
        }

        if is_by_range(strategy) {
            // Shards are queried in turn, so each reads only the keys that are still missing.
            read = vec![0; self.partitioner.n_shards() as usize];
            for &at in &self.first {
                read[self.partitioner.shard_of(strategy, 0, self.keys.get(at as usize)) as usize] += 1;
            }
        }
        FanOut { strategy, queried, read, n_returned: self.first.len() as u32 }
    }

    fn queried_shards(&self, strategy: Strategy) -> Range<u32> {
        let n_shards = self.partitioner.n_shards();
        let shard_of = |key: &[u8]| self.partitioner.shard_of(strategy, 0, key);
        let has_known_shard = strategy == Strategy::Compound && self.request.has_one_partition_key();

        match &self.request {
            Request::Point(key) if strategy != Strategy::Random => shard_of(key)..shard_of(key) + 1,
            Request::Range(from, to) if is_by_range(strategy) => self.between(strategy, from, to),
            Request::Range(from, _) if has_known_shard => shard_of(from)..shard_of(from) + 1,
            Request::Next(from, n) if is_by_range(strategy) => {
                let has_enough = self.first.len() == usize::from(*n);
                match self.first.last() {
                    Some(&last) if has_enough => shard_of(from)..shard_of(self.keys.get(last as usize)) + 1,
                    // If fewer than n keys match, the scan continues to the last shard.
                    _ => shard_of(from)..n_shards,
                }
            }
            _ => 0..n_shards,
        }
    }

    /// Returns the shards that overlap a range. Even an empty range queries one.
    fn between(&self, strategy: Strategy, from: &[u8], to: &[u8]) -> Range<u32> {
        let first = self.partitioner.shard_of(strategy, 0, from);
        let boundaries =
            self.partitioner.boundaries(strategy).map_or(0, |keys| keys.iter().filter(|key| *key < to).count());
        first..(boundaries as u32).max(first) + 1
    }
}

fn is_by_range(strategy: Strategy) -> bool {
    matches!(strategy, Strategy::RangeFixed | Strategy::RangeAdapted)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::job::run;
    use crate::partitioning::placement::dataset::{DataKind, Dataset, generate, poster};
    use crate::partitioning::placement::strategy::partitioner;
    use crate::partitioning::placement::timestamps::DAY_S;
    use expect_test::{Expect, expect};

    /// Formats, per strategy, the shards and nodes queried, the shards with matches, and the keys read and returned.
    fn fan_out_lines(kind: DataKind, n: u32, request: Request) -> String {
        let keys = Rc::new(run(generate(Dataset { kind, n, seed: 1 })));
        let partitioner = Rc::new(partitioner(&keys, Some(kind), 64, 1));
        let nodes = Nodes::equal(8);
        let line = |fan_out: &FanOut| {
            let queried = format!("{} shards on {} nodes", fan_out.queried.len(), fan_out.n_nodes(&nodes));
            let n_shards_with_keys = fan_out.read.iter().filter(|&&n| n > 0).count();
            let counts = (n_shards_with_keys, fan_out.n_read(), fan_out.n_returned);
            format!("{:?}: {queried}, {} have {}, {} returned\n", fan_out.strategy, counts.0, counts.1, counts.2)
        };
        run(measure(request, keys, partitioner)).iter().map(line).collect()
    }

    fn check(kind: DataKind, request: Request, expect: Expect) {
        expect.assert_eq(&fan_out_lines(kind, 20_000, request));
    }

    #[test]
    fn point_lookup_queries_one_shard_unless_placement_is_random() {
        check(
            DataKind::Users,
            Request::Point(b"user-00000042".to_vec()),
            expect![[r#"
            RangeFixed: 1 shards on 1 nodes, 1 have 1, 1 returned
            RangeAdapted: 1 shards on 1 nodes, 1 have 1, 1 returned
            Hash: 1 shards on 1 nodes, 1 have 1, 1 returned
            Random: 64 shards on 8 nodes, 1 have 1, 1 returned
            Compound: 1 shards on 1 nodes, 1 have 1, 1 returned
        "#]],
        );
        check(
            DataKind::Users,
            Request::Point(b"nobody".to_vec()),
            expect![[r#"
            RangeFixed: 1 shards on 1 nodes, 0 have 0, 0 returned
            RangeAdapted: 1 shards on 1 nodes, 0 have 0, 0 returned
            Hash: 1 shards on 1 nodes, 0 have 0, 0 returned
            Random: 64 shards on 8 nodes, 0 have 0, 0 returned
            Compound: 1 shards on 1 nodes, 0 have 0, 0 returned
        "#]],
        );
    }

    #[test]
    fn scan_of_one_user_queries_one_shard_with_a_compound_key() {
        let keys = run(generate(Dataset { kind: DataKind::Posts, n: 20_000, seed: 1 }));
        let n_by = |user| keys.iter().filter(|&key| poster(key) == user).count();
        let busiest = (0..1000).max_by_key(|&user| n_by(user)).expect("users");
        check(
            DataKind::Posts,
            Request::posts_in_week(busiest, 30 * DAY_S),
            expect![[r#"
                RangeFixed: 1 shards on 1 nodes, 1 have 17, 17 returned
                RangeAdapted: 1 shards on 1 nodes, 1 have 17, 17 returned
                Hash: 64 shards on 8 nodes, 16 have 17, 17 returned
                Random: 64 shards on 8 nodes, 16 have 17, 17 returned
                Compound: 1 shards on 1 nodes, 1 have 17, 17 returned
            "#]],
        );
        check(
            DataKind::Posts,
            Request::all_of(b"user-0000"),
            expect![[r#"
            RangeFixed: 1 shards on 1 nodes, 1 have 6, 6 returned
            RangeAdapted: 1 shards on 1 nodes, 1 have 6, 6 returned
            Hash: 64 shards on 8 nodes, 6 have 6, 6 returned
            Random: 64 shards on 8 nodes, 6 have 6, 6 returned
            Compound: 1 shards on 1 nodes, 1 have 6, 6 returned
        "#]],
        );
    }

    #[test]
    fn wide_scan_queries_all_shards_unless_range_partitioned() {
        let range = Request::Range(b"m".to_vec(), b"n".to_vec());
        check(
            DataKind::Names,
            range,
            expect![[r#"
            RangeFixed: 3 shards on 1 nodes, 3 have 1862, 1862 returned
            RangeAdapted: 7 shards on 2 nodes, 7 have 1862, 1862 returned
            Hash: 64 shards on 8 nodes, 64 have 1862, 1862 returned
            Random: 64 shards on 8 nodes, 64 have 1862, 1862 returned
            Compound: 64 shards on 8 nodes, 64 have 1862, 1862 returned
        "#]],
        );
        let hour = Request::Range(b"2026-05-01T01:00:00".to_vec(), b"2026-05-01T02:00:00".to_vec());
        check(
            DataKind::Sensors,
            hour,
            expect![[r#"
            RangeFixed: 1 shards on 1 nodes, 1 have 7200, 7200 returned
            RangeAdapted: 24 shards on 4 nodes, 24 have 7200, 7200 returned
            Hash: 64 shards on 8 nodes, 64 have 7200, 7200 returned
            Random: 64 shards on 8 nodes, 64 have 7200, 7200 returned
            Compound: 64 shards on 8 nodes, 64 have 7200, 7200 returned
        "#]],
        );
    }

    #[test]
    fn next_n_over_reads_unless_range_partitioned() {
        check(
            DataKind::Names,
            Request::Next(b"miller".to_vec(), 100),
            expect![[r#"
            RangeFixed: 1 shards on 1 nodes, 1 have 100, 100 returned
            RangeAdapted: 1 shards on 1 nodes, 1 have 100, 100 returned
            Hash: 64 shards on 8 nodes, 64 have 6398, 100 returned
            Random: 64 shards on 8 nodes, 64 have 6400, 100 returned
            Compound: 64 shards on 8 nodes, 64 have 6398, 100 returned
        "#]],
        );
        check(
            DataKind::Names,
            Request::Next(b"zzz".to_vec(), 100),
            expect![[r#"
            RangeFixed: 1 shards on 1 nodes, 0 have 0, 0 returned
            RangeAdapted: 1 shards on 1 nodes, 0 have 0, 0 returned
            Hash: 64 shards on 8 nodes, 0 have 0, 0 returned
            Random: 64 shards on 8 nodes, 0 have 0, 0 returned
            Compound: 64 shards on 8 nodes, 0 have 0, 0 returned
        "#]],
        );
    }

    #[test]
    fn single_partition_key_depends_on_both_bounds() {
        let range = |from: &str, to: &str| Request::Range(from.as_bytes().to_vec(), to.as_bytes().to_vec());
        assert!(range("a/1", "a/2").has_one_partition_key() && range("a/", "a0").has_one_partition_key());
        assert!(!range("a", "a/2").has_one_partition_key(), "`a!` lies between");
        assert!(!range("a/1", "b/2").has_one_partition_key() && !range("a/1", "a00").has_one_partition_key());
    }
}
