//! The "This run" tab of a live run: a space-time diagram of the last moments, the guarantees and the log.

use faultline_model::units::tick::Tick;
use faultline_ui::term::with_terms;
use faultline_ui::viewport::Viewport;
use faultline_ui::widgets::{dynamic_text, hint, panel};
use faultline_viz::cluster::actions::DescribeChange;
use faultline_viz::cluster::layout::ClusterLayout;
use faultline_viz::cluster::view_model::{ClientResult, ClusterRun, Participant, RunViewModel};
use faultline_viz::space_time::{SpaceTime, Window, diagram_width};
use faultline_viz::strings::format_time_rounded;
use faultline_viz::verdicts::guarantee_item;
use yew::prelude::*;

use super::strings::{LOG, SPACE_TIME};
use crate::cluster::{Guarantee, LiveStrings, Liveness};

/// The interval that the diagram shows, for a time scale of 1.
const WINDOW: Tick = Tick::from_millis(45);
/// The number of entries in the log.
const N_ENTRIES: usize = 8;

/// A live run up to the playhead.
pub struct LiveRunView<'a> {
    pub run: &'a ClusterRun,
    /// The layout of each system, which says who takes part.
    pub layouts: Vec<ClusterLayout>,
    pub at: Tick,
    pub viewport: Viewport,
    pub strings: &'static LiveStrings,
    /// Each system's name with its row of results, if several are side by side.
    pub rows_of_systems: &'static [(&'static str, u8)],
    pub describe_change: DescribeChange,
    pub liveness: fn(&RunViewModel, Tick) -> Option<Liveness>,
}

/// Renders the recent messages of each system, with a lane for each client and server.
pub fn timeline(view: &LiveRunView) -> Html {
    let diagrams = view.run.model.panels.iter().zip(&view.layouts).map(|(system, layout)| {
        let diagram = SpaceTime {
            panel: system,
            actions: &view.run.actions,
            n_servers: layout.servers.len() as u8,
            n_clients: layout.clients.len() as u8,
            window: Window::before(view.at, Tick(WINDOW.0 * view.strings.time_scale)),
            until: view.at,
            width: diagram_width(view.viewport.is_narrow),
        };
        html! { <figure class="message-diagram"><figcaption>{ system.title }</figcaption>{ diagram.view() }</figure> }
    });
    panel("through-time", SPACE_TIME, diagrams.collect())
}

/// Renders what each row of the history chart has experienced so far, and the latest events.
pub fn guarantees_and_log(view: &LiveRunView) -> Html {
    html! { <div class="panels">{ guarantees(view) }{ log(view) }</div> }
}

fn guarantees(view: &LiveRunView) -> Html {
    let content = if view.rows_of_systems.is_empty() {
        verdict_list(view, None)
    } else {
        let columns = view.rows_of_systems.iter().map(|&(name, row)| {
            html! { <div><h3>{ name }</h3>{ verdict_list(view, Some(row)) }</div> }
        });
        html! { <div class="beside-systems">{ for columns }</div> }
    };
    panel("guarantees", "Guarantees", vec![content])
}

/// Renders the verdicts on the results in one row of the history chart, or in all rows.
fn verdict_list(view: &LiveRunView, row: Option<u8>) -> Html {
    let safety = view.strings.guarantees.iter().map(|guarantee| safety_verdict(view, guarantee, row));
    let liveness = (view.liveness)(&view.run.model, view.at).map(liveness_verdict);
    html! { <ul class="verdicts">{ for safety.chain(liveness) }</ul> }
}

fn safety_verdict(view: &LiveRunView, (name, is_violation): &Guarantee, row: Option<u8>) -> Html {
    let model = &view.run.model;
    let results = &model.results[..model.n_results(view.at)];
    let violates = |result: &ClientResult| row.is_none_or(|row| row == result.row) && is_violation(result, view.at);

    let Some(latest) = results.iter().rposition(violates) else { return holds_so_far(name) };
    guarantee_item(name, ["broken", "✗"], &format!("Violated. {}", model.explain_at(latest, view.at)))
}

