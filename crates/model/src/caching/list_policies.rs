//! Eviction policies that use a single linked list: FIFO, LRU, CLOCK and SIEVE.

use super::linked_list::Line;
use super::{Cache, Rule};

/// A cache backed by one linked list of keys.
pub(super) struct Queue {
    rule: Rule,
    room: u32,
    line: Line,
    /// Reference bits: whether each key was used since CLOCK or SIEVE last passed it.
    is_used: Vec<bool>,
    /// SIEVE's hand: the next eviction candidate.
    hand: Option<u32>,
}

impl Queue {
    pub fn new(rule: Rule, room: u32, n_keys: u32) -> Queue {
        Queue { rule, room, line: Line::new(n_keys), is_used: vec![false; n_keys as usize], hand: None }
    }

    fn throw_out(&mut self) {
        let mut key = self.hand.take().unwrap_or_else(|| self.line.oldest());
        while std::mem::take(&mut self.is_used[key as usize]) {
            key = match self.rule {
                Rule::Sieve => self.line.newer(key),
                _ => {
                    self.line.renew(key);
                    self.line.oldest()
                }
            };
        }
        if self.rule == Rule::Sieve {
            // After the newest key, the hand restarts at whichever key is oldest at the next eviction.
            self.hand = Some(self.line.newer(key)).filter(|next| *next != self.line.oldest());
        }
        self.line.remove(key);
    }
}

impl Cache for Queue {
    fn ask(&mut self, key: u32) -> bool {
        let is_hit = self.line.has(key);
        if is_hit {
            match self.rule {
                Rule::Fifo => {}
                Rule::Lru => self.line.renew(key),
                _ => self.is_used[key as usize] = true,
            }
        }
        is_hit
    }

    fn put(&mut self, key: u32) {
        if self.line.has(key) {
            return;
        }
        if self.line.len() == self.room {
            self.throw_out();
        }
        self.line.push(key);
    }

    fn has(&self, key: u32) -> bool {
        self.line.has(key)
    }

    fn len(&self) -> u32 {
        self.line.len()
    }
}
