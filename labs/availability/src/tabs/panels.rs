//! The tab panels: component importance, reliability versus availability, the table of nines, and the settings.

use faultline_lab_kit::controls::fields;
use faultline_model::reliability::availability::ComponentResult;
use faultline_model::reliability::block_diagram::Name;
use faultline_model::reliability::mtbf::{reliability, same_availability};
use faultline_model::statistics::probability::Probability;
use faultline_model::units::calendar::Calendar;
use faultline_model::units::tick::{Period, Tick};
use faultline_platform::format::{self, join_words, pluralise, significant};
use faultline_ui::table::{Row, head, row, table, text};
use faultline_ui::widgets::{hint, panel, paragraph, placeholder};
use yew::prelude::*;

use crate::run::AvailabilityRun;
use crate::settings::AvailabilityConfig;
use crate::strings;
use crate::view::context::EditorContext;

/// The last row of the table of nines.
const NINES_MAX: u32 = 6;

/// Stands for the number of nines in a row that is added for this system.
const ADDED_ROW: u32 = 0;

const IMPROVE_HINT: &str = "The importance is the chance that the whole system depends on this component at a given \
    moment (Birnbaum 1969). Multiply it by the component’s unavailability to get the downtime saved.";

/// Renders the components ranked by potential gain.
pub fn improve(run: &AvailabilityRun, calendar: Calendar) -> Html {
    let Ok(exact) = &run.exact else {
        return placeholder();
    };
    let ranks = 1..=exact.components.len();
    let by_rank = ranks.flat_map(|rank| exact.components.iter().filter(move |component| component.gain_rank == rank));
    let component = |component: &ComponentResult| {
        row(component_name(component), vec![gain_text(component, calendar), significant(component.importance)])
    };
    let columns = head(&[strings::COMPONENT, "Downtime saved per year if it never failed", "Birnbaum importance"]);
    panel(
        "improve",
        strings::IMPROVE,
        vec![table(strings::IMPROVE, &columns, by_rank.map(component).collect()), hint(IMPROVE_HINT)],
    )
}

/// Formats a component's name with its number of replicas.
fn component_name(component: &ComponentResult) -> String {
    match component.n_instances {
        1 => strings::component_label(&component.name),
        n => format!("{} × {n}", strings::component_label(&component.name)),
    }
}

/// Formats the yearly downtime saved if the component never failed.
fn gain_text(component: &ComponentResult, calendar: Calendar) -> String {
    if component.gain > 0.0 {
        strings::downtime(Probability::from_down(component.gain), Period::Year, calendar)
    } else {
        "none".to_owned()
    }
}

/// Renders the fields for the target and the length of a month.
pub fn target_panel(context: &EditorContext) -> Html {
    panel("replicas", "Target", vec![fields(&context.session, "inline", &["target", "month"])])
}

/// Renders the repair time and β. Each has the class of the section with which an embed's `hide=` removes it.
pub fn failure_settings(context: &EditorContext, run: &AvailabilityRun) -> Html {
    let n_groups = run.exact.as_ref().map_or(0, |exact| exact.groups.len());
    let beta = html! { <div class="improve">{ beta_field(context, n_groups) }</div> };
    let note = own_repair_times(&context.session.config).map(hint);
    let year = html! { <div class="year">{ fields(&context.session, "inline", &["mttr"]) }{ for note }</div> };
    panel("failures", "Failures and repairs", vec![year, beta])
}

/// Names the components whose own time to repair takes the place of the default one, if there are any.
fn own_repair_times(config: &AvailabilityConfig) -> Option<String> {
    let own_time = |name: &Name| Some(format!("“{}” ({})", strings::component_label(name), config.own_mttr(name)?));
    let own: Vec<String> = config.diagram.names().iter().filter_map(own_time).collect();
    let has = if own.len() == 1 { "has its own MTTR" } else { "have their own MTTRs" };
    let names = join_words(&own, "and");
    (!own.is_empty()).then(|| format!("This does not apply to {names}, which {has}. Press a component to change it."))
}

/// Renders the field for any β, and the number of groups that it applies to.
fn beta_field(context: &EditorContext, n_groups: usize) -> Html {
    if let Some(other) = context.session.config.excludes_beta() {
        return hint(format!("A common cause β cannot be combined with {other}."));
    }
    html! { <>{ fields(&context.session, "inline", &["beta"]) }{ hint(beta_hint(n_groups)) }</> }
}

