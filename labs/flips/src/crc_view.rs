//! SVG of a long message and its CRC-32 as a grid of bits, highlighting an error pattern that the CRC does not detect.

use faultline_lab_kit::layout::Outcomes;
use faultline_model::topics::error_codes::{Code, N_BITS};
use faultline_viz::shapes::text;
use yew::prelude::*;

use super::run::undetected_error;
use super::strings;

/// Geometry of the bit grid, in SVG units. `pitch` is the space per bit.
struct BitGrid {
    size: [i32; 2],
    top: i32,
    left: i32,
    pitch: [i32; 2],
    font_size: i32,
}

/// Bits per row.
const ROW: u32 = N_BITS;

/// Renders a message of `length` bits. Its outcomes are what CRC-32 detects and misses.
pub fn render(length: u32, is_narrow: bool, outcomes: Outcomes) -> Html {
    let n = length + Code::Crc.n_check();
    let n_rows = n.div_ceil(ROW) as i32;
    let grid = if is_narrow {
        BitGrid { size: [390, 300], top: 40, left: 35, pitch: [5, (210 / n_rows).min(6)], font_size: 13 }
    } else {
        BitGrid { size: [900, 560], top: 60, left: 66, pitch: [12, (420 / n_rows).min(12)], font_size: 22 }
    };

    let [heading, detected, missed] = crc_captions(length);
    let [detected, missed] = if outcomes == Outcomes::Hidden { Default::default() } else { [detected, missed] };
    let pattern = if outcomes == Outcomes::Hidden { None } else { undetected_error(length) }.unwrap_or_default();

    let [width, height] = grid.size;
    let line = grid.font_size * 4 / 3;
    let below = grid.top + grid.pitch[1] * n_rows + line * 3 / 2;
    html! {
        <svg class="people-picture flips-picture" role="img" aria-label={format!("{heading}. {detected} {missed}")}
            viewBox={format!("0 0 {width} {height}")}>
            { text("start soft", [grid.left, grid.top - line], grid.font_size, heading) }
            { grid.bits("cells", 0, length) }
            { grid.bits("cells check", length, n) }
            { for pattern.iter().map(|position| grid.mark(n - 1 - position)) }
            { text("start good", [grid.left, below], grid.font_size, detected) }
            { text("start bad", [grid.left, below + line], grid.font_size, missed) }
        </svg>
    }
}

/// Returns the captions of the CRC-32 view: its heading, the errors that are always detected, and the one that is
/// missed.
fn crc_captions(length: u32) -> [String; 3] {
    let detected = |n| format!("CRC-32 detects every error of up to {}.", strings::bits(n));
    let [detected, missed] = match undetected_error(length) {
        Some(positions) => {
            let n = positions.len() as u32;
            [detected(n - 1), format!("But it misses these {n} bit flips.")]
        }
        None => [detected(5), String::new()],
    };
    [format!("A message of {}, and its CRC-32", strings::bits(length)), detected, missed]
}

impl BitGrid {
    /// Renders the bits `from..to` as dashed lines, one per row.
    fn bits(&self, class: &'static str, from: u32, to: u32) -> Html {
        let [width, height] = self.pitch;
        let row = |row: u32| {
            let start = from.max(row * ROW);
            let end = to.min((row + 1) * ROW);
            let x = self.left + width * (start % ROW) as i32;
            format!("M{x} {}h{}", self.y(row), width * (end - start) as i32)
        };
        let d: String = (from / ROW..to.div_ceil(ROW)).map(row).collect();
        let gap = (width / 4).max(1);
        html! {
            <path {class} {d} stroke-width={(height * 3 / 4).max(1).to_string()}
                stroke-dasharray={format!("{} {gap}", width - gap)} />
        }
    }

    fn y(&self, row: u32) -> i32 {
        self.top + self.pitch[1] * row as i32 + self.pitch[1] / 2
    }

    /// Renders the marker of a flipped bit.
    fn mark(&self, bit: u32) -> Html {
        let x = self.left + self.pitch[0] * (bit % ROW) as i32 + self.pitch[0] / 2;
        let [x, y] = [x, self.y(bit / ROW)].map(|n| n.to_string());
        html! { <circle key={bit} class="flipped" cx={x} cy={y} r={(self.font_size / 3).to_string()} /> }
    }
}
