//! The simulated year: a timeline of outages, the same as a table, and the sample mean compared with the closed form.

use faultline_model::reliability::outages::{OutageTimeline, Simulation};
use faultline_model::units::tick::Tick;
use faultline_platform::format::fixed;
use faultline_platform::local_date::MONTHS;
use faultline_ui::table::{head, row, table};
use faultline_ui::widgets::{error_message, hint, panel, paragraph, status};
use yew::prelude::*;

use crate::run::AvailabilityRun;
use crate::strings;
use crate::view::context::EditorContext;

const NAME_WIDTH: f64 = 92.0;
const ROW: i32 = 18;
/// Minimum bar width, which keeps an outage of seconds visible.
const BAR_MIN: f64 = 1.5;

/// Returns the width of the timeline. It matches the page's width, so that text is not scaled.
fn year_width(context: &EditorContext) -> f64 {
    match (context.is_narrow, context.is_medium) {
        (true, _) => 240.0,
        (_, true) => 510.0,
        _ => 1_100.0,
    }
}

/// Renders the first simulated year, and the statistics of all years next to the closed form.
pub fn simulated_year(context: &EditorContext, run: &AvailabilityRun) -> Html {
    let result = match run.simulated() {
        Ok(simulation) => simulated(run, simulation, year_width(context)),
        Err(error) => error_message(error.to_string()),
    };
    panel("year", strings::YEAR, vec![result, hint(strings::YEAR_HINT)])
}

fn simulated(run: &AvailabilityRun, simulation: &Simulation, width: f64) -> Html {
    let agreement = run.exact.as_ref().map_or("", |exact| strings::agreement(exact.system, simulation));
    let rows: Vec<&OutageTimeline> = simulation.instances.iter().chain([&simulation.system]).collect();
    let columns = head(&[strings::COMPONENT, strings::OUTAGES, strings::DOWN]);
    let bars = rows
        .iter()
        .map(|bars| row(strings::bars_name(&bars.id), vec![bars.n_outages.to_string(), bars.down_total.to_string()]));
    html! {
        <>
            { outage_chart(simulation, &rows, width) }
            <details>
                <summary>{ strings::YEAR_TABLE }</summary>
                { table(strings::YEAR_TABLE, &columns, bars.collect()) }
            </details>
            { status(format!("{} {agreement}", strings::years_sentence(simulation))) }
            { paragraph(strings::closed_form(run)) }
        </>
    }
}

fn outage_chart(simulation: &Simulation, rows: &[&OutageTimeline], width: f64) -> Html {
    let height = ROW * rows.len() as i32 + 22;
    let view_box = format!("0 0 {} {height}", fixed(NAME_WIDTH + width, 0));
    let rows = rows.iter().enumerate().map(|(nth, timeline)| outage_row(timeline, nth, nth + 1 == rows.len(), width));

    let months_per_label = if width < 500.0 { 3 } else { 1 };
    let months = (0..).zip(MONTHS).step_by(months_per_label).map(|(nth, name): (i32, &'static str)| {
        let x = fixed(NAME_WIDTH + width * f64::from(nth) / 12.0, 1);
        html! { <text key={nth} class="tick" {x} y={(height - 6).to_string()}>{ name }</text> }
    });

    html! {
        <svg class="bars" role="img" aria-label={strings::year_label(simulation)} viewBox={view_box}>
            <g>{ for rows }</g>
            <g>{ for months }</g>
        </svg>
    }
}

fn outage_row(timeline: &OutageTimeline, nth: usize, is_system: bool, width: f64) -> Html {
    let y = ROW * nth as i32;
    let baseline = y + 13;
    let class = if is_system { "row system" } else { "row" };

    html! {
        <g key={nth} {class}>
            <text x="0" y={baseline.to_string()}>{ strings::bars_name(&timeline.id) }</text>
            <rect class="up" x={fixed(NAME_WIDTH, 0)} y={(y + 3).to_string()} width={fixed(width, 0)} height="12" />
            if timeline.n_omitted() == 0 {
                <path class="down" d={bars_path(&timeline.down, y, width)} />
            } else {
                // Only the first outages are stored, and drawing those would suggest that the rest of the year had none.
                <text x={fixed(NAME_WIDTH + 4.0, 0)} y={baseline.to_string()}>
                    { strings::too_many_to_draw(timeline) + ", too many to draw" }
                </text>
            }
        </g>
    }
}

/// Returns all outages of a row as one path.
fn bars_path(down: &[(Tick, Tick)], y: i32, year_width: f64) -> String {
    let x = |at: Tick| NAME_WIDTH + year_width * (at.0 as f64 / Tick::YEAR.0 as f64);
    let bar = |(from, to): &(Tick, Tick)| {
        let start = x(*from).min(NAME_WIDTH + year_width - BAR_MIN);
        let width = fixed((x(*to) - x(*from)).max(BAR_MIN), 1);
        format!("M{} {}h{width}v12h-{width}z", fixed(start, 1), y + 3)
    };
    down.iter().map(bar).collect()
}
