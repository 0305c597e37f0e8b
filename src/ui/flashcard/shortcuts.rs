//! Keyboard shortcuts for the questions of exams and stories. They apply while focus is in the question.

use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

/// A keyboard shortcut in a question.
pub enum Shortcut {
    /// Zero-based: key 1 is `Digit(0)`.
    Digit(usize),
    /// Enter or Space, unless it activates the focused element.
    Continue,
}

/// Returns the shortcut for a key event, unless the focused element uses that key itself.
pub fn shortcut_for(event: &KeyboardEvent) -> Option<Shortcut> {
    if event.ctrl_key() || event.meta_key() || event.alt_key() || event.repeat() {
        return None;
    }
    let key = event.key();
    // Space toggles checkboxes and radio buttons; Enter does not.
    let others = match key.as_str() {
        "Enter" => "a, button, summary, [type=text]",
        " " => "a, button, summary, input",
        digit => return digit.parse::<usize>().ok()?.checked_sub(1).map(Shortcut::Digit),
    };
    let target: Option<Element> = event.target().and_then(|target| target.dyn_into().ok());
    target.and_then(|target| target.closest(others).ok()?).is_none().then_some(Shortcut::Continue)
}
