//! The "This run" tab of a live run: a space-time diagram of the last moments, the guarantees and the log.

use faultline_model::tick::Tick;
use yew::prelude::*;

use crate::lab_kit::live::{Guarantee, LiveStrings, Liveness};
use crate::lab_kit::sim::strings::{LOG, SPACE_TIME};
use crate::ui::term::with_terms;
use crate::ui::viewport::Viewport;
use crate::ui::widgets::{dynamic_text, hint, panel};
use crate::viz::cluster::actions::DescribeChange;
use crate::viz::cluster::layout::ClusterLayout;
use crate::viz::cluster::view_model::{
    ClientResult, ClusterRun, Expression, LiveViewModel, MessageHop, Panel, Participant, ServerView, Speech, TimeSeries,
};
use crate::viz::shapes::{arrowhead, coord};
use crate::viz::strings::format_time_rounded;
use crate::viz::verdicts::guarantee_item;

/// The interval that the diagram shows, for a time scale of 1.
const WINDOW: Tick = Tick::from_millis(45);
/// The number of entries in the log.
const N_ENTRIES: usize = 8;
/// The distance between two lanes, and the width of their names, in SVG units.
const LANE: f64 = 34.0;
const LEFT: f64 = 52.0;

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
    pub liveness: fn(&LiveViewModel, Tick) -> Option<Liveness>,
}

/// Renders the recent messages of each system, with a lane for each client and server.
pub fn timeline(view: &LiveRunView) -> Html {
    let diagrams =
        view.run.model.panels.iter().zip(&view.layouts).map(|(system, layout)| diagram(view, system, layout));
    panel("through-time", SPACE_TIME, diagrams.collect())
}

fn diagram(view: &LiveRunView, system: &Panel, layout: &ClusterLayout) -> Html {
    let mut clients =
        (0..).zip(&layout.clients).filter(|(_, slot)| slot.is_some()).map(|(nth, _)| Participant::Client(nth));
    let servers = (0..layout.servers.len() as u8).map(Participant::Server);
    let lanes: Vec<Participant> = clients.next().into_iter().chain(servers).chain(clients).collect();
    let is_narrow = view.viewport.is_narrow;
    let width = if is_narrow { 340.0 } else { 620.0 };
    let height = LANE * lanes.len() as f64 + 30.0;
    let window = Tick(WINDOW.0 * view.strings.time_scale);
    let from = Tick(view.at.0.saturating_sub(window.0));
    let x = |at: Tick| LEFT + (at.0 - from.0) as f64 / window.0 as f64 * (width - LEFT - 8.0);
    let y = |participant: Participant| Some(LANE * (lanes.iter().position(|lane| *lane == participant)? as f64 + 0.7));
    let lane = |participant: &Participant| {
        let y = y(*participant).unwrap_or_default();
        html! {
            <g>
                <text class="start" y={coord(y + 5.0)} font-size="15">{ layout.name(*participant) }</text>
                <path class="cable" d={format!("M{} {}H{}", coord(LEFT), coord(y), coord(width))} />
            </g>
        }
    };
    let outage = |server: u8, [start, end]: [Tick; 2]| {
        let left = x(start);
        let right = x(end).max(x(start) + 6.0);
        let y = y(Participant::Server(server))?;
        Some(html! {
            <g class="outage">
                <path d={format!("M{} {}H{}v16H{}z", coord(left), coord(y - 8.0), coord(right), coord(left))} />
                <text class="start" x={coord(left + 5.0)} y={coord(y + 4.5)} font-size="13">{ if right - left > 42.0 { "down" } else { "" } }</text>
            </g>
        })
    };
    let outages = (0..).zip(&system.servers).flat_map(|(server, views)| {
        downtimes(views, [from, view.at]).into_iter().filter_map(move |span| outage(server, span))
    });
    let arrow = |(_, hop): (usize, &MessageHop)| {
        let ends = hop.lost.unwrap_or(hop.due).min(view.at);
        let start = y(hop.from)?;
        let progress = ends.0.checked_sub(hop.sent.0)? as f64 / (hop.due.0 - hop.sent.0).max(1) as f64;
        let rise = y(hop.to)? - start;
        // A loss is marked just before its receiver's lane, where it cannot seem to happen at a third participant.
        let risen = if hop.lost == Some(ends) { rise - (LANE / 2.0).copysign(rise) } else { rise * progress.min(1.0) };
        let end_x = coord(x(ends));
        let end_y = coord(start + risen);
        let tip = if hop.lost == Some(ends) {
            "m-5-5l10 10m0-10-10 10".to_owned()
        } else {
            arrowhead(x(hop.due.max(from)) - x(hop.sent), rise)
        };
        let d = format!("M{} {}L{end_x} {end_y}{tip}", coord(x(hop.sent)), coord(start));
        Some(html! { <path class={if hop.is_write { "trail write" } else { "trail" }} {d} /> })
    };
    // The first client's lane is at the top, and the other clients' lanes are at the bottom.
    let remark = |client: u8, at: Tick| {
        let speech = system.speech.get(usize::from(client))?.at(at)?;
        let text = words(speech);
        let is_result = system.requests.latest_of(client, at).is_some_and(|request| !request.is_pending(at));
        let y = y(Participant::Client(client))? + if client == 0 { -7.0 } else { 17.0 };
        let class = classes!((!is_result).then_some("soft"), (speech.expression == Expression::Bad).then_some("wrong"));
        // A phone has room only for the results.
        (is_result || !is_narrow).then(
            || html! { <text {class} x={coord(x(at).min(width - 34.0))} y={coord(y)} font-size="14">{ text }</text> },
        )
    };
    let remarks = (0..)
        .zip(&system.speech)
        .flat_map(|(client, speech)| new_words(speech, [from, view.at]).filter_map(move |at| remark(client, at)));
    html! {
        <figure class="message-diagram">
            <figcaption>{ system.title }</figcaption>
            <svg class="people-picture" role="img" viewBox={format!("0 0 {} {}", coord(width), coord(height))}
                aria-label="The latest messages over time. The log describes their results in words.">
                <g>{ for lanes.iter().map(lane) }</g>
                <g>{ for outages }</g>
                <g>{ for system.hops_near(view.at, window).filter_map(arrow) }</g>
                <g>{ for remarks }</g>
                <text class="start soft" x={coord(LEFT)} y={coord(height - 3.0)} font-size="14">{ format_time_rounded(from) }</text>
                <text class="end soft" x={coord(width)} y={coord(height - 3.0)} font-size="14">{ format_time_rounded(from + window) }</text>
            </svg>
        </figure>
    }
}

