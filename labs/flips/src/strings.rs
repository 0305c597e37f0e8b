//! UI strings of the error-codes lab.

use faultline_model::topics::error_codes::formulas::Fraction;
use faultline_model::topics::error_codes::{CheckOutcome, Code, N_BYTES};
use faultline_platform::format::{join_words, percent_number, plain_percent, pluralise_large};

use super::run::{CodeResult, undetected_error};
use super::settings::{FlipsConfig, is_printable};

pub const VISUALISATION: &str = "The message and the five codes";
pub const CONTROLS: &str = "Story and controls";
pub const BITS: &str = "Bits of the message. The arrow keys move, and Enter flips a bit.";
pub const LONG_PROMPT: &str =
    "Change the length of the message, and see how many flipped bits a CRC is sure to detect.";
pub const RESTORE: &str = "Undo all flips";
pub const BACK_TO_CODES: &str = "Back to the five codes";
pub const SENT: &str = "Sent";
pub const ARRIVES: &str = "Arrived";
pub const ON_THE_WAY: &str = "Bits on the way";
pub const SUM: &str = "sum of the characters";
pub const ONES: &str = "number of ones";
pub const CHECK_BITS: &str = "Check bits";
/// The headings of the check bits, each for the wide and for the narrow picture.
pub const ANA_SENDS: [&str; 2] = ["Ana sends", "Ana"];
pub const BANK_COMPUTES: [&str; 2] = ["Bank computes", "Bank"];
/// Shown in place of check bits that cannot be recomputed, because characters are missing.
pub const INCOMPLETE: &str = "gap";
/// The key to the ring in the wide and in the narrow picture.
pub const ECC_KEY: [&str; 2] = ["the bit that ECC memory changes as its repair", "= ECC’s repair"];
pub const NO_PATTERNS: &str = "Flip a bit to fill in this table.";
pub const ONLY_SHORT: &str = "Set the message length back to 64 bits to compare all five codes.";
pub const PATTERNS: &str = "All errors with this many flips";
pub const PATTERNS_HINT: &str = "The outcome over all patterns with as many flipped bits as yours, including the check bits, and no erasures. A range \
    is the 95 % confidence interval of 10,000 random patterns; all other figures are exact.";
pub const PATTERNS_HEAD: [&str; 5] = ["Code", "Check bits", "Corrected", "Detected only", "Missed or miscorrected"];

pub const MESSAGE_LABEL: &str = "Message";
pub const MESSAGE_HINT: &str = "Up to 8 ASCII characters, padded with spaces.";
pub const FLIPS_LABEL: &str = "Flipped bits";
pub const LOST_LABEL: &str = "Erasures at the end";
pub const LENGTH_LABEL: &str = "Message length in bits";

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

/// Formats check bits: in decimal if they follow from a total in the picture, and otherwise in eight digits.
pub fn check_bits(code: Code, check: u32) -> String {
    match code {
        Code::Parity | Code::Sum => check.to_string(),
        Code::Hamming => format!("{check:08b}"),
        Code::Crc | Code::ReedSolomon => format!("{check:08x}"),
    }
}

/// Says what the bank does with the message.
pub fn action(result: &CodeResult) -> String {
    result.accepted.map_or_else(|| "asks Ana to resend".to_owned(), |text| format!("accepts “{}”", message(text)))
}

/// Names the outcome of decoding.
pub fn verdict(outcome: CheckOutcome) -> &'static str {
    match outcome {
        CheckOutcome::Unchanged => "no error",
        CheckOutcome::Undetected => "missed the error",
        CheckOutcome::Detected => "error detected",
        CheckOutcome::Repaired => "corrected",
        CheckOutcome::Miscorrected => "miscorrected",
    }
}

/// Converts a byte for display. Flipped bits often make it unprintable, in which case it becomes a dot.
pub fn character(byte: u8) -> char {
    if is_printable(&byte) { char::from(byte) } else { '•' }
}

/// Formats a single character, making a space visible.
pub fn letter(byte: u8) -> String {
    if byte == b' ' { '␣' } else { character(byte) }.to_string()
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

/// Returns the symbol of a verdict: the message is right, rejected, or wrong but accepted.
fn symbol(outcome: CheckOutcome) -> &'static str {
    match outcome {
        CheckOutcome::Unchanged | CheckOutcome::Repaired => "✓",
        CheckOutcome::Detected => "!",
        CheckOutcome::Undetected | CheckOutcome::Miscorrected => "✗",
    }
}

pub fn verdict_with_symbol(outcome: CheckOutcome) -> String {
    format!("{} {}", symbol(outcome), verdict(outcome))
}

/// Describes a code's verdict, the message that the receiver accepts, and the comparison behind them.
fn line(result: &CodeResult) -> String {
    let &CodeResult { code: used, sent_check, recomputed_check, outcome, .. } = result;
    let recomputed = recomputed_check.map(|check| format!(", recomputed {}", check_bits(used, check)));
    let comparison = format!("check bits: sent {}{}", check_bits(used, sent_check), recomputed.unwrap_or_default());
    format!("{}: {}; the bank {} ({comparison})", code(used), verdict(outcome), action(result))
}

/// Describes the visualisation for screen readers.
pub fn describe(config: &FlipsConfig, all: &[CodeResult]) -> String {
    let sent = message(config.message);
    let lines = all.iter().map(|result| format!(" {}.", line(result))).collect::<String>();
    format!("Ana sends “{sent}”, and “{}” arrives.{lines}", arriving(config))
}

/// Returns the captions of the CRC-32 view: its heading, the errors that are always detected, and the one that is
/// missed.
pub fn crc_captions(length: u32) -> [String; 3] {
    let detected = |n| format!("CRC-32 detects every error of up to {}.", bits(n));
    let [detected, missed] = match undetected_error(length) {
        Some(positions) => {
            let n = positions.len() as u32;
            [detected(n - 1), format!("But it misses these {n} bit flips.")]
        }
        None => [detected(5), String::new()],
    };
    [format!("A message of {}, and its CRC-32", bits(length)), detected, missed]
}

/// Describes the challenge condition that `codes` accept a corrupt message.
pub fn goal_fooled(codes: &[Code]) -> String {
    format!("A wrong message gets past {}", names(codes))
}

pub fn goal_repaired(codes: &[Code]) -> String {
    format!("The error is corrected by {}", names(codes))
}

pub fn goal_detected(codes: &[Code]) -> String {
    format!("The error is detected, but not corrected, by {}", names(codes))
}

pub fn goal_min_flips(n: u32) -> String {
    format!("At least {}", pluralise_large(n.into(), "flipped bit"))
}

pub fn goal_max_flips(n: u32) -> String {
    format!("At most {}", pluralise_large(n.into(), "flipped bit"))
}

fn names(codes: &[Code]) -> String {
    let name = |it: &Code| match it {
        Code::Parity | Code::Sum => format!("the {}", code(*it).to_lowercase()),
        _ => code(*it).to_owned(),
    };
    join_words(&codes.iter().map(name).collect::<Vec<_>>(), "and")
}

/// Returns a bit's accessible name: `Bit 4 of character 6, “1”`.
pub fn bit(message: u64, number: u32) -> String {
    let at = number / 8;
    let bit = number % 8;
    let character = character(message.to_be_bytes()[at as usize]);
    format!("Bit {} of character {}, “{character}”", bit + 1, at + 1)
}
