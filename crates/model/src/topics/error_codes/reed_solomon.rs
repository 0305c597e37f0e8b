//! Reed–Solomon code (1960) with four check bytes, which correct any two errors or any four erasures.
//!
//! Bytes are elements of GF(256), where addition is XOR. The check bytes make four sums over the block zero, each of
//! every byte times a power of its position's `root`. Errors make these sums, the syndromes, non-zero. An error at a
//! known position can be eliminated at the cost of one syndrome (`Syndromes::without`); if the remaining syndromes are
//! zero, those positions account for all errors. An error at an unknown position costs a second syndrome, because it
//! must be located first.
//!
//! The field, its generator and the roots are those of QR codes (ISO/IEC 18004).

use super::{Codeword, DecodeResult, N_BYTES};

/// Number of check bytes.
const N_CHECK: usize = 4;
/// Block length in bytes.
const BLOCK_LEN: usize = N_BYTES as usize + N_CHECK;

/// Powers of 2 in GF(256).
static POWERS: [u8; 255] = {
    let mut powers = [0; 255];
    let mut at = 0;
    let mut power = 1_u8;
    while at < 255 {
        powers[at] = power;
        power = power << 1 ^ if power >= 128 { 0x1d } else { 0 };
        at += 1;
    }
    powers
};

/// Base-2 logarithms in GF(256). The entry for 0 is unused.
static LOGARITHMS: [u8; 256] = {
    let mut logarithms = [0; 256];
    let mut at = 0;
    while at < 255 {
        logarithms[POWERS[at] as usize] = at as u8;
        at += 1;
    }
    logarithms
};

fn multiply(a: u8, b: u8) -> u8 {
    let logarithm = |number: u8| usize::from(LOGARITHMS[usize::from(number)]);
    if a == 0 || b == 0 { 0 } else { POWERS[(logarithm(a) + logarithm(b)) % 255] }
}

/// Returns the multiplicative inverse of a non-zero element.
fn inverse(number: u8) -> u8 {
    POWERS[(255 - usize::from(LOGARITHMS[usize::from(number)])) % 255]
}

/// Returns the error locator of a position in a block of `n` bytes.
fn root(position: usize, n: usize) -> u8 {
    POWERS[n - 1 - position]
}

/// The syndromes of a block; all zero for a valid codeword.
#[derive(Clone, Copy)]
struct Syndromes<const N: usize> {
    sums: [u8; N],
    /// Number of syndromes that remain.
    n: usize,
}

impl<const N: usize> Syndromes<N> {
    fn new(block: &[u8]) -> Self {
        let sum = |power: u8| block.iter().fold(0, |sum, byte| multiply(sum, power) ^ byte);
        Syndromes { sums: std::array::from_fn(|at| sum(POWERS[at])), n: N }
    }

    fn are_zero(&self) -> bool {
        self.sums[..self.n].iter().all(|sum| *sum == 0)
    }

    /// Eliminates the position with this root, using up one syndrome.
    fn without(mut self, root: u8) -> Self {
        self.n -= 1;
        for at in 0..self.n {
            self.sums[at] = self.sums[at + 1] ^ multiply(root, self.sums[at]);
        }
        self
    }
}

/// Finds at most `n_max` of the `possible` positions that account for the syndromes.
fn locate_errors(syndromes: Syndromes<N_CHECK>, possible: &[usize], n_max: usize) -> Option<Vec<usize>> {
    if syndromes.are_zero() {
        return Some(Vec::new());
    }
    if n_max == 0 {
        return None;
    }
    possible.iter().enumerate().find_map(|(at, position)| {
        let mut positions = locate_errors(syndromes.without(root(*position, BLOCK_LEN)), &possible[..at], n_max - 1)?;
        positions.push(*position);
        Some(positions)
    })
}

/// Corrects the bytes at the given positions, of which there are at most `N`.
fn repair<const N: usize>(block: &mut [u8], positions: &[usize]) {
    let n = block.len();
    let syndromes = Syndromes::<N>::new(block);
    for position in positions {
        let locator = root(*position, n);
        let others = || positions.iter().filter(|other| *other != position).map(|other| root(*other, n));
        // Eliminating another position also multiplies this position's error by the sum of the two roots.
        let left = others().fold(syndromes, Syndromes::without).sums[0];
        let factor = others().fold(1, |factor, other| multiply(factor, locator ^ other));
        block[*position] ^= multiply(left, inverse(factor));
    }
}

