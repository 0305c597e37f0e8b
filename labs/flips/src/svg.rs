//! SVG of the message as one row of bits per character, next to the comparison that the bank makes for each code.

use faultline_lab_kit::layout::Outcomes;
use faultline_model::topics::error_codes::{CheckOutcome, Code, N_BYTES};
use faultline_viz::shapes::{self, SMALL, Tone, chip, picture_size, rounded_rect, stroke, text};
use yew::prelude::*;

use super::run::{CodeResult, bit_flipped_by_ecc, byte_sum};
use super::settings::{FlipsConfig, mask};
use super::{parity_sets, strings};

/// Dimensions of one layout, in SVG units.
struct Geometry {
    /// Whether to leave out the characters' values, the codes' recipes and what the bank does next.
    is_narrow: bool,
    /// Origin of the bit grid. `pitch` is the distance between bits. `style.css` overlays the buttons at the same
    /// positions, as fractions of the picture.
    bits: [i32; 2],
    pitch: [i32; 2],
    /// X coordinates of the sent and the received characters. Their values are [`VALUE_OFFSET`] further right.
    characters: [i32; 2],
    /// X coordinates of the headings above those characters, and of the totals below them.
    headings_x: [i32; 2],
    totals_x: [i32; 2],
    /// Baselines of the sum and of the number of ones.
    totals: [i32; 2],
    /// Left and right edge of the table of codes, and the top of its first row.
    table: [i32; 3],
    row_height: i32,
    /// X coordinates of the centres of the sent and the recomputed check bits, and of the left edge of the verdict.
    columns: [i32; 3],
    /// Font size of names, verdicts and bits.
    font_size: i32,
}

const VALUE_OFFSET: i32 = 24;

const WIDE: Geometry = Geometry {
    is_narrow: false,
    bits: [56, 26],
    pitch: [25, 30],
    characters: [14, 270],
    headings_x: [26, 282],
    totals_x: [38, 294],
    totals: [286, 306],
    table: [322, 682, 26],
    row_height: 54,
    columns: [448, 532, 574],
    font_size: 13,
};
const NARROW: Geometry = Geometry {
    is_narrow: true,
    bits: [18, 20],
    pitch: [24, 28],
    characters: [9, 218],
    headings_x: [14, 208],
    totals_x: [16, 210],
    totals: [260, 275],
    table: [232, 357, 20],
    row_height: 56,
    columns: [260, 329, 232],
    font_size: SMALL,
};

/// Renders the message and each code's comparison. Hidden outcomes make all that the bank computes a question mark.
pub fn render(config: &FlipsConfig, results: &[CodeResult], is_narrow: bool, outcomes: Outcomes) -> Html {
    let geometry = if is_narrow { &NARROW } else { &WIDE };
    let shows_ecc_repair = outcomes == Outcomes::Shown && has_code(results, Code::Hamming);
    let flipped_by_ecc = if shows_ecc_repair { bit_flipped_by_ecc(config) } else { None };
    let parity_sets = match results {
        [result] if result.code == Code::Hamming => Some(parity_sets::render(config, result, is_narrow, outcomes)),
        _ => None,
    };

    let content = html! {
        <g class="flips-picture">
            { geometry.headings() }
            { for (0..N_BYTES).map(|at| geometry.character(config, at)) }
            <g>{ for flipped_by_ecc.map(|bit| geometry.ecc_mark(bit)) }</g>
            { geometry.totals(config, results, outcomes) }
            <g>{ for parity_sets }</g>
            { for (0..).zip(results).map(|(row, result)| geometry.code_row(result, row, outcomes)) }
        </g>
    };
    let description = describe(config, if outcomes == Outcomes::Hidden { &[] } else { results });
    shapes::inert_picture(picture_size(is_narrow), description, content)
}

/// Describes the visualisation for screen readers.
fn describe(config: &FlipsConfig, all: &[CodeResult]) -> String {
    let sent = strings::message(config.message);
    let lines = all.iter().map(|result| format!(" {}.", result_line(result))).collect::<String>();
    format!("Ana sends “{sent}”, and “{}” arrives.{lines}", strings::arriving(config))
}

