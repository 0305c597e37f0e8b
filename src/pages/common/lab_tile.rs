//! A lab's tile on the home page and in the gallery.

use faultline_platform::content::Lab;
use faultline_platform::navigation::Link;
use faultline_platform::route::Route;
use faultline_study::progress::activity::Activity;
use yew::prelude::*;

use super::progress_marks::lab_marks;
use super::thumbnail::thumbnail;

/// Renders a link to a lab, with its picture, question, key terms and progress. It opens the saved step of the story.
pub fn lab_tile(lab: &'static Lab, activity: &Activity, is_current: bool) -> Html {
    let summary = lab.summary();
    let progress = activity.lab(lab);
    html! {
        <Link to={Route::Lab(lab)} query={progress.query()} class={if is_current { "tile current" } else { "tile" }}>
            { thumbnail(lab) }
            <h3>{ lab.title }</h3>
            <p>{ lab.question }</p>
            <p class="tile-terms"><span class="hidden-name">{ "Key terms: " }</span>{ summary.key_terms }</p>
            <p class="tile-status"><span>{ format!("{} min", summary.minutes) }</span>{ lab_marks(progress) }</p>
        </Link>
    }
}
