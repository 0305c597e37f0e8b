//! What a search knows of the states that it has met, by their fingerprints.
//!
//! A fingerprint is a hash already, so its last bits say where it stands. Nothing can be listed, so no result depends
//! on an order.

/// Marks a place that is free. A fingerprint of that value counts as the next one.
const FREE: u64 = 0;
/// How many places there are at first; always a power of two.
const PLACES_MIN: usize = 1 << 10;

/// A value for each fingerprint.
#[derive(Default)]
pub struct Known<T = ()> {
    places: Vec<(u64, T)>,
    len: usize,
}

impl<T: Copy + Default> Known<T> {
    pub fn len(&self) -> usize {
        self.len
    }

    /// The value of a fingerprint, which is found out if it is new.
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

    /// Where a fingerprint stands, or the free place where it belongs.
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
    /// Notes a fingerprint; whether it is new.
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
