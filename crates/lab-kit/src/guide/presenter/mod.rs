//! Presenter mode: a lab as a single lecture slide, with a question to vote on, the visualisation and a "next" button.
//!
//! It is the same page in the same state as usual, with a slide in place of the guide, scaled to fit the window
//! (`static/css/present.css`).
//!
//! [`PresenterMode`] is mounted on every lab page. The rest is a separate chunk, which students never load: `tools` has
//! the toolbar, `remote` maps the keys of a presentation remote to buttons, and `slides` is the slide view.

mod remote;
mod slides;
mod tools;
mod votes;
mod wake_lock;

use faultline_platform::browser;
use faultline_ui::lazy::{use_lazy, use_lazy_if};
use faultline_ui::lazy_view;
use faultline_ui::widgets::placeholder;
use faultline_viz::playback::Playhead;
use yew::prelude::*;

use crate::layout::LabLayout;
use crate::page_state::Move;

/// Attribute set on the root element in presenter mode. Used by the style sheet.
const PRESENTING_ATTR: &str = "data-presented";

lazy_view! { static LAZY_SLIDE: Presentation = presenter::presenter_slides(slides::render); }
lazy_view! { static LAZY_TOOLS: Callback<Move> = presenter::presenter_tools(tools::render); }

/// What a slide is rendered from.
#[derive(Clone, Properties)]
struct Presentation {
    layout: LabLayout,
    /// The playhead, if the visualisation is animated.
    playhead: Option<Playhead>,
}

/// Never equal, because a slide follows the playhead.
impl PartialEq for Presentation {
    fn eq(&self, _: &Self) -> bool {
        false
    }
}

/// Renders the lazily loaded slide for the page's mode.
pub fn slide(layout: &LabLayout, playhead: Option<&Playhead>) -> Html {
    html! { <Slide layout={layout.clone()} playhead={playhead.cloned()} /> }
}

#[component]
fn Slide(presentation: &Presentation) -> Html {
    let slide = use_lazy(&LAZY_SLIDE);
    slide.render(presentation)
}

#[derive(Properties)]
pub struct PresenterModeProps {
    pub is_on: bool,
    pub on_move: Callback<Move>,
}

/// Ignores `on_move`, which always does the same.
impl PartialEq for PresenterModeProps {
    fn eq(&self, other: &Self) -> bool {
        self.is_on == other.is_on
    }
}

/// Fits the page to the window and shows the toolbar, while presenter mode is on.
#[component]
pub fn PresenterMode(&PresenterModeProps { is_on, ref on_move }: &PresenterModeProps) -> Html {
    use_effect_with(is_on, |&is_on| {
        if is_on {
            set_presented(true);
        }
        move || {
            if is_on {
                set_presented(false);
            }
        }
    });
    let tools = use_lazy_if(&LAZY_TOOLS, is_on);
    if is_on { tools.render(on_move) } else { placeholder() }
}

fn set_presented(is_presented: bool) {
    browser::set_root_attribute(PRESENTING_ATTR, is_presented.then_some(""));
}
