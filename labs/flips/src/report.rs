//! Plain-text report of the error-codes lab. Cards, lessons and stories cite its lines, so they must not change.

use faultline_model::topics::error_codes::{CheckOutcome, Code};

use super::run::{CodeResult, decode_all, undetected_error};
use super::settings::FlipsConfig;
use super::strings::{arriving, bits, message, rate};

/// Formats the outcome as plain text for export. Evidence in the content files is checked against this report.
pub fn report(config: &FlipsConfig) -> String {
    if config.is_long() {
        return long_message(config.length);
    }
    let all = decode_all(config);
    let mut lines = vec![format!("Sent: {}", message(config.message)), format!("Arrives: {}", arriving(config))];
    lines.extend(all.iter().map(line));
    let fooled =
        |result: &CodeResult| Some(format!("{}: {}", code(result.code), rate(result.rates?.silent_corruption)));
    if all.iter().any(|result| result.rates.is_some()) {
        lines.push(format!("Fooled in … of all ways to change {}:", bits(config.arriving_flips().count_ones())));
        lines.extend(all.iter().filter_map(fooled));
    }
    lines.join("\n")
}

/// Describes a code's verdict and the message that the receiver accepts.
fn line(result: &CodeResult) -> String {
    let accepted =
        result.accepted.map_or_else(|| "asks Ana again".to_owned(), |text| format!("reads “{}”", message(text)));
    format!("{}: {}, the bank {accepted}", code(result.code), verdict(result.outcome))
}

/// Returns the display name of a code.
fn code(code: Code) -> &'static str {
    match code {
        Code::Parity => "Parity bit",
        Code::Sum => "Sum",
        Code::Crc => "CRC-32",
        Code::Hamming => "ECC memory",
        Code::ReedSolomon => "Reed–Solomon",
    }
}

/// Returns the receiver's verdict. An undetected error looks the same as no error.
fn verdict(outcome: CheckOutcome) -> &'static str {
    match outcome {
        CheckOutcome::Unchanged | CheckOutcome::Undetected => "nothing is wrong",
        CheckOutcome::Detected => "something is wrong",
        CheckOutcome::Repaired => "repaired",
        CheckOutcome::Miscorrected => "repaired, wrongly",
    }
}

/// Reports which errors CRC-32 detects in a message of `length` bits.
fn long_message(length: u32) -> String {
    let n_missed = undetected_error(length).map(|positions| positions.len() as u32);
    let missed = n_missed.map(|n| format!("\nBut it misses these {n} changed bits.")).unwrap_or_default();
    let detected = bits(n_missed.map_or(5, |n| n - 1));
    format!("A message of {}, and its CRC-32\nCRC-32 notices every change of up to {detected}.{missed}", bits(length))
}
