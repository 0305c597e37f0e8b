//! The tab panels: component importance, replicas needed, reliability versus availability, and the table of nines.

use faultline_model::block_diagram::Name;
use faultline_model::maths::availability::{ComponentResult, Evaluation, replicas_for_target};
use faultline_model::maths::mtbf::{reliability, same_availability};
use faultline_model::maths::probability::Chance;
use faultline_model::tick::{Period, Tick};
use yew::prelude::*;

use super::context::Bench;
use super::run::{AvailabilityRun, common_cause};
use super::strings;
use crate::lab_kit::controls::field;
use crate::platform::query_values::parse_percent;
use crate::ui::format::significant;
use crate::ui::slider::{Slider, slider};
use crate::ui::table::{Row, head, row, table, text};
use crate::ui::widgets::{hint, nothing, panel, paragraph, select, status};

/// Renders the components ranked by potential gain, and the common-cause slider.
pub fn improve(bench: &Bench, run: &AvailabilityRun) -> Html {
    let Ok(exact) = &run.exact else { return nothing() };
    let ranks = 1..=exact.components.len();
    let by_rank = ranks.flat_map(|rank| exact.components.iter().filter(move |component| component.gain_rank == rank));
    let component = |component: &ComponentResult| {
        row(strings::component_name(component), vec![strings::gain(component), significant(component.importance)])
    };
    let columns = head(&[strings::COMPONENT, strings::GAIN, strings::IMPORTANCE]);
    panel(
        "improve",
        strings::IMPROVE,
        vec![
            table(strings::IMPROVE, &columns, by_rank.map(component).collect()),
            hint(strings::IMPROVE_HINT),
            beta_field(bench, exact),
        ],
    )
}

/// Renders the β slider and the number of groups that it applies to.
fn beta_field(bench: &Bench, exact: &Evaluation) -> Html {
    let beta = bench.session.config.beta;
    let on_slide = {
        let bench = bench.clone();
        Callback::from(move |(percent, is_gesture): (i32, bool)| {
            if let Ok(beta) = parse_percent(&percent.to_string()) {
                bench.change(is_gesture, move |config| config.beta = beta);
            }
        })
    };
    let (value, shown) = (beta.to_string(), format!("{beta} %"));
    let beta = Slider { id: "beta", label: strings::BETA_LABEL, min: 0, max: 100, value, shown };
    html! {
        <>
            { slider(beta, &bench.session.drag, on_slide) }
            { hint(strings::beta_hint(exact.groups.len())) }
        </>
    }
}

/// Renders how many replicas of a component reach the target, or why no number does.
pub fn replicas(bench: &Bench) -> Html {
    let config = &bench.session.config;
    let names = config.diagram.names();
    let Some(name) = config.chosen_part().or_else(|| names.first().cloned()) else { return nothing() };
    let own = config.diagram.spec(&name).map_or(Chance::UP, Chance::of);
    let target = strings::target(config);
    let answer = replicas_for_target(own, config.needed, common_cause(config), target);
    let count = |(n, chance): &(u8, Chance)| {
        let reached = if chance.down <= target.down { strings::REACHED } else { "" };
        row(strings::k_of_n(config.needed, *n), vec![strings::percent(*chance), reached.to_owned()])
    };
    let columns = head(&[strings::N_REPLICAS, super::LAB.title, strings::TARGET]);
    panel(
        "replicas",
        strings::REPLICAS,
        vec![
            replicas_fields(bench, &name, names),
            status(strings::replicas_needed(answer.needed, &name, config.needed, config)),
            table(strings::REPLICAS, &columns, answer.table.iter().map(count).collect()),
            hint(strings::replicas_hint(config)),
        ],
    )
}

fn replicas_fields(bench: &Bench, name: &Name, names: Vec<Name>) -> Html {
    let parts = names.iter().map(|name| (name.to_string(), name.to_string())).collect();
    let on_part = {
        let bench = bench.clone();
        Callback::from(move |value: String| {
            let part = names.iter().find(|name| name.as_str() == value).cloned();
            bench.change(false, move |config| config.part = part);
        })
    };
    html! {
        <div class="fields inline">
            { select(strings::COMPONENT, parts, name.as_str(), on_part) }
            { field(&bench.session, "need") }
            { field(&bench.session, "target") }
        </div>
    }
}

/// Renders reliability versus availability: the same downtime as many short outages or a few long ones.
pub fn rhythms(run: &AvailabilityRun) -> Html {
    let Ok(exact) = &run.exact else { return nothing() };
    let system = exact.system;
    let rate = |(name, per_year): (&'static str, f64)| match same_availability(system, per_year) {
        Some(rhythm) => {
            let month = reliability(rhythm.mtbf, Tick::MONTH);
            let times = [rhythm.mttr, rhythm.mtbf].map(|tick| tick.to_string());
            row(name, times.into_iter().chain([strings::percent_rounded(month)]).collect())
        }
        None => row(name, vec![strings::NONE.to_owned(); 3]),
    };
    let columns = head(&[strings::OUTAGES, strings::MTTR_EACH, strings::MTBF_BETWEEN, strings::MONTH_WITHOUT]);
    panel(
        "rhythms",
        strings::RHYTHM,
        vec![
            paragraph(strings::rhythm_sentence(system)),
            table(strings::RHYTHM, &columns, strings::RATES.into_iter().map(rate).collect()),
            hint(strings::RHYTHM_HINT),
        ],
    )
}

/// Renders the table of nines, marking this system's row and the cell that is often misprinted.
pub fn nines(run: &AvailabilityRun) -> Html {
    let system = run.exact.as_ref().ok().map(|exact| exact.system);
    let nines = |n: u32| {
        let chance = Chance::from_down(strings::tenth_to_the(n));
        let is_here = system.is_some_and(|system| strings::whole_nines(system) == Some(n));
        Row {
            class: if is_here { "here" } else { "" },
            name: text(strings::nines_row(chance, is_here)),
            cells: Period::ALL.map(|period| text(strings::nines_cell(n, chance, period))).to_vec(),
        }
    };
    let periods = Period::ALL.map(|period| text(strings::per(period)));
    let columns: Vec<Html> = std::iter::once(text(super::LAB.title)).chain(periods).collect();
    panel(
        "nines",
        strings::NINES,
        vec![
            table(strings::NINES, &columns, (1..=6).map(nines).collect()),
            hint(format!("{} {}", strings::NINES_HINT, strings::YEAR_CONVENTION)),
        ],
    )
}
