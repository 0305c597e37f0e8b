//! Renders inline text from `content/` as HTML, including glossary terms with their definitions.
//!
//! A term is a button that opens a native popover. It closes on Escape or an outside click, and needs no script, so it
//! works in the prerendered page before wasm has started. In a browser without popovers, it opens the glossary.

use std::collections::BTreeSet;

use faultline_platform::content::{self, Inline, Target, Term};
use faultline_platform::navigation::Link;
use faultline_platform::query;
use faultline_platform::route::{Route, myth_query, term_query};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// Renders inline text.
pub fn rich_text(text: &[Inline]) -> Html {
    html! { <>{ for text.iter().map(inline) }</> }
}

fn inline(part: &Inline) -> Html {
    match part {
        Inline::Text(text) => html! { {text} },
        Inline::Emphasis(text) => html! { <em>{ rich_text(text) }</em> },
        Inline::Strong(text) => html! { <strong>{ rich_text(text) }</strong> },
        Inline::Code(code) => html! { <code translate="no">{ code }</code> },
        Inline::Link(target, text) => link_to(target, text),
    }
}

fn link_to(target: &Target, text: &[Inline]) -> Html {
    let label = rich_text(text);
    match target {
        Target::Term(id) => term_button(id, label),
        // A planned topic has no page yet, so render its name as plain text.
        Target::Topic(id) => match content::topic(id).filter(|topic| topic.is_published) {
            Some(topic) => html! { <Link to={Route::Topic(topic)}>{ label }</Link> },
            None => label,
        },
        Target::Cards(id) => match content::topic(id) {
            Some(topic) => html! { <Link to={Route::TopicCards(topic)}>{ label }</Link> },
            None => label,
        },
        Target::Lab(id, query) => match content::lab(id) {
            Some(lab) => {
                html! { <Link to={Route::Lab(lab)} query={query::encode_query(query)} class="to-lab">{ label }</Link> }
            }
            None => label,
        },
        Target::Myth(id) => html! { <Link to={Route::Myths} query={myth_query(id)}>{ label }</Link> },
        Target::Web(url) => html! { <a href={url.clone()} rel="external">{ label }</a> },
    }
}

/// Renders a glossary term. Its popover is rendered once per page by [`definitions`].
fn term_button(id: &str, label: Html) -> Html {
    let link_selector = format!("#{} > a", definition_id(id));
    let onclick = Callback::from(move |event: MouseEvent| {
        if let Some(link) = fallback_link(&event.target_unchecked_into(), &link_selector) {
            link.click();
        }
    });
    html! { <button type="button" class="term" popovertarget={definition_id(id)} {onclick}>{ label }</button> }
}

/// Returns a popover's link to the glossary if the browser has no popovers: before Safari 17, Firefox 125 or Chrome 114.
fn fallback_link(term: &Element, selector: &str) -> Option<HtmlElement> {
    if js_sys::Reflect::has(term, &"popover".into()).ok()? {
        return None;
    }
    Some(term.owner_document()?.query_selector(selector).ok()??.unchecked_into())
}

fn definition_id(term: &str) -> String {
    format!("term-{term}")
}

/// Renders a popover for each glossary term that occurs in `texts`.
pub fn definitions<'a>(texts: impl Iterator<Item = &'a [Inline]>) -> Html {
    let mut ids = BTreeSet::new();
    texts.for_each(|text| collect_terms(text, &mut ids));
    let terms = ids.into_iter().filter_map(content::term);
    html! { <div class="definitions">{ for terms.map(popover) }</div> }
}

fn collect_terms<'a>(text: &'a [Inline], ids: &mut BTreeSet<&'a str>) {
    for part in text {
        match part {
            Inline::Text(_) | Inline::Code(_) => {}
            Inline::Emphasis(parts) | Inline::Strong(parts) => collect_terms(parts, ids),
            Inline::Link(target, parts) => {
                if let Target::Term(id) = target {
                    ids.insert(id);
                }
                collect_terms(parts, ids);
            }
        }
    }
}

fn popover(term: &'static Term) -> Html {
    html! {
        <div key={term.id.clone()} id={definition_id(&term.id)} class="definition" popover="auto" role="note">
            <strong>{ &term.title }</strong>
            <p>{ definition(&term.definition) }</p>
            <Link to={Route::Glossary} query={term_query(&term.id)}>{ "Glossary" }</Link>
        </div>
    }
}

/// Renders a definition with its own terms as plain text, to avoid nested popovers.
pub fn definition(text: &[Inline]) -> Html {
    let parts = text.iter().map(|part| match part {
        Inline::Link(Target::Term(_), text) => rich_text(text),
        other => inline(other),
    });
    html! { <>{ for parts }</> }
}
