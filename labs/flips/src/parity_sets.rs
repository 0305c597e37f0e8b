//! How ECC memory locates an error: a small copy of the message for each parity bit, with the bits that it covers.
//!
//! Each parity bit has a power of two as its number, and covers the positions whose binary form contains that number. So
//! the numbers of the checks that fail add up to the position of a single flipped bit.

use faultline_lab_kit::layout::Outcomes;
use faultline_model::topics::error_codes::hamming;
use faultline_viz::shapes::{SMALL, Tone, rect, squares, text};
use yew::prelude::*;

use super::run::CodeResult;
use super::settings::{FlipsConfig, mask};

/// The numbers of the parity bits, in the order in which they are sent.
const CHECKS: [u8; 7] = [64, 32, 16, 8, 4, 2, 1];

/// Dimensions of one layout, in SVG units.
struct Geometry {
    /// The top left corner of the first copy, and the distance between copies.
    origin: [i32; 2],
    pitch: [i32; 2],
    n_columns: i32,
    /// The side of one bit.
    cell: i32,
    /// The start of the line that adds up the failed checks.
    sum: [i32; 2],
}

const WIDE: Geometry = Geometry { origin: [326, 88], pitch: [92, 96], n_columns: 4, cell: 9, sum: [326, 290] };
const NARROW: Geometry = Geometry { origin: [234, 84], pitch: [42, 56], n_columns: 3, cell: 4, sum: [234, 270] };

/// Renders the sets of ECC memory's `result`. Hidden outcomes do not show which checks fail.
pub fn render(config: &FlipsConfig, result: &CodeResult, is_narrow: bool, outcomes: Outcomes) -> Html {
    let geometry = if is_narrow { &NARROW } else { &WIDE };
    let failed = if outcomes == Outcomes::Hidden { None } else { failed_checks(result) };
    let sets = (0..).zip(CHECKS).map(|(nth, check)| {
        let has_failed = failed.as_ref().map(|failed| failed.contains(&check));
        geometry.set(nth, check, config.arriving_flips(), has_failed)
    });

    let sum = failed.as_deref().map(|failed| sum_text(failed, is_narrow)).unwrap_or_default();
    html! {
        <g class="parity-sets">
            { for sets }
            { text("start", geometry.sum, 13, sum) }
        </g>
    }
}

/// Returns the numbers of the parity bits that differ, or `None` if the bank cannot recompute them.
fn failed_checks(result: &CodeResult) -> Option<Vec<u8>> {
    let differing = result.sent_check ^ result.recomputed_check?;
    Some(CHECKS.into_iter().filter(|check| differing & u32::from(*check) != 0).collect())
}

/// Returns the numbers of the message's bits that a parity bit covers.
fn covered_bits(check: u8) -> impl Iterator<Item = u32> {
    (0..).zip(hamming::positions()).filter(move |(_, position)| position & check != 0).map(|(bit, _)| bit)
}

fn sum_text(failed: &[u8], is_narrow: bool) -> String {
    let position: u8 = failed.iter().sum();
    if is_narrow {
        return format!("Sum: position {position}");
    }
    let terms: Vec<String> = failed.iter().map(u8::to_string).collect();
    // The check bits have positions too, so a position cannot be found by counting the message's bits.
    let bit = hamming::positions().position(|place| place == position);
    let place = bit.map(|bit| format!(": row {}, bit {}", bit / 8 + 1, bit % 8 + 1)).unwrap_or_default();
    format!("Failed: {} = position {position}{place}", terms.join(" + "))
}

impl Geometry {
    /// Renders one copy of the message: the bits that `check` covers, the flipped ones among them, and its verdict.
    fn set(&self, nth: i32, check: u8, flips: u64, has_failed: Option<bool>) -> Html {
        let x = self.origin[0] + nth % self.n_columns * self.pitch[0];
        let y = self.origin[1] + nth / self.n_columns * self.pitch[1];
        let corner = |bit: u32| [x + (bit % 8) as i32 * self.cell, y + (bit / 8) as i32 * self.cell];
        let covered = squares(&mut covered_bits(check).map(corner), self.cell - 1);
        let flipped =
            squares(&mut covered_bits(check).filter(|bit| flips & mask(*bit) != 0).map(corner), self.cell - 1);
        let (tone, sign) = match has_failed {
            Some(true) => (Tone::Glow, "≠"),
            Some(false) => (Tone::Plain, "="),
            None => (Tone::Plain, "?"),
        };
        let side = 8 * self.cell;
        html! {
            <g>
                { rect(tone, [x - 2, y - 2], [side + 3; 2]) }
                <path class="covered" d={covered} />
                <path class="covered flipped" d={flipped} />
                { text("", [x + side / 2, y + side + 15], SMALL, format!("{check} {sign}")) }
            </g>
        }
    }
}

#[cfg(test)]
mod tests {
    use faultline_model::topics::error_codes::{Code, N_BITS};

    use super::*;
    use crate::run::decode_all;

    #[test]
    fn a_flipped_bit_fails_exactly_the_checks_that_are_drawn_as_covering_it() {
        for bit in 0..N_BITS {
            let results = decode_all(&FlipsConfig { flips: mask(bit), ..FlipsConfig::default() });
            let ecc = results.iter().find(|result| result.code == Code::Hamming).expect("ECC memory is a code");
            let covering = CHECKS.into_iter().filter(|check| covered_bits(*check).any(|covered| covered == bit));
            assert_eq!(failed_checks(ecc), Some(covering.collect()), "bit {bit}");
        }
    }
}
