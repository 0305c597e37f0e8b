//! A card's keyboard shortcuts. A letter or digit presses the control with that `aria-keyshortcuts`, and Enter or Space
//! presses the primary button. On a calculation, a digit starts the answer. While an answer is being written, it takes
//! Ctrl + Enter.
//!
//! Enter and Space also apply while the focus is on no control at all. Letters and digits need the focus in the card
//! or on its title, because speech input and screen readers use them too (WCAG 2.1.4).

use faultline_platform::browser;
use gloo::events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

const PRIMARY: &str = ".card-actions .primary";

/// Listens for the shortcuts. The page does this and not each card, so that no key is lost between two cards.
#[hook]
pub fn use_card_keys() {
    use_effect_with((), |()| {
        let listener = listen();
        move || drop(listener)
    });
}

fn listen() -> Option<EventListener> {
    let document = browser::document()?;
    let options = EventListenerOptions::enable_prevent_default();
    Some(EventListener::new_with_options(&document, "keydown", options, |event| {
        if let Some(control) = event.dyn_ref().and_then(control_for) {
            event.prevent_default();
            control.click();
        }
    }))
}

/// Returns the control that a key presses, if it is a shortcut.
fn control_for(event: &KeyboardEvent) -> Option<HtmlElement> {
    if event.alt_key() || event.repeat() || event.default_prevented() {
        return None;
    }

    let target: Element = event.target()?.dyn_into().ok()?;
    let key = event.key();
    if event.ctrl_key() || event.meta_key() {
        let continues = key == "Enter" && matches(&target, ".card-view :not(a)");
        return visible_control(PRIMARY).filter(|_| continues);
    }
    if !is_meant_for_card(&key, &target) {
        return None;
    }

    if matches!(key.as_bytes(), [b'0'..=b'9']) {
        // The digit then goes into the field, if the card has one.
        browser::focus("#number-answer");
    }

    visible_control(&control_selector(&key, &target)?)
}

fn visible_control(selector: &str) -> Option<HtmlElement> {
    let control: HtmlElement = browser::document()?.query_selector(selector).ok()??.dyn_into().ok()?;
    // An embed can hide the buttons.
    (control.offset_width() > 0).then_some(control)
}

fn is_meant_for_card(key: &str, target: &Element) -> bool {
    let is_typing = matches(target, "textarea, select") || matches(target, "[type=text]") && key != "Enter";
    let is_in_card = matches(target, ".card-view, .card-view *, .card-set h1");
    let continues = matches!(key, "Enter" | " ") && matches(target, "body, main, h1");
    (is_in_card || continues) && !is_typing
}

/// Returns the selector of a key's control. Enter and Space are left to a `target` that uses them itself.
fn control_selector(key: &str, target: &Element) -> Option<String> {
    match key.as_bytes() {
        b"Enter" if !matches(target, "a, button, summary") => Some(PRIMARY.to_owned()),
        b" " if !matches(target, "a, button, summary, input") => Some(PRIMARY.to_owned()),
        [key] if key.is_ascii_alphanumeric() => {
            Some(format!(".card-view [aria-keyshortcuts='{}']", char::from(key.to_ascii_uppercase())))
        }
        _ => None,
    }
}

fn matches(element: &Element, selector: &str) -> bool {
    element.matches(selector).unwrap_or_default()
}
