//! The header's search field: a form that submits to the search page, with or without wasm.

use wasm_bindgen::JsCast;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::platform::navigation::{Location, Site};
use crate::platform::query;
use crate::platform::route::Route;

/// Renders the search field.
pub fn search_box(site: &Site) -> Html {
    let onsubmit = {
        let site = site.clone();
        Callback::from(move |event: SubmitEvent| {
            let form = event.target_dyn_into::<web_sys::Element>();
            let field = form.and_then(|form| form.query_selector("input").ok()?);
            let Some(field) = field.and_then(|field| field.dyn_into::<HtmlInputElement>().ok()) else { return };
            event.prevent_default();
            let query = query::write(&[("q", field.value())]);
            site.push.emit(Location { route: Route::Search, query });
        })
    };
    html! {
        <form class="search-box" role="search" action={site.href(&Route::Search, "")} {onsubmit}>
            <input type="search" name="q" placeholder="Search" aria-label="Search topics, terms and cards" maxlength="100" />
        </form>
    }
}
