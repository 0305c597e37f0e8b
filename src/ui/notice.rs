//! Notices that a request could not be followed exactly, and what was done instead.

use yew::prelude::*;

use super::widgets::message;
use crate::platform::query::Note;

/// Renders a boxed notice that screen readers announce when it appears.
pub fn notice(title: &'static str, content: Html) -> Html {
    html! {
        <div class="notice" role="status">
            <strong>{ title }</strong>
            <div>{ content }</div>
        </div>
    }
}

/// Renders the warnings about invalid URL parameters and their fallbacks.
pub fn link_notes(notes: &[Note]) -> Html {
    if notes.is_empty() {
        return html! { <div hidden=true></div> };
    }
    let item = |(at, note): (usize, &Note)| {
        html! { <li key={at}><code>{ &note.key }</code>{ ": " }{ message(&note.message) }</li> }
    };
    notice("Not everything in this link could be used", html! { <ul>{ for notes.iter().enumerate().map(item) }</ul> })
}
