//! S3-FIFO eviction (Yang, Zhang, Qiu, Yue and Rashmi, *FIFO queues are all you need for cache eviction*, 2023).
//!
//! New keys enter a small queue with a tenth of the capacity. Keys that are reused there are promoted to the main
//! queue. The rest are evicted but remembered in a ghost queue, and a key that returns while it is there goes straight
//! to the main queue.

use super::Cache;
use super::linked_list::Line;

/// Cap on a key's access counter.
const USES_MAX: u8 = 3;
/// Accesses needed for promotion from the small queue to the main queue.
const USES_TO_MOVE: u8 = 2;

/// An S3-FIFO cache.
pub(super) struct S3Fifo {
    room: u32,
    small: Line,
    main: Line,
    /// Keys recently evicted from the small queue.
    ghosts: Line,
    uses: Vec<u8>,
}

impl S3Fifo {
    pub fn new(room: u32, n_keys: u32) -> S3Fifo {
        let line = || Line::new(n_keys);
        S3Fifo { room, small: line(), main: line(), ghosts: line(), uses: vec![0; n_keys as usize] }
    }

    fn room_of_small(&self) -> u32 {
        (self.room / 10).max(1)
    }

    /// Evicts until there is space for one key.
    fn throw_out(&mut self) {
        while self.len() >= self.room {
            if self.small.len() >= self.room_of_small() || self.main.len() == 0 {
                self.leave_small();
            } else {
                self.leave_main();
            }
        }
    }

    /// Promotes or evicts the oldest key of the small queue.
    fn leave_small(&mut self) {
        let key = self.small.oldest();
        self.small.remove(key);
        if std::mem::take(&mut self.uses[key as usize]) >= USES_TO_MOVE {
            self.main.push(key);
        } else {
            self.remember(key);
        }
    }

    /// Evicts the oldest key of the main queue, or reinserts it with a decremented counter if that is not zero.
    fn leave_main(&mut self) {
        let key = self.main.oldest();
        match self.uses[key as usize].checked_sub(1) {
            Some(left) => {
                self.uses[key as usize] = left;
                self.main.renew(key);
            }
            None => self.main.remove(key),
        }
    }

    fn remember(&mut self, key: u32) {
        if self.ghosts.len() >= (self.room - self.room_of_small()).max(1) {
            self.ghosts.remove(self.ghosts.oldest());
        }
        self.ghosts.push(key);
    }
}

impl Cache for S3Fifo {
    fn ask(&mut self, key: u32) -> bool {
        let is_hit = self.has(key);
        if is_hit {
            let uses = &mut self.uses[key as usize];
            *uses = (*uses + 1).min(USES_MAX);
        }
        is_hit
    }

    fn put(&mut self, key: u32) {
        if self.has(key) {
            return;
        }
        let is_known = self.ghosts.has(key);
        if is_known {
            self.ghosts.remove(key);
        }
        self.throw_out();
        if is_known { &mut self.main } else { &mut self.small }.push(key);
    }

    fn has(&self, key: u32) -> bool {
        self.small.has(key) || self.main.has(key)
    }

    fn len(&self) -> u32 {
        self.small.len() + self.main.len()
    }
}
