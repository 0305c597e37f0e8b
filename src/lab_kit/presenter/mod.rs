//! Presenter mode: a lab as a single lecture slide, with a question to vote on, the visualisation and a "next" button.
//!
//! It is the same page as usual. `present=` in the URL selects what is shown: a story step, a preset or challenge by
//! id, or the lecturer's own question. It does not affect the run, so it is removed before the lab parses its query.
//! The page is then scaled to fit the window (`static/css/fit.css`), as in an embed with `fit`.
//!
//! [`PresenterMode`] is mounted on every lab page. While the mode is on, it maps the keys of a presentation remote to
//! buttons (`remote`) and shows lab-independent tools such as full screen. The story's slide view (`slides`) is a
//! separate chunk, which students never load.

mod remote;
mod slides;
mod votes;
mod wake_lock;

use std::rc::Rc;

use yew::platform::spawn_local;
use yew::prelude::*;

pub use self::slides::Presentation;
use crate::platform::browser;
use crate::platform::navigation::{Site, use_site};
use crate::ui::lazy::{lazy_view, use_lazy};
use crate::ui::presenter_link;
use crate::ui::widgets::{dynamic_text, placeholder};

/// Attribute set on the root element in presenter mode. Used by the style sheet.
const PRESENTING_ATTR: &str = "data-presented";
/// Attribute set on the root element when the page must fit its window.
const FIT_ATTR: &str = "data-fit";

lazy_view! { static LAZY_SLIDE: Presentation = presenter::presenter_slides(slides::render); }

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

/// The lab-independent part of presenter mode: key handling and the toolbar.
#[component]
pub fn PresenterMode() -> Html {
    let site = use_site();
    let is_on = presenter_link::current_slide(&site).is_some();
    let copy_status = use_state(|| "");
    let latest_site = use_mut_ref(|| site.clone());
    latest_site.replace(site.clone());
    use_effect_with(is_on, move |is_on| {
        let keys = is_on.then(|| {
            let latest_site = latest_site.clone();
            remote::listen(Callback::from(move |()| {
                let site = latest_site.borrow().clone();
                exit(&site);
            }))
        });
        // An embed with `fit` has the attribute already, and keeps it.
        let was_fitted = browser::has_root_attribute(FIT_ATTR);
        if *is_on {
            set_attributes(true, true);
        }
        move || {
            if keys.is_some() {
                set_attributes(false, was_fitted);
                remote::unblank_screen();
            }
        }
    });
    if !is_on {
        return placeholder();
    }
    let on_fullscreen = Callback::from(|_: MouseEvent| browser::set_fullscreen(!browser::is_fullscreen()));
    let on_copy = {
        let (site, copy_status) = (site.clone(), copy_status.setter());
        Callback::from(move |_: MouseEvent| {
            let url = browser::absolute_url(&site.href(&site.location.route, &site.location.query));
            let copy_status = copy_status.clone();
            spawn_local(async move {
                copy_status.set(if browser::copy(&url).await.is_ok() {
                    "Link copied"
                } else {
                    "Copy the address instead"
                });
            });
        })
    };
    let on_end = {
        let site = site.clone();
        Callback::from(move |_: MouseEvent| exit(&site))
    };
    html! {
        <p class="hall-tools">
            { tool("end", "End (Escape)", "M6 6 18 18M18 6 6 18", on_end) }
            if browser::can_fullscreen() {
                { tool("fill", "Full screen (F)", "M4 9V4H9M15 4H20V9M20 15V20H15M9 20H4V15", on_fullscreen) }
            }
            { tool("dark", "Black screen (.)", "M4 5H20V16H4ZM9 20H15", Callback::from(|_: MouseEvent| remote::blank_screen())) }
            { tool("link", "Copy the link to this screen (L)", LINK_ICON, on_copy) }
            <span role="status">{ dynamic_text(*copy_status) }</span>
        </p>
    }
}

const LINK_ICON: &str =
    "M10 14 14 10M11 7.5 13.5 5A3.9 3.9 0 0 1 19 10.5L16.5 13M13 16.5 10.5 19A3.9 3.9 0 0 1 5 13.5L7.5 11";

fn set_attributes(is_presented: bool, is_fitted: bool) {
    browser::set_root_attribute(PRESENTING_ATTR, is_presented.then_some(""));
    browser::set_root_attribute(FIT_ATTR, is_fitted.then_some(""));
    browser::dispatch_resize();
}

fn exit(site: &Site) {
    browser::set_fullscreen(false);
    presenter_link::set_slide(site, None);
}

fn tool(action: &'static str, name: &'static str, icon_path: &'static str, onclick: Callback<MouseEvent>) -> Html {
    html! {
        <button type="button" data-hall={action} aria-label={name} title={name} {onclick}>
            <svg viewBox="0 0 24 24" aria-hidden="true"><path d={icon_path} /></svg>
        </button>
    }
}

/// Returns the zero-based story step that a `present=` value selects.
pub fn step_index(slide: Option<&Rc<str>>) -> Option<usize> {
    slide?.parse::<usize>().ok()?.checked_sub(1)
}
