//! A bar chart of the cards due on each of the coming days: reviews filled, new cards outlined. The same data is
//! available as a table.

use faultline_study::scheduler::Day;
use faultline_ui::table::{head, row, table};
use yew::prelude::*;

use crate::pages::course::heatmap::date_name;

const WIDTH: usize = 420;
const LEFT: usize = 30;
const TOP: usize = 10;
const HEIGHT: usize = 90;
const BOTTOM: usize = TOP + HEIGHT;

/// Renders the forecast from `[due, new]` counts that start today, and marks the exam day.
pub fn review_forecast(counts: &[[usize; 2]], today: Day, exam: Option<Day>) -> Html {
    let highest_count = counts.iter().map(|[due, new]| due + new).max().unwrap_or_default().max(1);
    let day_width = (WIDTH - LEFT) / counts.len().max(1);
    let [due_bars, new_bars] = bars(counts, highest_count, day_width);
    // One date a week, but none in the last three days, where it would run off the right edge.
    let dates = (0..counts.len().saturating_sub(3)).step_by(7).map(|at| date_label(at, today, day_width));

    let days_to_exam = exam.map(|exam| exam.since(today) as usize).filter(|days| (1..counts.len()).contains(days));
    let exam_line = days_to_exam.map(|days| exam_mark(LEFT + days * day_width));
    let rows = (0..)
        .zip(counts)
        .map(|(at, counts)| row(date_name(today.plus(at)), counts.iter().map(usize::to_string).collect()));

    html! {
        <div class="calendar">
            <svg viewBox={format!("0 0 {WIDTH} {}", BOTTOM + 20)} role="img"
                aria-label={description(counts, highest_count)}>
                <g aria-hidden="true">
                    <text x="0" y={(TOP + 8).to_string()}>{ highest_count }</text>
                    <text x="0" y={BOTTOM.to_string()}>{ "0" }</text>
                    <path class="level-4" d={due_bars} />
                    <path class="new" d={new_bars} />
                    <path class="base" d={format!("M{LEFT} {BOTTOM}H{WIDTH}")} />
                    <g>{ for dates }</g>
                    { exam_line }
                </g>
            </svg>
            <details>
                <summary>{ "Show as a table" }</summary>
                { table("Cards a day", &head(&["Day", "Due", "New"]), rows.collect()) }
            </details>
        </div>
    }
}

/// Returns the path of the due cards, and that of the new ones on top of them. Days are `step` apart.
fn bars(counts: &[[usize; 2]], most: usize, step: usize) -> [String; 2] {
    let mut paths = [const { String::new() }; 2];
    for (at, counts) in counts.iter().enumerate() {
        let mut foot = BOTTOM;
        for (path, count) in paths.iter_mut().zip(counts).filter(|(_, count)| **count > 0) {
            // Keep a single card visible next to a hundred.
            let height = (count * HEIGHT / most).max(2);
            *path += &format!("M{} {foot}v-{height}h{}v{height}z", LEFT + at * step, step - 3);
            foot -= height;
        }
    }
    paths
}

fn date_label(at: usize, today: Day, step: usize) -> Html {
    let text = if at == 0 { "today".to_owned() } else { date_name(today.plus(at as u32)) };
    html! { <text key={at} x={(LEFT + at * step).to_string()} y={(BOTTOM + 14).to_string()}>{ text }</text> }
}

fn exam_mark(x: usize) -> Html {
    html! {
        <>
            <path class="base" d={format!("M{x} 0V{BOTTOM}")} />
            <text x={(x + 3).to_string()} y="8">{ "exam" }</text>
        </>
    }
}

fn description(counts: &[[usize; 2]], most: usize) -> String {
    let [due, new] = [0, 1].map(|kind| counts.iter().map(|counts| counts[kind]).sum::<usize>());
    let n_days = counts.len();
    let today = counts.first().map_or(0, |[due, _]| *due);
    format!(
        "{due} cards due in the next {n_days} days, {today} of them today, and {new} new ones; at most {most} on a day"
    )
}
