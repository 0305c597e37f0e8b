//! The search's visited set: an open-addressing hash table keyed by state fingerprints.
//!
//! A fingerprint is already a hash, so its low bits are used directly as the slot index. The table cannot be iterated,
//! so no result depends on its order.

/// Marks an empty slot. A fingerprint with this value is treated as the next higher one.
const FREE: u64 = 0;
/// Initial number of slots. The capacity is always a power of two.
const PLACES_MIN: usize = 1 << 10;

/// A set of fingerprints, optionally with a value for each.
#[derive(Default)]
pub struct Known<T = ()> {
    places: Vec<(u64, T)>,
    len: usize,
}

impl<T: Copy + Default> Known<T> {
    pub fn len(&self) -> usize {
        self.len
    }

    /// Returns the fingerprint's value, computing and inserting it if it is absent.
    pub fn get_or(&mut self, print: u64, find_out: impl FnOnce() -> T) -> T {
        if self.len * 4 >= self.places.len() * 3 {
            self.grow();
        }
        let print = print.max(FREE + 1);
        let at = self.place(print);
        if self.places[at].0 == FREE {
            self.places[at] = (print, find_out());
            self.len += 1;
        }
        self.places[at].1
    }

    /// Returns the fingerprint's slot, or the empty slot where it belongs (linear probing).
    fn place(&self, print: u64) -> usize {
        let last = self.places.len() - 1;
        let mut at = print as usize & last;
        while self.places[at].0 != FREE && self.places[at].0 != print {
            at = (at + 1) & last;
        }
        at
    }

    fn grow(&mut self) {
        let free = vec![(FREE, T::default()); PLACES_MIN.max(2 * self.places.len())];
        for entry in std::mem::replace(&mut self.places, free).into_iter().filter(|(print, _)| *print != FREE) {
            let at = self.place(entry.0);
            self.places[at] = entry;
        }
    }
}

impl Known {
    /// Inserts a fingerprint and returns whether it was new.
    pub fn insert(&mut self, print: u64) -> bool {
        let before = self.len;
        self.get_or(print, || ());
        self.len > before
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_stay_when_the_table_grows_and_when_all_want_its_last_place() {
        let mut known = Known::default();
        let prints = || (0..3_000_u64).map(|nth| nth << 32 | 0xffff_ffff).chain([FREE]);
        prints().for_each(|print| assert_eq!(known.get_or(print, || !print), !print));
        prints().for_each(|print| assert_eq!(known.get_or(print, || unreachable!("it is known")), !print));
        assert_eq!(known.len(), 3_001);
    }
}
