//! Links to labs at the state that proves a statement.

use yew::prelude::*;

use crate::content::{self, Evidence};
use crate::platform::navigation::Link;
use crate::platform::query;
use crate::platform::route::Route;

/// Opens the lab at the state that proves a statement.
pub fn evidence_link(evidence: Option<&Evidence>) -> Html {
    run_link(evidence, "See it in the lab")
}

/// Opens the lab at a state.
pub fn run_link(evidence: Option<&Evidence>, text: &'static str) -> Html {
    let run = evidence.and_then(|evidence| Some((evidence, content::lab(&evidence.lab)?)));
    match run {
        Some((evidence, lab)) => html! {
            <p class="evidence">
                <Link to={Route::Lab(lab)} query={query::from_readable(&evidence.scenario)} class="to-lab">
                    { text }
                </Link>
            </p>
        },
        None => html! { <p hidden=true></p> },
    }
}
