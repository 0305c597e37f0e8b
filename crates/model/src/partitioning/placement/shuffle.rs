//! Seeded pseudo-random permutation of 0..n in constant memory: a Feistel network with cycle walking.
//!
//! A four-round Feistel network permutes pairs of h-bit values for any round function (Luby and Rackoff 1988); h is the
//! smallest with 2^2h ≥ n. A result that is not below n is fed through again until it is. This gives a permutation of
//! 0..n (Black and Rogaway 2002) in fewer than four passes on average. It is not cryptographically secure.

use rand_xoshiro::rand_core::Rng;

use crate::units::prng;

/// A seeded permutation of the numbers below n.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Shuffle {
    n: u32,
    half_bits: u32,
    keys: [u64; 4],
}

impl Shuffle {
    /// Creates a permutation of the numbers below `n` (at least 1) for a seed and a purpose label.
    pub fn new(n: u32, seed: u64, purpose: &str) -> Shuffle {
        let mut rng = prng::stream(seed, "shuffle", purpose);
        let bits = u32::BITS - n.saturating_sub(1).leading_zeros();
        Shuffle { n: n.max(1), half_bits: bits.div_ceil(2).max(1), keys: [0; 4].map(|_: u64| rng.next_u64()) }
    }

    /// Returns the number at an index, taken modulo n.
    pub fn at(&self, index: u32) -> u32 {
        let mut number = self.feistel(index % self.n);
        while number >= u64::from(self.n) {
            number = self.feistel(number as u32);
        }
        number as u32
    }

    /// Iterates over the permutation.
    pub fn iter(self) -> impl Iterator<Item = u32> {
        (0..self.n).map(move |index| self.at(index))
    }

    fn feistel(&self, number: u32) -> u64 {
        let mask = (1u64 << self.half_bits) - 1;
        let mut left = u64::from(number) >> self.half_bits;
        let mut right = u64::from(number) & mask;
        for key in self.keys {
            let mixed = (right ^ key).wrapping_mul(0xbf58_476d_1ce4_e5b9);
            (left, right) = (right, left ^ (mixed >> 40 & mask));
        }
        left << self.half_bits | right
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn shuffle_is_a_permutation() {
        for n in [1, 2, 3, 4, 5, 16, 17, 1000, 65_536, 65_537] {
            let mut seen = vec![false; n as usize];
            Shuffle::new(n, 7, "test").iter().for_each(|number| {
                assert!(!std::mem::replace(&mut seen[number as usize], true), "{number} of {n} appears twice");
            });
            assert!(seen.iter().all(|&is_seen| is_seen), "all of {n}");
        }
    }

    #[test]
    fn order_depends_on_seed_and_purpose_and_scatters_neighbours() {
        let order = |seed, purpose| Shuffle::new(1000, seed, purpose).iter().collect::<Vec<_>>();
        assert_eq!(order(1, "a"), order(1, "a"));
        assert_ne!(order(1, "a"), order(2, "a"));
        assert_ne!(order(1, "a"), order(1, "b"));
        let order = order(1, "a");
        let distances: u32 = order.windows(2).map(|pair| pair[0].abs_diff(pair[1])).sum();
        // Two of 1,000 at random are 333 apart on average.
        assert!((300..367).contains(&(distances / 999)), "{}", distances / 999);
    }
}
