//! Eviction policies that use a single linked list: FIFO, LRU, CLOCK and SIEVE.

use super::linked_list::KeyList;
use super::{Cache, EvictionPolicy, ManagedCache};

/// A cache backed by one linked list of keys.
pub(super) struct ListCache {
    policy: EvictionPolicy,
    capacity: u32,
    list: KeyList,
    /// Reference bits: whether each key was used since CLOCK or SIEVE last passed it.
    is_used: Vec<bool>,
    /// SIEVE's hand: the next eviction candidate.
    hand: Option<u32>,
}

impl ListCache {
    pub fn new(policy: EvictionPolicy, capacity: u32, n_keys: u32) -> ListCache {
        ListCache { policy, capacity, list: KeyList::new(n_keys), is_used: vec![false; n_keys as usize], hand: None }
    }

    fn evict(&mut self) {
        let mut key = self.hand.take().unwrap_or_else(|| self.list.oldest());
        while std::mem::take(&mut self.is_used[key as usize]) {
            key = match self.policy {
                EvictionPolicy::Sieve => self.list.newer(key),
                _ => {
                    self.list.move_to_newest(key);
                    self.list.oldest()
                }
            };
        }
        if self.policy == EvictionPolicy::Sieve {
            self.advance_hand(key);
        }
        self.list.remove(key);
    }

    /// Moves SIEVE's hand past a key that is about to be removed.
    fn advance_hand(&mut self, key: u32) {
        // After the newest key, the hand restarts at whichever key is oldest at the next eviction.
        self.hand = Some(self.list.newer(key)).filter(|next| *next != self.list.oldest());
    }
}

impl Cache for ListCache {
    fn get(&mut self, key: u32) -> bool {
        let is_hit = self.list.contains(key);
        if is_hit {
            match self.policy {
                EvictionPolicy::Fifo => {}
                EvictionPolicy::Lru => self.list.move_to_newest(key),
                _ => self.is_used[key as usize] = true,
            }
        }
        is_hit
    }

    fn put(&mut self, key: u32) {
        if self.list.contains(key) {
            return;
        }
        if self.list.len() == self.capacity {
            self.evict();
        }
        self.list.push(key);
    }

    fn contains(&self, key: u32) -> bool {
        self.list.contains(key)
    }

    fn len(&self) -> u32 {
        self.list.len()
    }
}

impl ManagedCache for ListCache {
    fn remove(&mut self, key: u32) {
        if !self.list.contains(key) {
            return;
        }
        if self.hand == Some(key) {
            self.advance_hand(key);
        }
        self.is_used[key as usize] = false;
        self.list.remove(key);
    }

    fn keys(&self) -> Vec<u32> {
        self.list.newest_first().collect()
    }
}
