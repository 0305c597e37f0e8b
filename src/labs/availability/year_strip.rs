//! The history strip under the picture: one simulated year, with a row for each stage and one for the system.

use faultline_model::block_diagram::{Block, Diagram};
use faultline_model::maths::outages::{OutageTimeline, Simulation};
use faultline_model::tick::Tick;
use yew::prelude::*;

use super::context::EditorContext;
use super::controls::names_in;
use super::draw::{path, text};
use super::run::AvailabilityRun;
use super::strings;
use crate::lab_kit::controls::session_tools;
use crate::platform::query_values::parse_seed;
use crate::ui::term::with_terms;
use crate::ui::widgets::{button, placeholder};
use crate::viz::chart::heatmap::MONTHS;

/// Further stages appear only in the "This run" tab.
const STAGES_MAX: usize = 6;
const HEADER: i32 = 20;

/// Renders the strip and the buttons below it. The system's row stays empty if `hides_outcome`.
pub fn year_strip(context: &EditorContext, run: &AvailabilityRun, hides_outcome: bool) -> Html {
    let session = &context.session;
    let (chart, tally) = match &run.first_year {
        Ok(year) => (
            chart(&session.config.diagram, year, context.is_narrow, hides_outcome),
            strings::year_tally((!hides_outcome).then_some(&year.system)),
        ),
        Err(error) => (placeholder(), strings::refusal(&error.to_string())),
    };
    let on_next_year = {
        let session = session.clone();
        // The largest seed is followed by the smallest.
        let next = parse_seed(&(session.config.seed + 1).to_string()).unwrap_or_default();
        Callback::from(move |_| session.change(false, move |config| config.seed = next))
    };
    html! {
        <>
            <div class="year strip">{ chart }</div>
            <div class="sheet-foot">
                <div class="year" data-key="seed">{ button(strings::ANOTHER_YEAR, on_next_year) }<p>{ with_terms(&tally) }</p></div>
                <div class="toolbar tools">{ session_tools(session, strings::RESET) }</div>
            </div>
        </>
    }
}

fn chart(diagram: &Diagram, year: &Simulation, is_narrow: bool, hides_outcome: bool) -> Html {
    let stages = match diagram.root() {
        root @ Block::Component(_) => std::slice::from_ref(root),
        root => &root.children()[..root.children().len().min(STAGES_MAX)],
    };
    let (width, left, size) = if is_narrow { (390, 84, 13) } else { (856, 112, 15) };
    let row_height = if is_narrow || stages.len() > 2 { 19 } else { 25 };
    let height = HEADER + row_height * (stages.len() as i32 + 1);
    let span = width - left - 16;
    let x = |at: Tick| left + 6 + (at.0 / (Tick::YEAR.0 / span as u64)) as i32;
    // Grid lines, outages of components, outages of the system, and stretches with more outages than the model stores.
    let mut data = [format!("M{left} 0V{height}"), String::new(), String::new(), String::new()];
    let mut labels = Vec::new();
    let instances = diagram.instances();
    for nth in 0..=stages.len() {
        let top = HEADER + row_height * nth as i32;
        let (name, layer, lanes): (_, _, Vec<&OutageTimeline>) = match stages.get(nth).map(names_in) {
            Some(names) => {
                let members =
                    instances.iter().zip(&year.instances).filter(|(instance, _)| names.contains(&instance.name));
                (strings::component_label(&names[0]), 1, members.map(|(_, timeline)| timeline).collect())
            }
            None => (strings::THE_SYSTEM.to_owned(), 2, if hides_outcome { Vec::new() } else { vec![&year.system] }),
        };
        data[0] += &format!("M0 {top}H{width}");
        labels.push(text("", (size - 3, top + row_height / 2 + 5), size, strings::shorten(&name, 12)));
        let n_lanes = lanes.len() as i32;
        for (lane, timeline) in (0..).zip(lanes) {
            let (y, tall) = (top + 2 + (row_height - 4) * lane / n_lanes, ((row_height - 4) / n_lanes).max(1));
            let bar = |from: i32, to: i32| format!("M{from} {y}H{}v{tall}H{from}z", to.max(from + 2));
            data[layer].extend(timeline.down.iter().map(|(from, to)| bar(x(*from), x(*to))));
            if let Some((_, last)) = timeline.down.last().filter(|_| timeline.n_not_kept() > 0) {
                data[3] += &bar(x(*last), x(Tick::YEAR));
            }
        }
    }
    for (nth, month) in (0..).zip(MONTHS) {
        let name = if is_narrow { &month[..1] } else { month };
        labels.push(text("", (left + 6 + span * nth / 12, 15), 13, name.to_owned()));
    }
    let label = if hides_outcome { strings::YEAR.to_owned() } else { strings::year_label(year) };
    html! {
        <svg role="img" aria-label={label} viewBox={format!("0 0 {width} {height}")}>
            { for ["grid", "component", "system", "omitted"].into_iter().zip(data).map(|(class, d)| path(class, d)) }
            <g>{ for labels }</g>
        </svg>
    }
}
