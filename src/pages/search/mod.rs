//! The search page: lists all content and filters it as the user types.
//!
//! The prerendered page lists only topics, labs and pages. Terms and cards would make up most of its size, and are already
//! prerendered in the glossary and the topic pages. They are fetched after the page has rendered.

mod entries;
pub mod glossary;
mod index;
mod stemming;

use web_sys::HtmlInputElement;
use yew::prelude::*;

use self::index::{Index, SearchResults};
use crate::content::TextBundle;
use crate::platform::browser;
use crate::platform::loader::use_text_bundles;
use crate::platform::navigation::{Link, use_site};
use crate::platform::query::{self, QueryParams};
use crate::ui::widgets::{dynamic_text, placeholder};

/// How many results are listed until the user asks for all. Rendering a thousand takes seconds on a phone.
const FIRST_RESULTS: usize = 100;

#[component]
pub fn Search() -> Html {
    let site = use_site();
    let bundles = vec![TextBundle::Glossary, TextBundle::Lists];
    let is_loaded = bundles.iter().all(|bundle| bundle.texts().is_some());
    let loading = use_text_bundles(bundles);
    let index = use_memo(is_loaded, |_| Index::new());
    let search_text = QueryParams::parse(&site.location.query).take_text("q").unwrap_or_default();
    let oninput = {
        let site = site.clone();
        Callback::from(move |event: InputEvent| {
            let field: HtmlInputElement = event.target_unchecked_into();
            let query = if field.value().is_empty() { String::new() } else { query::write(&[("q", field.value())]) };
            site.replace_query.emit(query);
        })
    };
    let results = index.find(&search_text);
    // The search for which the user asked to see everything.
    let expanded_for = use_state(|| None::<String>);
    let is_expanded = expanded_for.as_ref() == Some(&search_text);
    use_effect_with((*expanded_for).clone(), |expanded_for| {
        if expanded_for.is_some() {
            browser::focus(&format!(".found li:nth-child({}) a", FIRST_RESULTS + 1));
        }
    });
    let listed = if is_expanded { results.entries.len() } else { FIRST_RESULTS };
    // Always rendered: a change in the number of children would make Yew rebuild the field that is being typed in.
    let show_all = {
        let search_text = search_text.clone();
        let onclick = Callback::from(move |_| expanded_for.set(Some(search_text.clone())));
        let n = results.entries.len();
        html! { <p hidden={listed >= n}><button type="button" {onclick}>{ dynamic_text(format!("Show all {n}")) }</button></p> }
    };
    let summary =
        if results.entries.is_empty() && !is_loaded { String::new() } else { hits_sentence(&results, &search_text) };
    html! {
        <div class="page search">
            <h1 tabindex="-1">{ "Search" }</h1>
            <p>
                <label class="field">
                    <span>{ "Labs, lessons, terms, cards and pages that mention" }</span>
                    <input type="search" value={search_text.clone()} {oninput} maxlength="100" />
                </label>
            </p>
            <p role="status" class="meta">{ summary }</p>
            { if is_loaded { placeholder() } else { loading.view() } }
            <ul class="found">{ for results.entries.iter().take(listed).enumerate().map(|(at, entry)| html! {
                <li key={at}>
                    <span class="kind">{ entry.kind }</span>
                    <span>
                        <Link to={entry.route.clone()} query={entry.query.clone()}>{ &entry.title }</Link>
                        <span class="excerpt">{ &entry.text }</span>
                    </span>
                </li>
            }) }</ul>
            { show_all }
        </div>
    }
}

/// Reports the number of results and any spelling corrections.
fn hits_sentence(results: &SearchResults, query_text: &str) -> String {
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
