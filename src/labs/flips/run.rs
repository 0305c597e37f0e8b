//! What comes of a configuration: what each code makes of the message, and what a long message can hide from CRC-32.

use std::sync::OnceLock;

use faultline_model::error_codes::{Block, CODES, CheckOutcome, Code, crc};
use faultline_model::maths::codes::{Parts, parts};
use faultline_model::prng::{Fnv1a, short_name};

use super::settings::FlipsConfig;

/// What a code makes of the message.
#[derive(Debug, Clone, PartialEq)]
pub struct Judged {
    pub code: Code,
    pub outcome: CheckOutcome,
    /// The message that the bank trusts, if it trusts any.
    pub trusted: Option<u64>,
    /// What comes of all ways to change as many bits; none if no bit changed.
    pub parts: Option<Parts>,
}

/// What comes of the message with one code, and which message the bank then trusts, if any.
pub fn judge(config: &FlipsConfig, code: Code) -> (CheckOutcome, Option<u64>) {
    let flips = Block { message: config.arriving_flips(), check: 0 };
    code.judge(config.message, flips, config.lost.into())
}

/// What each code makes of the message.
pub fn judged(config: &FlipsConfig) -> Vec<Judged> {
    let n_flips = config.arriving_flips().count_ones();
    let judged = |code: Code| {
        let (outcome, trusted) = judge(config, code);
        let parts = (n_flips > 0).then(|| parts(code, config.message, n_flips, config.lost.into()));
        Judged { code, outcome, trusted, parts }
    };
    CODES.into_iter().map(judged).collect()
}

/// How many changed bits are looked for in long messages.
pub const HIDDEN: [u32; 3] = [3, 4, 5];

/// The fewest changed bits that a message of so many bits can hide from CRC-32, counted back from the last bit of the
/// checksum. None if CRC-32 notices every change of up to five.
pub fn hidden(length: u32) -> Option<&'static [u32]> {
    static SHORTEST: OnceLock<Vec<Vec<u32>>> = OnceLock::new();
    let find = || HIDDEN.into_iter().filter_map(|n_flips| crc::unnoticed(crc::IEEE, n_flips)).collect();
    let has_room = |places: &&Vec<u32>| places.last().is_some_and(|last| *last < length + Code::Crc.n_check());
    SHORTEST.get_or_init(find).iter().find(has_room).map(Vec::as_slice)
}

/// For each of [`HIDDEN`], the longest message in which CRC-32 and CRC-32C notice every such change, as
/// [`crc::longest`] says it.
pub fn longest() -> &'static [[Option<u32>; 2]; 3] {
    static LONGEST: OnceLock<[[Option<u32>; 2]; 3]> = OnceLock::new();
    let both = |n_flips| [crc::IEEE, crc::CASTAGNOLI].map(|polynomial| crc::longest(polynomial, n_flips));
    LONGEST.get_or_init(|| HIDDEN.map(both))
}

/// A short name of what came of it all.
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
