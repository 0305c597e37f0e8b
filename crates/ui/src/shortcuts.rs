//! The keyboard shortcuts of a story's question. They apply while the focus is in the question.

use yew::prelude::*;

/// Returns the position, from 0, that a digit key chooses.
pub fn chosen_position(event: &KeyboardEvent) -> Option<usize> {
    if event.ctrl_key() || event.meta_key() || event.alt_key() || event.repeat() {
        return None;
    }
    event.key().parse::<usize>().ok()?.checked_sub(1)
}
