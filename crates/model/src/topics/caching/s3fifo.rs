//! S3-FIFO eviction (Yang, Zhang, Qiu, Yue and Rashmi, *FIFO queues are all you need for cache eviction*, 2023).
//!
//! New keys enter a small queue with a tenth of the capacity. Keys that are reused there are promoted to the main
//! queue. The rest are evicted but remembered in a ghost queue, and a key that returns while it is there goes straight
//! to the main queue.

use super::linked_list::KeyList;
use super::{Cache, ManagedCache};

/// Cap on a key's access counter.
const USES_MAX: u8 = 3;
/// Accesses needed for promotion from the small queue to the main queue.
const USES_TO_PROMOTE: u8 = 2;

/// An S3-FIFO cache.
pub(super) struct S3Fifo {
    capacity: u32,
    small: KeyList,
    main: KeyList,
    /// Keys recently evicted from the small queue.
    ghosts: KeyList,
    uses: Vec<u8>,
}

impl S3Fifo {
    pub fn new(capacity: u32, n_keys: u32) -> S3Fifo {
        let list = || KeyList::new(n_keys);
        S3Fifo { capacity, small: list(), main: list(), ghosts: list(), uses: vec![0; n_keys as usize] }
    }

    fn small_capacity(&self) -> u32 {
        (self.capacity / 10).max(1)
    }

    /// Evicts until there is space for one key.
    fn evict(&mut self) {
        while self.len() >= self.capacity {
            if self.small.len() >= self.small_capacity() || self.main.len() == 0 {
                self.evict_small();
            } else {
                self.evict_main();
            }
        }
    }

    /// Promotes or evicts the oldest key of the small queue.
    fn evict_small(&mut self) {
        let key = self.small.oldest();
        self.small.remove(key);
        if std::mem::take(&mut self.uses[key as usize]) >= USES_TO_PROMOTE {
            self.main.push(key);
        } else {
            self.add_ghost(key);
        }
    }

    /// Evicts the oldest key of the main queue, or reinserts it with a decremented counter if that is not zero.
    fn evict_main(&mut self) {
        let key = self.main.oldest();
        match self.uses[key as usize].checked_sub(1) {
            Some(left) => {
                self.uses[key as usize] = left;
                self.main.move_to_newest(key);
            }
            None => self.main.remove(key),
        }
    }

    fn add_ghost(&mut self, key: u32) {
        if self.ghosts.len() >= (self.capacity - self.small_capacity()).max(1) {
            self.ghosts.remove(self.ghosts.oldest());
        }
        self.ghosts.push(key);
    }
}

impl Cache for S3Fifo {
    fn get(&mut self, key: u32) -> bool {
        let is_hit = self.contains(key);
        if is_hit {
            let uses = &mut self.uses[key as usize];
            *uses = (*uses + 1).min(USES_MAX);
        }
        is_hit
    }

    fn put(&mut self, key: u32) {
        if self.contains(key) {
            return;
        }
        let is_ghost = self.ghosts.contains(key);
        if is_ghost {
            self.ghosts.remove(key);
        }
        self.evict();
        if is_ghost { &mut self.main } else { &mut self.small }.push(key);
    }

    fn contains(&self, key: u32) -> bool {
        self.small.contains(key) || self.main.contains(key)
    }

    fn len(&self) -> u32 {
        self.small.len() + self.main.len()
    }
}

impl ManagedCache for S3Fifo {
    fn remove(&mut self, key: u32) {
        for queue in [&mut self.small, &mut self.main] {
            if queue.contains(key) {
                queue.remove(key);
            }
        }
        self.uses[key as usize] = 0;
    }

    fn keys(&self) -> Vec<u32> {
        self.main.newest_first().chain(self.small.newest_first()).collect()
    }
}
