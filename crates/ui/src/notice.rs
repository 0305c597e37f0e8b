//! Notices that a request could not be followed exactly, and what was done instead.

use faultline_platform::query::QueryWarning;
use yew::prelude::*;

use super::widgets::message;

/// Renders a boxed notice that screen readers announce when it appears.
pub fn notice(title: &'static str, content: Html) -> Html {
    html! {
        <div class="notice" data-announce="">
            <strong>{ title }</strong>
            <div>{ content }</div>
        </div>
    }
}

/// Renders the warnings about invalid URL parameters and their fallbacks.
pub fn query_warnings(warnings: &[QueryWarning]) -> Html {
    if warnings.is_empty() {
        return html! { <div hidden=true></div> };
    }
    let item = |(at, warning): (usize, &QueryWarning)| {
        html! { <li key={at}><code>{ &warning.key }</code>{ ": " }{ message(&warning.message) }</li> }
    };
    notice(
        "Not everything in this link could be used",
        html! { <ul>{ for warnings.iter().enumerate().map(item) }</ul> },
    )
}
