//! Draws how long the gaps between a healthy server's heartbeats are: a gap of k intervals needs k − 1 losses in a row.

use faultline_model::tick::Tick;
use yew::prelude::*;

use super::monitor::Geometry;
use crate::ui::format::{compact_percent, milliseconds};
use crate::viz::shapes::{SMALL, Tone, lines, rounded_rect, stroke, text};

/// The longest gap in the histogram, in heartbeat intervals.
pub const GAP_MAX: u32 = 6;
const COLUMN_WIDTH: i32 = 16;

pub fn gaps(geometry: Geometry, interval: Tick, timeout: Tick, loss: f64) -> Html {
    let Geometry { is_narrow, size: [_, height], bars: [left, right], .. } = geometry;
    let base = height - 22;
    let top = geometry.bottom();
    let tallest = f64::from(base - top - 22);
    let column = |k: u32| {
        let gap = Tick(interval.0 * u64::from(k));
        let share = (1.0 - loss) * loss.powi(k as i32 - 1);
        // The fifth root keeps rare gaps visible.
        let column_height = (tallest * share.powf(0.2)) as i32;
        let x = geometry.x(gap);
        let (class, tone) = if gap > timeout && share > 0.0 { ("red", Tone::Red) } else { ("", Tone::Grey) };
        let label = if share >= 0.000_5 || share == 0.0 { compact_percent(share) } else { "rare".to_owned() };
        let length = if k > 1 { (gap.0 / 1_000).to_string() } else { milliseconds(gap) };
        html! {
            <g>
                { rounded_rect(tone, [x - COLUMN_WIDTH / 2, base - column_height], [COLUMN_WIDTH, column_height], 1) }
                { text(class, [x, base - column_height - 5], SMALL, label) }
                { text(if k > 1 { "" } else { "end" }, [if k > 1 { x } else { x + 14 }, base + 15], SMALL, length) }
            </g>
        }
    };
    let about =
        format!("Gaps between a healthy\nserver’s heartbeats, with\n{} lost (not to scale)", compact_percent(loss));
    let (warning_class, warning_at) =
        if is_narrow { ("end red", [left - 8, top + 70]) } else { ("start red", [right + 8, top + 44]) };
    html! {
        <g class="gaps">
            { for (1..=GAP_MAX).map(column) }
            { stroke("thin", format!("M{left} {base}H{right}"), Tone::Plain) }
            { lines("end", [left - 8, top + if is_narrow { 28 } else { 44 }], SMALL, &about) }
            { lines(warning_class, warning_at, SMALL, "Gaps past the timeout\nare false positives.") }
        </g>
    }
}
