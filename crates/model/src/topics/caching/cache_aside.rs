//! A cache-aside cache in front of a database, traced operation by operation: hits, misses, evictions, stale entries,
//! invalidation and stampedes.
//!
//! A read asks the cache first. On a miss it queries the database, and stores the reply in the cache. A write changes
//! the database, and may then delete the cached copy. The database is that of [`super::cold_start`]: it serves one
//! query at a time, and a user times out after a second.
//!
//! Not modelled: expiry, and races between a read and a write. Each operation ends before the next begins.

use super::cold_start::{CLIENT_TIMEOUT_US, Database, Mitigations};
use super::{EvictionPolicy, ManagedCache, managed_cache};
use crate::units::tick::Tick;

/// Response time of the cache.
pub const HIT_TIME: Tick = Tick::MILLISECOND;
/// Time that the database takes for one query.
pub const QUERY_TIME: Tick = Tick::from_millis(100);

/// Configuration of the cache and its database.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct CacheAsideConfig {
    pub policy: EvictionPolicy,
    /// Cache capacity in keys, at least 1.
    pub capacity: u32,
    /// Whether a write deletes the cached copy of its key.
    pub invalidates: bool,
    /// Whether simultaneous misses share one query.
    pub coalesces: bool,
}

impl CacheAsideConfig {
    /// Creates a configuration without invalidation or request coalescing.
    pub fn new(policy: EvictionPolicy, capacity: u32) -> CacheAsideConfig {
        CacheAsideConfig { policy, capacity, invalidates: false, coalesces: false }
    }
}

/// A read or a write of one key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Operation {
    key: u32,
    /// Zero for a write.
    n_readers: u32,
}

impl Operation {
    /// Creates a read by `n_users` users at the same instant, and by at least one.
    pub fn read(key: u32, n_users: u32) -> Operation {
        Operation { key, n_readers: n_users.max(1) }
    }

    /// Creates a write, which gives the key a new version.
    pub fn write(key: u32) -> Operation {
        Operation { key, n_readers: 0 }
    }

    pub fn key(self) -> u32 {
        self.key
    }

    /// Returns the number of users who read, or `None` for a write.
    pub fn n_readers(self) -> Option<u32> {
        (self.n_readers > 0).then_some(self.n_readers)
    }
}

/// A cached copy of a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Entry {
    pub key: u32,
    /// Counted from 1.
    pub version: u32,
}

/// Result of a read, for all of its users.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Read {
    pub n_users: u32,
    pub is_hit: bool,
    /// The version that the users get.
    pub version: u32,
    /// Whether the database has a newer version.
    pub is_stale: bool,
    /// Number of queries that reach the database.
    pub n_queries: u32,
    /// Number of users whose reply comes too late.
    pub n_timeouts: u32,
    /// The longest wait of any user, which the timeout limits.
    pub response_time: Tick,
}

/// Result of one operation.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Step {
    pub key: u32,
    /// `None` for a write.
    pub read: Option<Read>,
    /// The entry that a read evicted, or that a write invalidated.
    pub removed: Option<Entry>,
    /// The cache afterwards. Under FIFO, LRU, LFU and Bélády's policy, the last entry is the next to be evicted. The
    /// other policies list their queues from the newest key, and may spare the last.
    pub entries: Vec<Entry>,
    /// The database's version of each key afterwards.
    pub versions: Vec<u32>,
}

/// Applies the operations to an empty cache and a database with `n_keys` keys at version 1.
///
/// # Panics
/// If an operation's key is not below `n_keys`.
pub fn run(config: CacheAsideConfig, n_keys: u32, operations: &[Operation]) -> Vec<Step> {
    let lookups = operations.iter().flat_map(|it| std::iter::repeat_n(it.key, it.n_readers as usize));
    let lookups: Vec<u32> = lookups.collect();
    let mut system = System {
        config,
        cache: managed_cache(config.policy, config.capacity, n_keys, &lookups),
        cached_versions: vec![0; n_keys as usize],
        versions: vec![1; n_keys as usize],
    };
    operations.iter().map(|operation| system.apply(*operation)).collect()
}

struct System {
    config: CacheAsideConfig,
    cache: Box<dyn ManagedCache>,
    /// The version of each key when it was last cached.
    cached_versions: Vec<u32>,
    versions: Vec<u32>,
}

impl System {
    fn apply(&mut self, operation: Operation) -> Step {
        let key = operation.key;
        let before = self.entries();
        let read = operation.n_readers().map(|n_users| self.read(key, n_users));
        if read.is_none() {
            self.write(key);
        }
        let removed = before.into_iter().find(|entry| !self.cache.contains(entry.key));
        Step { key, read, removed, entries: self.entries(), versions: self.versions.clone() }
    }

    fn entries(&self) -> Vec<Entry> {
        let entry = |key: u32| Entry { key, version: self.cached_versions[key as usize] };
        self.cache.keys().into_iter().map(entry).collect()
    }

    fn write(&mut self, key: u32) {
        self.versions[key as usize] += 1;
        if self.config.invalidates {
            self.cache.remove(key);
        }
    }

    fn read(&mut self, key: u32, n_users: u32) -> Read {
        // Every user looks before the first reply arrives, so they all hit or all miss.
        let is_hit = self.cache.contains(key);
        for _ in 0..n_users {
            self.cache.get(key);
        }
        if !is_hit {
            return self.fetch(key, n_users);
        }
        let version = self.cached_versions[key as usize];
        let is_stale = version < self.versions[key as usize];
        Read { n_users, is_hit, version, is_stale, n_queries: 0, n_timeouts: 0, response_time: HIT_TIME }
    }

