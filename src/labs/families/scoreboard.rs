//! The table that compares the three designs in a live run. It takes the place of the history chart.

use faultline_model::tick::Tick;
use yew::prelude::*;

use super::live::design_and_client;
use super::run::FAMILIES;
use super::strings;
use crate::lab_kit::live::{ClientResult, OpStatus};
use crate::ui::memo::memo;
use crate::ui::widgets::dynamic_text;
use crate::viz::cluster::view_model::ClusterRun;

const COLUMNS: [&str; 4] = ["Write latency", "Who can write", "Stale reads", "Lost writes"];
/// The CSS classes of a cell that shows harm done, and a cost.
const HARM: &str = "harm";
const COST: &str = "cost";

/// A cell's text and its CSS class. The text is empty until the outcome is known.
type Cell = (String, &'static str);

/// Renders what has happened under each design since the user's last action.
pub fn scoreboard(run: &ClusterRun, at: Tick) -> Html {
    let since = run.actions.iter().rev().find(|action| action.at <= at).map_or(Tick::ZERO, |action| action.at);
    let results = &run.model.results[run.model.n_results(since)..run.model.n_results(at)];
    let rows = [0, 1, 2].map(|design| {
        let of_design =
            results.iter().filter(|result| design_and_client(result).0 == design && result.invoked >= since);
        cells(&of_design.collect::<Vec<_>>(), at)
    });
    memo(rows, |rows| {
        let row = |(family, cells): (_, &[Cell; 4])| {
            let cell = |(text, class): &Cell| html! { <td class={*class}>{ dynamic_text(text.clone()) }</td> };
            html! { <tr><th scope="row">{ strings::family(family) }</th>{ for cells.iter().map(cell) }</tr> }
        };
        html! {
            <table class="scoreboard" aria-label="The three designs since the last change">
                <thead><tr><th scope="col">{ "Design" }</th>{ for COLUMNS.map(|name| html! { <th scope="col">{ name }</th> }) }</tr></thead>
                <tbody>{ for FAMILIES.into_iter().zip(rows).map(row) }</tbody>
            </table>
        }
    })
}

/// Summarises one design's results.
fn cells(results: &[&ClientResult], at: Tick) -> [Cell; 4] {
    let last_write =
        |client| results.iter().rev().find(|result| !result.is_read && design_and_client(result).1 == client);
    let writes = [("Ana", last_write(0)), ("Ben", last_write(1))];
    let latency = |(name, write): &(&str, Option<&&ClientResult>)| {
        let write = write.filter(|write| write.status == OpStatus::Ok)?;
        Some(format!("{name}\u{a0}{}\u{a0}ms", (write.returned - write.invoked).0 / 1_000))
    };
    let writers = match writes.map(|(_, write)| write.map(|write| write.status == OpStatus::Ok)) {
        [None, None] => ("", ""),
        [Some(true), Some(true)] => ("Both", ""),
        [Some(true), None] => ("Ana", ""),
        [None, Some(true)] => ("Ben", ""),
        [Some(true), Some(false)] => ("Only Ana", COST),
        [Some(false), Some(true)] => ("Only Ben", COST),
        [Some(false), None] => ("Not Ana", COST),
        [None, Some(false)] => ("Not Ben", COST),
        [Some(false), Some(false)] => ("Nobody", HARM),
    };
    let count = |is_known: bool, n: usize| match n {
        0 => (if is_known { "None" } else { "" }.to_owned(), ""),
        n => (format!("✗ {n}"), HARM),
    };
    let n_stale = results.iter().filter(|result| result.status == OpStatus::Anomaly).count();
    let n_lost = results.iter().filter(|result| result.lost_at.is_some_and(|lost_at| lost_at <= at)).count();
    [
        (writes.iter().filter_map(latency).collect::<Vec<_>>().join(", "), ""),
        (writers.0.to_owned(), writers.1),
        count(results.iter().any(|result| result.is_read), n_stale),
        count(!writers.0.is_empty(), n_lost),
    ]
}
