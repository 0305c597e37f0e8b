//! The states that a search has visited: a hash table with chaining, in which one key can have several tags.

/// Ends a chain.
const NONE: u32 = u32::MAX;

#[derive(Default)]
pub(super) struct Visited {
    /// The first entry of each chain. The length is zero or a power of two.
    heads: Vec<u32>,
    entries: Vec<Entry>,
}

struct Entry {
    key: [u64; 2],
    tag: u32,
    next: u32,
}

impl Visited {
    /// Adds a state, unless one with the same key has a tag that `covers` it. Returns whether it was added.
    pub fn insert(&mut self, key: [u64; 2], tag: u32, mut covers: impl FnMut(u32) -> bool) -> bool {
        if self.entries.len() >= self.heads.len() {
            self.grow();
        }
        let chain = self.chain(key);
        let mut at = self.heads[chain];
        while let Some(entry) = self.entries.get(at as usize) {
            if entry.key == key && covers(entry.tag) {
                return false;
            }
            at = entry.next;
        }
        let next = std::mem::replace(&mut self.heads[chain], self.entries.len() as u32);
        self.entries.push(Entry { key, tag, next });
        true
    }

    fn grow(&mut self) {
        self.heads = vec![NONE; (self.heads.len() * 4).max(16)];
        for at in 0..self.entries.len() {
            let chain = self.chain(self.entries[at].key);
            self.entries[at].next = std::mem::replace(&mut self.heads[chain], at as u32);
        }
    }

    fn chain(&self, [first, second]: [u64; 2]) -> usize {
        // 2^64 over the golden ratio (Knuth's multiplicative hashing).
        const MULTIPLIER: u64 = 0x9e37_79b9_7f4a_7c15;
        let hash = (first.wrapping_mul(MULTIPLIER).rotate_left(29) ^ second).wrapping_mul(MULTIPLIER);
        (hash >> (64 - self.heads.len().ilog2())) as usize
    }
}
