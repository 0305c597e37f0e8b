//! The list of search results.

use faultline_platform::navigation::Link;
use faultline_platform::{browser, query};
use faultline_ui::widgets::dynamic_text;
use yew::prelude::*;

use super::entries::Entry;
use super::index::SearchResults;

/// How many results are listed until the user asks for all. Rendering a thousand takes seconds on a phone.
const FIRST_RESULTS: usize = 100;

/// Renders the first results, and a button for the rest.
#[hook]
pub fn use_result_list(results: &SearchResults<'_>, search_text: &str) -> Html {
    // The search for which the user asked to see everything.
    let expanded_for = use_state(|| None::<String>);
    use_effect_with((*expanded_for).clone(), |expanded_for| {
        if expanded_for.is_some() {
            browser::focus(&format!(".found li:nth-child({}) a", FIRST_RESULTS + 1));
        }
    });

    let n_found = results.entries.len();
    let is_expanded = expanded_for.as_deref() == Some(search_text);
    let n_listed = if is_expanded { n_found } else { FIRST_RESULTS };
    let items = results.entries.iter().take(n_listed).enumerate().map(|(at, entry)| result_item(at, entry));

    let search_text = search_text.to_owned();
    let onclick = Callback::from(move |_| expanded_for.set(Some(search_text.clone())));

    html! {
        <div>
            <ul class="found">{ for items }</ul>
            <p hidden={n_listed >= n_found}>
                <button type="button" {onclick}>{ dynamic_text(format!("Show all {n_found}")) }</button>
            </p>
        </div>
    }
}

fn result_item(at: usize, entry: &Entry) -> Html {
    html! {
        <li key={at}>
            <span class="kind">{ entry.kind.label() }</span>
            <span>
                <Link to={entry.route.clone()} query={entry.query.clone()}>{ &entry.title }</Link>
                <span class="excerpt">{ &entry.text }</span>
            </span>
        </li>
    }
}

/// Reports the number of results and any spelling corrections.
pub fn hits_sentence(results: &SearchResults, query_text: &str) -> String {
    let count = match results.entries.len() {
        0 => return format!("Nothing is called or mentions “{}”. Try a shorter word.", query::truncate(query_text)),
        1 => "1 entry".to_owned(),
        n => format!("{n} entries"),
    };
    let corrections: Vec<String> = results
        .corrections
        .iter()
        .map(|(query_text, corrected)| format!("“{corrected}”, not “{query_text}”"))
        .collect();
    let corrections =
        if corrections.is_empty() { String::new() } else { format!(" for {}", corrections.join(" and ")) };
    let partial_note = if results.matches_all { "" } else { ". None has all of your words. These have the most." };
    format!("{count}{corrections}{partial_note}")
}
