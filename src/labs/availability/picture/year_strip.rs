//! The history strip under the picture: one simulated year, with a row for each component and one for the system.

use faultline_model::block_diagram::Diagram;
use faultline_model::maths::outages::{OutageTimeline, Simulation};
use faultline_model::tick::Tick;
use yew::prelude::*;

use super::nines_scale::story_scale;
use crate::content::ViewOption;
use crate::lab_kit::controls::lockable::Lockable;
use crate::labs::availability::run::AvailabilityRun;
use crate::labs::availability::strings;
use crate::labs::availability::view::context::EditorContext;
use crate::platform::query_values::parse_seed;
use crate::ui::term::with_terms;
use crate::ui::widgets::hint;
use crate::viz::chart::heatmap::MONTHS;
use crate::viz::shapes::{path, spaced_text};

/// Further components appear only in the "This run" tab.
const ROWS_MAX: usize = 8;
const HEADER: i32 = 20;

/// Renders the strip . While the year is being played, it shows the part up to `playing_at`.
pub fn year_strip(context: &EditorContext, run: &AvailabilityRun, playing_at: Option<Tick>) -> Html {
    let session = &context.session;
    let mode = context.session.mode();
    let hides_outcome = mode.is_asking();
    let chart = match &run.first_year {
        _ if mode.has_view(ViewOption::Nines) => story_scale(run, context.is_narrow),
        Ok(year) => {
            let mut rows = rows(&session.config.diagram, year);
            let name = if mode.has_view(ViewOption::PlayYear) { strings::THE_SHOP } else { strings::THE_SYSTEM };
            rows.push((name.to_owned(), vec![&year.system]));
            let is_known = !hides_outcome && playing_at.is_none();
            let label = if is_known { strings::year_label(year) } else { strings::YEAR.to_owned() };
            let until = if hides_outcome { Some(Tick::ZERO) } else { playing_at };
            chart(&rows, label, until, context.is_narrow)
        }
        Err(error) => hint(strings::refusal(&error.to_string())),
    };
    html! { <div class="year year-chart">{ chart }</div> }
}

/// Renders the button that simulates another year, and this year's outages.
pub fn year_clock(context: &EditorContext, run: &AvailabilityRun) -> Html {
    let session = &context.session;
    let tally = strings::year_tally(run.first_year.as_ref().ok().map(|year| &year.system))
        + &strings::repair_note(&session.config);
    let on_next_year = {
        let session = session.clone();
        // The largest seed is followed by the smallest.
        let next = parse_seed(&(session.config.seed + 1).to_string()).unwrap_or_default();
        Callback::from(move |_| session.change(false, move |config| config.seed = next))
    };
    html! {
        <Lockable setting="seed">
            <div class="year year-clock">
                <button type="button" class="flat" onclick={on_next_year}>{ strings::ANOTHER_YEAR }</button>
                <p class="if-roomy">{ with_terms(&tally) }</p>
            </div>
        </Lockable>
    }
}

/// A row's name, and the outages of each of its lanes.
type Row<'a> = (String, Vec<&'a OutageTimeline>);

/// Returns a row for each instance or, if those are too many, one for all replicas of each component.
fn rows<'a>(diagram: &Diagram, year: &'a Simulation) -> Vec<Row<'a>> {
    if year.instances.len() <= ROWS_MAX {
        return year.instances.iter().map(|instance| (strings::instance_label(&instance.id), vec![instance])).collect();
    }
    let instances = diagram.instances();
    let row = |name| {
        let replicas = instances.iter().zip(&year.instances).filter(|(instance, _)| instance.name == name);
        (strings::component_label(&name), replicas.map(|(_, timeline)| timeline).collect())
    };
    diagram.names().into_iter().take(ROWS_MAX).map(row).collect()
}

/// Draws the rows, of which the last is the system's.
fn chart(rows: &[Row], label: String, playing_at: Option<Tick>, is_narrow: bool) -> Html {
    let (width, left, size) = if is_narrow { (390, 88, 13) } else { (856, 112, 15) };
    let row_height = match (is_narrow, rows.len() > 3) {
        (true, true) => 15,
        (false, false) => 25,
        _ => 19,
    };
    let height = HEADER + row_height * rows.len() as i32;
    let span = width - left - 16;
    let x = |at: Tick| left + 6 + (at.0 / (Tick::YEAR.0 / span as u64)) as i32;
    let until = playing_at.unwrap_or(Tick::YEAR);
    // Grid lines, outages of components, outages of the system, and stretches with more outages than the model stores.
    let mut data = [format!("M{left} 0V{height}"), String::new(), String::new(), String::new()];
    let mut labels = Vec::new();
    for (nth, (name, lanes)) in rows.iter().enumerate() {
        let top = HEADER + row_height * nth as i32;
        let layer = if nth + 1 < rows.len() { 1 } else { 2 };
        data[0] += &format!("M0 {top}H{width}");
        labels.push(spaced_text("", (size - 5, top + (row_height + size - 5) / 2), size, strings::shorten(name, 13)));
        let n_lanes = lanes.len() as i32;
        for (lane, timeline) in (0..).zip(lanes) {
            let y = top + 2 + (row_height - 4) * lane / n_lanes;
            let tall = ((row_height - 4) / n_lanes).max(1);
            let bar = |from: i32, to: i32| format!("M{from} {y}H{}v{tall}H{from}z", to.max(from + 2));
            if timeline.n_not_kept() == 0 {
                let so_far = timeline.down.iter().filter(|(from, _)| *from < until);
                data[layer].extend(so_far.map(|(from, to)| bar(x(*from), x(*to))));
            } else if until > Tick::ZERO {
                // Thousands of short outages would merge into what looks like one long one.
                data[3] += &bar(x(Tick::ZERO), x(until));
            }
        }
        if let ([only], true) = (&lanes[..], until == Tick::YEAR)
            && only.n_not_kept() > 0
        {
            let baseline = top + (row_height + size - 5) / 2;
            labels.push(spaced_text("count", (left + 12, baseline), size, strings::too_many_to_draw(only)));
        }
    }
    for (nth, month) in (0..).zip(MONTHS) {
        let name = if is_narrow { &month[..1] } else { month };
        labels.push(spaced_text("", (left + 6 + span * nth / 12, 15), size, name.to_owned()));
    }
    html! {
        <svg role="img" aria-label={label} viewBox={format!("0 0 {width} {height}")}>
            { for ["grid", "component", "system", "omitted"].into_iter().zip(data).map(|(class, d)| path(class, d)) }
            { path("today", playing_at.map(|at| format!("M{} 0V{height}", x(at))).unwrap_or_default()) }
            <g>{ for labels }</g>
        </svg>
    }
}
