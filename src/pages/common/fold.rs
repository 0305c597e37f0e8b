//! A folded section whose code loads when it is opened.

use faultline_ui::lazy::{LazyView, use_lazy_if};
use yew::prelude::*;

/// Renders `view` under a summary. It starts open if `is_requested`, and stays mounted once it has been open.
#[hook]
pub fn use_lazy_fold<T: 'static>(
    summary: &'static str,
    is_requested: bool,
    view: &'static LazyView<T>,
    props: T,
) -> Html {
    let open = *use_state(|| is_requested);
    let was_opened = use_state_eq(|| is_requested);
    let view = use_lazy_if(view, *was_opened);
    let content = was_opened.then(|| view.render(&props));
    html! {
        <details class="page-fold" {open} ontoggle={move |_| was_opened.set(true)}>
            <summary>{ summary }</summary>
            <div>{ for content }</div>
        </details>
    }
}
