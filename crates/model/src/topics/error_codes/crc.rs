//! CRC-32, the cyclic redundancy check of Ethernet, zip and PNG, and a search for the errors that it misses.
//!
//! The checksum is the remainder of dividing the message by a 33-bit generator [`Polynomial`] over GF(2). An error goes
//! undetected if and only if it is a multiple of the generator. Whether a few flipped bits can form such a multiple
//! depends on how far apart they can be, that is, on the message length ([`undetected_error`]).

/// A generator polynomial in reflected form (lowest power in the highest bit). The x³² term is implicit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Polynomial(u32);

/// The CRC-32 generator.
pub const IEEE: Polynomial = Polynomial(0xedb8_8320);

/// Hamming distance of CRC-32 for eight-byte messages: every error of fewer bits is detected.
pub(crate) const DISTANCE: u32 = 8;

impl Polynomial {
    /// Advances the remainder by one bit.
    fn step(self, remainder: u32) -> u32 {
        remainder >> 1 ^ if remainder % 2 == 1 { self.0 } else { 0 }
    }

    /// Returns the remainders of single-bit errors at `n` positions, counting back from the checksum's last bit.
    fn remainders(self, n: usize) -> Vec<u32> {
        std::iter::successors(Some(1 << 31), |remainder| Some(self.step(*remainder))).take(n).collect()
    }
}

/// Computes the CRC-32 of `bytes`.
pub fn checksum(bytes: &[u8]) -> u32 {
    let byte = |remainder, byte: &u8| (0..8).fold(remainder ^ u32::from(*byte), |remainder, _| IEEE.step(remainder));
    !bytes.iter().fold(!0, byte)
}

/// Finds the shortest undetected error pattern with `n_flips` bits (3 to 5). Returns the bit positions, counting back
/// from the checksum's last bit, which is position 0 and always flipped. Returns `None` if there is no such pattern at
/// any message length.
pub fn undetected_error(polynomial: Polynomial, n_flips: u32) -> Option<Vec<u32>> {
    // If the generator has an even number of terms (including the implicit one), so do all its multiples.
    let is_even = polynomial.0.count_ones() % 2 == 1;
    if is_even && n_flips % 2 == 1 {
        return None;
    }
    (1..).find_map(|doublings| {
        let n: usize = 1 << doublings;
        let table = RemainderTable::new(polynomial.remainders(n));
        (n / 2..n).find_map(|last| {
            let between = table.find(table.remainders[0] ^ table.remainders[last], n_flips.saturating_sub(2), last)?;
            Some([0].into_iter().chain(between).chain([last]).map(|position| position as u32).collect())
        })
    })
}

/// The remainders of single-bit errors, indexed for finding the positions whose remainders XOR to a given value.
struct RemainderTable {
    remainders: Vec<u32>,
    /// Each remainder with its position.
    sorted: Vec<(u32, usize)>,
    /// Which values of the top 20 bits occur. This rejects most lookups without a binary search.
    filter: Vec<bool>,
}

impl RemainderTable {
    fn new(remainders: Vec<u32>) -> RemainderTable {
        let mut sorted: Vec<(u32, usize)> = remainders.iter().copied().zip(0..).collect();
        sorted.sort_unstable();
        let mut filter = vec![false; 1 << 20];
        for remainder in &remainders {
            filter[(remainder >> 12) as usize] = true;
        }
        RemainderTable { remainders, sorted, filter }
    }

    /// Finds `n` ascending positions in `1..end` whose remainders XOR to `wanted`.
    fn find(&self, wanted: u32, n: u32, end: usize) -> Option<Vec<usize>> {
        if n <= 1 {
            let (_, position) = self.sorted[self.sorted.binary_search_by_key(&wanted, |(it, _)| *it).ok()?];
            return (1..end).contains(&position).then(|| vec![position]);
        }
        let remainders = &self.remainders[..end];
        let filter = &self.filter[..];
        for (last, remainder) in remainders.iter().enumerate() {
            let rest = wanted ^ remainder;
            if (n > 2 || filter[(rest >> 12) as usize])
                && let Some(mut positions) = self.find(rest, n - 1, last)
            {
                positions.push(last);
                return Some(positions);
            }
        }
        None
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The CRC-32C generator (Castagnoli 1993), used by iSCSI, ext4 and Btrfs.
    const CASTAGNOLI: Polynomial = Polynomial(0x82f6_3b78);

    /// Returns the longest message, in bits, for which every error of `n_flips` bits (3 to 5) is detected, or `None` if
    /// that holds at any length.
    fn max_protected_bits(polynomial: Polynomial, n_flips: u32) -> Option<u32> {
        // The shortest block with an undetected error spans the whole pattern, and 32 of its bits are the checksum.
        undetected_error(polynomial, n_flips)?.last().map(|last| last - 32)
    }

    #[test]
    fn checksums_match_the_check_value_and_crc32fast() {
        assert_eq!(checksum(b"123456789"), 0xcbf4_3926);
        for text in ["", "a", "Pay $100", "Some bits changed on the way."] {
            assert_eq!(checksum(text.as_bytes()), crc32fast::hash(text.as_bytes()), "{text}");
        }
    }

    #[test]
    fn protected_lengths_match_published_values() {
        // Koopman, "32-bit cyclic redundancy codes for Internet applications" (2002).
        let table = [
            (IEEE, 3, Some(91_607)),
            (IEEE, 4, Some(2_974)),
            (IEEE, 5, Some(268)),
            (CASTAGNOLI, 3, None),
            (CASTAGNOLI, 4, Some(5_243)),
        ];
        for (polynomial, n_flips, expected) in table {
            assert_eq!(max_protected_bits(polynomial, n_flips), expected, "{n_flips} flips, {polynomial:?}");
        }
    }

    #[test]
    fn seven_bit_errors_are_always_detected_in_a_short_message() {
        // Any undetected error can be shifted so that it includes the last bit. Two sets of at most three other bits
        // would then cancel that bit.
        let remainders = IEEE.remainders(96);
        let mut sums = vec![0];
        for _ in 0..3 {
            let more = |sum: &u32| remainders[1..].iter().map(|remainder| sum ^ remainder).collect::<Vec<_>>();
            let longer: Vec<u32> = sums.iter().flat_map(more).collect();
            sums.extend(longer);
            sums.sort_unstable();
            sums.dedup();
        }
        // All sets of at most three bits have distinct sums, so no six bits cancel out either.
        assert_eq!(sums.len(), 1 + 95 + 4_465 + 138_415);
        assert!(!sums.iter().any(|sum| sums.binary_search(&(sum ^ remainders[0])).is_ok()));
    }

    #[test]
    fn shortest_undetected_error_preserves_the_checksum() {
        let positions = undetected_error(IEEE, 4).expect("an undetected error exists");
        let last = positions.last().expect("four positions");
        let mut bytes = vec![0_u8; 376];
        let before = checksum(&bytes);
        for position in &positions {
            // Bits are transmitted least significant first.
            bytes[(last - position) as usize / 8] ^= 1 << ((last - position) % 8);
        }
        assert_eq!(checksum(&bytes), before);
    }
}