/// Describes a code's verdict, the message that the receiver accepts, and the comparison behind them.
fn result_line(result: &CodeResult) -> String {
    let &CodeResult { code: used, sent_check, recomputed_check, outcome, .. } = result;
    let recomputed = recomputed_check.map(|check| format!(", recomputed {}", check_bits(used, check)));
    let comparison = format!("check bits: sent {}{}", check_bits(used, sent_check), recomputed.unwrap_or_default());
    format!("{}: {}; the bank {} ({comparison})", strings::code(used), verdict_label(outcome), action_label(result))
}

/// The headings of the check bits, each for the wide and for the narrow picture.
const ANA_SENDS: [&str; 2] = ["Ana sends", "Ana"];
const BANK_COMPUTES: [&str; 2] = ["Bank computes", "Bank"];
/// The key to the ring in the wide and in the narrow picture.
const ECC_KEY: [&str; 2] = ["the bit that ECC memory changes as its repair", "= ECC’s repair"];

impl Geometry {
    fn headings(&self) -> Html {
        let above_bits = self.bits[1] - 7;
        let above_table = self.table[2] - 7;
        html! {
            <>
                { text("soft", [self.headings_x[0], above_bits], SMALL, "Sent") }
                { text("soft", [self.bits[0] + 4 * self.pitch[0], above_bits], SMALL, "Bits on the way") }
                { text("soft", [self.headings_x[1], above_bits], SMALL, "Arrived") }
                if !self.is_narrow {
                    { text("start soft", [self.table[0], above_table], SMALL, "Check bits") }
                }
                { text("soft", [self.columns[0], above_table], SMALL, ANA_SENDS[usize::from(self.is_narrow)]) }
                { text("soft", [self.columns[1], above_table], SMALL, BANK_COMPUTES[usize::from(self.is_narrow)]) }
            </>
        }
    }

    /// Returns the centre of the bit with this number.
    fn bit_centre(&self, number: u32) -> [i32; 2] {
        let centre = |axis: usize, nth: u32| self.bits[axis] + self.pitch[axis] * nth as i32 + self.pitch[axis] / 2;
        [centre(0, number % 8), centre(1, number / 8)]
    }

    fn bit_size(&self) -> [i32; 2] {
        self.pitch.map(|pitch| pitch - 4)
    }

    /// Renders one row: the sent character, its bits and the received character.
    fn character(&self, config: &FlipsConfig, at: u32) -> Html {
        let [sent, arrived] = [config.message, config.arriving()].map(|message| message.to_be_bytes()[at as usize]);
        let is_lost = at + u32::from(config.lost) >= N_BYTES;
        let y = self.bit_centre(8 * at)[1] + 5;
        html! {
            <g>
                { self.letter([self.characters[0], y], Some(sent), sent) }
                { for (8 * at..8 * at + 8).map(|bit| self.bit(config, bit, is_lost)) }
                { self.letter([self.characters[1], y], (!is_lost).then_some(arrived), sent) }
            </g>
        }
    }

    /// Renders a character with its value, in red if it is missing or is not the one that was `sent`.
    fn letter(&self, [x, y]: [i32; 2], byte: Option<u8>, sent: u8) -> Html {
        let (class, value_class) = if byte == Some(sent) { ("", "soft") } else { ("red", "red") };
        let value = || byte.map(|byte| byte.to_string()).unwrap_or_default();
        html! {
            <>
                { text(class, [x, y], 16, byte.map_or_else(|| "?".to_owned(), letter)) }
                if !self.is_narrow {
                    { text(value_class, [x + VALUE_OFFSET, y], SMALL, value()) }
                }
            </>
        }
    }

