//! CRC-32, the cyclic redundancy check of Ethernet, zip files and PNG pictures.
//!
//! The message counts as one long binary number. The checksum is the remainder of its division by a fixed 33-bit number
//! without carries, the [`Polynomial`]. Changed bits stay unnoticed if and only if they are a multiple of it. Whether
//! few bits can be one depends on how far apart they may be, which is how long the message is ([`unnoticed`]).

/// A generator, the lowest power in the highest bit. The 33rd bit is always set and left out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Polynomial(u32);

/// Of CRC-32.
pub const IEEE: Polynomial = Polynomial(0xedb8_8320);
/// Of CRC-32C (Castagnoli 1993), which iSCSI, ext4 and Btrfs use.
pub const CASTAGNOLI: Polynomial = Polynomial(0x82f6_3b78);

/// CRC-32 notices every change of fewer bits in a message of eight characters and its checksum.
pub const DISTANCE: u32 = 8;

impl Polynomial {
    /// The remainder, one bit further.
    fn step(self, remainder: u32) -> u32 {
        remainder >> 1 ^ if remainder % 2 == 1 { self.0 } else { 0 }
    }

    /// What each of so many places leaves, from the last bit of the checksum back.
    fn remainders(self, n: usize) -> Vec<u32> {
        std::iter::successors(Some(1 << 31), |remainder| Some(self.step(*remainder))).take(n).collect()
    }
}

/// The CRC-32 of some bytes.
pub fn checksum(bytes: &[u8]) -> u32 {
    let byte = |remainder, byte: &u8| (0..8).fold(remainder ^ u32::from(*byte), |remainder, _| IEEE.step(remainder));
    !bytes.iter().fold(!0, byte)
}

/// The shortest way to change so many bits, 3 to 5, that stays unnoticed: their places, counted back from the last bit
/// of the checksum, which is 0 and changes, too. None if there is no such way, however long the message.
pub fn unnoticed(polynomial: Polynomial, n_flips: u32) -> Option<Vec<u32>> {
    // With an even number of ones, all its multiples have one, too. The 33rd bit is one of them.
    let is_even = polynomial.0.count_ones() % 2 == 1;
    if is_even && n_flips % 2 == 1 {
        return None;
    }
    let places = |n| search(&polynomial.remainders(n), n_flips);
    (9..).find_map(|doublings| places(1 << doublings))
}

/// The shortest way among these places: some bits whose remainders add up to that of the first bit and others.
fn search(remainders: &[u32], n_flips: u32) -> Option<Vec<u32>> {
    let mut known: Vec<(u32, [u32; 2])> = sums(remainders, if n_flips > 4 { 2 } else { 1 }).collect();
    known.sort_unstable();
    // Most sums are not there, which this says at once.
    let mut is_there = vec![false; 1 << 16];
    for (sum, _) in &known {
        is_there[(sum >> 16) as usize] = true;
    }
    let mut best: Option<Vec<u32>> = None;
    for (sum, others) in sums(remainders, if n_flips > 3 { 2 } else { 1 }) {
        let wanted = sum ^ remainders[0];
        if !is_there[(wanted >> 16) as usize] {
            continue;
        }
        let from = known.partition_point(|(sum, _)| *sum < wanted);
        for (_, found) in known[from..].iter().take_while(|(sum, _)| *sum == wanted) {
            let mut places: Vec<u32> = [0].into_iter().chain(others).chain(*found).collect();
            places.sort_unstable();
            places.dedup();
            if places.len() as u32 == n_flips && best.as_ref().is_none_or(|best| places.last() < best.last()) {
                best = Some(places);
            }
        }
    }
    best
}

/// The remainders of all places after the first, or of all pairs of them, each with its places.
fn sums(remainders: &[u32], size: usize) -> impl Iterator<Item = (u32, [u32; 2])> {
    (1..remainders.len()).flat_map(move |a| {
        // A place alone stands twice, and counts once.
        let others = if size == 1 { a..a + 1 } else { a + 1..remainders.len() };
        others.map(move |b| {
            let sum = if size == 1 { remainders[a] } else { remainders[a] ^ remainders[b] };
            (sum, [a as u32, b as u32])
        })
    })
}

/// The longest message, in bits, in which every change of so many bits, 3 to 5, is noticed. None if its length does not
/// matter.
pub fn longest(polynomial: Polynomial, n_flips: u32) -> Option<u32> {
    // The shortest block that can fool it reaches from the first place to the last, and 32 bits of it are the checksum.
    unnoticed(polynomial, n_flips)?.last().map(|last| last - 32)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn checksums_are_the_published_one_and_those_of_another_program() {
        assert_eq!(checksum(b"123456789"), 0xcbf4_3926);
        for text in ["", "a", "Pay $100", "Some bits changed on the way."] {
            assert_eq!(checksum(text.as_bytes()), crc32fast::hash(text.as_bytes()), "{text}");
        }
    }

    #[test]
    fn messages_are_safe_up_to_the_published_lengths() {
        // Koopman, "32-bit cyclic redundancy codes for Internet applications" (2002).
        let table = [
            (IEEE, 3, Some(91_607)),
            (IEEE, 4, Some(2_974)),
            (IEEE, 5, Some(268)),
            (CASTAGNOLI, 3, None),
            (CASTAGNOLI, 4, Some(5_243)),
        ];
        for (polynomial, n_flips, expected) in table {
            assert_eq!(longest(polynomial, n_flips), expected, "{n_flips} flips, {polynomial:?}");
        }
    }

    #[test]
    fn seven_changed_bits_are_always_noticed_in_a_short_message() {
        // An unnoticed change could also stand further back, so that the last bit changes. Then two sets of at most
        // three other bits would cancel that bit.
        let remainders = IEEE.remainders(96);
        let mut sums = vec![0];
        for _ in 0..3 {
            let more = |sum: &u32| remainders[1..].iter().map(|remainder| sum ^ remainder).collect::<Vec<_>>();
            let longer: Vec<u32> = sums.iter().flat_map(more).collect();
            sums.extend(longer);
            sums.sort_unstable();
            sums.dedup();
        }
        // All sets of at most three bits have sums of their own, so no six bits cancel out either.
        assert_eq!(sums.len(), 1 + 95 + 4_465 + 138_415);
        assert!(!sums.iter().any(|sum| sums.binary_search(&(sum ^ remainders[0])).is_ok()));
    }

    #[test]
    fn the_shortest_unnoticed_change_leaves_the_checksum_as_it_was() {
        let places = unnoticed(IEEE, 4).expect("there is one");
        let last = places.last().expect("there are four");
        let mut bytes = vec![0_u8; 376];
        let before = checksum(&bytes);
        for place in &places {
            // Bits travel the lowest first.
            bytes[(last - place) as usize / 8] ^= 1 << ((last - place) % 8);
        }
        assert_eq!(checksum(&bytes), before);
    }
}
