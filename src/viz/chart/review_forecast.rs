//! A bar chart of the cards due on each of the coming days: reviews filled, new cards outlined. The same data is
//! available as a table.

use yew::prelude::*;

use super::heatmap::date_name;
use crate::study::scheduler::Day;
use crate::ui::table::{head, row, table};

const WIDTH: usize = 420;
const LEFT: usize = 30;
const TOP: usize = 10;
const HEIGHT: usize = 90;

/// Renders the forecast from `[due, new]` counts that start today, and marks the exam day.
pub fn review_forecast(counts: &[[usize; 2]], today: Day, exam: Option<Day>) -> Html {
    let most = counts.iter().map(|[due, new]| due + new).max().unwrap_or_default().max(1);
    let step = (WIDTH - LEFT) / counts.len().max(1);
    let bottom = TOP + HEIGHT;
    let mut paths = [const { String::new() }; 2];
    for (at, counts) in counts.iter().enumerate() {
        let mut foot = bottom;
        for (path, count) in paths.iter_mut().zip(counts).filter(|(_, count)| **count > 0) {
            // Keep a single card visible next to a hundred.
            let height = (count * HEIGHT / most).max(2);
            *path += &format!("M{} {foot}v-{height}h{}v{height}z", LEFT + at * step, step - 3);
            foot -= height;
        }
    }
    let exam = exam.map(|exam| exam.since(today) as usize).filter(|days| (1..counts.len()).contains(days));
    let mark = exam.map(|days| {
        let x = LEFT + days * step;
        html! { <><path class="base" d={format!("M{x} 0V{bottom}")} /><text x={(x + 3).to_string()} y="8">{ "exam" }</text></> }
    });
    let name = |at: usize| {
        let text = if at == 0 { "today".to_owned() } else { date_name(today.plus(at as u32)) };
        html! { <text key={at} x={(LEFT + at * step).to_string()} y={(bottom + 14).to_string()}>{ text }</text> }
    };
    let line = |(at, counts): (usize, &[usize; 2])| {
        row(date_name(today.plus(at as u32)), counts.iter().map(usize::to_string).collect())
    };
    let [due, new] = [0, 1].map(|kind| counts.iter().map(|counts| counts[kind]).sum::<usize>());
    let description = format!(
        "{due} cards due in the next {} days, {} of them today, and {new} new ones; at most {most} on a day",
        counts.len(),
        counts.first().map_or(0, |[due, _]| *due),
    );
    html! {
        <div class="calendar">
            <svg viewBox={format!("0 0 {WIDTH} {}", bottom + 20)} role="img" aria-label={description}>
                <g aria-hidden="true">
                    <text x="0" y={(TOP + 8).to_string()}>{ most }</text>
                    <text x="0" y={bottom.to_string()}>{ "0" }</text>
                    <path class="level-4" d={paths[0].clone()} />
                    <path class="new" d={paths[1].clone()} />
                    <path class="base" d={format!("M{LEFT} {bottom}H{WIDTH}")} />
                    <g>{ for (0..counts.len().saturating_sub(3)).step_by(7).map(name) }</g>
                    { mark }
                </g>
            </svg>
            <details>
                <summary>{ "Show as a table" }</summary>
                { table("Cards a day", &head(&["Day", "Due", "New"]), counts.iter().enumerate().map(line).collect()) }
            </details>
        </div>
    }
}