const BETA_HINT: &str = "Some failures hit all redundant components at once, such as a power cut, a bad release or an \
    expired certificate. β is their share of each component’s unavailability (Fleming 1975, used in IEC 61508-6). \
    For unequal components it uses their geometric mean, which overstates the harm if they differ greatly.";

/// Explains β, and says how many groups it applies to.
fn beta_hint(n_groups: usize) -> String {
    match n_groups {
        0 => format!(
            "β changes nothing here. It links only replicas, and single components in parallel. For two copies of a \
             whole branch, write “1 of 2 (app 99.9% > db 99.5%)”. {BETA_HINT}"
        ),
        n => format!("{BETA_HINT} It applies to {} here.", pluralise(n, "redundant group")),
    }
}

/// Outage frequencies for the reliability table, each with its outages in a period.
const RATES: [(&str, f64, Period); 6] = [
    ("1 in 10 years", 0.1, Period::Year),
    ("1 a year", 1.0, Period::Year),
    ("1 a month", 1.0, Period::Month),
    ("1 a week", 1.0, Period::Week),
    ("1 a day", 1.0, Period::Day),
    ("1 an hour", 24.0, Period::Day),
];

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
        None => row(name, vec!["–".to_owned(); 3]),
    };
    let columns = head(&[
        strings::OUTAGES,
        "Each outage lasts (MTTR)",
        "Time between outages (MTBF)",
        "Chance of a month without failure",
    ]);

    panel(
        "rhythms",
        strings::RELIABILITY,
        vec![
            paragraph(reliability_intro(system, calendar)),
            table(strings::RELIABILITY, &columns, RATES.into_iter().map(rate).collect()),
            hint(
                "All rows have the same availability, A = MTBF / (MTBF + MTTR). But their reliability differs: \
                 R(t) = e^(−t/MTBF) at a constant failure rate.",
            ),
        ],
    )
}

/// Introduces the reliability table.
fn reliability_intro(system: Probability, calendar: Calendar) -> String {
    format!(
        "There are many ways to reach {}. Each row is down for {} a year:",
        format::probability(system),
        strings::downtime(system, Period::Year, calendar)
    )
}

const NINES_HINT: &str =
    "* Some tables say 1 min 5 s a week for four nines. But 604,800 s × 0.0001 is 60.48 s: 1 min 0.5 s.";

/// Renders the table of nines, with a row for this system. The cell that is often misprinted is marked.
pub fn nines(run: &AvailabilityRun, calendar: Calendar) -> Html {
    let system = run.exact.as_ref().ok().map(|exact| exact.system);
    let with_nines = |n: u32| Probability::from_down(strings::ten_to_the_minus(n));
    let is_system = |availability: Probability| {
        system.is_some_and(|system| system.reaches(availability) && availability.reaches(system))
    };

    let mut rows: Vec<Row> =
        (1..=NINES_MAX).map(|n| nines_row(with_nines(n), n, is_system(with_nines(n)), calendar)).collect();
    let is_system_listed = rows.iter().any(|row| row.class == "here");
    if !is_system_listed && let Some(system) = system {
        let n_worse = (1..=NINES_MAX).filter(|n| with_nines(*n).down > system.down).count();
        let is_here = true;
        rows.insert(n_worse, nines_row(system, ADDED_ROW, is_here, calendar));
    }

    let periods = Period::ALL.map(|period| text(strings::per(period)));
    let columns: Vec<Html> = std::iter::once(text("Availability")).chain(periods).collect();
    panel(
        "nines",
        strings::NINES,
        vec![
            table(strings::NINES, &columns, rows),
            hint(format!("{NINES_HINT} {}", strings::year_convention(calendar))),
        ],
    )
}

/// Returns a row of the table of nines. `n_nines` is [`ADDED_ROW`] for a row that is added for this system.
fn nines_row(availability: Probability, n_nines: u32, is_here: bool, calendar: Calendar) -> Row {
    Row {
        class: if is_here { "here" } else { "" },
        name: text(nines_row_heading(availability, is_here)),
        cells: Period::ALL.map(|period| text(nines_cell(n_nines, availability, period, calendar))).to_vec(),
    }
}

/// Formats a row header of the table of nines.
fn nines_row_heading(probability: Probability, is_here: bool) -> String {
    format!("{}{}", format::probability(probability), if is_here { " ← this system" } else { "" })
}

/// Formats a cell of the table of nines, with an asterisk on the one that is often misprinted.
fn nines_cell(n: u32, probability: Probability, period: Period, calendar: Calendar) -> String {
    let mark = if n == 4 && period == Period::Week { "*" } else { "" };
    format!("{}{mark}", strings::downtime(probability, period, calendar))
}
