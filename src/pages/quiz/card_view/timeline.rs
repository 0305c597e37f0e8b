//! Draws the history that a question describes, with one bar for each operation.

use faultline_platform::content::TimedOperation;
use yew::prelude::*;

/// The plot's left edge and width, and the height of a row, in SVG units.
const LEFT: u32 = 24;
const WIDTH: u32 = 472;
const ROW: u32 = 72;

/// The top of a bar within its row, which leaves room for its label.
const BAR_TOP: u32 = 36;
const BAR_HEIGHT: u32 = 30;
const LABEL_INDENT: u32 = 4;
/// The space between a bar and its label or note.
const TEXT_GAP: u32 = 8;
/// The baseline of a note, from the top of its bar.
const NOTE_BASELINE: u32 = 21;

const ABOVE_AXIS: u32 = 12;
const BELOW_AXIS: u32 = 50;
/// The height of a line of text under the axis. The times are on the first, and the title is on the second.
const AXIS_LINE: u32 = 22;

/// Renders the operations. Their violations are shown only once the card is answered.
pub fn render(operations: &[TimedOperation], is_answered: bool) -> Html {
    let axis = TimeAxis::new(operations);
    let rows = (0..).zip(operations).map(|(row, operation)| operation_row(&axis, row, operation, is_answered));
    let description: String = operations.iter().map(describe).collect();
    let view_box = format!("0 0 {} {}", 2 * LEFT + WIDTH, axis.y + BELOW_AXIS);

    html! {
        <div class="card-scene squared">
            <svg class="card-timeline" role="img" aria-label={description} viewBox={view_box}>
                { for rows }
                <path class="axis" d={format!("M{LEFT} {}h{WIDTH}", axis.y)} />
                <text class="tick" x={(LEFT + WIDTH / 2).to_string()} y={(axis.y + 2 * AXIS_LINE).to_string()}>
                    { "Time (ms)" }
                </text>
            </svg>
        </div>
    }
}

struct TimeAxis {
    y: u32,
    end_ms: u32,
}

impl TimeAxis {
    fn new(operations: &[TimedOperation]) -> TimeAxis {
        let end_ms = operations.iter().map(|operation| operation.to_ms).max().unwrap_or_default().max(1);
        TimeAxis { y: ROW * operations.len() as u32 + ABOVE_AXIS, end_ms }
    }

    fn x(&self, ms: u32) -> u32 {
        LEFT + WIDTH * ms / self.end_ms
    }

    fn tick(&self, ms: u32) -> Html {
        html! { <text class="tick" x={self.x(ms).to_string()} y={(self.y + AXIS_LINE).to_string()}>{ ms }</text> }
    }
}

fn operation_row(axis: &TimeAxis, row: u32, operation: &TimedOperation, is_answered: bool) -> Html {
    let left = axis.x(operation.from_ms);
    let right = axis.x(operation.to_ms);
    let top = ROW * row + BAR_TOP;
    let violation = if is_answered { operation.violation.as_str() } else { "" };

    html! {
        <g class={classes!((!violation.is_empty()).then_some("violation"))}>
            <path class="guide" d={format!("M{left} {top}V{y}M{right} {top}V{y}", y = axis.y)} />
            <path class="bar" d={format!("M{left} {top}H{right}v{BAR_HEIGHT}H{left}z")} />
            <text x={(left + LABEL_INDENT).to_string()} y={(top - TEXT_GAP).to_string()}>
                { operation.label.clone() }
            </text>
            <text class="note" x={(right + TEXT_GAP).to_string()} y={(top + NOTE_BASELINE).to_string()}>
                { violation.to_owned() }
            </text>
            { axis.tick(operation.from_ms) }
            { axis.tick(operation.to_ms) }
        </g>
    }
}

fn describe(operation: &TimedOperation) -> String {
    format!("{}, from {} to {} ms. ", operation.label, operation.from_ms, operation.to_ms)
}