fn words(speech: &Speech) -> String {
    let values = speech.cards.iter().flatten().map(|card| format!(" {}", card.value));
    speech.text.to_owned() + &values.collect::<String>()
}

/// Returns the moments between two times at which a client's words change, and not only their look.
fn new_words(speech: &TimeSeries<Speech>, [from, until]: [Tick; 2]) -> impl Iterator<Item = Tick> {
    let before = |at: Tick| speech.at(Tick(at.0.checked_sub(1)?));
    speech.times().filter(move |at| (from..=until).contains(at) && before(*at).map(words) != speech.at(*at).map(words))
}

/// Returns the intervals between two times in which a server is down.
fn downtimes(views: &TimeSeries<ServerView>, [from, until]: [Tick; 2]) -> Vec<[Tick; 2]> {
    let mut spans = Vec::new();
    let mut since = None;
    for at in std::iter::once(from).chain(views.times().filter(|at| from < *at && *at <= until)) {
        if views.at(at).is_some_and(|server| server.is_down) {
            since = since.or(Some(at))
        } else {
            spans.extend(since.take().map(|since| [since, at]))
        }
    }
    spans.extend(since.map(|since| [since, until]));
    spans
}

/// Renders what each row of the history chart has experienced so far, and the latest events.
pub fn guarantees_and_log(view: &LiveRunView) -> Html {
    html! { <div class="panels">{ guarantees(view) }{ log(view) }</div> }
}

