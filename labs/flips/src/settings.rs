//! Settings of the error-codes lab and their query-string encoding.

use faultline_lab_kit::settings::setting::{Config, Control, IntegerSetting, Setting, SliderSetting, TextSetting, row};
use faultline_lab_kit::{fingerprint_field, lens};
use faultline_model::topics::error_codes::{N_BITS, N_BYTES};
use faultline_platform::query::truncate;

use super::strings;

/// Length of the largest Ethernet payload, in bits.
const LENGTH_MAX: u32 = 12_000;

#[derive(Debug, Clone, PartialEq)]
pub struct FlipsConfig {
    /// Eight ASCII characters, big-endian.
    pub message: u64,
    /// Mask of the message bits that are flipped in transit.
    pub flips: u64,
    /// Number of trailing characters that are lost (erasures).
    pub lost: u8,
    /// Message length in bits. Above 64, only the CRC-32 view is shown.
    pub length: u32,
    /// Fingerprint of the run at the time its URL was shared.
    pub trace: Option<String>,
}

impl Default for FlipsConfig {
    fn default() -> Self {
        FlipsConfig { message: u64::from_be_bytes(*b"Pay $100"), flips: 0, lost: 0, length: N_BITS, trace: None }
    }
}

impl FlipsConfig {
    /// Returns the mask of flipped bits, excluding those in lost characters.
    pub fn arriving_flips(&self) -> u64 {
        self.flips & !((1 << (8 * self.lost)) - 1)
    }

    /// Returns the message with its flipped bits.
    pub fn arriving(&self) -> u64 {
        self.message ^ self.flips
    }

    /// Returns whether the CRC-32 view replaces the eight-character message.
    pub fn is_long(&self) -> bool {
        self.length > N_BITS
    }
}

impl Config for FlipsConfig {
    const LAB: &'static str = super::LAB.id;
    const SETTINGS: &'static [Setting<Self>] = &[
        row(
            "message",
            "Message",
            &TextSetting {
                lens: lens!(message),
                parse: parse_message,
                format: format_message,
                control: Control::Text { chars_max: N_BYTES },
            },
        )
        .hint("Up to 8 ASCII characters, padded with spaces."),
        row(
            "flips",
            strings::FLIPS_LABEL,
            &TextSetting { lens: lens!(flips), parse: parse_flips, format: format_flips, control: Control::Hidden },
        ),
        row("lost", "Erasures at the end", &SliderSetting { lens: lens!(lost), min: 0, max: |_| 5 }),
        row(
            "length",
            "Message length in bits",
            &IntegerSetting {
                lens: lens!(length),
                min: N_BITS,
                max: LENGTH_MAX,
                // The slider exists only for a long message, so it must not reach the short one.
                stops: &[268, 269, 1_000, 2_974, 2_975, LENGTH_MAX],
            },
        ),
    ];

    fingerprint_field!(trace);
}

fn parse_message(text: &str) -> Result<u64, String> {
    let text = text.trim();
    let is_valid = !text.is_empty() && text.len() <= N_BYTES as usize && text.bytes().all(|byte| is_printable(&byte));
    if !is_valid {
        return Err(format!("expected 1 to 8 ASCII characters (no accents, £, € or emoji), not `{}`", truncate(text)));
    }
    let bytes = text.bytes().chain(std::iter::repeat(b' ')).take(N_BYTES as usize);
    Ok(bytes.fold(0, |message, byte| message << 8 | u64::from(byte)))
}

/// Returns whether a byte is printable ASCII, including the space.
pub fn is_printable(byte: &u8) -> bool {
    (b' '..=b'~').contains(byte)
}

fn format_message(message: &u64) -> String {
    String::from_utf8_lossy(&message.to_be_bytes()).trim_end().to_owned()
}

/// Parses bit numbers separated by hyphens. Bit 0 is the most significant bit of the first character.
fn parse_flips(text: &str) -> Result<u64, String> {
    if text.is_empty() {
        return Ok(0);
    }

    text.split('-').try_fold(0, with_flip).ok_or_else(|| {
        format!("expected bit positions from 0 to 63, each once, such as `47-55`, not `{}`", truncate(text))
    })
}

/// Adds a bit to the mask, or returns `None` if its number is invalid or already there.
fn with_flip(flips: u64, number: &str) -> Option<u64> {
    let bit = mask(number.trim().parse().ok().filter(|number| *number < N_BITS)?);
    (flips & bit == 0).then_some(flips | bit)
}

fn format_flips(flips: &u64) -> String {
    let numbers = (0..N_BITS).filter(|number| flips & mask(*number) != 0);
    numbers.map(|number| number.to_string()).collect::<Vec<_>>().join("-")
}

/// Returns the mask of the bit with the given number.
pub fn mask(number: u32) -> u64 {
    1 << (N_BITS - 1 - number)
}

#[cfg(test)]
mod tests {
    use expect_test::expect;
    use faultline_lab_tests::settings;

    use super::*;

    #[test]
    fn query_is_canonicalised_and_invalid_values_are_reported() {
        settings::check::<FlipsConfig>(
            "message=Pay $100&flips=55-47&lost=0&length=64",
            expect![[r#"
            flips=47-55
        "#]],
        );
        settings::check::<FlipsConfig>(
            "message=Zahle 100 €&flips=1-1&lost=9&length=1",
            expect![[r#"

            message: expected 1 to 8 ASCII characters (no accents, £, € or emoji), not `Zahle 100 €`; used Pay $100 instead
            flips: expected bit positions from 0 to 63, each once, such as `47-55`, not `1-1`; ignored
            lost: expected a number from 0 to 5, not `9`; used 0 instead
            length: expected a whole number from 64 to 12000, not `1`; used 64 instead"#]],
        );
        assert_eq!(FlipsConfig::default().to_query(), "");
    }
}
