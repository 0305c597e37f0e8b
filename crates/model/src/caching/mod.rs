//! A cache of limited room: which requests it answers, what it spares the database behind it, and what happens when it
//! is empty.
//!
//! Keys are whole numbers from 0, and all take the same room. [`requests`] says which keys are asked for, [`hits`]
//! counts what each rule makes of them, [`walk`] shows it request by request, and [`morning`] puts a database behind
//! the cache and empties it. The closed forms stand in [`crate::maths::caching`].
//!
//! The rules, each with its source:
//!
//! - FIFO throws out what came in first, LRU what was not used for longest, and CLOCK (Corbató 1968) gives what was
//!   used since its last turn a second chance. SIEVE (Zhang and others 2024) does the same, but leaves what it spares
//!   in its place. All four are one line of keys: [`queue`].
//! - S3-FIFO (Yang and others 2023) lets new keys prove themselves in a small line first: [`s3fifo`].
//! - LFU throws out what was asked for least often since the cache began: [`lfu`].
//! - Bélády's rule (1966) throws out what is not needed for longest. It must know the future, and no rule has more
//!   hits: [`belady`].
//!
//! Left out: entries of different sizes, writes, several caches, and the cost of a hit.

mod belady;
pub mod cold_start;
pub mod hits;
mod lfu;
mod linked_list;
mod list_policies;
mod s3fifo;
pub mod step_through;
pub mod workload;

/// What a full cache throws out.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Rule {
    /// What came in first.
    Fifo,
    /// What was not used for longest.
    Lru,
    /// What came in first, but what was used goes round once more.
    Clock,
    /// As [`Rule::Clock`], but what was used stays in its place.
    Sieve,
    /// New keys wait in a small line of their own.
    S3Fifo,
    /// What was asked for least often.
    Lfu,
    /// What is not needed for longest.
    Belady,
}

impl Rule {
    /// All rules.
    pub const ALL: [Rule; 7] = [Rule::Fifo, Rule::Lru, Rule::Clock, Rule::Sieve, Rule::S3Fifo, Rule::Lfu, Rule::Belady];
}

/// A cache under some rule.
pub trait Cache {
    /// Asks for a key; whether it is there.
    fn ask(&mut self, key: u32) -> bool;

    /// Takes a key in, and throws another one out where there is no room. A key that is there stays as it is.
    fn put(&mut self, key: u32);

    /// Whether a key is there; the rule does not notice.
    fn has(&self, key: u32) -> bool;

    /// How many keys are there.
    fn len(&self) -> u32;

    /// Whether no key is there.
    fn is_empty(&self) -> bool {
        self.len() == 0
    }
}

/// An empty cache with room for so many of `n_keys` keys, at least one. Only [`Rule::Belady`] looks at the requests to
/// come, which must then be those that the cache is asked.
pub fn cache(rule: Rule, room: u32, n_keys: u32, to_come: &[u32]) -> Box<dyn Cache> {
    let room = room.max(1);
    match rule {
        Rule::Fifo | Rule::Lru | Rule::Clock | Rule::Sieve => Box::new(list_policies::Queue::new(rule, room, n_keys)),
        Rule::S3Fifo => Box::new(s3fifo::S3Fifo::new(room, n_keys)),
        Rule::Lfu => Box::new(lfu::Lfu::new(room, n_keys)),
        Rule::Belady => Box::new(belady::Belady::new(room, n_keys, to_come)),
    }
}

#[cfg(test)]
mod tests;

pub use crate::deprecated::in_caching::*;