    /// Sends the misses to the idle database, and caches its first reply.
    fn fetch(&mut self, key: u32, n_users: u32) -> Read {
        let n_coalesced_keys = if self.config.coalesces { key + 1 } else { 0 };
        let mut database = Database::new((Tick::SECOND.0 / QUERY_TIME.0) as u32, n_coalesced_keys);
        let replies_us: Vec<u64> =
            (0..n_users).filter_map(|_| database.submit(key, 0, Mitigations::default())).collect();
        let [n_queries, _] = database.backlog(0);
        let n_timeouts = replies_us.iter().filter(|at_us| **at_us > CLIENT_TIMEOUT_US).count() as u32;
        let last_us = replies_us.last().copied().unwrap_or_default();
        let response_time = Tick(last_us.min(CLIENT_TIMEOUT_US));

        let version = self.versions[key as usize];
        self.cache.put(key);
        self.cached_versions[key as usize] = version;
        Read { n_users, is_hit: false, version, is_stale: false, n_queries, n_timeouts, response_time }
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::topics::caching::step_through::walk;

    const N_KEYS: u32 = 7;

    fn operations() -> impl Strategy<Value = Vec<Operation>> {
        let operation = prop_oneof![
            3 => (0..N_KEYS, 1_u32..4).prop_map(|(key, n_users)| Operation::read(key, n_users)),
            1 => (0..N_KEYS).prop_map(Operation::write),
        ];
        prop::collection::vec(operation, 1..80)
    }

    /// Returns the entries after each operation, from a plain list with the newest first.
    fn reference_entries(config: CacheAsideConfig, operations: &[Operation]) -> Vec<Vec<Entry>> {
        let mut list: Vec<Entry> = Vec::new();
        let mut versions = [1; N_KEYS as usize];
        let apply = |operation: &Operation| {
            let key = operation.key();
            let position = list.iter().position(|entry| entry.key == key);
            match (operation.n_readers(), position) {
                (None, _) => {
                    versions[key as usize] += 1;
                    list.retain(|entry| entry.key != key || !config.invalidates);
                }
                (Some(_), None) => list.insert(0, Entry { key, version: versions[key as usize] }),
                (Some(_), Some(at)) if config.policy == EvictionPolicy::Lru => list[..=at].rotate_right(1),
                (Some(_), Some(_)) => {}
            }
            list.truncate(config.capacity as usize);
            list.clone()
        };
        operations.iter().map(apply).collect()
    }

    proptest! {
        #[test]
        fn single_reads_agree_with_the_walk(capacity in 1_u32..6, keys in prop::collection::vec(0..N_KEYS, 1..80)) {
            let reads: Vec<Operation> = keys.iter().map(|key| Operation::read(*key, 1)).collect();
            for policy in EvictionPolicy::ALL {
                let steps = run(CacheAsideConfig::new(policy, capacity), N_KEYS, &reads);
                for (step, expected) in steps.iter().zip(walk(policy, capacity, &keys)) {
                    prop_assert_eq!(step.read.map(|read| read.is_hit), Some(expected.is_hit));
                    prop_assert_eq!(step.removed.map(|entry| entry.key), expected.evicted);
                }
            }
        }

        #[test]
        fn lru_and_fifo_match_a_plain_list(capacity in 1_u32..6, invalidates: bool, operations in operations()) {
            for policy in [EvictionPolicy::Lru, EvictionPolicy::Fifo] {
                let config = CacheAsideConfig { invalidates, ..CacheAsideConfig::new(policy, capacity) };
                let entries: Vec<_> = run(config, N_KEYS, &operations).into_iter().map(|step| step.entries).collect();
                prop_assert_eq!(entries, reference_entries(config, &operations));
            }
        }

        #[test]
        fn invalidation_prevents_stale_reads_and_frees_a_slot(capacity in 1_u32..6, operations in operations()) {
            for policy in EvictionPolicy::ALL {
                let config = CacheAsideConfig { invalidates: true, ..CacheAsideConfig::new(policy, capacity) };
                let mut before: Vec<Entry> = Vec::new();
                for step in run(config, N_KEYS, &operations) {
                    prop_assert!(step.entries.iter().all(|entry| entry.version == step.versions[entry.key as usize]));
                    if let Some(read) = step.read {
                        prop_assert_eq!(read.version, step.versions[step.key as usize]);
                        prop_assert_eq!(step.removed.is_some(), !read.is_hit && before.len() == capacity as usize);
                        let is_ranked = matches!(policy, EvictionPolicy::Lfu | EvictionPolicy::Belady);
                        prop_assert!(!is_ranked || step.removed.is_none() || step.removed == before.last().copied());
                    }
                    before = step.entries;
                }
            }
        }
    }

    #[test]
    fn a_hit_after_a_write_is_stale() {
        let operations = [Operation::read(0, 1), Operation::write(0), Operation::read(0, 1)];
        let steps = run(CacheAsideConfig::new(EvictionPolicy::Lru, 1), 1, &operations);
        let read = steps[2].read.expect("a read");
        assert_eq!((read.is_hit, read.is_stale, read.version, steps[2].versions[0]), (true, true, 1, 2));
    }

    #[test]
    fn only_ten_simultaneous_queries_beat_the_timeout_unless_they_are_coalesced() {
        let miss = |n_users, coalesces| {
            let config = CacheAsideConfig { coalesces, ..CacheAsideConfig::new(EvictionPolicy::Lru, 1) };
            let read = run(config, 3, &[Operation::read(2, n_users)])[0].read.expect("a read");
            (read.n_queries, read.n_timeouts, read.response_time.0 / 1_000)
        };
        assert_eq!([miss(1, false), miss(10, false), miss(12, false)], [(1, 0, 100), (10, 0, 1_000), (12, 2, 1_000)]);
        assert_eq!(miss(12, true), (1, 0, 100));
    }
}
