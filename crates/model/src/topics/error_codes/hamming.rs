//! Extended Hamming code (SECDED; Hamming 1950), as used by ECC memory for each 64-bit word.
//!
//! Bit positions run from 1 to 71. Powers of two hold check bits and the others hold the message. The check bits make
//! the XOR of the positions of all ones zero. After a single-bit error this XOR, the syndrome, is the flipped position.
//! After a double-bit error it identifies neither position; an overall parity bit distinguishes the two cases. A
//! triple-bit error looks like a single-bit error elsewhere.

use super::{Codeword, DecodeResult, N_BITS};

/// The highest bit position.
pub const POSITIONS: u32 = 71;
/// Mask of the overall parity bit. The other check bits are the XOR of the positions.
const PARITY: u8 = 1 << 7;

/// Returns the positions of the message bits, most significant first.
pub fn positions() -> impl Iterator<Item = u8> {
    (1..=POSITIONS as u8).filter(|position| !position.is_power_of_two())
}

/// Computes the check bits of a message.
pub fn check(message: u64) -> u8 {
    let ones = positions().enumerate().filter(|(at, _)| message << at >> (N_BITS - 1) == 1);
    let sum = ones.fold(0, |sum, (_, position)| sum ^ position);
    let parity = (message.count_ones() + sum.count_ones()) % 2;
    sum | if parity == 1 { PARITY } else { 0 }
}

/// Decodes a block, correcting one flipped bit or detecting two.
pub fn decode(Codeword { message, check: received }: Codeword) -> DecodeResult {
    let is_odd = (message.count_ones() + received.count_ones()) % 2 == 1;
    let syndrome = (check(message) ^ received as u8) & !PARITY;
    match (syndrome, is_odd) {
        (0, false) => DecodeResult::Valid,
        // Only a check bit changed.
        (_, true) if syndrome == 0 || syndrome.is_power_of_two() => DecodeResult::Corrected(message),
        (_, true) => match positions().position(|other| other == syndrome) {
            Some(at) => DecodeResult::Corrected(message ^ 1 << (N_BITS as usize - 1 - at)),
            None => DecodeResult::Detected,
        },
        _ => DecodeResult::Detected,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_message_bit_has_a_position() {
        assert_eq!(positions().count(), N_BITS as usize);
    }

    #[test]
    fn double_bit_errors_are_always_detected() {
        let flips: Vec<Codeword> = (0..64)
            .map(|bit| Codeword { message: 1 << bit, check: 0 })
            .chain((0..8).map(|bit| Codeword { message: 0, check: 1 << bit }))
            .collect();
        for (at, a) in flips.iter().enumerate() {
            for b in &flips[at + 1..] {
                let received = Codeword { message: a.message ^ b.message, check: a.check ^ b.check };
                assert_eq!(decode(received), DecodeResult::Detected, "{a:?} {b:?}");
            }
        }
    }
}
