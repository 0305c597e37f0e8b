//! The simulated year: a timeline of outages, the same as a table, and the sample mean compared with the closed form.

use faultline_model::reliability::outages::{OutageTimeline, Simulation};
use faultline_model::statistics::confidence::Interval;
use faultline_model::statistics::probability::Probability;
use faultline_model::units::tick::Tick;
use faultline_platform::format::{self, fixed, pluralise};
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

const YEAR_HINT: &str = "This is the year under the diagram, with a row for every replica. The times between failures \
    and the repair times are random, with exponential distributions. The same link always gives the same year. \
    Each year starts in the steady state.";

/// Renders the first simulated year, and the statistics of all years next to the closed form.
pub fn simulated_year(context: &EditorContext, run: &AvailabilityRun) -> Html {
    let result = match run.simulated() {
        Ok(simulation) => simulated(run, simulation, year_width(context)),
        Err(error) => error_message(error.to_string()),
    };
    panel("year", strings::YEAR, vec![result, hint(YEAR_HINT)])
}

const YEAR_TABLE: &str = "The first year as a table";

fn simulated(run: &AvailabilityRun, simulation: &Simulation, width: f64) -> Html {
    let agreement = run.exact.as_ref().map_or("", |exact| agreement_label(exact.system, simulation));
    let rows: Vec<&OutageTimeline> = simulation.instances.iter().chain([&simulation.system]).collect();
    let columns = head(&[strings::COMPONENT, strings::OUTAGES, "Total downtime"]);
    let bars =
        rows.iter().map(|bars| row(bars_name(&bars.id), vec![bars.n_outages.to_string(), bars.down_total.to_string()]));
    html! {
        <>
            { outage_chart(simulation, &rows, width) }
            <details>
                <summary>{ YEAR_TABLE }</summary>
                { table(YEAR_TABLE, &columns, bars.collect()) }
            </details>
            { status(format!("{} {agreement}", years_sentence(simulation))) }
            { paragraph(closed_form(run)) }
        </>
    }
}

/// Says whether the closed form lies within the simulated interval.
fn agreement_label(exact: Probability, simulation: &Simulation) -> &'static str {
    match simulation.interval {
        Interval::Student { low, high } if exact.down <= low.down && exact.down >= high.down => {
            "The formula’s result lies within the interval."
        }
        Interval::Student { .. } if simulation.is_rough() => {
            "The formula’s result lies outside the interval. But the interval is rough, with fewer than 30 outages."
        }
        Interval::Student { .. } => {
            "The formula’s result lies outside the interval. That happens with 1 seed in 20. Try another seed."
        }
        Interval::NoOutageSeen { .. } => "Outages are too rare for a simulation. Trust the formula.",
        Interval::OneYearOnly => "",
    }
}

/// Formats a row label of the simulated year.
fn bars_name(name: &str) -> String {
    match name {
        "" => strings::THE_SYSTEM.to_owned(),
        name => strings::shorten(&strings::instance_label(name), 13),
    }
}

/// Summarises all simulated years.
fn years_sentence(simulation: &Simulation) -> String {
    format!("{}: {}.", pluralise(simulation.n_years() as usize, "simulated year"), strings::interval(simulation))
}

/// States the exact result, for comparison with the simulation.
fn closed_form(run: &AvailabilityRun) -> String {
    match &run.exact {
        Ok(exact) => format!("The formula gives {} (rounded).", format::probability(exact.system)),
        Err(error) => error.to_string(),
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
            <text x="0" y={baseline.to_string()}>{ bars_name(&timeline.id) }</text>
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
