//! Messages whose bits change on the way, and the codes that notice or repair it.
//!
//! A message is eight characters, 64 bits. Each [`Code`] adds check bits that follow from them. The receiver gets both
//! and has nothing else to go by:
//!
//! ```text
//! parity           1   whether the number of ones is odd
//! sum              8   the characters added up, without what does not fit into a byte
//! CRC-32          32   the remainder of a division: see `crc`
//! Hamming          8   the places of all ones, added without carry, and a parity bit: see `hamming`
//! Reed–Solomon    32   four more characters: see `reed_solomon`
//! ```
//!
//! The first three can only say that something is wrong. The others also repair it, unless too much changed: then they
//! may arrive at a message that nobody sent. How often that happens is in [`maths::codes`](crate::maths::codes).

pub mod crc;
pub mod hamming;
pub mod reed_solomon;

/// The bits of a message.
pub const N_BITS: u32 = 64;
/// The characters of a message.
pub const N_CHARACTERS: u32 = 8;

/// What the check bits are made with.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Code {
    Parity,
    Sum,
    Crc,
    Hamming,
    ReedSolomon,
}

/// All codes, the cheapest first.
pub const CODES: [Code; 5] = [Code::Parity, Code::Sum, Code::Crc, Code::Hamming, Code::ReedSolomon];

/// A message with its check bits, or which of these bits changed. The first character and its highest bit come first.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Block {
    pub message: u64,
    /// The lowest [`Code::n_check`] bits.
    pub check: u32,
}

/// What a receiver makes of a block.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reading {
    /// The check bits match.
    Fine,
    /// They do not, and nothing is repaired.
    Wrong,
    /// They did not, and this is the repaired message.
    Repaired(u64),
}

/// How that compares with what was sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CheckOutcome {
    /// Nothing had changed, and the receiver says so.
    Unchanged,
    Repaired,
    /// The receiver knows that something is wrong, and can ask for the message again.
    Noticed,
    /// The receiver takes another message for the one that was sent.
    Unnoticed,
    /// The receiver repaired it, and arrived at another message than the one that was sent.
    Misrepaired,
}

impl CheckOutcome {
    /// Whether the receiver trusts a message that nobody sent.
    pub fn is_fooled(self) -> bool {
        matches!(self, CheckOutcome::Unnoticed | CheckOutcome::Misrepaired)
    }
}

impl Code {
    /// How many check bits it adds.
    pub fn n_check(self) -> u32 {
        match self {
            Code::Parity => 1,
            Code::Sum | Code::Hamming => 8,
            Code::Crc | Code::ReedSolomon => 32,
        }
    }

    /// The check bits of a message.
    pub fn check(self, message: u64) -> u32 {
        match self {
            Code::Parity => message.count_ones() % 2,
            Code::Sum => message.to_be_bytes().into_iter().fold(0, u8::wrapping_add).into(),
            Code::Crc => crc::checksum(&message.to_be_bytes()),
            Code::Hamming => hamming::check(message).into(),
            Code::ReedSolomon => reed_solomon::check(message),
        }
    }

    /// What the receiver makes of a block of which the last so many characters of the message never arrived. Their bits
    /// mean nothing. Only Reed–Solomon can fill such a gap.
    pub fn read(self, block: Block, n_lost: u32) -> Reading {
        match self {
            Code::ReedSolomon => reed_solomon::read(block, n_lost),
            _ if n_lost > 0 => Reading::Wrong,
            Code::Hamming => hamming::read(block),
            _ if self.check(block.message) == block.check => Reading::Fine,
            _ => Reading::Wrong,
        }
    }

    /// What comes of a message if these bits change, and the last so many characters never arrive. Also the message
    /// that the receiver then trusts, if it trusts any.
    pub fn judge(self, message: u64, flips: Block, n_lost: u32) -> (CheckOutcome, Option<u64>) {
        let received = Block { message: message ^ flips.message, check: self.check(message) ^ flips.check };
        match self.read(received, n_lost) {
            Reading::Fine if received.message == message => (CheckOutcome::Unchanged, Some(message)),
            Reading::Fine => (CheckOutcome::Unnoticed, Some(received.message)),
            Reading::Wrong => (CheckOutcome::Noticed, None),
            Reading::Repaired(repaired) if repaired == message => (CheckOutcome::Repaired, Some(message)),
            Reading::Repaired(repaired) => (CheckOutcome::Misrepaired, Some(repaired)),
        }
    }
}

/// The earlier name of [`CheckOutcome`].
pub use CheckOutcome as Outcome;

#[cfg(test)]
mod tests {
    use super::*;

    const SENT: u64 = u64::from_be_bytes(*b"Pay $100");

    fn outcomes(received: &[u8; 8]) -> [CheckOutcome; 5] {
        let flips = Block { message: SENT ^ u64::from_be_bytes(*received), check: 0 };
        CODES.map(|code| code.judge(SENT, flips, 0).0)
    }

    #[test]
    fn each_code_is_fooled_by_something_that_a_better_one_notices() {
        use CheckOutcome::{Misrepaired, Noticed, Repaired, Unchanged, Unnoticed};
        let table = [
            (b"Pay $100", [Unchanged; 5]),
            (b"Pay $900", [Noticed, Noticed, Noticed, Repaired, Repaired]),
            (b"Pay $010", [Unnoticed, Unnoticed, Noticed, Noticed, Repaired]),
            (b"Pay $990", [Noticed, Noticed, Noticed, Misrepaired, Repaired]),
            (b"Pay $999", [Noticed, Noticed, Noticed, Misrepaired, Noticed]),
        ];
        for (received, expected) in table {
            assert_eq!(outcomes(received), expected, "{}", String::from_utf8_lossy(received));
        }
    }

    #[test]
    fn a_single_changed_bit_fools_nobody_wherever_it_is() {
        for code in CODES {
            let can_repair = matches!(code, Code::Hamming | Code::ReedSolomon);
            let expected = if can_repair { CheckOutcome::Repaired } else { CheckOutcome::Noticed };
            let in_message = (0..N_BITS).map(|bit| Block { message: 1 << bit, check: 0 });
            let in_check = (0..code.n_check()).map(|bit| Block { message: 0, check: 1 << bit });
            for flips in in_message.chain(in_check) {
                assert_eq!(code.judge(SENT, flips, 0).0, expected, "{code:?} {flips:?}");
            }
        }
    }
}
