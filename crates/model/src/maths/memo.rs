//! Memo table for the BDD: a hash map from three `u32`s to a `u32`.
//!
//! It uses open addressing with linear probing (Knuth, volume 3, section 6.4). It cannot be iterated, so no result
//! depends on the hash. It is faster, and compiles to less code, than a `BTreeMap` for each key type.

use crate::prng::Fnv1a;

pub(super) type Key = [u32; 3];

/// A hash map from [`Key`] to `u32`.
#[derive(Clone, Debug)]
pub(super) struct Memo {
    /// The length is a power of two, and at least a quarter of the slots are free.
    slots: Vec<Option<(Key, u32)>>,
    len: usize,
}

impl Memo {
    pub fn new() -> Memo {
        Memo { slots: vec![None; 16], len: 0 }
    }

    pub fn len(&self) -> usize {
        self.len
    }

    pub fn get(&self, key: Key) -> Option<u32> {
        self.slots[self.slot(key)].map(|(_, value)| value)
    }

    pub fn insert(&mut self, key: Key, value: u32) {
        if 4 * (self.len + 1) > 3 * self.slots.len() {
            self.grow();
        }
        let i = self.slot(key);
        self.len += usize::from(self.slots[i].is_none());
        self.slots[i] = Some((key, value));
    }

    fn grow(&mut self) {
        let twice = vec![None; 2 * self.slots.len()];
        for row in std::mem::replace(&mut self.slots, twice).into_iter().flatten() {
            let i = self.slot(row.0);
            self.slots[i] = Some(row);
        }
    }

    /// Returns the slot that holds `key`, or the free slot where it belongs.
    fn slot(&self, key: Key) -> usize {
        let mut hash = Fnv1a::default();
        key.iter().for_each(|&part| hash.word(part.into()));
        let last = self.slots.len() - 1;
        let mut i = (hash.value() ^ hash.value() >> 32) as usize & last;
        while self.slots[i].is_some_and(|(other, _)| other != key) {
            i = (i + 1) & last;
        }
        i
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn inserted_values_are_found() {
        let mut memo = Memo::new();
        let keys: Vec<Key> = (0..1000).map(|i| [i % 7, i, 1000 - i]).collect();
        for (value, &key) in (0..).zip(&keys) {
            assert_eq!(memo.get(key), None);
            memo.insert(key, value);
        }
        memo.insert(keys[3], 5000);
        assert_eq!((memo.len(), memo.get(keys[3]), memo.get([0, 0, 0])), (1000, Some(5000), None));
        assert!((4..1000).all(|i| memo.get(keys[i]) == Some(i as u32)));
    }
}
