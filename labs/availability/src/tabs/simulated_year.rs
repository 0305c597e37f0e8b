//! The simulated year: a timeline of outages, the same as a table, and the sample mean compared with the closed form.

use faultline_model::reliability::outages::{OutageTimeline, Simulation};
use faultline_model::statistics::confidence::Interval;
use faultline_model::statistics::probability::Probability;
use faultline_platform::format::{self, pluralise};
use faultline_ui::table::{head, row, table};
use faultline_ui::widgets::{error_message, hint, panel, paragraph, status};
use yew::prelude::*;

use crate::picture::year_strip::{Lane, instance_lanes, year_chart};
use crate::run::AvailabilityRun;
use crate::strings;
use crate::view::context::EditorContext;

const YEAR_HINT: &str = "This is the year that the diagram plays, with a row for every replica. The times between failures \
    and the repair times are random, with exponential distributions. The same link always gives the same year. \
    Each year starts in the steady state.";

/// Renders the first simulated year, and the statistics of all years next to the closed form.
pub fn simulated_year(context: &EditorContext, run: &AvailabilityRun) -> Html {
    let result = match run.simulated() {
        Ok(simulation) => simulated(run, simulation, if context.is_narrow { 350.0 } else { 520.0 }),
        Err(error) => error_message(error.to_string()),
    };
    panel("year", strings::YEAR, vec![result, hint(YEAR_HINT)])
}

const YEAR_TABLE: &str = "The first year as a table";

fn simulated(run: &AvailabilityRun, simulation: &Simulation, width: f64) -> Html {
    let agreement = run.exact.as_ref().map_or("", |exact| agreement_label(exact.system, simulation));
    let rows: Vec<&OutageTimeline> = simulation.instances.iter().chain([&simulation.system]).collect();
    let mut lanes = instance_lanes(simulation);
    lanes.push(Lane { name: strings::THE_SYSTEM.to_owned(), timelines: vec![&simulation.system] });
    let columns = head(&[strings::COMPONENT, strings::OUTAGES, "Total downtime"]);
    let bars =
        rows.iter().map(|bars| row(bars_name(&bars.id), vec![bars.n_outages.to_string(), bars.down_total.to_string()]));
    html! {
        <>
            { year_chart(simulation, &lanes, width, None) }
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
        name => strings::instance_label(name),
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
