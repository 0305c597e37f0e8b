//! S3-FIFO: three lines (Yang, Zhang, Qiu, Yue and Rashmi, *FIFO queues are all you need for cache eviction*, 2023).
//!
//! New keys wait in a small line with a tenth of the room. What is asked for again there moves on to the main line; the
//! rest is thrown out, but its name is remembered for a while. A key that comes back by then goes to the main line at
//! once.

use super::Cache;
use super::linked_list::Line;

/// Uses beyond this are not counted.
const USES_MAX: u8 = 3;
/// From how many uses on a key moves from the small line to the main one.
const USES_TO_MOVE: u8 = 2;

/// A cache of a small and a main line.
pub(super) struct S3Fifo {
    room: u32,
    small: Line,
    main: Line,
    /// Names of what was thrown out of the small line.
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

    /// Makes room for one key.
    fn throw_out(&mut self) {
        while self.len() >= self.room {
            if self.small.len() >= self.room_of_small() || self.main.len() == 0 {
                self.leave_small();
            } else {
                self.leave_main();
            }
        }
    }

    /// The oldest key of the small line moves on to the main line, or out.
    fn leave_small(&mut self) {
        let key = self.small.oldest();
        self.small.remove(key);
        if std::mem::take(&mut self.uses[key as usize]) >= USES_TO_MOVE {
            self.main.push(key);
        } else {
            self.remember(key);
        }
    }

    /// The oldest key of the main line goes round once more for each of its uses, or out.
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
