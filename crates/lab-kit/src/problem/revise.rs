//! The link from a missed part of a problem to where it is taught, and from there to the same kind with new numbers.

use faultline_platform::embed;
use faultline_platform::navigation::Location;
use faultline_platform::route::Route;
use faultline_study::problem::ProblemKind;
use faultline_ui::follow_up::DetourLink;
use yew::prelude::*;

use crate::problem_link;

/// Renders the link, unless the host of an embed has chosen what is shown. `retry` is the query of the new problem.
pub fn revise_link(kind: &ProblemKind, part: usize, retry: String, class: &'static str) -> Option<Html> {
    let teaching = kind.teaching(part).filter(|_| !embed::is_embedded())?;
    let then = Location { route: Route::lab(kind.lab), query: retry };
    Some(html! {
        <DetourLink to={teaching.location(kind)} {then} then_label="Try the problem again, with new numbers" {class}
            until_key={problem_link::KEY}>
            { teaching.invitation() }
        </DetourLink>
    })
}