    fn bit(&self, config: &FlipsConfig, number: u32, is_lost: bool) -> Html {
        let [is_one, is_flipped] = [config.arriving(), config.flips].map(|bits| bits & mask(number) != 0);
        let digit = if is_one { "1" } else { "0" };
        let (tone, digit) = if is_lost {
            (Tone::Ghost, "")
        } else if is_flipped {
            (Tone::Red, digit)
        } else if is_one {
            (Tone::Wash, digit)
        } else {
            (Tone::Paper, digit)
        };
        chip(self.bit_centre(number), self.bit_size(), tone, self.font_size + 1, digit)
    }

    /// Renders a ring around the bit that ECC memory flips, and its key.
    fn ecc_mark(&self, number: u32) -> Html {
        let ring = |[x, y]: [i32; 2], [width, height]: [i32; 2]| {
            html! { <g class="ecc-ring">{ rounded_rect(Tone::Ink, [x - width / 2, y - height / 2], [width, height], 6) }</g> }
        };
        let [x, y] = if self.is_narrow { [self.bits[0] + 56, 290] } else { [self.table[0] + 6, 308] };
        html! {
            <>
                { ring(self.bit_centre(number), self.bit_size().map(|side| side + 6)) }
                { ring([x, y], [12, 12]) }
                { text("start soft", [x + 11, y + 4], SMALL, ECC_KEY[usize::from(self.is_narrow)]) }
            </>
        }
    }

    /// Renders the two totals from which the checksum and the parity bit follow, as sent and as they arrive.
    fn totals(&self, config: &FlipsConfig, results: &[CodeResult], outcomes: Outcomes) -> Html {
        let sent = config.message;
        let arrived = (config.lost == 0 && outcomes == Outcomes::Shown).then(|| config.arriving());

        let [left, right] = self.totals_x;
        let [sum_y, ones_y] = self.totals;
        let rule_y = sum_y - self.font_size - 1;
        let rules = format!("M{} {rule_y}h28M{} {rule_y}h28", left - 14, right - 14);
        html! {
            <>
                if has_code(results, Code::Sum) {
                    { stroke("thin", rules, Tone::Ink) }
                    { self.total("sum of the characters", sum_y, byte_sum(sent), arrived.map(byte_sum)) }
                }
                if has_code(results, Code::Parity) {
                    { self.total("number of ones", ones_y, sent.count_ones(), arrived.map(u64::count_ones)) }
                }
            </>
        }
    }

    fn total(&self, name: &'static str, y: i32, sent: u32, arrived: Option<u32>) -> Html {
        let [left, right] = self.totals_x;
        let class = if arrived.is_some_and(|arrived| arrived != sent) { "red" } else { "" };
        let arrived = arrived.map_or_else(|| "?".to_owned(), |it| it.to_string());
        html! {
            <>
                { text("", [left, y], self.font_size, sent.to_string()) }
                { text("soft", [self.bits[0] + 4 * self.pitch[0], y], SMALL, name) }
                { text(class, [right, y], self.font_size, arrived) }
            </>
        }
    }

    /// Renders a code's check bits as sent and as recomputed, and what the bank concludes.
    fn code_row(&self, result: &CodeResult, row: i32, outcomes: Outcomes) -> Html {
        let [left, right, table_top] = self.table;
        let [sent_x, recomputed_x, verdict_x] = self.columns;
        let top = table_top + self.row_height * row;
        let y = top + self.row_height / 2;

        let code = result.code;
        let Comparison { tone, sign, recomputed } = Comparison::new(result, outcomes);
        let class = if outcomes == Outcomes::Hidden { "start soft" } else { verdict_class(result.outcome) };
        let verdict = if outcomes == Outcomes::Hidden { String::new() } else { verdict_with_symbol(result.outcome) };
        let action = if outcomes == Outcomes::Hidden { String::new() } else { action_label(result) };

        let font_size = if matches!(code, Code::Parity | Code::Sum) { self.font_size + 2 } else { SMALL };
        let recomputed_size = if sign.is_empty() { SMALL } else { font_size };
        // A narrow row has the name above the check bits, and the verdict below them.
        let name_y = if self.is_narrow { y - 14 } else { y - 2 };
        let verdict_y = if self.is_narrow { y + 22 } else { y - 2 };
        let sign_size = if self.is_narrow { 13 } else { 16 };
        let chip_size = if self.is_narrow { [56, 18] } else { [68, 24] };
        html! {
            <g>
                { stroke("thin", format!("M{left} {top}H{right}"), Tone::Paper) }
                { text("start", [left, name_y], self.font_size, strings::code(code)) }
                { chip([sent_x, y], chip_size, Tone::Wash, font_size, &check_bits(code, result.sent_check)) }
                { text("", [(sent_x + recomputed_x) / 2, y + 5], sign_size, sign) }
                { chip([recomputed_x, y], chip_size, tone, recomputed_size, &recomputed) }
                { text(class, [verdict_x, verdict_y], self.font_size, verdict) }
                if !self.is_narrow {
                    { text(class, [verdict_x, y + SMALL], SMALL, action) }
                    { text("start soft", [left, y + SMALL], SMALL, strings::recipe(code)) }
                }
            </g>
        }
    }
}

