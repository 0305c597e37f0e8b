//! Glossary terms in a lab's text and picture.
//!
//! Any element with `data-term="<glossary id>"` opens that term's definition. [`Definitions`] listens for such presses
//! once per page. The pop-up and the glossary are loaded on the first press, so they add nothing to the first load.

mod popup;

use std::cell::Cell;

use faultline_platform::browser;
use faultline_platform::content::split_terms;
use gloo::events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use crate::lazy::use_lazy_if;
use crate::lazy_view;
use crate::widgets::{dynamic_text, placeholder};

lazy_view! { static POPUP: Element = definition::definition_popup(popup::render); }

/// How long playback waits for a press on a label under the pointer, in milliseconds. A label can also appear under a
/// pointer that is at rest.
const HOVER_WAIT_MS: f64 = 1_500.0;

thread_local! {
    /// The time of the first frame in which the pointer was on a label.
    static HOVERED_SINCE_MS: Cell<Option<f64>> = const { Cell::new(None) };
    static IS_OPEN: Cell<bool> = const { Cell::new(false) };
}

/// Returns whether a definition is open, or the user is about to press a label in the picture. Playback then waits.
pub fn is_being_read(now_ms: f64) -> bool {
    let Some(label) = label_in_reach() else {
        HOVERED_SINCE_MS.set(None);
        return IS_OPEN.get();
    };

    let since_ms = HOVERED_SINCE_MS.get().unwrap_or(now_ms);
    HOVERED_SINCE_MS.set(Some(since_ms));
    IS_OPEN.get() || now_ms - since_ms < HOVER_WAIT_MS || label.matches(":focus-visible").unwrap_or(false)
}

/// Returns the label that is under the pointer or has the keyboard focus.
fn label_in_reach() -> Option<Element> {
    let label = browser::document()?.query_selector(".term-label:is(:hover, :focus-visible)").ok()??;
    // On a touch screen, `:hover` lasts until the next tap.
    browser::matches_media("(hover: hover)").then_some(label)
}

/// Renders text in which each `[words](term:id)` is a button that opens the term's definition.
pub fn with_terms(text: &str) -> Html {
    let piece = |(words, term): (&str, Option<&str>)| match term {
        // A native button cannot wrap across lines.
        Some(id) => html! {
            <span class="term" role="button" tabindex="0" data-term={id.to_owned()}>{ dynamic_text(words.to_owned()) }</span>
        },
        None => dynamic_text(words.to_owned()),
    };
    html! { <>{ for split_terms(text).map(piece) }</> }
}

/// Returns a text of [`with_terms`] with only the words of each term.
pub fn without_terms(text: &str) -> String {
    let mut plain = String::new();
    let mut rest = text;
    while let Some((before, after)) = rest.split_once("](term:") {
        let (opening, words) = before.rsplit_once('[').unwrap_or((before, ""));
        plain.extend([opening, words]);
        rest = after.split_once(')').map_or("", |(_, rest)| rest);
    }
    plain + rest
}

/// Like [`with_terms`], and sets the text between asterisks in bold. Not for users' text.
pub fn with_emphasis(text: &str) -> Html {
    let piece = |(nth, piece): (usize, &str)| match nth % 2 {
        0 => with_terms(piece),
        _ => html! { <b>{ with_terms(piece) }</b> },
    };
    html! { <>{ for text.split('*').enumerate().map(piece) }</> }
}

/// The definition of the term that the user pressed last. Escape or a press elsewhere closes it.
#[component]
pub fn Definitions() -> Html {
    let anchor = use_state_eq(|| None::<Element>);
    IS_OPEN.set(anchor.is_some());
    use_effect_with(anchor.clone(), |anchor| {
        let listen = |kind: &'static str| {
            let anchor = anchor.clone();
            let document = browser::document()?;
            let options = EventListenerOptions::enable_prevent_default();
            Some(EventListener::new_with_options(&document, kind, options, move |event| on_event(event, &anchor)))
        };
        let listeners = [listen("click"), listen("keydown")];
        move || drop(listeners)
    });
    use_effect_with((), |()| || IS_OPEN.set(false));
    let popup = use_lazy_if(&POPUP, anchor.is_some());
    anchor.as_ref().map_or_else(placeholder, |anchor| popup.render(anchor))
}

fn on_event(event: &Event, anchor: &UseStateHandle<Option<Element>>) {
    let closest = |selector| event.target()?.dyn_into::<Element>().ok()?.closest(selector).ok()?;
    let term = closest("[data-term]");
    match event.dyn_ref::<KeyboardEvent>().map(KeyboardEvent::key).as_deref() {
        Some("Escape") => {
            anchor.iter().for_each(browser::focus_element);
            return anchor.set(None);
        }
        Some("Enter" | " ") if term.is_some() => event.prevent_default(),
        None if closest(".term-popup").is_none() => {}
        _ => return,
    }
    anchor.set(term.filter(|term| anchor.as_ref() != Some(term)));
}
