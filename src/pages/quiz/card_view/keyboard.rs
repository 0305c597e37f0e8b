//! A card's keyboard shortcuts. A letter or digit presses the control with that `aria-keyshortcuts`, and Enter or Space
//! presses the primary button. On a calculation, a digit starts the answer.
//!
//! Enter and Space also apply while the focus is on no control at all. Letters and digits need the focus in the card,
//! because speech input and screen readers use them too (WCAG 2.1.4).

use gloo::events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use crate::content::{Card, CardKind};
use crate::platform::browser;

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

/// Lists the keys that work on a card.
pub fn key_hint(card: &Card) -> &'static str {
    match card.kind {
        CardKind::Choice | CardKind::Predict(_) => "Keys in the card: letters choose, and Enter continues.",
        CardKind::Recall => {
            "Keys in the card: Enter reveals the answer, letters tick its points, and 1 to 4 or Enter rate."
        }
        CardKind::Numeric(_) => "Keys in the card: type the number, and Enter continues.",
        CardKind::Order(_) => "Keys in the card: Alt and an arrow move the step that has the focus.",
    }
}

fn control_for(event: &KeyboardEvent) -> Option<HtmlElement> {
    if event.ctrl_key() || event.meta_key() || event.alt_key() || event.repeat() || event.default_prevented() {
        return None;
    }
    let target: Element = event.target()?.dyn_into().ok()?;
    let is_target = |selector| target.matches(selector).unwrap_or_default();
    let key = event.key();
    let is_typing = is_target("textarea") || is_target("[type=text]") && key != "Enter";
    let is_in_card = is_target(".card-view, .card-view *");
    let continues = matches!(key.as_str(), "Enter" | " ") && is_target("body, main, h1");
    if !(is_in_card || continues) || is_typing {
        return None;
    }
    if matches!(key.as_bytes(), [b'0'..=b'9']) {
        // The digit then goes into the field, if the card has one.
        browser::focus("#number-answer");
    }
    let selector = match key.as_bytes() {
        b"Enter" if !is_target("a, button, summary") => ".card-view .primary".to_owned(),
        b" " if !is_target("a, button, summary, input") => ".card-view .primary".to_owned(),
        [key] if key.is_ascii_alphanumeric() => {
            format!(".card-view [aria-keyshortcuts='{}']", char::from(key.to_ascii_uppercase()))
        }
        _ => return None,
    };
    let control: HtmlElement = browser::document()?.query_selector(&selector).ok()??.dyn_into().ok()?;
    // An embed can hide the buttons.
    (control.offset_width() > 0).then_some(control)
}