fn liveness_verdict(Liveness { name, awaited }: Liveness) -> Html {
    match awaited {
        Some(awaited) => guarantee_item(name, ["unknown", "…"], &format!("Not met yet. {awaited}")),
        None => holds_so_far(name),
    }
}

fn holds_so_far(name: &str) -> Html {
    guarantee_item(name, ["holds", "✓"], "Holds so far.")
}

/// A sentence of the log, with its time.
type LogEntry = (Tick, String);

fn log(view: &LiveRunView) -> Html {
    let mut entries = latest_results(view);
    add_later_losses(&mut entries, view);
    add_narration(&mut entries, view);
    add_new_leaders(&mut entries, view);
    for action in view.run.actions.iter().filter(|action| action.at <= view.at) {
        insert_entry(&mut entries, action.at, action.describe(&view.run.model, view.describe_change));
    }

    let latest = &entries[entries.len().saturating_sub(N_ENTRIES)..];
    let content = if latest.is_empty() {
        hint("No fault, change or result so far.")
    } else {
        html! { <ol class="live-log">{ for latest.iter().map(log_item) }</ol> }
    };
    panel("log-panel", LOG, vec![content])
}

fn latest_results(view: &LiveRunView) -> Vec<LogEntry> {
    let model = &view.run.model;
    let n_results = model.n_results(view.at);
    let entries = (n_results.saturating_sub(N_ENTRIES)..n_results).map(|nth| {
        let returned = model.results[nth].returned;
        (returned, model.explain_at(nth, returned))
    });
    entries.collect()
}

/// Adds the latest writes that were lost after their response. A loss precedes other entries with the same time.
fn add_later_losses(entries: &mut Vec<LogEntry>, view: &LiveRunView) {
    let model = &view.run.model;
    let losses = (0..model.n_results(view.at)).rev().filter_map(|nth| {
        let result = &model.results[nth];
        let at = result.lost_at.filter(|at| result.returned < *at && *at <= view.at)?;
        Some((at, model.explain_at(nth, at)))
    });

    for (at, sentence) in losses.take(N_ENTRIES) {
        entries.insert(entries.partition_point(|(other, _)| *other < at), (at, sentence));
    }
}

/// Systems side by side share one row of writes, so the narration tells of the answer that has no mark.
fn add_narration(entries: &mut Vec<LogEntry>, view: &LiveRunView) {
    let model = &view.run.model;
    let Some(first) = model.panels.first() else { return };
    if view.rows_of_systems.is_empty() {
        return;
    }

    let is_unmarked = |at: &Tick| model.results.binary_search_by_key(at, |result| result.returned).is_err();
    for at in first.narration.times().filter(|at| *at <= view.at && is_unmarked(at)) {
        insert_entry(entries, at, first.narration.at(at).cloned().unwrap_or_default());
    }
}

fn add_new_leaders(entries: &mut Vec<LogEntry>, view: &LiveRunView) {
    let [only] = &view.run.model.panels[..] else { return };
    for at in only.leader.times().filter(|at| Tick::ZERO < *at && *at <= view.at) {
        let Some(&leader) = only.leader.at(at) else { continue };
        let name = view.layouts[0].name(Participant::Server(leader));
        insert_entry(entries, at, format!("{name} became the leader."));
    }
}

/// Inserts an entry in time order, after any others with the same time.
fn insert_entry(entries: &mut Vec<LogEntry>, at: Tick, sentence: String) {
    entries.insert(entries.partition_point(|(other, _)| *other <= at), (at, sentence));
}

fn log_item((at, sentence): &LogEntry) -> Html {
    html! {
        <li>
            <span class="time">{ dynamic_text(format_time_rounded(*at)) }</span>
            <span>{ with_terms(sentence) }</span>
        </li>
    }
}