fn guarantees(view: &LiveRunView) -> Html {
    let model = &view.run.model;
    let results = &model.results[..model.n_results(view.at)];
    let verdict = |(name, is_violation): &Guarantee, row: Option<u8>| {
        let violates = |result: &ClientResult| row.is_none_or(|row| row == result.row) && is_violation(result, view.at);
        let (class, sign, text) = match results.iter().rposition(violates) {
            Some(latest) => ("broken", "✗", format!("Violated. {}", model.explain_at(latest, view.at))),
            None => ("holds", "✓", "Holds so far.".to_owned()),
        };
        guarantee_item(name, [class, sign], &text)
    };
    let liveness = |Liveness { name, awaited }: Liveness| match awaited {
        Some(awaited) => guarantee_item(name, ["unknown", "…"], &format!("Not met yet. {awaited}")),
        None => guarantee_item(name, ["holds", "✓"], "Holds so far."),
    };
    let list = |row| {
        let items = view
            .strings
            .guarantees
            .iter()
            .map(|it| verdict(it, row))
            .chain((view.liveness)(model, view.at).map(liveness));
        html! { <ul class="verdicts">{ for items }</ul> }
    };
    let column = |&(name, row): &(&'static str, u8)| html! { <div><h3>{ name }</h3>{ list(Some(row)) }</div> };
    let content = match view.rows_of_systems {
        [] => list(None),
        systems => html! { <div class="beside-systems">{ for systems.iter().map(column) }</div> },
    };
    panel("guarantees", "Guarantees", vec![content])
}

fn log(view: &LiveRunView) -> Html {
    let ClusterRun { model, actions, .. } = view.run;
    let n_results = model.n_results(view.at);
    // Systems side by side share one row of writes, so the narration tells of the answer that has no mark.
    let narration = model.panels.first().map(|panel| &panel.narration);
    let narration = narration.filter(|it| !view.rows_of_systems.is_empty() && it.times().next().is_some());
    let entry = |nth: usize, at: Tick| (at, model.explain_at(nth, at));
    let results = (n_results.saturating_sub(N_ENTRIES)..n_results).map(|nth| entry(nth, model.results[nth].returned));
    let mut entries: Vec<(Tick, String)> = results.collect();
    let later_loss = |nth: usize| {
        let result = &model.results[nth];
        result.lost_at.filter(|at| result.returned < *at && *at <= view.at).map(|at| entry(nth, at))
    };
    for loss in (0..n_results).rev().filter_map(later_loss).take(N_ENTRIES) {
        entries.insert(entries.partition_point(|(other, _)| *other < loss.0), loss);
    }
    let is_unmarked = |at: &Tick| model.results.binary_search_by_key(at, |result| result.returned).is_err();
    for at in narration.iter().flat_map(|narration| narration.times()).filter(|at| *at <= view.at && is_unmarked(at)) {
        let sentence = narration.and_then(|narration| narration.at(at)).cloned().unwrap_or_default();
        entries.insert(entries.partition_point(|(other, _)| *other <= at), (at, sentence));
    }
    if let [only] = &model.panels[..] {
        for at in only.leader.times().filter(|at| Tick::ZERO < *at && *at <= view.at) {
            let Some(&leader) = only.leader.at(at) else { continue };
            let sentence = format!("{} became the leader.", view.layouts[0].name(Participant::Server(leader)));
            entries.insert(entries.partition_point(|(other, _)| *other <= at), (at, sentence));
        }
    }
    for action in actions.iter().filter(|action| action.at <= view.at) {
        let sentence = action.describe(model, view.describe_change);
        entries.insert(entries.partition_point(|(at, _)| *at <= action.at), (action.at, sentence));
    }
    let entry = |(at, sentence): &(Tick, String)| {
        html! { <li><span class="time">{ dynamic_text(format_time_rounded(*at)) }</span><span>{ with_terms(sentence) }</span></li> }
    };
    let latest = &entries[entries.len().saturating_sub(N_ENTRIES)..];
    let content = if latest.is_empty() {
        hint("No fault, change or result so far.")
    } else {
        html! { <ol class="live-log">{ for latest.iter().map(entry) }</ol> }
    };
    panel("log-panel", LOG, vec![content])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn downtimes_are_cut_to_the_window() {
        let mut views = TimeSeries::default();
        for (at, is_down) in [(0, false), (10, true), (30, false), (50, true), (90, false)] {
            views.push(Tick(at), ServerView { is_down, ..ServerView::default() });
        }
        assert_eq!(downtimes(&views, [Tick(20), Tick(60)]), [[Tick(20), Tick(30)], [Tick(50), Tick(60)]]);
        assert_eq!(downtimes(&views, [Tick(40), Tick(50)]), [[Tick(50); 2]], "a crash in a paused run");
    }

    #[test]
    fn words_that_are_said_again_get_no_second_label() {
        use crate::viz::cluster::view_model::ValueStyle;
        let mut speech = TimeSeries::default();
        for (at, text, mood) in
            [(0, "Write", Expression::Calm), (10, "Write", Expression::Bad), (12, "Saved", Expression::Good)]
        {
            speech.push(Tick(at), Speech::with_value(text, 7, ValueStyle::Latest, mood));
        }
        assert_eq!(new_words(&speech, [Tick(0), Tick(20)]).collect::<Vec<_>>(), [Tick(0), Tick(12)]);
    }
}
