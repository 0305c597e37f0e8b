//! A presenter's remote: its buttons are keys of a keyboard. Each presses a button of the page.

use gloo::events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, HtmlInputElement, KeyboardEvent};
use yew::prelude::*;

use crate::platform::browser;

/// The buttons that lead on and back, and that let a run stand: of a story, and of a run in which people go on and on.
const NEXT: &str = "[data-hall=next], .living .transport button";
const BACK: &str = "[data-hall=back], .living .transport .plain";
const PAUSE: &str = "[data-hall=pause]:not([hidden]), .player button, .living .transport button";
const FILL: &str = "[data-hall=fill]";
const LINK: &str = "[data-hall=link]";
/// Where keys write, and where they press something.
const TYPING: &str = "input[type=text], textarea, select";
const PRESSED: &str = "button, a, input, summary, [role=button]";
/// The number of hands for a choice.
const VOTE: &str = "[data-vote]";
/// Whether the screen is dark, so that everybody looks at the speaker.
const DARK: &str = "data-dark";

/// Listens to the remote as long as it is kept. `on_end` hears of Escape.
pub fn listen(on_end: Callback<()>) -> Option<[EventListener; 2]> {
    let window = web_sys::window()?;
    // After a click the keys belong to the remote again, and not to what was clicked.
    let clicks = EventListener::new(&window, "click", |event| {
        let is_by_mouse = event.dyn_ref::<MouseEvent>().is_some_and(|event| event.detail() > 0);
        if is_by_mouse && !is_on(event, TYPING) {
            browser::focus(NEXT);
        }
    });
    let options = EventListenerOptions::enable_prevent_default();
    let keys = EventListener::new_with_options(&window, "keydown", options, move |event| {
        let Some(event) = event.dyn_ref::<KeyboardEvent>() else { return };
        if event.ctrl_key() || event.meta_key() || event.alt_key() {
            return;
        }
        let key = event.key();
        let is_heard = match key.as_str() {
            // Any key lights the screen again, and does nothing else.
            _ if browser::has_root_attribute(DARK) => {
                end();
                true
            }
            "Escape" => {
                on_end.emit(());
                true
            }
            // A remote has no others: they lead on wherever the focus is.
            "PageDown" => press(NEXT),
            "PageUp" => press(BACK),
            key if is_typing(event) => key == "Enter" && is_on(event, VOTE) && press(NEXT),
            key => begin_to_count(key) || act(key, event),
        };
        if is_heard {
            event.prevent_default();
        }
    });
    Some([clicks, keys])
}

/// Lights the screen again.
pub fn end() {
    browser::set_root_attribute(DARK, None);
}

/// Darkens the screen.
pub fn darken() {
    browser::set_root_attribute(DARK, Some(""));
}

/// Does what a key stands for; whether it has a meaning.
fn act(key: &str, event: &KeyboardEvent) -> bool {
    match key {
        "ArrowRight" | "ArrowDown" if !browser::is_in_field(event) => press(NEXT),
        "ArrowLeft" | "ArrowUp" if !browser::is_in_field(event) => press(BACK),
        " " | "Enter" if !is_on(event, PRESSED) => press(NEXT),
        "." | "b" | "B" => {
            darken();
            true
        }
        "p" | "P" => press(PAUSE),
        "f" | "F" | "F5" => press(FILL),
        "l" | "L" => press(LINK),
        _ => false,
    }
}

/// While the hall raises its hands, a letter leads to the number of that choice.
fn begin_to_count(key: &str) -> bool {
    let letter = key.to_ascii_lowercase();
    let is_letter = letter.len() == 1 && letter.as_bytes()[0].is_ascii_lowercase();
    let field = is_letter.then(|| found(&format!("[data-vote={letter}]"))).flatten();
    match field.and_then(|field| field.dyn_into::<HtmlInputElement>().ok()) {
        Some(field) => {
            let _ = field.focus();
            field.select();
            true
        }
        None => false,
    }
}

/// Whether a text is being typed. A letter in the number of a choice leads to another choice.
fn is_typing(event: &KeyboardEvent) -> bool {
    let is_letter = event.key().len() == 1 && event.key().as_bytes()[0].is_ascii_alphabetic();
    is_on(event, TYPING) && !(is_on(event, VOTE) && is_letter)
}

/// Whether an event happened within something that a selector finds.
fn is_on(event: &Event, selector: &str) -> bool {
    let target = event.target().and_then(|target| target.dyn_into::<web_sys::Element>().ok());
    target.is_some_and(|element| element.closest(selector).is_ok_and(|found| found.is_some()))
}

fn found(selector: &str) -> Option<web_sys::Element> {
    browser::document().and_then(|document| document.query_selector(selector).ok()?)
}

/// Presses a button, if it is there.
fn press(selector: &str) -> bool {
    let button = found(selector).and_then(|button| button.dyn_into::<HtmlElement>().ok());
    if let Some(button) = &button {
        button.click();
    }
    button.is_some()
}
