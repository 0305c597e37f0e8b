//! The tab panels: component importance, reliability versus availability, the table of nines, and the settings.

use faultline_lab_kit::controls::fields;
use faultline_lab_kit::controls::lockable::lockable;
use faultline_model::reliability::availability::ComponentResult;
use faultline_model::reliability::mtbf::{reliability, same_availability};
use faultline_model::statistics::probability::Probability;
use faultline_model::units::calendar::Calendar;
use faultline_model::units::tick::{Period, Tick};
use faultline_platform::format::{self, significant};
use faultline_platform::query_values::parse_percent;
use faultline_ui::slider::{Slider, slider};
use faultline_ui::table::{Row, head, row, table, text};
use faultline_ui::widgets::{hint, panel, paragraph, placeholder};
use yew::prelude::*;

use crate::run::AvailabilityRun;
use crate::strings;
use crate::view::context::EditorContext;

/// The last row of the table of nines.
const NINES_MAX: u32 = 6;

/// Stands for the number of nines in a row that is added for this system.
const ADDED_ROW: u32 = 0;

/// Renders the components ranked by potential gain.
pub fn improve(run: &AvailabilityRun, calendar: Calendar) -> Html {
    let Ok(exact) = &run.exact else {
        return placeholder();
    };
    let ranks = 1..=exact.components.len();
    let by_rank = ranks.flat_map(|rank| exact.components.iter().filter(move |component| component.gain_rank == rank));
    let component = |component: &ComponentResult| {
        row(
            strings::component_name(component),
            vec![strings::gain(component, calendar), significant(component.importance)],
        )
    };
    let columns = head(&[strings::COMPONENT, strings::GAIN, strings::IMPORTANCE]);
    panel(
        "improve",
        strings::IMPROVE,
        vec![table(strings::IMPROVE, &columns, by_rank.map(component).collect()), hint(strings::IMPROVE_HINT)],
    )
}

/// Renders the fields for the target and the length of a month.
pub fn target_panel(context: &EditorContext) -> Html {
    panel("replicas", strings::TARGET, vec![fields(&context.session, "inline", &["target", "month"])])
}

/// Renders the repair time and β. Each has the class of the section with which an embed's `hide=` removes it.
pub fn failure_settings(context: &EditorContext, run: &AvailabilityRun) -> Html {
    let n_groups = run.exact.as_ref().map_or(0, |exact| exact.groups.len());
    let beta = html! { <div class="improve">{ beta_field(context, n_groups) }</div> };
    let note = strings::own_repair_times(&context.session.config).map(hint);
    let year = html! { <div class="year">{ fields(&context.session, "inline", &["mttr"]) }{ for note }</div> };
    panel("failures", strings::FAILURES, vec![year, beta])
}

/// Renders the β slider and the number of groups that it applies to.
fn beta_field(context: &EditorContext, n_groups: usize) -> Html {
    if let Some(other) = context.session.config.excludes_beta() {
        return hint(format!("A common cause β cannot be combined with {other}."));
    }
    let beta = context.session.config.beta;
    let on_slide = {
        let context = context.clone();
        Callback::from(move |(percent, is_gesture): (i32, bool)| {
            if let Ok(beta) = parse_percent(&percent.to_string()) {
                context.change(is_gesture, move |config| config.beta = beta);
            }
        })
    };
    let value = beta.to_string();
    let value_text = format!("{beta} %");
    let beta = Slider { id: "beta", label: strings::BETA_LABEL, min: 0, max: 100, value, value_text };
    html! {
        <>
            { lockable("beta", slider(beta, &context.session.drag, on_slide)) }
            { hint(strings::beta_hint(n_groups)) }
        </>
    }
}

/// Renders reliability versus availability: the same downtime as many short outages or a few long ones.
pub fn reliability_panel(run: &AvailabilityRun, calendar: Calendar) -> Html {
    let Ok(exact) = &run.exact else {
        return placeholder();
    };
    let system = exact.system;
    let per_year = |period| Tick::YEAR.0 as f64 / calendar.length(period).0 as f64;
    let rate = |(name, n, period): (&'static str, f64, Period)| match same_availability(system, n * per_year(period)) {
        Some(rates) => {
            let month = reliability(rates.mtbf, calendar.length(Period::Month));
            let times = [rates.mttr, rates.mtbf].map(|tick| tick.to_string());
            row(name, times.into_iter().chain([format::percent(month.up, 2)]).collect())
        }
        None => row(name, vec![strings::NONE.to_owned(); 3]),
    };
    let columns = head(&[strings::OUTAGES, strings::MTTR_EACH, strings::MTBF_BETWEEN, strings::MONTH_WITHOUT]);
    panel(
        "rhythms",
        strings::RELIABILITY,
        vec![
            paragraph(strings::reliability_intro(system, calendar)),
            table(strings::RELIABILITY, &columns, strings::RATES.into_iter().map(rate).collect()),
            hint(strings::RELIABILITY_HINT),
        ],
    )
}

/// Renders the table of nines, with a row for this system. The cell that is often misprinted is marked.
pub fn nines(run: &AvailabilityRun, calendar: Calendar) -> Html {
    let system = run.exact.as_ref().ok().map(|exact| exact.system);
    let with_nines = |n: u32| Probability::from_down(strings::ten_to_the_minus(n));
    let is_system = |availability: Probability| system.is_some_and(|system| system.percent() == availability.percent());

    let mut rows: Vec<Row> =
        (1..=NINES_MAX).map(|n| nines_row(with_nines(n), n, is_system(with_nines(n)), calendar)).collect();
    let is_system_listed = rows.iter().any(|row| row.class == "here");
    if !is_system_listed && let Some(system) = system {
        let n_worse = (1..=NINES_MAX).filter(|n| with_nines(*n).down > system.down).count();
        let is_here = true;
        rows.insert(n_worse, nines_row(system, ADDED_ROW, is_here, calendar));
    }

    let periods = Period::ALL.map(|period| text(strings::per(period)));
    let columns: Vec<Html> = std::iter::once(text(strings::AVAILABILITY)).chain(periods).collect();
    panel(
        "nines",
        strings::NINES,
        vec![
            table(strings::NINES, &columns, rows),
            hint(format!("{} {}", strings::NINES_HINT, strings::year_convention(calendar))),
        ],
    )
}

/// Returns a row of the table of nines. `n_nines` is [`ADDED_ROW`] for a row that is added for this system.
fn nines_row(availability: Probability, n_nines: u32, is_here: bool, calendar: Calendar) -> Row {
    Row {
        class: if is_here { "here" } else { "" },
        name: text(strings::nines_row(availability, is_here)),
        cells: Period::ALL.map(|period| text(strings::nines_cell(n_nines, availability, period, calendar))).to_vec(),
    }
}
