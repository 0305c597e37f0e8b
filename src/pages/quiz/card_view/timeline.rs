//! Draws the history that a question describes, with one bar for each operation.

use yew::prelude::*;

use crate::content::TimedOperation;

/// The plot's left edge and width, and the height of a row, in SVG units.
const LEFT: u32 = 24;
const WIDTH: u32 = 472;
const ROW: u32 = 72;

/// Renders the operations. Their violations are shown only once the card is answered.
pub fn render(operations: &[TimedOperation], is_answered: bool) -> Html {
    let end = operations.iter().map(|operation| operation.to_ms).max().unwrap_or_default().max(1);
    let x = |ms: u32| LEFT + WIDTH * ms / end;
    let axis = ROW * operations.len() as u32 + 12;
    let row = |(row, operation): (u32, &TimedOperation)| {
        let left = x(operation.from_ms);
        let right = x(operation.to_ms);
        let top = ROW * row + 36;
        let violation = if is_answered { operation.violation.as_str() } else { "" };
        let tick =
            |ms: u32| html! { <text class="tick" x={x(ms).to_string()} y={(axis + 22).to_string()}>{ ms }</text> };
        html! {
            <g class={classes!((!violation.is_empty()).then_some("violation"))}>
                <path class="guide" d={format!("M{left} {top}V{axis}M{right} {top}V{axis}")} />
                <path class="bar" d={format!("M{left} {top}H{right}v30H{left}z")} />
                <text x={(left + 4).to_string()} y={(top - 8).to_string()}>{ operation.label.clone() }</text>
                <text class="note" x={(right + 8).to_string()} y={(top + 21).to_string()}>{ violation.to_owned() }</text>
                { tick(operation.from_ms) }{ tick(operation.to_ms) }
            </g>
        }
    };
    let describe = |it: &TimedOperation| format!("{}, from {} to {} ms. ", it.label, it.from_ms, it.to_ms);
    html! {
        <div class="card-scene squared">
            <svg class="card-timeline" role="img" aria-label={operations.iter().map(describe).collect::<String>()}
                viewBox={format!("0 0 {} {}", 2 * LEFT + WIDTH, axis + 50)}>
                { for (0..).zip(operations).map(row) }
                <path class="axis" d={format!("M{LEFT} {axis}h{WIDTH}")} />
                <text class="tick" x={(LEFT + WIDTH / 2).to_string()} y={(axis + 44).to_string()}>{ "Time (ms)" }</text>
            </svg>
        </div>
    }
}
