//! The key hash function: FNV-1a with a finalising mix for avalanche.
//!
//! Placement depends on it, so like the RNG streams it is a compatibility guarantee and must never change. It
//! distributes keys well but is not cryptographic: an attacker could choose keys that all land on one node.

use crate::units::prng::Fnv1a;

/// Hashes a key.
pub fn hash_key(key: &[u8]) -> u64 {
    let mut hash = Fnv1a::default();
    hash.bytes(key);
    hash.finalize()
}

/// Hashes a number with a domain label, for tokens, scores and other choices that do not belong to a key.
pub(crate) fn hash_number(purpose: &str, number: u64) -> u64 {
    let mut hash = Fnv1a::default();
    hash.bytes(purpose.as_bytes());
    hash.word(number);
    hash.finalize()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hashes_match_golden_values() {
        // Computed independently in Python: FNV-1a, then SplitMix64's finaliser.
        assert_eq!(hash_key(b""), GOLDEN[0]);
        assert_eq!(hash_key(b"a"), GOLDEN[1]);
        assert_eq!(hash_key(b"user-00000042"), GOLDEN[2]);
    }

    const GOLDEN: [u64; 3] = [0xf52a15e9a9b5e89b, 0x02c0bdbf481420f8, 0x3451cd53f5322717];
}
