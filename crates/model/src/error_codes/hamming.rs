//! Hamming's code with a parity bit (1950): what memory with error correction (ECC) does with each 64 bits.
//!
//! The bits have places from 1 to 71. The places whose number is a power of two hold check bits, and all others the
//! message. The check bits are chosen so that the numbers of all places that hold a one add up to 0, without carry.
//! If one bit changes, the sum is its place. If two change, the sum is that of both places, which says nothing about
//! either; a parity bit over everything tells the two cases apart. Three changed bits look like one, somewhere else.

use super::{Block, N_BITS, Reading};

/// The last place.
pub const PLACES: u32 = 71;
/// In the check bits, the parity over everything. The others follow from the places.
const PARITY: u8 = 1 << 7;

/// The places of the message's bits, the first bit first.
pub fn places() -> impl Iterator<Item = u8> {
    (1..=PLACES as u8).filter(|place| !place.is_power_of_two())
}

/// The check bits of a message.
pub fn check(message: u64) -> u8 {
    let ones = places().enumerate().filter(|(at, _)| message << at >> (N_BITS - 1) == 1);
    let sum = ones.fold(0, |sum, (_, place)| sum ^ place);
    let parity = (message.count_ones() + sum.count_ones()) % 2;
    sum | if parity == 1 { PARITY } else { 0 }
}

/// What a receiver makes of a block.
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
