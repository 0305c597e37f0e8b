//! Panels that compare systems side by side: client results, conflicting writes and verdicts.

use faultline_model::sim::history::Operation;
use faultline_ui::table::{Row, table, text};
use faultline_ui::widgets::{hint, panel};
use faultline_viz::playback::Playhead;
use faultline_viz::verdicts::verdicts_with;
use yew::prelude::*;

use super::client_stats::ClientStats;
use super::counterexample::SearchButton;
use super::panels::{sorted_verdicts, verdict_lines};
use super::strings;

/// A system's name and statistics.
pub type NamedStats<'a> = (&'static str, &'a ClientStats);

/// Renders a table of client results with a row per request and a column per system.
pub fn results_table(systems: &[NamedStats], playhead: &Playhead) -> Html {
    let Some((_, first)) = systems.first() else { return Html::default() };
    let row = |operation: &Operation| {
        let cells = systems.iter().map(|(_, stats)| result_cell(stats, operation, first)).collect();
        Row { class: "", name: request_button(operation, playhead), cells }
    };
    let names = systems.iter().map(|(name, _)| text(*name));
    let columns: Vec<Html> = std::iter::once(text(strings::REQUEST)).chain(names).collect();
    let rows = first.operations().iter().map(row).collect();
    panel("seen", strings::RESULTS, vec![table(strings::RESULTS, &columns, rows), hint(strings::RESULTS_HINT)])
}

/// Renders a request as a button that moves the playhead to it.
fn request_button(operation: &Operation, playhead: &Playhead) -> Html {
    let playhead = playhead.clone();
    let at = operation.invoked;
    let onclick = Callback::from(move |_| playhead.seek(at));
    html! { <button type="button" {onclick}>{ strings::request(operation) }</button> }
}

fn result_cell(stats: &ClientStats, operation: &Operation, first: &ClientStats) -> Html {
    let Some(counterpart) = stats.counterpart(operation, first.operations()) else { return Html::default() };
    let (class, text) = strings::client_result(stats, counterpart);
    html! { <span {class}>{ text }</span> }
}

/// Renders each system's conflicting writes and how they were resolved.
pub fn conflicts_panel(systems: &[NamedStats]) -> Html {
    let render_system = |(name, stats): &NamedStats| {
        let sentence = |conflict| strings::conflict_with(conflict, stats.operations(), strings::named_request) + ".";
        let mut sentences: Vec<String> = stats.conflicts.iter().map(sentence).collect();
        if sentences.is_empty() {
            sentences.push(strings::NO_CONFLICT.to_owned());
        }
        html! {
            <li key={*name}>
                <strong>{ *name }</strong>
                { for sentences.into_iter().enumerate().map(|(at, sentence)| html! { <p key={at}>{ sentence }</p> }) }
            </li>
        }
    };
    let list = html! { <ul class="conflicts">{ for systems.iter().map(render_system) }</ul> };
    panel("healing", strings::CONFLICTS, vec![list, hint(strings::CONFLICTS_HINT)])
}

/// Renders each system's verdicts.
pub fn verdict_table(systems: &[NamedStats], playhead: &Playhead) -> Html {
    verdict_table_with(systems, playhead, &|_, _| Html::default())
}

/// Like [`verdict_table`], and appends the output of `more` to each verdict.
pub fn verdict_table_with(systems: &[NamedStats], playhead: &Playhead, more: &SearchButton) -> Html {
    let render_system = |(at, (name, stats)): (usize, &NamedStats)| {
        let ranked = sorted_verdicts(&stats.experiment);
        let more = |line: usize| more(at, ranked[line].property);
        let verdicts = verdicts_with(&verdict_lines(&stats.experiment), playhead, &more);
        html! { <div key={*name}><h3>{ *name }</h3>{ verdicts }</div> }
    };
    let systems = html! { <div class="beside-systems">{ for systems.iter().enumerate().map(render_system) }</div> };
    panel("promises", strings::VERDICTS, vec![systems])
}
