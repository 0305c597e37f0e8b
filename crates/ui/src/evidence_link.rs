//! Links to the lab run that is the evidence for a statement.

use faultline_platform::content::{self, Evidence};
use faultline_platform::navigation::Link;
use faultline_platform::query;
use faultline_platform::route::Route;
use yew::prelude::*;

/// Renders a "See it in the lab" link to the evidence.
pub fn evidence_link(evidence: Option<&Evidence>) -> Html {
    run_link(evidence, "See it in the lab")
}

/// Renders a link to a lab run with the given text.
pub fn run_link(evidence: Option<&Evidence>, text: &'static str) -> Html {
    let run = evidence.and_then(|evidence| Some((evidence, content::lab(&evidence.lab)?)));
    match run {
        Some((evidence, lab)) => html! {
            <p class="evidence">
                <Link to={Route::Lab(lab)} query={query::encode_scene(&evidence.scenario)} class="to-lab">
                    { text }
                </Link>
            </p>
        },
        None => html! { <p hidden=true></p> },
    }
}
