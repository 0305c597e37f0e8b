//! The history under the loop: a row for the failed requests, a row for the waits, and a time axis.

use faultline_viz::shapes::{SMALL, Tone, chip, rect, text};
use yew::prelude::*;

use super::{Frame, first_fitting, wording};
use crate::run::history::{Failures, History, Span};

const ROW_HEIGHT: i32 = 15;
const ROW_PITCH: i32 = 18;
/// The shortest time on the axis, in seconds. Beyond it the axis ends at the playhead, so the past fills the strip.
const AXIS_MIN_S: usize = 200;
/// The room that a label on the axis needs.
const TICK_PITCH_MIN: i32 = 70;

/// Maps seconds to positions.
#[derive(Clone, Copy)]
struct Axis {
    sides: [i32; 2],
    length_s: usize,
}

impl Axis {
    fn x(self, second: usize) -> i32 {
        let [left, right] = self.sides;
        left + (right - left) * second as i32 / self.length_s as i32
    }

    /// Renders a span with the longest of its labels that fits.
    fn band<T>(self, span: &Span<T>, top: i32, tone: Tone, labels: Vec<String>) -> Html {
        let left = self.x(span.from);
        let width = (self.x(span.to) - left).max(1);
        let label = first_fitting(labels, SMALL, width - 2);
        chip([left + width / 2, top + ROW_HEIGHT / 2], [width, ROW_HEIGHT], tone, SMALL, &label)
    }

    fn ticks(self, y: i32) -> Html {
        let [left, right] = self.sides;
        let is_roomy = |minutes: &usize| self.x(60 * minutes) - left >= TICK_PITCH_MIN;
        let step = [1, 2, 5, 10].into_iter().find(is_roomy).unwrap_or(15);
        let tick = |minute: usize| {
            let x = self.x(60 * minute);
            text(if x + 20 > right { "end soft" } else { "soft" }, [x, y], SMALL, wording::minutes(minute))
        };
        (step..=self.length_s / 60).step_by(step).map(tick).collect()
    }
}

/// Renders the history before the second `now`.
pub fn render(frame: &Frame, history: &History, now: usize) -> Html {
    let layout = frame.layout;
    let axis = Axis { sides: layout.sides, length_s: now.max(AXIS_MIN_S) };
    let [left, right] = layout.sides;
    let failures_top = layout.history_top;
    let waits_top = failures_top + ROW_PITCH;

    let row_names: &[&'static str] = if layout.is_narrow { &[] } else { &wording::HISTORY_ROWS };
    let names = row_names.iter().zip([failures_top, waits_top]);
    let names = names.map(|(name, top)| text("end soft", [left - 8, top + 12], SMALL, *name));

    let failures = history.failures(now).into_iter().map(|span| {
        let tone = if span.value == Failures::Steady(0) { Tone::Wash } else { Tone::Red };
        axis.band(&span, failures_top, tone, wording::failure_labels(&span))
    });
    let are_whole = history.are_waits_whole(now);
    let waits = history.activities(now).into_iter();
    let waits = waits.map(|span| axis.band(&span, waits_top, Tone::Glow, wording::activity_labels(&span, are_whole)));

    html! {
        <g class="history-strip">
            { rect(Tone::Well, [left, failures_top], [right - left, ROW_HEIGHT]) }
            <g>{ for names }</g>
            <g>{ for failures }</g>
            <g>{ for waits }</g>
            { axis.ticks(waits_top + ROW_PITCH + 11) }
        </g>
    }
}
