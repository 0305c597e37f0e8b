//! The list of labs for lecturers: duration, learning goal and a link to presenter mode.

use yew::prelude::*;

use crate::content::{GUIDES, Guide, LABS, Lab};
use crate::platform::browser;
use crate::platform::markup::html;
use crate::platform::navigation::Link;
use crate::platform::route::Route;
use crate::ui::presenter_link;

/// Renders links that open each lab's story in presenter mode. A click also requests fullscreen.
pub fn lecture_list() -> Html {
    let onclick = Callback::from(|event: MouseEvent| {
        let is_followed = event.default_prevented();
        if is_followed {
            browser::set_fullscreen(true);
        }
    });
    html! {
        <>
            <ul class="halls" {onclick}>{ for LABS.iter().zip(GUIDES).map(lecture_entry) }</ul>
            <p class="hint">{ "The minutes are our estimate for the story, a vote and a short discussion." }</p>
        </>
    }
}

fn lecture_entry((lab, guide): (&'static Lab, &Guide)) -> Html {
    html! {
        <li key={lab.id}>
            <Link to={Route::Lab(lab)} query={presenter_link::with_slide("", Some("1"))}>{ lab.title }</Link>
            <small>{ format!(" {} minutes", guide.minutes) }</small>
            <details>
                <summary>{ lab.question }</summary>
                <p><b>{ "Aim: " }</b>{ guide.aim }</p>
                <p><b>{ "Students often believe: " }</b>{ format!("“{}”", guide.belief) }</p>
                <p><b>{ "Ask: " }</b>{ guide.ask }</p>
            </details>
        </li>
    }
}
