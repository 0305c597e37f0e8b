//! Decodes the corrupted message with each code, and finds error patterns that CRC-32 misses in long messages.

use std::sync::OnceLock;

use faultline_model::topics::error_codes::formulas::{OutcomeRates, outcome_rates};
use faultline_model::topics::error_codes::{CODES, CheckOutcome, Code, Codeword, crc};
use faultline_model::units::prng::{Fnv1a, base32_id};

use super::settings::FlipsConfig;

/// Result of decoding the message with one code.
#[derive(Debug, Clone, PartialEq)]
pub struct CodeResult {
    pub code: Code,
    /// The check bits that the sender computes.
    pub sent_check: u32,
    /// The check bits of the message that arrives, or `None` if characters are missing from it.
    pub recomputed_check: Option<u32>,
    pub outcome: CheckOutcome,
    /// The message that the receiver accepts, or `None` if it rejects it.
    pub accepted: Option<u64>,
    /// Distribution of outcomes over all error patterns with as many flipped bits. `None` if no bit is flipped.
    pub rates: Option<OutcomeRates>,
}

/// Decodes the message with one code. Returns the outcome and the message that the receiver accepts, if any.
pub fn decode(config: &FlipsConfig, code: Code) -> (CheckOutcome, Option<u64>) {
    let flips = Codeword { message: config.arriving_flips(), check: 0 };
    code.transmit(config.message, flips, config.lost.into())
}

/// Decodes the message with each code.
pub fn decode_all(config: &FlipsConfig) -> Vec<CodeResult> {
    let n_flips = config.arriving_flips().count_ones();
    let result = |code: Code| {
        let (outcome, accepted) = decode(config, code);
        let rates = (n_flips > 0).then(|| outcome_rates(code, config.message, n_flips, config.lost.into()));
        let recomputed_check = (config.lost == 0).then(|| code.check(config.arriving()));
        CodeResult { code, sent_check: code.check(config.message), recomputed_check, outcome, accepted, rates }
    };
    CODES.into_iter().map(result).collect()
}

/// Returns the sum of a message's characters, of which the checksum keeps the last eight bits.
pub fn byte_sum(message: u64) -> u32 {
    message.to_be_bytes().into_iter().map(u32::from).sum()
}

/// Returns the number of the message bit that ECC memory flips as its correction, rightly or not.
pub fn bit_flipped_by_ecc(config: &FlipsConfig) -> Option<u32> {
    let changed = decode(config, Code::Hamming).1? ^ config.arriving();
    (changed != 0).then(|| changed.leading_zeros())
}

/// Weights (numbers of flipped bits) of the error patterns searched for in long messages.
const ERROR_WEIGHTS: [u32; 3] = [3, 4, 5];

/// Returns the lowest-weight error pattern that CRC-32 misses in a message of `length` bits, as positions counted back
/// from the checksum's last bit. Returns `None` if it detects all errors of up to five bits.
pub fn undetected_error(length: u32) -> Option<&'static [u32]> {
    static SHORTEST: OnceLock<Vec<Vec<u32>>> = OnceLock::new();
    let find = || ERROR_WEIGHTS.into_iter().filter_map(|n_flips| crc::undetected_error(crc::IEEE, n_flips)).collect();
    let fits = |positions: &&Vec<u32>| positions.last().is_some_and(|last| *last < length + Code::Crc.n_check());
    SHORTEST.get_or_init(find).iter().find(fits).map(Vec::as_slice)
}

/// Returns a short hash of all outcomes.
pub fn fingerprint(config: &FlipsConfig) -> String {
    let mut hash = Fnv1a::default();
    for (outcome, accepted) in CODES.map(|code| decode(config, code)) {
        hash.word(outcome as u64);
        hash.word(accepted.unwrap_or_default());
    }
    if config.is_long() {
        undetected_error(config.length).into_iter().flatten().for_each(|position| hash.word(u64::from(*position)));
    }
    base32_id(hash.finalize())
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::settings::setting::Config;

    use super::*;

    fn config(query: &str) -> FlipsConfig {
        FlipsConfig::from_query(query).0
    }

    #[test]
    fn the_bank_sees_no_error_exactly_when_the_check_bits_agree() {
        for query in ["", "flips=44", "flips=47-55", "flips=55-63", "flips=44-52-55", "flips=0-9-18-27-36", "lost=2"] {
            for result in decode_all(&config(query)) {
                let sees_no_error = matches!(result.outcome, CheckOutcome::Unchanged | CheckOutcome::Undetected);
                assert_eq!(result.recomputed_check == Some(result.sent_check), sees_no_error, "{query}: {result:?}");
            }
        }
    }

    /// "Pay $100" is 80 + 97 + 121 + 32 + 36 + 49 + 48 + 48 = 511 in ASCII, and a 9 is 8 more than a 1.
    #[test]
    fn the_checksum_is_the_drawn_sum_modulo_256() {
        let config = config("flips=44");
        assert_eq!([config.message, config.arriving()].map(byte_sum), [511, 519]);
        let sum = &decode_all(&config)[1];
        assert_eq!((sum.code, sum.sent_check, sum.recomputed_check), (Code::Sum, 255, Some(7)));
    }

    #[test]
    fn ecc_flips_back_one_bit_and_flips_a_fourth_after_three() {
        let flipped = ["", "flips=44", "flips=47-55", "flips=44-52-55", "flips=44&lost=1"]
            .map(|it| bit_flipped_by_ecc(&config(it)));
        // Bit 47 turns the 9 of "Pay $990" into the 8 of "Pay $890".
        assert_eq!(flipped, [None, Some(44), None, Some(47), None]);
    }
}
