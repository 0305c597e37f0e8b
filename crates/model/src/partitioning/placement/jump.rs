//! Jump consistent hashing (Lamping and Veach, 2014): maps a key to one of n slots without a lookup table.
//!
//! A key starts in slot 0. When the b-th slot is added, the key moves there with probability 1/b, using an RNG seeded
//! by the key. The algorithm jumps from one move to the next, so it takes about ln n steps. Slots are numbered, so only
//! the last can be removed. Removing another means giving its number to the last node, which moves that node's keys
//! too.

/// Returns the key's slot among `n`, which must be at least 1.
///
/// The paper uses floating-point division. This version uses exact 64-bit integer division; the float version can be
/// off by one when the quotient is an integer (about one key in two billion).
pub fn slot(hash: u64, n: u32) -> u32 {
    let mut state = hash;
    let mut slot = 0u64;
    let mut next = 0u64;
    while next < u64::from(n) {
        slot = next;
        state = state.wrapping_mul(2_862_933_555_777_941_757).wrapping_add(1);
        next = ((slot + 1) << 31) / ((state >> 33) + 1);
    }
    slot as u32
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn slots_agree_with_published_vectors() {
        // From the tests of github.com/dgryski/go-jump and github.com/lithammer/go-jump-consistent-hash. The last two
        // were computed in Python with the paper's floating-point algorithm.
        let published = [(1, 1, 0), (42, 57, 43), (0xdead_10cc, 1, 0), (0xdead_10cc, 666, 361), (256, 1024, 520)];
        let computed = [(u64::MAX, 1_000, 313), (0x3451_cd53_f532_2717, 10, 9)];
        for (hash, n, expect) in published.into_iter().chain(computed) {
            assert_eq!(slot(hash, n), expect, "{hash} of {n}");
        }
    }

    #[test]
    fn keys_only_move_to_the_new_slot() {
        for hash in (0..500).map(|i: u64| i.wrapping_mul(0x9e37_79b9_7f4a_7c15)) {
            for n in 1..60 {
                let (before, after) = (slot(hash, n), slot(hash, n + 1));
                assert!(after == before || after == n, "{hash:x} goes from {before} to {after} of {}", n + 1);
            }
        }
    }
}
