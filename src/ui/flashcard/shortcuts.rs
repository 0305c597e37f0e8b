//! The keys that questions know, in cards and in exams: they work while the focus is in the question.

use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

/// A key with a meaning in a question.
pub enum Key {
    /// From 0 for the key 1.
    Digit(usize),
    /// Enter or Space, unless it presses what has the focus.
    Go,
}

/// The key that was pressed, if it has a meaning here and no other one where the focus is.
pub fn pressed(event: &KeyboardEvent) -> Option<Key> {
    if event.ctrl_key() || event.meta_key() || event.alt_key() || event.repeat() {
        return None;
    }
    let key = event.key();
    // Space ticks a box and chooses an option; Enter does neither.
    let others = match key.as_str() {
        "Enter" => "a, button, summary, [type=text]",
        " " => "a, button, summary, input",
        digit => return digit.parse::<usize>().ok()?.checked_sub(1).map(Key::Digit),
    };
    let target: Option<Element> = event.target().and_then(|target| target.dyn_into().ok());
    target.and_then(|target| target.closest(others).ok()?).is_none().then_some(Key::Go)
}
