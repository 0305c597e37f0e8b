//! Keyboard handling for presentation remotes, which send ordinary key presses. Each key clicks a button on the page.

use std::cell::Cell;
use std::rc::Rc;

use faultline_platform::browser;
use gloo::events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, HtmlInputElement, KeyboardEvent};
use yew::prelude::*;

/// Selectors of the slide's buttons.
const NEXT: &str = "[data-hall=next]";
const BACK: &str = "[data-hall=back]";
const PAUSE: &str = "[data-hall=pause]:enabled, .player .play";
const REWIND: &str = "[data-hall=rewind]";
const FULLSCREEN: &str = "[data-hall=fill]";
const COPY_LINK: &str = "[data-hall=link]";
/// Selectors of the elements that consume typed text, and of those that Space or Enter activates.
const TEXT_INPUTS: &str = "input[type=text], textarea, select";
const ACTIVATABLE: &str = "button, a, input, summary, [role=button]";
/// Selector of what Escape closes.
const POPUPS: &str = ".term-popup, .server-menu, .menu";
/// Selector of the vote count inputs.
const VOTE: &str = "[data-vote] input";
/// Attribute set on the root element while the screen is blanked.
const BLANK_ATTR: &str = "data-dark";

/// Handles the remote's keys until the returned listeners are dropped. `on_end` is called on Escape.
pub fn listen(on_end: Callback<()>) -> Option<[EventListener; 3]> {
    let window = web_sys::window()?;

    // After a mouse click, move the focus back to "next" so that the remote keeps working.
    let clicks = EventListener::new(&window, "click", |event| {
        let is_by_mouse = event.dyn_ref::<MouseEvent>().is_some_and(|event| event.detail() > 0);
        if is_by_mouse && !is_within(event, TEXT_INPUTS) {
            browser::focus(NEXT);
        }
    });

    // In the capture phase, because Escape has closed the pop-up by the time that it bubbles to the window.
    let had_popup = Rc::new(Cell::new(false));
    let popups = EventListener::new_with_options(&window, "keydown", EventListenerOptions::run_in_capture_phase(), {
        let had_popup = had_popup.clone();
        move |_| had_popup.set(query_selector(POPUPS).is_some())
    });

    let options = EventListenerOptions::enable_prevent_default();
    let keys = EventListener::new_with_options(&window, "keydown", options, move |event| {
        let Some(event) = event.dyn_ref::<KeyboardEvent>() else { return };
        if handle_key(event, had_popup.get(), &on_end) {
            event.prevent_default();
        }
    });

    Some([clicks, popups, keys])
}

/// Acts on a key press, and returns whether it was handled. `had_popup` says whether a definition or a menu was open.
fn handle_key(event: &KeyboardEvent, had_popup: bool, on_end: &Callback<()>) -> bool {
    // The picture and the history strip handle the arrow keys themselves.
    if event.default_prevented() || event.ctrl_key() || event.meta_key() || event.alt_key() {
        return false;
    }

    // Any key unblanks the screen and does nothing else.
    if browser::has_root_attribute(BLANK_ATTR) {
        unblank_screen();
        return true;
    }

    match event.key().as_str() {
        // Escape closes a definition or a menu first.
        "Escape" if had_popup => false,
        "Escape" => {
            on_end.emit(());
            true
        }
        // A remote may have no other keys, so these work wherever the focus is.
        "PageDown" => click(NEXT),
        "PageUp" => click(BACK),
        // A remote's start button sends F5, which must never reload the page.
        "F5" => {
            click(FULLSCREEN);
            true
        }
        key => {
            // A vote count needs only digits and editing keys, none of which is a shortcut.
            let is_typing = is_within(event, TEXT_INPUTS) && !is_within(event, VOTE);
            !is_typing && (focus_vote_input(key) || handle_shortcut(key, event))
        }
    }
}

pub fn unblank_screen() {
    browser::set_root_attribute(BLANK_ATTR, None);
}

/// Blanks the screen, to turn the audience's attention to the speaker.
pub fn blank_screen() {
    browser::set_root_attribute(BLANK_ATTR, Some(""));
}

/// Runs a key's shortcut. Returns whether the key was handled.
fn handle_shortcut(key: &str, event: &KeyboardEvent) -> bool {
    let is_in_count = is_within(event, VOTE);
    let arrows_navigate = is_in_count || !browser::is_in_field(event);
    match key {
        "ArrowRight" | "ArrowDown" if arrows_navigate => click(NEXT),
        "ArrowLeft" | "ArrowUp" if arrows_navigate => click(BACK),
        " " | "Enter" if is_in_count || !is_within(event, ACTIVATABLE) => click(NEXT),
        "." | "b" | "B" => {
            blank_screen();
            true
        }
        "p" | "P" => click(PAUSE),
        "r" | "R" => click(REWIND),
        "f" | "F" => click(FULLSCREEN),
        "l" | "L" => click(COPY_LINK),
        _ => false,
    }
}

/// During a vote, a letter focuses that choice's count input. Returns whether it did.
fn focus_vote_input(key: &str) -> bool {
    let letter = key.to_ascii_lowercase();
    let is_letter = letter.len() == 1 && letter.as_bytes()[0].is_ascii_lowercase();
    if !is_letter {
        return false;
    }

    let field = query_selector(&format!("[data-vote={letter}] input"));
    let Some(field) = field.and_then(|field| field.dyn_into::<HtmlInputElement>().ok()) else { return false };
    let _ = field.focus();
    field.select();
    true
}

/// Returns whether the event's target is inside an element that matches `selector`.
fn is_within(event: &Event, selector: &str) -> bool {
    let target = event.target().and_then(|target| target.dyn_into::<web_sys::Element>().ok());
    target.is_some_and(|element| element.closest(selector).is_ok_and(|found| found.is_some()))
}

fn query_selector(selector: &str) -> Option<web_sys::Element> {
    browser::document().and_then(|document| document.query_selector(selector).ok()?)
}

/// Clicks a button. Returns whether it exists.
fn click(selector: &str) -> bool {
    let button = query_selector(selector).and_then(|button| button.dyn_into::<HtmlElement>().ok());
    if let Some(button) = &button {
        button.click();
    }
    button.is_some()
}
