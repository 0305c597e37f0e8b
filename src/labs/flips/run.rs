//! Decodes the corrupted message with each code, and finds error patterns that CRC-32 misses in long messages.

use std::sync::OnceLock;

use faultline_model::error_codes::{Block, CODES, CheckOutcome, Code, crc};
use faultline_model::maths::codes::{Parts, parts};
use faultline_model::prng::{Fnv1a, short_name};

use super::settings::FlipsConfig;

/// Result of decoding the message with one code.
#[derive(Debug, Clone, PartialEq)]
pub struct Judged {
    pub code: Code,
    pub outcome: CheckOutcome,
    /// The message that the receiver accepts, or `None` if it rejects it.
    pub trusted: Option<u64>,
    /// Distribution of outcomes over all error patterns with as many flipped bits. `None` if no bit is flipped.
    pub parts: Option<Parts>,
}

/// Decodes the message with one code. Returns the outcome and the message that the receiver accepts, if any.
pub fn judge(config: &FlipsConfig, code: Code) -> (CheckOutcome, Option<u64>) {
    let flips = Block { message: config.arriving_flips(), check: 0 };
    code.judge(config.message, flips, config.lost.into())
}

/// Decodes the message with each code.
pub fn judged(config: &FlipsConfig) -> Vec<Judged> {
    let n_flips = config.arriving_flips().count_ones();
    let judged = |code: Code| {
        let (outcome, trusted) = judge(config, code);
        let parts = (n_flips > 0).then(|| parts(code, config.message, n_flips, config.lost.into()));
        Judged { code, outcome, trusted, parts }
    };
    CODES.into_iter().map(judged).collect()
}

/// Weights (numbers of flipped bits) of the error patterns searched for in long messages.
pub const HIDDEN: [u32; 3] = [3, 4, 5];

/// Returns the lowest-weight error pattern that CRC-32 misses in a message of `length` bits, as positions counted back
/// from the checksum's last bit. Returns `None` if it detects all errors of up to five bits.
pub fn hidden(length: u32) -> Option<&'static [u32]> {
    static SHORTEST: OnceLock<Vec<Vec<u32>>> = OnceLock::new();
    let find = || HIDDEN.into_iter().filter_map(|n_flips| crc::unnoticed(crc::IEEE, n_flips)).collect();
    let has_room = |places: &&Vec<u32>| places.last().is_some_and(|last| *last < length + Code::Crc.n_check());
    SHORTEST.get_or_init(find).iter().find(has_room).map(Vec::as_slice)
}

/// Returns, for each of [`ERROR_WEIGHTS`], the longest message in which CRC-32 and CRC-32C detect every error of that
/// weight. See [`crc::longest`].
pub fn longest() -> &'static [[Option<u32>; 2]; 3] {
    static LONGEST: OnceLock<[[Option<u32>; 2]; 3]> = OnceLock::new();
    let both = |n_flips| [crc::IEEE, crc::CASTAGNOLI].map(|polynomial| crc::longest(polynomial, n_flips));
    LONGEST.get_or_init(|| HIDDEN.map(both))
}

/// Returns a short hash of all outcomes.
pub fn fingerprint(config: &FlipsConfig) -> String {
    let mut hash = Fnv1a::default();
    for (outcome, trusted) in CODES.map(|code| judge(config, code)) {
        hash.word(outcome as u64);
        hash.word(trusted.unwrap_or_default());
    }
    if config.is_long() {
        hidden(config.length).into_iter().flatten().for_each(|place| hash.word(u64::from(*place)));
    }
    short_name(hash.mixed())
}
