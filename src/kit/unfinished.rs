//! The page of a lab whose first run takes a moment to be worked out: its story is there at once, beside the picture
//! that stood in the page's HTML.

use web_sys::Node;
use yew::prelude::*;

use crate::browser;
use crate::ui::predictions::PICTURE_ID;

/// The picture that stood in the page's HTML, if the page was opened here and shows what its HTML did.
#[hook]
pub fn use_first_picture() -> Option<Node> {
    (*use_state(browser::first_picture)).clone()
}

/// The page until there is a run. `bar` says how far that is.
pub fn unfinished(class: &'static str, first: Option<Node>, story: Html, bar: Html) -> Html {
    html! {
        <div {class}>
            <div class="bench">
                <section id={PICTURE_ID} class="stage">
                    <div class="squared unfinished">{ first.map_or_else(Html::default, Html::VRef) }</div>
                    { bar }
                </section>
                <section class="beside">{ story }</section>
            </div>
        </div>
    }
}
