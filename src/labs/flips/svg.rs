//! SVG of the message as one row of bits per character, next to each code's verdict.
//!
//! Flipped bits are solid. A correctly accepted message is a solid card, and a corrupt one that was accepted is
//! outlined.

use faultline_model::error_codes::{CODES, CheckOutcome, Code, N_CHARACTERS};
use faultline_model::maths::codes::Fraction;
use yew::prelude::*;

use super::run::CodeResult;
use super::settings::{FlipsConfig, mask};
use super::strings;
use crate::viz::primitives::text;

/// Dimensions of one layout, in SVG units.
struct Geometry {
    size: [i32; 2],
    /// Origin of the bit grid. `pitch` is the distance between bits. `style.css` overlays the buttons at the same
    /// positions, as fractions of `size`.
    bits: [i32; 2],
    pitch: [i32; 2],
    /// X coordinates of the sent and the received characters.
    characters: [i32; 2],
    /// Left and right edge of the list of codes, and the y coordinate of its first row.
    checks: [i32; 3],
    check_pitch: i32,
    /// Offset of a code's name within its row. `verdict` is the offset of its verdict.
    name: [i32; 2],
    verdict: [i32; 2],
    /// X coordinate of the centre of the card that shows the accepted message.
    card: i32,
    card_size: [i32; 2],
    /// Vertical offset of the bar below a code.
    bar: i32,
    /// Font sizes of headings and rates, names and cards, verdicts, and bits.
    font_sizes: [i32; 4],
}

const WIDE: Geometry = Geometry {
    size: [900, 560],
    bits: [63, 42],
    pitch: [45, 63],
    characters: [34, 450],
    checks: [506, 884, 88],
    check_pitch: 100,
    name: [0, -10],
    verdict: [0, 16],
    card: 749,
    card_size: [90, 38],
    bar: 34,
    font_sizes: [16, 18, 19, 20],
};
const NARROW: Geometry = Geometry {
    size: [390, 384],
    bits: [39, 22],
    pitch: [39, 24],
    characters: [19, 366],
    checks: [8, 384, 246],
    check_pitch: 26,
    name: [0, 4],
    verdict: [99, 4],
    card: 269,
    card_size: [70, 20],
    bar: 13,
    font_sizes: [13, 13, 13, 14],
};

/// Renders the message and the codes' results. Without results, each code shows a question mark.
pub fn render(config: &FlipsConfig, results: &[CodeResult], is_narrow: bool) -> Html {
    let geometry = if is_narrow { &NARROW } else { &WIDE };
    let [width, height] = geometry.size;
    html! {
        <svg class="people-picture flips-picture" role="img" aria-label={strings::describe(config, results)}
            viewBox={format!("0 0 {width} {height}")}>
            { geometry.headings(config) }
            { for (0..N_CHARACTERS).map(|at| geometry.character(config, at)) }
            { for results.iter().enumerate().map(|(at, result)| geometry.code_row(result, at)) }
            if results.is_empty() {
                { geometry.hidden_rows() }
            }
        </svg>
    }
}

fn rect(class: &'static str, [x, y]: [i32; 2], [width, height]: [i32; 2]) -> Html {
    let [x, y, width, height] = [x, y, width, height].map(|n| n.to_string());
    html! { <rect {class} {x} {y} {width} {height} rx="3" /> }
}

impl Geometry {
    fn headings(&self, config: &FlipsConfig) -> Html {
        let (size, above) = (self.font_sizes[0], self.bits[1] - self.font_sizes[0] / 2);
        let [_, right, first] = self.checks;
        let above_checks = first - self.check_pitch / 2 - if self.is_wide() { 0 } else { 4 };
        let fooled = || {
            html! {
                <>
                    { text("end soft", [right, above_checks], size, strings::FOOLED) }
                    { text("end soft", [right, self.size[1] - 6], size, strings::rates_caption(config)) }
                </>
            }
        };
        html! {
            <>
                { text("soft", [self.characters[0], above], size, strings::SENT) }
                { text("soft", [self.characters[1], above], size, strings::ARRIVES) }
                { text("soft", [self.card, above_checks], size, strings::READS) }
                { if config.arriving_flips() == 0 { Html::default() } else { fooled() } }
            </>
        }
    }

    fn is_wide(&self) -> bool {
        self.size[0] > 600
    }

