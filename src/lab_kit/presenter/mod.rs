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

use std::rc::Rc;

use yew::platform::spawn_local;
use yew::prelude::*;

pub use self::slides::Telling;
pub use self::votes::Votes;
use crate::platform::browser;
use crate::platform::navigation::{Site, use_site};
use crate::ui::lazy::{later, use_wanted};
use crate::ui::presenter_link;
use crate::ui::widgets::{changing, nothing};

/// Attribute set on the root element in presenter mode. Used by the style sheet.
const PRESENTED: &str = "data-presented";
/// Attribute set on the root element when the page must fit its window.
const FITS: &str = "data-fit";

later! { static TELLING: Telling = hall::hall_telling(slides::screen); }

#[derive(Properties)]
pub struct TellingProps {
    pub telling: Telling,
}

/// Never equal: the props hold callbacks that are recreated on every render.
impl PartialEq for TellingProps {
    fn eq(&self, _: &Self) -> bool {
        false
    }
}

/// The lazily loaded slide for a story step or the lecturer's own run.
#[component]
pub fn Screen(props: &TellingProps) -> Html {
    let telling = use_wanted(&TELLING);
    // Focus "next", for keyboard users and for remotes that send Space.
    use_effect(|| browser::focus_if_idle("[data-hall=next]:not([hidden])"));
    telling.of(&props.telling)
}

/// The lab-independent part of presenter mode: key handling and the toolbar.
#[component]
pub fn Hall() -> Html {
    let site = use_site();
    let is_on = presenter_link::shown(&site).is_some();
    let copy_status = use_state(|| "");
    let newest = use_mut_ref(|| site.clone());
    newest.replace(site.clone());
    use_effect_with(is_on, move |is_on| {
        let keys = is_on.then(|| {
            let newest = newest.clone();
            remote::listen(Callback::from(move |()| {
                let site = newest.borrow().clone();
                end(&site);
            }))
        });
        set_attributes(*is_on);
        move || {
            if keys.is_some() {
                set_attributes(false);
                remote::end();
            }
        }
    });
    if !is_on {
        return nothing();
    }
    let on_fill = Callback::from(|_: MouseEvent| browser::fill_screen(!browser::fills_screen()));
    let on_copy = {
        let (site, copy_status) = (site.clone(), copy_status.setter());
        Callback::from(move |_: MouseEvent| {
            let link = browser::absolute(&site.href(&site.location.route, &site.location.query));
            let copy_status = copy_status.clone();
            spawn_local(async move {
                copy_status.set(if browser::copy(&link).await.is_ok() {
                    "Link copied"
                } else {
                    "Copy the address instead"
                });
            });
        })
    };
    let on_end = {
        let site = site.clone();
        Callback::from(move |_: MouseEvent| end(&site))
    };
    html! {
        <p class="hall-tools">
            { tool("end", "End (Escape)", "M6 6 18 18M18 6 6 18", on_end) }
            { tool("fill", "Full screen (F)", "M4 9V4H9M15 4H20V9M20 15V20H15M9 20H4V15", on_fill) }
            { tool("dark", "Black screen (.)", "M4 5H20V16H4ZM9 20H15", Callback::from(|_: MouseEvent| remote::darken())) }
            { tool("link", "Copy the link to this screen (L)", LINK, on_copy) }
            <span role="status">{ changing(*copy_status) }</span>
        </p>
    }
}

const LINK: &str =
    "M10 14 14 10M11 7.5 13.5 5A3.9 3.9 0 0 1 19 10.5L16.5 13M13 16.5 10.5 19A3.9 3.9 0 0 1 5 13.5L7.5 11";

fn set_attributes(is_on: bool) {
    for name in [PRESENTED, FITS] {
        browser::set_root_attribute(name, is_on.then_some(""));
    }
    browser::tell_resized();
}

fn end(site: &Site) {
    browser::fill_screen(false);
    presenter_link::show(site, None);
}

fn tool(act: &'static str, name: &'static str, sign: &'static str, onclick: Callback<MouseEvent>) -> Html {
    html! {
        <button type="button" data-hall={act} aria-label={name} title={name} {onclick}>
            <svg viewBox="0 0 24 24" aria-hidden="true"><path d={sign} /></svg>
        </button>
    }
}

/// Returns the zero-based story step that a `present=` value selects.
pub fn nth_step(shown: Option<&Rc<str>>) -> Option<usize> {
    shown?.parse::<usize>().ok()?.checked_sub(1)
}