/// Computes the check bytes of a message.
pub fn check(message: u64) -> u32 {
    let mut bytes = to_bytes(Codeword { message, check: 0 });
    repair::<N_CHECK>(&mut bytes, &[8, 9, 10, 11]);
    from_bytes(bytes).check
}

/// Decodes a block in which the last `n_lost` message bytes are erased.
pub fn decode(received: Codeword, n_lost: u32) -> DecodeResult {
    let n_lost = n_lost as usize;
    if n_lost > N_CHECK {
        return DecodeResult::Detected;
    }
    let mut bytes = to_bytes(received);
    let syndromes = Syndromes::<N_CHECK>::new(&bytes);
    if n_lost == 0 && syndromes.are_zero() {
        return DecodeResult::Valid;
    }
    let first_lost = N_BYTES as usize - n_lost;
    let (lost, others): (Vec<usize>, Vec<usize>) =
        (0..BLOCK_LEN).partition(|position| (first_lost..N_BYTES as usize).contains(position));
    let left = lost.iter().fold(syndromes, |left, position| left.without(root(*position, BLOCK_LEN)));
    match locate_errors(left, &others, left.n / 2) {
        Some(positions) => {
            repair::<N_CHECK>(&mut bytes, &[positions, lost].concat());
            DecodeResult::Corrected(from_bytes(bytes).message)
        }
        None => DecodeResult::Detected,
    }
}

fn to_bytes(Codeword { message, check }: Codeword) -> [u8; BLOCK_LEN] {
    let mut bytes = [0; BLOCK_LEN];
    bytes[..8].copy_from_slice(&message.to_be_bytes());
    bytes[8..].copy_from_slice(&check.to_be_bytes());
    bytes
}

fn from_bytes(bytes: [u8; BLOCK_LEN]) -> Codeword {
    let number = |bytes: &[u8]| bytes.iter().fold(0, |number, byte| number << 8 | u64::from(*byte));
    Codeword { message: number(&bytes[..8]), check: number(&bytes[8..]) as u32 }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    #[test]
    fn check_bytes_match_a_published_qr_code() {
        // "Reed–Solomon codes for coders", Wikiversity: the data of a version 1-M QR code and its ten check bytes.
        let data = [0x40, 0xd2, 0x75, 0x47, 0x76, 0x17, 0x32, 0x06, 0x27, 0x26, 0x96, 0xc6, 0xc6, 0x96, 0x70, 0xec];
        let mut all = [0; 26];
        all[..16].copy_from_slice(&data);
        repair::<10>(&mut all, &(16..26).collect::<Vec<_>>());
        assert_eq!(all[16..], [0xbc, 0x2a, 0x90, 0x13, 0x6b, 0xaf, 0xef, 0xfd, 0x4b, 0xe0]);
    }

    proptest! {
        #[test]
        fn corrects_two_errors(message: u64, a in 0..12_usize, b in 0..12_usize, by: [u8; 2]) {
            let sent = Codeword { message, check: check(message) };
            let mut all = to_bytes(sent);
            all[a] ^= by[0];
            all[b] ^= by[1];
            let expected = if from_bytes(all) == sent { DecodeResult::Valid } else { DecodeResult::Corrected(message) };
            prop_assert_eq!(decode(from_bytes(all), 0), expected);
        }

        #[test]
        fn corrects_four_erasures_or_two_erasures_and_one_error(message: u64, garbage: u32, at in 0..6_usize) {
            let sent = Codeword { message, check: check(message) };
            let four = Codeword { message: message ^ u64::from(garbage), ..sent };
            prop_assert_eq!(decode(four, 4), DecodeResult::Corrected(message));
            let mut all = to_bytes(Codeword { message: message ^ u64::from(garbage >> 16), ..sent });
            all[at] ^= 0x55;
            prop_assert_eq!(decode(from_bytes(all), 2), DecodeResult::Corrected(message));
            prop_assert_eq!(decode(four, 5), DecodeResult::Detected);
        }
    }
}
