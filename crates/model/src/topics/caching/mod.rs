//! Cache simulation: eviction policies, hit ratios, and the load on the database after a cold start.
//!
//! Keys are integers from 0 and all entries have the same size. Each policy implements [`Cache`]. [`workload`]
//! generates the requests, [`hits`] measures each policy's hit ratio on the same requests, [`step_through`] traces a
//! cache request by request, [`cache_aside`] adds a database and writes to that trace, and [`cold_start`] flushes a
//! cache under load. The closed forms, including Che's approximation, are in [`crate::topics::caching::formulas`].
//!
//! The eviction policies and their sources:
//!
//! - FIFO evicts the oldest entry, and LRU the least recently used. CLOCK (Corbató 1968) gives an entry a second chance
//!   if it was used since the last sweep. SIEVE (Zhang and others 2024) does the same, but leaves survivors in place.
//!   All four use a single linked list (`list_policies`).
//! - S3-FIFO (Yang and others 2023) admits new keys to a small probationary queue first (`s3fifo`).
//! - LFU evicts the least frequently used entry, counting from the start of the run (`lfu`).
//! - Bélády's algorithm (1966) evicts the entry whose next use is furthest away. It needs to know the future, and is
//!   optimal (`belady`).
//!
//! Not modelled: entries of different sizes, and multiple caches.

mod belady;
pub mod cache_aside;
pub mod cold_start;
pub mod formulas;
pub mod hits;
mod lfu;
mod linked_list;
mod list_policies;
mod s3fifo;
pub mod step_through;
pub mod workload;

use std::collections::BinaryHeap;

/// The policy that chooses which entry a full cache evicts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum EvictionPolicy {
    /// First in, first out.
    Fifo,
    /// Least recently used.
    Lru,
    /// Second-chance FIFO: a used entry is reinserted instead of evicted.
    Clock,
    /// Like [`EvictionPolicy::Clock`], but a used entry stays in place.
    Sieve,
    /// New keys enter a small probationary queue first.
    S3Fifo,
    /// Least frequently used.
    Lfu,
    /// The optimal policy: evicts the entry whose next use is furthest away.
    Belady,
}

impl EvictionPolicy {
    /// All policies.
    pub const ALL: [EvictionPolicy; 7] = [
        EvictionPolicy::Fifo,
        EvictionPolicy::Lru,
        EvictionPolicy::Clock,
        EvictionPolicy::Sieve,
        EvictionPolicy::S3Fifo,
        EvictionPolicy::Lfu,
        EvictionPolicy::Belady,
    ];
}

/// A fixed-capacity cache of keys with an eviction policy.
pub trait Cache {
    /// Looks up a key and records the access. Returns whether it was a hit.
    fn get(&mut self, key: u32) -> bool;

    /// Inserts a key, evicting another if the cache is full. Does nothing if the key is cached.
    fn put(&mut self, key: u32);

    /// Returns whether a key is cached, without recording an access.
    fn contains(&self, key: u32) -> bool;

    /// Returns the number of cached keys.
    fn len(&self) -> u32;

    /// Returns whether the cache is empty.
    fn is_empty(&self) -> bool {
        self.len() == 0
    }
}

/// A cache whose keys can also be listed and deleted. It is separate from [`Cache`], which other crates may implement.
trait ManagedCache: Cache {
    /// Deletes a key. Does nothing if the key is not cached.
    fn remove(&mut self, key: u32);

    /// Returns the cached keys, ending with the first that an eviction considers.
    fn keys(&self) -> Vec<u32>;
}

/// Returns the keys of a heap, ending with the one that it would pop first.
fn sorted_keys(heap: BinaryHeap<(u64, u32)>) -> Vec<u32> {
    heap.into_sorted_vec().into_iter().map(|(_, key)| key).collect()
}

/// Creates an empty cache for keys below `n_keys`, with a capacity of at least one. Only [`EvictionPolicy::Belady`]
/// reads `future_requests`, which must then be exactly the lookups that follow.
pub fn cache(policy: EvictionPolicy, capacity: u32, n_keys: u32, future_requests: &[u32]) -> Box<dyn Cache> {
    managed_cache(policy, capacity, n_keys, future_requests)
}

fn managed_cache(policy: EvictionPolicy, capacity: u32, n_keys: u32, future_requests: &[u32]) -> Box<dyn ManagedCache> {
    let capacity = capacity.max(1);
    match policy {
        EvictionPolicy::Fifo | EvictionPolicy::Lru | EvictionPolicy::Clock | EvictionPolicy::Sieve => {
            Box::new(list_policies::ListCache::new(policy, capacity, n_keys))
        }
        EvictionPolicy::S3Fifo => Box::new(s3fifo::S3Fifo::new(capacity, n_keys)),
        EvictionPolicy::Lfu => Box::new(lfu::Lfu::new(capacity, n_keys)),
        EvictionPolicy::Belady => Box::new(belady::Belady::new(capacity, n_keys, future_requests)),
    }
}

#[cfg(test)]
mod tests;
