//! A lesson's folded sections, which open for a link to them and for printing.

use faultline_platform::browser;
use gloo::events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::{Element, Event};
use yew::prelude::*;

pub fn fold(heading: Html, open: bool, text: Html) -> Html {
    html! { <details class="lesson-fold" {open}><summary>{ heading }</summary><div class="prose">{ text }</div></details> }
}

/// Opens the fold that the address or a link within the page names, and all folds before printing.
#[hook]
pub fn use_fold_opening() {
    use_effect_with((), |()| {
        let window = web_sys::window().expect("effects run in a browser");
        if let Some(target) = window.location().hash().ok().and_then(|fragment| open_around(&fragment)) {
            target.scroll_into_view();
        }
        let on_click = EventListener::new(&window, "click", |event| {
            clicked_href(event).and_then(|href| open_around(&href));
        });
        let on_print = EventListener::new(&window, "beforeprint", |_| while open_first_closed().is_some() {});
        move || drop((on_click, on_print))
    });
}

fn clicked_href(event: &Event) -> Option<String> {
    event.target()?.dyn_into::<Element>().ok()?.closest("a").ok()??.get_attribute("href")
}

/// Opens the fold around the element that a `#fragment` names, and returns that element.
fn open_around(fragment: &str) -> Option<Element> {
    let target = browser::document()?.get_element_by_id(fragment.strip_prefix('#')?)?;
    target.closest(".lesson-fold").ok()??.set_attribute("open", "").ok()?;
    Some(target)
}

fn open_first_closed() -> Option<()> {
    browser::document()?.query_selector(".lesson-fold:not([open])").ok()??.set_attribute("open", "").ok()
}
