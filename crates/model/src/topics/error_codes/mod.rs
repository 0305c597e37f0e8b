//! Error-detecting and error-correcting codes, applied to a message with flipped bits.
//!
//! A message is eight bytes (64 bits). Each [`Code`] appends the following number of check bits:
//!
//! ```text
//! parity           1   whether the number of ones is odd
//! sum              8   the sum of the bytes, modulo 256
//! CRC-32          32   the remainder of a polynomial division: see `crc`
//! Hamming          8   the XOR of the positions of all ones, and a parity bit: see `hamming`
//! Reed–Solomon    32   four check bytes: see `reed_solomon`
//! ```
//!
//! The first three only detect errors. The others also correct them, but may miscorrect if there are too many. For the
//! probabilities, see [`maths::codes`](crate::topics::error_codes::formulas).
//!
//! The codes are implemented here because libraries lack what the lab needs: it evaluates a code ten thousand times
//! within one key press, and the search for errors that CRC-32 misses needs the remainders of single bits. Tests
//! compare them with published check values and with `crc32fast`.

pub mod crc;
pub mod formulas;
pub mod hamming;
pub mod reed_solomon;

/// Message length in bits.
pub const N_BITS: u32 = 64;
/// Message length in bytes.
pub const N_BYTES: u32 = 8;

/// An error-detecting or error-correcting code.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Code {
    Parity,
    Sum,
    Crc,
    Hamming,
    ReedSolomon,
}

/// All codes, cheapest first.
pub const CODES: [Code; 5] = [Code::Parity, Code::Sum, Code::Crc, Code::Hamming, Code::ReedSolomon];

/// A codeword (a message with its check bits), or a mask of the bits flipped in one. Big-endian.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Codeword {
    pub message: u64,
    /// The check bits, in the lowest [`Code::n_check`] bits.
    pub check: u32,
}

/// Result of decoding a block.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DecodeResult {
    /// The check bits match.
    Valid,
    /// An error was detected and not corrected.
    Detected,
    /// An error was corrected; contains the corrected message.
    Corrected(u64),
}

/// Result of decoding, compared with the message that was sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CheckOutcome {
    /// No error occurred and none was reported.
    Unchanged,
    /// The error was corrected.
    Repaired,
    /// The error was detected, so the receiver can request a retransmission.
    Detected,
    /// The error was not detected, and the receiver accepts a wrong message.
    Undetected,
    /// The decoder miscorrected, and the receiver accepts a wrong message.
    Miscorrected,
}

impl CheckOutcome {
    /// Returns whether the receiver accepts a wrong message (silent corruption).
    pub fn is_silent_corruption(self) -> bool {
        matches!(self, CheckOutcome::Undetected | CheckOutcome::Miscorrected)
    }
}

impl Code {
    /// Returns the number of check bits.
    pub fn n_check(self) -> u32 {
        match self {
            Code::Parity => 1,
            Code::Sum | Code::Hamming => 8,
            Code::Crc | Code::ReedSolomon => 32,
        }
    }

    /// Computes the check bits of a message.
    pub fn check(self, message: u64) -> u32 {
        match self {
            Code::Parity => message.count_ones() % 2,
            Code::Sum => message.to_be_bytes().into_iter().fold(0, u8::wrapping_add).into(),
            Code::Crc => crc::checksum(&message.to_be_bytes()),
            Code::Hamming => hamming::check(message).into(),
            Code::ReedSolomon => reed_solomon::check(message),
        }
    }

    /// Decodes a block in which the last `n_lost` message bytes are erased, ignoring their contents. Only Reed–Solomon
    /// can recover erasures.
    pub fn decode(self, block: Codeword, n_lost: u32) -> DecodeResult {
        if self == Code::ReedSolomon {
            return reed_solomon::decode(block, n_lost);
        }
        if n_lost > 0 {
            return DecodeResult::Detected;
        }
        if self == Code::Hamming {
            return hamming::decode(block);
        }
        if self.check(block.message) == block.check { DecodeResult::Valid } else { DecodeResult::Detected }
    }

    /// Simulates sending a message with the given bit flips and its last `n_lost` bytes erased. Returns the outcome and
    /// the message that the receiver accepts, if any.
    pub fn transmit(self, message: u64, flips: Codeword, n_lost: u32) -> (CheckOutcome, Option<u64>) {
        let received = Codeword { message: message ^ flips.message, check: self.check(message) ^ flips.check };
        match self.decode(received, n_lost) {
            DecodeResult::Valid if received.message == message => (CheckOutcome::Unchanged, Some(message)),
            DecodeResult::Valid => (CheckOutcome::Undetected, Some(received.message)),
            DecodeResult::Detected => (CheckOutcome::Detected, None),
            DecodeResult::Corrected(repaired) if repaired == message => (CheckOutcome::Repaired, Some(message)),
            DecodeResult::Corrected(repaired) => (CheckOutcome::Miscorrected, Some(repaired)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SENT: u64 = u64::from_be_bytes(*b"Pay $100");

    fn outcomes(received: &[u8; 8]) -> [CheckOutcome; 5] {
        let flips = Codeword { message: SENT ^ u64::from_be_bytes(*received), check: 0 };
        CODES.map(|code| code.transmit(SENT, flips, 0).0)
    }

    #[test]
    fn weaker_codes_miss_errors_that_stronger_ones_detect() {
        use CheckOutcome::{Detected, Miscorrected, Repaired, Unchanged, Undetected};
        let table = [
            (b"Pay $100", [Unchanged; 5]),
            (b"Pay $900", [Detected, Detected, Detected, Repaired, Repaired]),
            (b"Pay $010", [Undetected, Undetected, Detected, Detected, Repaired]),
            (b"Pay $990", [Detected, Detected, Detected, Miscorrected, Repaired]),
            (b"Pay $999", [Detected, Detected, Detected, Miscorrected, Detected]),
        ];
        for (received, expected) in table {
            assert_eq!(outcomes(received), expected, "{}", String::from_utf8_lossy(received));
        }
    }

    #[test]
    fn every_single_bit_error_is_detected_or_corrected() {
        for code in CODES {
            let can_repair = matches!(code, Code::Hamming | Code::ReedSolomon);
            let expected = if can_repair { CheckOutcome::Repaired } else { CheckOutcome::Detected };
            let in_message = (0..N_BITS).map(|bit| Codeword { message: 1 << bit, check: 0 });
            let in_check = (0..code.n_check()).map(|bit| Codeword { message: 0, check: 1 << bit });
            for flips in in_message.chain(in_check) {
                assert_eq!(code.transmit(SENT, flips, 0).0, expected, "{code:?} {flips:?}");
            }
        }
    }
}