    /// Renders one row: the sent character, its bits and the received character.
    fn character(&self, config: &FlipsConfig, at: u32) -> Html {
        let sent = config.message.to_be_bytes()[at as usize];
        let arrives = (config.message ^ config.flips).to_be_bytes()[at as usize];
        let is_lost = at + u32::from(config.lost) >= N_CHARACTERS;
        let y = self.bits[1] + self.pitch[1] * at as i32 + self.pitch[1] / 2;
        let size = self.font_sizes[2] + 4;
        let (class, arriving) = match arrives {
            _ if is_lost => ("bad", "?".to_owned()),
            same if same == sent => ("", strings::letter(same)),
            other => ("bad", strings::letter(other)),
        };
        let letter = |class, x, glyph| text(class, [x, y + size / 3], size, glyph);
        html! {
            <g key={at}>
                { letter("", self.characters[0], strings::letter(sent)) }
                { for (8 * at..8 * at + 8).map(|bit| self.bit(config, bit, y, is_lost)) }
                { letter(class, self.characters[1], arriving) }
            </g>
        }
    }

    fn bit(&self, config: &FlipsConfig, number: u32, y: i32, is_lost: bool) -> Html {
        let is_in = |bits: u64| bits & mask(number) != 0;
        let (class, digit) = match is_in(config.message ^ config.flips) {
            _ if is_lost => ("bit lost", ""),
            true if is_in(config.flips) => ("bit flipped", "1"),
            false if is_in(config.flips) => ("bit flipped", "0"),
            true => ("bit one", "1"),
            false => ("bit", "0"),
        };
        let [width, height] = [self.pitch[0] - 5, (self.pitch[1] - 5).min(self.pitch[0])];
        let x = self.bits[0] + self.pitch[0] * (number % 8) as i32 + self.pitch[0] / 2;
        let size = self.font_sizes[3];
        html! {
            <g key={number} {class}>
                { rect("", [x - width / 2, y - height / 2], [width, height]) }
                { text("", [x, y + size / 3 + 1], size, digit) }
            </g>
        }
    }

    /// Renders the codes' names without their results.
    fn hidden_rows(&self) -> Html {
        let ([left, _, first], [dx, dy], size) = (self.checks, self.name, self.font_sizes[1]);
        let row = |(at, code): (i32, Code)| {
            let y = first + self.check_pitch * at;
            html! {
                <g key={at}>
                    { text("start", [left + dx, y + dy], size, strings::code(code)) }
                    { text("soft", [self.card, y + dy], size, "?") }
                </g>
            }
        };
        html! { <g>{ for (0..).zip(CODES).map(row) }</g> }
    }

    /// Renders a code's verdict, the accepted message and the rate of undetected errors.
    fn code_row(&self, result: &CodeResult, at: usize) -> Html {
        let [left, right, first] = self.checks;
        let y = first + self.check_pitch * at as i32;
        let [heads, names, verdicts, _] = self.font_sizes;
        let class = match result.outcome {
            CheckOutcome::Unchanged | CheckOutcome::Repaired => "start good",
            CheckOutcome::Noticed => "start",
            CheckOutcome::Unnoticed | CheckOutcome::Misrepaired => "start bad",
        };
        let position = |[dx, dy]: [i32; 2]| [left + dx, y + dy];
        let fooled = result.rates.map(|rates| {
            let share = match rates.fooled {
                Fraction::Exact(share) => share,
                Fraction::Sampled(sample) => sample.value().up,
            };
            let length = (f64::from(right - left) * share) as i32;
            html! {
                <>
                    { text("end", [right, y + names / 3], heads, strings::rate(rates.fooled)) }
                    { rect("fooled", [left, y + self.bar - 1], [length, if self.is_wide() { 5 } else { 3 }]) }
                </>
            }
        });
        html! {
            <g key={at}>
                { text("start", position(self.name), names, strings::code(result.code)) }
                { text(class, position(self.verdict), verdicts, strings::verdict_with_symbol(result.outcome)) }
                { self.card(result, y) }
                <path class="track" d={format!("M{left} {}H{right}", y + self.bar)} />
                { fooled.unwrap_or_default() }
            </g>
        }
    }

    /// Renders the message that the receiver accepts, or its request to resend.
    fn card(&self, result: &CodeResult, y: i32) -> Html {
        let [width, height] = self.card_size;
        let (class, verdict) = match result.accepted {
            None => ("asks", strings::ASKS.to_owned()),
            Some(message) if result.outcome.is_silent_corruption() => ("wrong", strings::message(message)),
            Some(message) => ("value", strings::message(message)),
        };
        let size = self.font_sizes[if result.accepted.is_some() { 1 } else { 0 }];
        html! {
            <g {class}>
                { rect("", [self.card - width / 2, y - height / 2], [width, height]) }
                { text("", [self.card, y + size / 3], size, verdict) }
            </g>
        }
    }
}
