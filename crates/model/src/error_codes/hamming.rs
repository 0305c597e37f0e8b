//! Extended Hamming code (SECDED; Hamming 1950), as used by ECC memory for each 64-bit word.
//!
//! Bit positions run from 1 to 71. Powers of two hold check bits and the others hold the message. The check bits make
//! the XOR of the positions of all ones zero. After a single-bit error this XOR, the syndrome, is the flipped position.
//! After a double-bit error it identifies neither position; an overall parity bit distinguishes the two cases. A
//! triple-bit error looks like a single-bit error elsewhere.

use super::{Block, N_BITS, Reading};

/// The highest bit position.
pub const PLACES: u32 = 71;
/// Mask of the overall parity bit. The other check bits are the XOR of the positions.
const PARITY: u8 = 1 << 7;

/// Returns the positions of the message bits, most significant first.
pub fn places() -> impl Iterator<Item = u8> {
    (1..=PLACES as u8).filter(|place| !place.is_power_of_two())
}

/// Computes the check bits of a message.
pub fn check(message: u64) -> u8 {
    let ones = places().enumerate().filter(|(at, _)| message << at >> (N_BITS - 1) == 1);
    let sum = ones.fold(0, |sum, (_, place)| sum ^ place);
    let parity = (message.count_ones() + sum.count_ones()) % 2;
    sum | if parity == 1 { PARITY } else { 0 }
}

/// Decodes a block, correcting one flipped bit or detecting two.
pub fn read(Block { message, check: received }: Block) -> Reading {
    let is_odd = (message.count_ones() + received.count_ones()) % 2 == 1;
    let place = (check(message) ^ received as u8) & !PARITY;
    match (place, is_odd) {
        (0, false) => Reading::Fine,
        // Only a check bit changed.
        (_, true) if place == 0 || place.is_power_of_two() => Reading::Repaired(message),
        (_, true) => match places().position(|other| other == place) {
            Some(at) => Reading::Repaired(message ^ 1 << (N_BITS as usize - 1 - at)),
            None => Reading::Wrong,
        },
        _ => Reading::Wrong,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_message_has_a_place_for_each_of_its_bits() {
        assert_eq!(places().count(), N_BITS as usize);
    }

    #[test]
    fn two_changed_bits_are_always_noticed() {
        let flips: Vec<Block> = (0..64)
            .map(|bit| Block { message: 1 << bit, check: 0 })
            .chain((0..8).map(|bit| Block { message: 0, check: 1 << bit }))
            .collect();
        for (at, a) in flips.iter().enumerate() {
            for b in &flips[at + 1..] {
                let received = Block { message: a.message ^ b.message, check: a.check ^ b.check };
                assert_eq!(read(received), Reading::Wrong, "{a:?} {b:?}");
            }
        }
    }
}
