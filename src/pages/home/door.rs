//! A short invitation to another page: a drawing, a question, one sentence and a link.

use yew::prelude::*;

/// Renders one entry of a `.doors` grid.
pub fn door(art: Html, title: &'static str, text: &'static str, links: Html) -> Html {
    html! { <section class="door">{ art }<h2>{ title }</h2><p>{ text }</p><div>{ links }</div></section> }
}
