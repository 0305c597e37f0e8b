//! The search page: lists all content and filters it as the user types.
//!
//! The prerendered page lists only topics and labs. Terms and cards would make up most of its size, and are already
//! prerendered in the glossary and the topic pages. They are fetched after the page has rendered.

mod index;
mod stemming;

use web_sys::HtmlInputElement;
use yew::prelude::*;

use self::index::{Found, Index};
use crate::content::Pack;
use crate::platform::loader::use_loading;
use crate::platform::navigation::{Link, use_site};
use crate::platform::query::{self, Fields};
use crate::ui::widgets::nothing;

#[component]
pub fn Search() -> Html {
    let site = use_site();
    let parts = vec![Pack::Glossary, Pack::Lists];
    let is_whole = parts.iter().all(|part| part.texts().is_some());
    let loading = use_loading(parts);
    let index = use_memo(is_whole, |_| Index::new());
    let words = Fields::parse(&site.location.query).take_text("q").unwrap_or_default();
    let oninput = {
        let site = site.clone();
        Callback::from(move |event: InputEvent| {
            let field: HtmlInputElement = event.target_unchecked_into();
            let query = if field.value().is_empty() { String::new() } else { query::write(&[("q", field.value())]) };
            site.write_query.emit(query);
        })
    };
    let found = index.find(&words);
    let summary = if found.entries.is_empty() && !is_whole { String::new() } else { hits_sentence(&found, &words) };
    html! {
        <div class="page search">
            <h1 tabindex="-1">{ "Search" }</h1>
            <p>
                <label class="field">
                    <span>{ "Labs, topics, terms and cards that mention" }</span>
                    <input type="search" value={words.clone()} {oninput} maxlength="100" />
                </label>
            </p>
            <p role="status" class="meta">{ summary }</p>
            { if is_whole { nothing() } else { loading.view() } }
            <ul class="found">{ for found.entries.iter().enumerate().map(|(at, entry)| html! {
                <li key={at}>
                    <span class="kind">{ entry.kind }</span>
                    <span>
                        <Link to={entry.route.clone()} query={entry.query.clone()}>{ &entry.title }</Link>
                        <span class="excerpt">{ &entry.text }</span>
                    </span>
                </li>
            }) }</ul>
        </div>
    }
}

/// Reports the number of results and any spelling corrections.
fn hits_sentence(found: &Found, typed: &str) -> String {
    let count = match found.entries.len() {
        0 => return format!("Nothing is called or mentions “{}”. Try a shorter word.", query::shortened(typed)),
        1 => "1 entry".to_owned(),
        n => format!("{n} entries"),
    };
    let mended: Vec<String> = found.mended.iter().map(|(typed, meant)| format!("“{meant}”, not “{typed}”")).collect();
    let mended = if mended.is_empty() { String::new() } else { format!(" for {}", mended.join(" and ")) };
    let part = if found.is_whole { "" } else { ". None has all of your words. These have the most." };
    format!("{count}{mended}{part}")
}
