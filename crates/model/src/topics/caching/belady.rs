//! Bélády's optimal eviction policy (MIN): evicts the key whose next use is furthest away (Bélády 1966). Mattson and
//! others (1970) prove that no policy that admits every key has more hits.

use std::collections::BinaryHeap;

use super::{Cache, ManagedCache, sorted_keys};

/// Next-use time of a key that is never requested again.
const NEVER: u64 = u64::MAX;

/// A cache that knows all future requests.
pub(super) struct Belady {
    capacity: u32,
    len: u32,
    /// For each request, the index of the next request for the same key.
    next: Vec<u32>,
    /// Next-use time of each key that has been requested.
    next_use: Vec<u64>,
    is_cached: Vec<bool>,
    /// Max-heap of cached keys by next use. Each hit pushes a new entry; outdated ones are skipped on eviction.
    heap: BinaryHeap<(u64, u32)>,
    now: u32,
}

impl Belady {
    pub fn new(capacity: u32, n_keys: u32, future_requests: &[u32]) -> Belady {
        let mut last = vec![u32::MAX; n_keys as usize];
        let mut next: Vec<u32> = Vec::with_capacity(future_requests.len());
        for (at, key) in future_requests.iter().enumerate().rev() {
            next.push(std::mem::replace(&mut last[*key as usize], at as u32));
        }
        next.reverse();
        let next_use = vec![NEVER; n_keys as usize];
        let is_cached = vec![false; n_keys as usize];
        Belady { capacity, len: 0, next, next_use, is_cached, heap: BinaryHeap::new(), now: 0 }
    }

    fn evict(&mut self) {
        while let Some((next_use, key)) = self.heap.pop() {
            if self.is_cached[key as usize] && self.next_use[key as usize] == next_use {
                self.is_cached[key as usize] = false;
                self.len -= 1;
                return;
            }
        }
    }
}

impl Cache for Belady {
    fn get(&mut self, key: u32) -> bool {
        let next = self.next.get(self.now as usize).copied().unwrap_or(u32::MAX);
        self.now += 1;
        // Ties between keys that are never used again are broken by key, so eviction is deterministic.
        self.next_use[key as usize] = if next == u32::MAX { NEVER } else { next.into() };
        let is_hit = self.is_cached[key as usize];
        if is_hit {
            self.heap.push((self.next_use[key as usize], key));
        }
        is_hit
    }

    fn put(&mut self, key: u32) {
        if self.is_cached[key as usize] {
            return;
        }
        if self.len == self.capacity {
            self.evict();
        }
        self.is_cached[key as usize] = true;
        self.len += 1;
        self.heap.push((self.next_use[key as usize], key));
    }

    fn contains(&self, key: u32) -> bool {
        self.is_cached[key as usize]
    }

    fn len(&self) -> u32 {
        self.len
    }
}

impl ManagedCache for Belady {
    fn remove(&mut self, key: u32) {
        self.len -= u32::from(std::mem::take(&mut self.is_cached[key as usize]));
    }

    fn keys(&self) -> Vec<u32> {
        let cached = (0..self.is_cached.len() as u32).filter(|key| self.contains(*key));
        sorted_keys(cached.map(|key| (self.next_use[key as usize], key)).collect())
    }
}
