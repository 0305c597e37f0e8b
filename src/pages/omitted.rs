//! The stand-in for every page that `cargo xtask serve --lab` leaves out.

use yew::prelude::*;

use crate::labs::DESCRIPTORS;
use crate::platform::navigation::Link;
use crate::platform::route::Route;

/// Renders a link to the build's only lab.
pub fn omitted_page(_: &Route) -> Option<Html> {
    let lab = &DESCRIPTORS.first()?.lab;
    Some(html! {
        <div class="page">
            <h1 tabindex="-1">{ "This build has only one lab" }</h1>
            <p class="lead"><Link to={Route::lab(lab.id)}>{ lab.title }</Link></p>
            <p>{ "To see this page, run " }<code>{ "cargo xtask serve" }</code>{ " without " }<code>{ "--lab" }</code>{ "." }</p>
        </div>
    })
}
