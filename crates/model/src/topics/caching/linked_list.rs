//! Array-backed doubly linked list of keys, ordered by age, with O(1) removal of any key.

/// Link value of a key that is not in the list.
const NONE: u32 = u32::MAX;

/// A circular doubly linked list of distinct keys, with a sentinel between the oldest and the newest.
pub(super) struct KeyList {
    /// Links to the neighbours of each key and of the sentinel.
    newer: Vec<u32>,
    older: Vec<u32>,
    sentinel: u32,
    len: u32,
}

impl KeyList {
    /// Creates an empty list for keys below `n_keys`.
    pub fn new(n_keys: u32) -> KeyList {
        let mut neighbours = vec![NONE; n_keys as usize + 1];
        neighbours[n_keys as usize] = n_keys;
        KeyList { newer: neighbours.clone(), older: neighbours, sentinel: n_keys, len: 0 }
    }

    pub fn len(&self) -> u32 {
        self.len
    }

    pub fn contains(&self, key: u32) -> bool {
        self.newer[key as usize] != NONE
    }

    /// Returns the oldest key. The list must not be empty.
    pub fn oldest(&self) -> u32 {
        self.newer[self.sentinel as usize]
    }

    /// Returns the next newer key, wrapping from the newest to the oldest.
    pub fn newer(&self, key: u32) -> u32 {
        match self.newer[key as usize] {
            next if next == self.sentinel => self.oldest(),
            next => next,
        }
    }

    /// Returns the keys from the newest to the oldest.
    pub fn newest_first(&self) -> impl Iterator<Item = u32> {
        let keys = std::iter::successors(Some(self.sentinel), |key| Some(self.older[*key as usize]));
        keys.skip(1).take(self.len as usize)
    }

    /// Appends a key as the newest. It must not be in the list.
    pub fn push(&mut self, key: u32) {
        let next = self.older[self.sentinel as usize];
        self.older[key as usize] = next;
        self.newer[key as usize] = self.sentinel;
        self.newer[next as usize] = key;
        self.older[self.sentinel as usize] = key;
        self.len += 1;
    }

    /// Removes a key, which must be in the list.
    pub fn remove(&mut self, key: u32) {
        let newer = self.newer[key as usize];
        let older = self.older[key as usize];
        self.older[newer as usize] = older;
        self.newer[older as usize] = newer;
        self.newer[key as usize] = NONE;
        self.len -= 1;
    }

    /// Makes a key in the list the newest.
    pub(crate) fn move_to_newest(&mut self, key: u32) {
        self.remove(key);
        self.push(key);
    }
}
