//! LFU eviction: evicts the least frequently used key, breaking ties by least recent use.
//!
//! Counts survive eviction and never decay. This is *perfect* LFU, which finds the most popular keys if popularity is
//! stable. That is also its weakness: formerly popular keys keep their counts.

use std::collections::BinaryHeap;

use super::{Cache, ManagedCache, sorted_keys};

/// A perfect-LFU cache.
pub(super) struct Lfu {
    capacity: u32,
    len: u32,
    /// Per key, the access count in the high 32 bits and the last access time in the low 32.
    uses: Vec<u64>,
    is_cached: Vec<bool>,
    /// Cached keys by `uses`, complemented to make a min-heap. Entries are updated lazily: `uses` only grows, so
    /// eviction finds the true minimum by re-pushing outdated entries.
    heap: BinaryHeap<(u64, u32)>,
    now: u64,
}

/// One access, in the packed representation of `Lfu::uses`.
const USE: u64 = 1 << 32;

impl Lfu {
    pub fn new(capacity: u32, n_keys: u32) -> Lfu {
        let n = n_keys as usize;
        Lfu { capacity, len: 0, uses: vec![0; n], is_cached: vec![false; n], heap: BinaryHeap::new(), now: 0 }
    }

    fn evict(&mut self) {
        while let Some((seen, key)) = self.heap.pop() {
            let uses = !self.uses[key as usize];
            if seen == uses {
                self.is_cached[key as usize] = false;
                self.len -= 1;
                return;
            }
            self.heap.push((uses, key));
        }
    }
}

impl Cache for Lfu {
    fn get(&mut self, key: u32) -> bool {
        self.now += 1;
        let uses = &mut self.uses[key as usize];
        *uses = (*uses / USE + 1) * USE + self.now;
        self.is_cached[key as usize]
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
        self.heap.push((!self.uses[key as usize], key));
    }

    fn contains(&self, key: u32) -> bool {
        self.is_cached[key as usize]
    }

    fn len(&self) -> u32 {
        self.len
    }
}

impl ManagedCache for Lfu {
    fn remove(&mut self, key: u32) {
        if std::mem::take(&mut self.is_cached[key as usize]) {
            self.len -= 1;
            self.heap.retain(|(_, other)| *other != key);
        }
    }

    fn keys(&self) -> Vec<u32> {
        let current = self.heap.iter().map(|(_, key)| (!self.uses[*key as usize], *key));
        sorted_keys(current.collect())
    }
}
