//! Keys in a line, from the newest to the oldest: taking one out anywhere costs the same.

/// Stands for no neighbour.
const NONE: u32 = u32::MAX;

/// A line of keys, each at most once. It is a ring with one more place than there are keys: the gap, between the oldest
/// and the newest.
pub(super) struct Line {
    /// The next newer and the next older of each key, and of the gap.
    newer: Vec<u32>,
    older: Vec<u32>,
    gap: u32,
    len: u32,
}

impl Line {
    /// An empty line for keys below `n_keys`.
    pub fn new(n_keys: u32) -> Line {
        let mut neighbours = vec![NONE; n_keys as usize + 1];
        neighbours[n_keys as usize] = n_keys;
        Line { newer: neighbours.clone(), older: neighbours, gap: n_keys, len: 0 }
    }

    pub fn len(&self) -> u32 {
        self.len
    }

    pub fn has(&self, key: u32) -> bool {
        self.newer[key as usize] != NONE
    }

    /// The oldest key of a line that is not empty.
    pub fn oldest(&self) -> u32 {
        self.newer[self.gap as usize]
    }

    /// The next newer key; from the newest on to the oldest.
    pub fn newer(&self, key: u32) -> u32 {
        match self.newer[key as usize] {
            next if next == self.gap => self.oldest(),
            next => next,
        }
    }

    /// Puts a key that is not in the line to its newest end.
    pub fn push(&mut self, key: u32) {
        let next = self.older[self.gap as usize];
        (self.older[key as usize], self.newer[key as usize]) = (next, self.gap);
        (self.newer[next as usize], self.older[self.gap as usize]) = (key, key);
        self.len += 1;
    }

    /// Takes out a key that is in the line.
    pub fn remove(&mut self, key: u32) {
        let (newer, older) = (self.newer[key as usize], self.older[key as usize]);
        (self.older[newer as usize], self.newer[older as usize]) = (older, newer);
        self.newer[key as usize] = NONE;
        self.len -= 1;
    }

    /// Puts a key of the line to its newest end.
    pub fn renew(&mut self, key: u32) {
        self.remove(key);
        self.push(key);
    }
}
