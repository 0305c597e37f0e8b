//! Presenter mode: a lab as a single lecture slide, with a question to vote on, the visualisation and a "next" button.
//!
//! It is the same page as usual. `present=` in the URL selects what is shown: a story step, a preset or challenge by
//! id, or the lecturer's own question. It does not affect the run, so it is removed before the lab parses its query.
//! The page is then scaled to fit the window (`static/css/fit.css`), as in an embed with `fit`.
//!
//! [`PresenterMode`] is mounted on every lab page. The rest is a separate chunk, which students never load: `tools` has
//! the toolbar, `remote` maps the keys of a presentation remote to buttons, and `slides` is the story's slide view.

mod remote;
mod slides;
mod tools;
mod votes;
mod wake_lock;

use std::rc::Rc;

use yew::prelude::*;

pub use self::slides::Presentation;
use crate::platform::browser;
use crate::platform::navigation::use_site;
use crate::ui::lazy::{lazy_view, use_lazy, use_lazy_if};
use crate::ui::presenter_link;
use crate::ui::widgets::placeholder;

/// Attribute set on the root element in presenter mode. Used by the style sheet.
const PRESENTING_ATTR: &str = "data-presented";
/// Attribute set on the root element when the page must fit its window.
const FIT_ATTR: &str = "data-fit";

lazy_view! { static LAZY_SLIDE: Presentation = presenter::presenter_slides(slides::render); }
lazy_view! { static LAZY_TOOLS: () = presenter::presenter_tools(tools::render); }

#[derive(Properties)]
pub struct SlideProps {
    pub presentation: Presentation,
}

/// Never equal: the props hold callbacks that are recreated on every render.
impl PartialEq for SlideProps {
    fn eq(&self, _: &Self) -> bool {
        false
    }
}

/// The lazily loaded slide for a story step or the lecturer's own run.
#[component]
pub fn Slide(props: &SlideProps) -> Html {
    let slide = use_lazy(&LAZY_SLIDE);
    slide.render(&props.presentation)
}

/// Switches the page to presenter mode while the URL asks for it.
#[component]
pub fn PresenterMode() -> Html {
    let is_on = presenter_link::current_slide(&use_site()).is_some();
    use_effect_with(is_on, |&is_on| {
        // An embed with `fit` has the attribute already, and keeps it.
        let was_fitted = browser::has_root_attribute(FIT_ATTR);
        if is_on {
            set_attributes(true, true);
        }
        move || {
            if is_on {
                set_attributes(false, was_fitted);
            }
        }
    });
    let tools = use_lazy_if(&LAZY_TOOLS, is_on);
    if is_on { tools.render(&()) } else { placeholder() }
}

fn set_attributes(is_presented: bool, is_fitted: bool) {
    browser::set_root_attribute(PRESENTING_ATTR, is_presented.then_some(""));
    browser::set_root_attribute(FIT_ATTR, is_fitted.then_some(""));
    browser::dispatch_resize();
}

/// Returns the zero-based story step that a `present=` value selects.
pub fn step_index(slide: Option<&Rc<str>>) -> Option<usize> {
    slide?.parse::<usize>().ok()?.checked_sub(1)
}
