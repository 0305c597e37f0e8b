//! Extended Hamming code (SECDED; Hamming 1950), as used by ECC memory for each 64-bit word.
//!
//! Bit positions run from 1 to 71. Powers of two hold check bits and the others hold the message. The check bits make
//! the XOR of the positions of all ones zero. After a single-bit error this XOR, the syndrome, is the flipped position.
//! After a double-bit error it identifies neither position; an overall parity bit distinguishes the two cases. A
//! triple-bit error looks like a single-bit error elsewhere.

use super::{Block, DecodeResult, N_BITS};

/// The highest bit position.
#[doc(alias = "positions")]
pub const PLACES: u32 = 71;
/// Mask of the overall parity bit. The other check bits are the XOR of the positions.
const PARITY: u8 = 1 << 7;

/// Returns the positions of the message bits, most significant first.
#[doc(alias = "positions")]
pub fn places() -> impl Iterator<Item = u8> {
    (1..=PLACES as u8).filter(|position| !position.is_power_of_two())
}

/// Computes the check bits of a message.
pub fn check(message: u64) -> u8 {
    let ones = places().enumerate().filter(|(at, _)| message << at >> (N_BITS - 1) == 1);
    let sum = ones.fold(0, |sum, (_, position)| sum ^ position);
    let parity = (message.count_ones() + sum.count_ones()) % 2;
    sum | if parity == 1 { PARITY } else { 0 }
}

/// Decodes a block, correcting one flipped bit or detecting two.
#[doc(alias = "decode")]
pub fn read(Block { message, check: received }: Block) -> DecodeResult {
    let is_odd = (message.count_ones() + received.count_ones()) % 2 == 1;
    let syndrome = (check(message) ^ received as u8) & !PARITY;
    match (syndrome, is_odd) {
        (0, false) => DecodeResult::Fine,
        // Only a check bit changed.
        (_, true) if syndrome == 0 || syndrome.is_power_of_two() => DecodeResult::Repaired(message),
        (_, true) => match places().position(|other| other == syndrome) {
            Some(at) => DecodeResult::Repaired(message ^ 1 << (N_BITS as usize - 1 - at)),
            None => DecodeResult::Wrong,
        },
        _ => DecodeResult::Wrong,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_message_bit_has_a_position() {
        assert_eq!(places().count(), N_BITS as usize);
    }

    #[test]
    fn double_bit_errors_are_always_detected() {
        let flips: Vec<Block> = (0..64)
            .map(|bit| Block { message: 1 << bit, check: 0 })
            .chain((0..8).map(|bit| Block { message: 0, check: 1 << bit }))
            .collect();
        for (at, a) in flips.iter().enumerate() {
            for b in &flips[at + 1..] {
                let received = Block { message: a.message ^ b.message, check: a.check ^ b.check };
                assert_eq!(read(received), DecodeResult::Wrong, "{a:?} {b:?}");
            }
        }
    }
}
