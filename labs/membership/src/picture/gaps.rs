//! Draws how long the gaps between a healthy server's heartbeats are: a gap of k intervals needs k − 1 losses in a row.

use faultline_model::units::tick::Tick;
use faultline_platform::format::{compact_percent, milliseconds};
use faultline_viz::shapes::{SMALL, Tone, lines, rounded_rect, stroke, text};
use yew::prelude::*;

use super::monitor::Geometry;

/// The longest gap in the histogram, in heartbeat intervals.
pub const GAP_MAX: u32 = 6;
const COLUMN_WIDTH: i32 = 16;

/// A smaller share is labelled as rare.
const LABELLED_SHARE_MIN: f64 = 0.000_5;

pub fn gaps(geometry: Geometry, interval: Tick, timeout: Tick, loss: f64) -> Html {
    let Geometry { is_narrow, bars: [left, right], .. } = geometry;
    let top = geometry.bottom();
    let about =
        format!("Gaps between a healthy\nserver’s heartbeats, with\n{} lost (not to scale)", compact_percent(loss));
    let warning_class = if is_narrow { "end red" } else { "start red" };
    let warning_at = if is_narrow { [left - 8, top + 70] } else { [right + 8, top + 44] };

    html! {
        <g class="gaps">
            { for (1..=GAP_MAX).map(|k| column(geometry, k, interval, timeout, loss)) }
            { stroke("thin", format!("M{left} {}H{right}", baseline(geometry)), Tone::Plain) }
            { lines("end", [left - 8, top + if is_narrow { 28 } else { 44 }], SMALL, &about) }
            { lines(warning_class, warning_at, SMALL, "Gaps past the timeout\nare false positives.") }
        </g>
    }
}

fn baseline(geometry: Geometry) -> i32 {
    geometry.size[1] - 22
}

/// Draws the share of the gaps that last `k` intervals.
fn column(geometry: Geometry, k: u32, interval: Tick, timeout: Tick, loss: f64) -> Html {
    let gap = Tick(interval.0 * u64::from(k));
    let share = (1.0 - loss) * loss.powi(k as i32 - 1);
    let label = if share >= LABELLED_SHARE_MIN || share == 0.0 { compact_percent(share) } else { "rare".to_owned() };
    let (class, tone) = if gap > timeout && share > 0.0 { ("red", Tone::Red) } else { ("", Tone::Grey) };

    let x = geometry.x(gap);
    let base = baseline(geometry);
    let tallest = f64::from(base - geometry.bottom() - 22);
    // The fifth root keeps rare gaps visible.
    let height = (tallest * share.powf(0.2)) as i32;

    // Only the first length has its unit.
    let length = if k > 1 {
        text("", [x, base + 15], SMALL, (gap.0 / 1_000).to_string())
    } else {
        text("end", [x + 14, base + 15], SMALL, milliseconds(gap))
    };

    html! {
        <g>
            { rounded_rect(tone, [x - COLUMN_WIDTH / 2, base - height], [COLUMN_WIDTH, height], 1) }
            { text(class, [x, base - height - 5], SMALL, label) }
            { length }
        </g>
    }
}