/// Formats a single character, making a space visible.
fn letter(byte: u8) -> String {
    if byte == b' ' { '␣' } else { strings::character(byte) }.to_string()
}

fn verdict_with_symbol(outcome: CheckOutcome) -> String {
    format!("{} {}", symbol(outcome), verdict_label(outcome))
}

/// Returns the symbol of a verdict: the message is right, rejected, or wrong but accepted.
fn symbol(outcome: CheckOutcome) -> &'static str {
    match outcome {
        CheckOutcome::Unchanged | CheckOutcome::Repaired => "✓",
        CheckOutcome::Detected => "!",
        CheckOutcome::Undetected | CheckOutcome::Miscorrected => "✗",
    }
}

/// Names the outcome of decoding.
fn verdict_label(outcome: CheckOutcome) -> &'static str {
    match outcome {
        CheckOutcome::Unchanged => "no error",
        CheckOutcome::Undetected => "missed the error",
        CheckOutcome::Detected => "error detected",
        CheckOutcome::Repaired => "corrected",
        CheckOutcome::Miscorrected => "miscorrected",
    }
}

/// Says what the bank does with the message.
fn action_label(result: &CodeResult) -> String {
    result
        .accepted
        .map_or_else(|| "asks Ana to resend".to_owned(), |text| format!("accepts “{}”", strings::message(text)))
}

/// Formats check bits: in decimal if they follow from a total in the picture, and otherwise in eight digits.
fn check_bits(code: Code, check: u32) -> String {
    match code {
        Code::Parity | Code::Sum => check.to_string(),
        Code::Hamming => format!("{check:08b}"),
        Code::Crc | Code::ReedSolomon => format!("{check:08x}"),
    }
}

/// The check bits that the bank has recomputed, and how they compare with those that were sent.
struct Comparison {
    tone: Tone,
    /// Empty if there are no bits to compare.
    sign: &'static str,
    recomputed: String,
}

impl Comparison {
    fn new(result: &CodeResult, outcomes: Outcomes) -> Comparison {
        if outcomes == Outcomes::Hidden {
            return Comparison { tone: Tone::Ghost, sign: "", recomputed: "?".to_owned() };
        }
        let Some(check) = result.recomputed_check else {
            return Comparison { tone: Tone::Ghost, sign: "", recomputed: "gap".to_owned() };
        };

        let (tone, sign) = if check == result.sent_check { (Tone::Wash, "=") } else { (Tone::Lit, "≠") };
        Comparison { tone, sign, recomputed: check_bits(result.code, check) }
    }
}

fn has_code(results: &[CodeResult], code: Code) -> bool {
    results.iter().any(|result| result.code == code)
}

fn verdict_class(outcome: CheckOutcome) -> &'static str {
    match outcome {
        CheckOutcome::Unchanged | CheckOutcome::Repaired => "start pen",
        CheckOutcome::Detected => "start",
        CheckOutcome::Undetected | CheckOutcome::Miscorrected => "start red",
    }
}
