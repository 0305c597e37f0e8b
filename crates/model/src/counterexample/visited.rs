//! The search's visited set: an open-addressing hash table keyed by state fingerprints.
//!
//! A fingerprint is already a hash, so its low bits are used directly as the slot index. The table cannot be iterated,
//! so no result depends on its order.

/// Marks an empty slot. A fingerprint with this value is treated as the next higher one.
const EMPTY: u64 = 0;
/// Initial number of slots. The capacity is always a power of two.
const SLOTS_MIN: usize = 1 << 10;

/// A set of fingerprints, optionally with a value for each.
#[derive(Default)]
pub struct VisitedSet<T = ()> {
    slots: Vec<(u64, T)>,
    len: usize,
}

impl<T: Copy + Default> VisitedSet<T> {
    pub fn len(&self) -> usize {
        self.len
    }

    /// Returns the fingerprint's value, computing and inserting it if it is absent.
    pub fn get_or_insert_with(&mut self, hash: u64, compute: impl FnOnce() -> T) -> T {
        if self.len * 4 >= self.slots.len() * 3 {
            self.grow();
        }
        let hash = hash.max(EMPTY + 1);
        let at = self.probe(hash);
        if self.slots[at].0 == EMPTY {
            self.slots[at] = (hash, compute());
            self.len += 1;
        }
        self.slots[at].1
    }

    /// Returns the fingerprint's slot, or the empty slot where it belongs (linear probing).
    fn probe(&self, hash: u64) -> usize {
        let mask = self.slots.len() - 1;
        let mut at = hash as usize & mask;
        while self.slots[at].0 != EMPTY && self.slots[at].0 != hash {
            at = (at + 1) & mask;
        }
        at
    }

    fn grow(&mut self) {
        let empty = vec![(EMPTY, T::default()); SLOTS_MIN.max(2 * self.slots.len())];
        for entry in std::mem::replace(&mut self.slots, empty).into_iter().filter(|(hash, _)| *hash != EMPTY) {
            let at = self.probe(entry.0);
            self.slots[at] = entry;
        }
    }
}

impl VisitedSet {
    /// Inserts a fingerprint and returns whether it was new.
    pub fn insert(&mut self, hash: u64) -> bool {
        let before = self.len;
        self.get_or_insert_with(hash, || ());
        self.len > before
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_survive_growth_and_collisions_on_the_last_slot() {
        let mut visited = VisitedSet::default();
        let hashes = || (0..3_000_u64).map(|nth| nth << 32 | 0xffff_ffff).chain([EMPTY]);
        hashes().for_each(|hash| assert_eq!(visited.get_or_insert_with(hash, || !hash), !hash));
        hashes()
            .for_each(|hash| assert_eq!(visited.get_or_insert_with(hash, || unreachable!("already inserted")), !hash));
        assert_eq!(visited.len(), 3_001);
    }
}
