//! Caption of the error-codes lab: which codes cope with the damage, and why the others do not.

use faultline_model::topics::error_codes::{CODES, CheckOutcome, Code};

use super::run::{CodeResult, bit_flipped_by_ecc, decode, undetected_error};
use super::settings::FlipsConfig;
use super::strings::{arriving, bits, message};

/// Describes the damage without giving away any code's outcome.
pub fn question(config: &FlipsConfig) -> String {
    if config.is_long() {
        format!("The message is {} long, and the 32 check bits of its CRC follow it.", bits(config.length))
    } else {
        format!("Ana sends “{}”, and “{}” arrives.", message(config.message), arriving(config))
    }
}

/// Explains the outcomes of the codes on screen in one or two sentences.
pub fn caption(config: &FlipsConfig, results: &[CodeResult]) -> String {
    if config.is_long() {
        let distance = undetected_error(config.length).map_or("at least 6".to_owned(), |flips| flips.len().to_string());
        let length = bits(config.length);
        return format!(
            "At {length}, CRC-32 has a Hamming distance of {distance}: it detects any error with fewer flips."
        );
    }

    let damage = match (config.arriving_flips().count_ones(), config.lost) {
        (0, 0) => return "No bit is flipped, so every code accepts the message. Press a bit to flip it.".to_owned(),
        (1, 0) => "1 flipped bit".to_owned(),
        (n, 0) => format!("{n} flipped bits"),
        (0, lost) => format!("{lost} of 8 characters lost"),
        (n, lost) => format!("{} flipped and {lost} of 8 characters lost", bits(n)),
    };
    let outcome = silent_corruption(config, results).unwrap_or_else(|| detection(config, results));
    format!("With {damage}, {outcome}")
}

fn corrects(results: &[CodeResult], code: Code) -> bool {
    results.iter().any(|result| result.code == code && result.outcome == CheckOutcome::Repaired)
}

/// Says how many codes accept a corrupt message and why, if any does.
fn silent_corruption(config: &FlipsConfig, results: &[CodeResult]) -> Option<String> {
    let mut failed = results.iter().filter(|result| result.outcome.is_silent_corruption());
    // The codes are listed weakest first, and the strongest one that fails is the most instructive.
    let strongest = failed.next_back()?;
    let n_failed = 1 + failed.count();

    let accept = if n_failed == 1 { "code accepts" } else { "codes accept" };
    let cause = cause_of_miss(strongest.code, config);
    let rescue = if corrects(results, Code::ReedSolomon) { " Reed–Solomon corrects the error." } else { "" };
    Some(format!("{n_failed} {accept} a corrupt message. {cause}{rescue}"))
}

/// Says how the damage is detected, and which codes also correct it.
fn detection(config: &FlipsConfig, results: &[CodeResult]) -> String {
    if results.len() < CODES.len() {
        return if corrects(results, Code::Hamming) {
            "the failed checks add up to its position, which counts the check bits too.".to_owned()
        } else {
            "the check bits differ. They do not say which bit is wrong.".to_owned()
        };
    }

    let has_erasure = config.lost > 0;
    let detection =
        if has_erasure { "the bank knows where the gap is: an erasure" } else { "every code detects the error" };
    let correction = match (corrects(results, Code::Hamming), corrects(results, Code::ReedSolomon)) {
        (false, true) if has_erasure => {
            "Reed–Solomon restores what is missing. Here, no other code is used for erasures."
        }
        (false, false) if has_erasure => "That is more damage than Reed–Solomon’s four check characters can repair.",
        (true, true) => "ECC memory and Reed–Solomon can also locate the error, so they correct it.",
        (true, false) => "ECC memory can also locate the error, so it corrects it.",
        (false, true) => "Reed–Solomon also corrects it from its check characters.",
        (false, false) => "The damage is beyond what ECC memory and Reed–Solomon can repair.",
    };
    format!("{detection}. {correction}")
}

fn cause_of_miss(code: Code, config: &FlipsConfig) -> &'static str {
    let sum = |message: u64| message.to_be_bytes().into_iter().map(u32::from).sum::<u32>();
    match code {
        Code::Parity => "An even number of flips leaves the parity unchanged.",
        Code::Sum if sum(config.message) != sum(config.message ^ config.arriving_flips()) => {
            "The sum changes by a multiple of 256, so the sum mod 256 stays the same."
        }
        Code::Sum => "The changes cancel out, so the checksum stays the same.",
        Code::Crc => "The damaged message happens to have the same CRC.",
        Code::Hamming
            if decode(config, code).0 == CheckOutcome::Miscorrected && bit_flipped_by_ecc(config).is_none() =>
        {
            "ECC memory wrongly “repairs” one of its check bits, so no message bit is ringed."
        }
        Code::Hamming => "ECC memory is only reliable for up to 2 flipped bits.",
        Code::ReedSolomon => {
            "Reed–Solomon has only 4 check characters: each wrong character needs 2, and each erasure 1."
        }
    }
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::settings::setting::Config;

    use super::*;
    use crate::run::decode_all;

    #[test]
    fn caption_names_the_cause() {
        for (query, expected) in [
            ("", "No bit is flipped"),
            ("flips=44", "so they correct it"),
            ("flips=55-63", "1 code accepts a corrupt message. An even number"),
            ("flips=47-55", "2 codes accept a corrupt message. The changes cancel out"),
            ("flips=0-8", "changes by a multiple of 256"),
            ("flips=44-52-55", "ECC memory is only reliable"),
            ("flips=7-15-23", "one of its check bits"),
            ("lost=4", "knows where the gap is: an erasure. Reed–Solomon restores what is missing"),
            ("lost=5", "more damage than Reed–Solomon’s four check characters"),
            ("length=2975", "Hamming distance of 4"),
        ] {
            let config = FlipsConfig::from_query(query).0;
            let caption = caption(&config, &decode_all(&config));
            assert!(caption.contains(expected), "{query}: {caption}");
        }
    }
}
