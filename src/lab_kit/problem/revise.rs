//! The link from a missed part of a problem to where it is taught, and from there to the same kind with new numbers.

use yew::prelude::*;

use crate::lab_kit::problem_link;
use crate::platform::embed;
use crate::platform::navigation::Location;
use crate::platform::route::Route;
use crate::study::problem::ProblemKind;
use crate::ui::follow_up::DetourLink;

/// Renders the link, unless the host of an embed has chosen what is shown. `retry` is the query of the new problem.
pub fn revise_link(kind: &ProblemKind, part: usize, retry: String, class: &'static str) -> Option<Html> {
    let teaching = kind.teaching(part).filter(|_| !embed::is_embedded())?;
    let then = Location { route: Route::lab(kind.lab), query: retry };
    Some(html! {
        <DetourLink to={teaching.location(kind)} {then} then_label="Try the problem again, with new numbers" {class}
            label={teaching.invitation()} until_key={problem_link::KEY} />
    })
}
