//! The words that several files of the error-codes lab share.

use faultline_model::topics::error_codes::formulas::Fraction;
use faultline_model::topics::error_codes::{Code, N_BYTES};
use faultline_platform::format::{percent_number, plain_percent, pluralise_large};

use super::settings::{FlipsConfig, is_printable};

pub const CONTROLS: &str = "Story and controls";
pub const PATTERNS: &str = "All errors with this many flips";
pub const FLIPS_LABEL: &str = "Flipped bits";

/// Returns the display name of a code.
pub fn code(code: Code) -> &'static str {
    match code {
        Code::Parity => "Parity bit",
        Code::Sum => "Checksum",
        Code::Crc => "CRC-32",
        Code::Hamming => "ECC memory",
        Code::ReedSolomon => "Reed–Solomon",
    }
}

/// Says in a few words how a code computes its check bits.
pub fn recipe(code: Code) -> &'static str {
    match code {
        Code::Parity => "ones mod 2",
        Code::Sum => "sum mod 256",
        Code::Crc => "a remainder",
        Code::Hamming => "8 parity bits",
        Code::ReedSolomon => "4 characters",
    }
}

/// Converts a byte for display. Flipped bits often make it unprintable, in which case it becomes a dot.
pub fn character(byte: u8) -> char {
    if is_printable(&byte) { char::from(byte) } else { '•' }
}

/// Formats a message for display.
pub fn message(message: u64) -> String {
    message.to_be_bytes().map(character).iter().collect::<String>().trim_end().to_owned()
}

/// Formats the received message, with an underscore for each lost character.
pub fn arriving(config: &FlipsConfig) -> String {
    let all = config.arriving().to_be_bytes().map(character);
    let n = (N_BYTES - u32::from(config.lost)) as usize;
    let gaps = std::iter::repeat_n('_', usize::from(config.lost));
    all[..n].iter().copied().chain(gaps).collect::<String>().trim_end().to_owned()
}

/// Formats a share of all error patterns: `76.0 %` if exact, or a confidence interval if sampled.
pub fn rate(rate: Fraction) -> String {
    match rate {
        Fraction::Exact(share) if share == 0.0 || share == 1.0 => plain_percent(share, 0),
        Fraction::Exact(share) => plain_percent(share, 1),
        Fraction::Sampled(sample) => {
            let (low, high) = sample.interval95();
            format!("{}–{}", percent_number(low.up, 2), plain_percent(high.up, 2))
        }
    }
}

/// Formats a number of bits: `1 bit`, `2 bits`.
pub fn bits(n: u32) -> String {
    pluralise_large(n.into(), "bit")
}
