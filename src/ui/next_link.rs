//! The "Next" button at the end of a lesson, a lab or a set of cards.

use yew::prelude::*;

use super::icon::{self, icon};
use crate::platform::course_path;
use crate::platform::navigation::Link;
use crate::platform::route::Route;

/// Renders a link to the step of the course that follows `current`, or to the course page if nothing follows.
pub fn next_link(current: &Route) -> Html {
    let to = course_path::next(current).unwrap_or(Route::Course);
    let text = format!("Next: {}", course_path::label(&to));
    html! { <Link {to} class="button primary">{ text }{ icon(icon::ARROW) }</Link> }
}
