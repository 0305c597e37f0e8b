//! The note that a story or a course is not Faultline's.

use faultline_ui::icon::{self, icon};
use yew::prelude::*;

/// Renders "Written by the sender". The name is in quotation marks, because nobody has verified it.
pub fn byline(verb: &str, by: &str) -> Html {
    let name = (!by.is_empty()).then(|| html! { <>{ " (“" }<bdi>{ by.to_owned() }</bdi>{ "”)" }</> });
    html! {
        <p class="byline">
            { icon(icon::PEN) }<b>{ format!("{verb} by the sender") }</b><span class="sender">{ for name }</span>
            <span>{ ", not by Faultline" }</span>
        </p>
    }
}

/// Renders "By …", for slides, paper and packages, where students know whose story it is.
pub fn credit(by: &str) -> Html {
    let text = match by {
        "" => html! { { "Made with Faultline’s story editor" } },
        _ => html! { <>{ "By " }<bdi>{ by.to_owned() }</bdi></> },
    };
    html! { <p class="byline story-credit">{ icon(icon::PEN) }<span class="sender">{ text }</span></p> }
}
