//! A list of steps that are reordered with buttons, with Alt and an arrow key, or by dragging.

use faultline_platform::browser;
use faultline_platform::content::{Inline, plain};
use web_sys::Element;
use yew::prelude::*;

use crate::rich_text::definition;

/// Renders a sortable list of steps. `on_move` receives the source and destination positions.
pub fn sortable_list(steps: &[&[Inline]], on_move: &Callback<[usize; 2]>) -> Html {
    let items = steps.iter().enumerate().map(|(position, text)| step_item(position, steps.len(), text, on_move));

    let onpointerdown = Callback::from(|event: PointerEvent| {
        start_drag(&event);
    });
    let on_drag = on_move.clone();
    let onpointermove = Callback::from(move |event: PointerEvent| {
        if let Some(by) = drag_move(&event) {
            on_drag.emit(by);
        }
    });

    html! {
        <div>
            <p class="hint">
                { "Put the earliest step first. Drag a step, or press its arrows." }
            </p>
            <ol class="to-order" {onpointerdown} {onpointermove}>
                { for items }
            </ol>
        </div>
    }
}

fn step_item(position: usize, n_steps: usize, text: &[Inline], on_move: &Callback<[usize; 2]>) -> Html {
    let step_move = |direction, to| StepMove { direction, from: position, to, on_move: on_move.clone() };
    let up = step_move("up", position.checked_sub(1));
    let down = step_move("down", Some(position + 1).filter(|to| *to < n_steps));

    let up_button = up.button("↑", "Alt+ArrowUp", text);
    let down_button = down.button("↓", "Alt+ArrowDown", text);
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        match (event.alt_key(), event.key().as_str()) {
            (true, "ArrowUp") => up.apply(),
            (true, "ArrowDown") => down.apply(),
            _ => return,
        }
        event.prevent_default();
    });

    html! {
        <li key={position} {onkeydown}>
            <span class="grip" aria-hidden="true"></span>
            <span class="step-text" dir="auto">{ definition(text) }</span>
            { up_button }
            { down_button }
        </li>
    }
}

/// The move of a step by one place.
#[derive(Clone)]
struct StepMove {
    /// `up` or `down`.
    direction: &'static str,
    from: usize,
    /// `None` if the step is at that end of the list.
    to: Option<usize>,
    on_move: Callback<[usize; 2]>,
}

impl StepMove {
    fn apply(&self) {
        let Some(to) = self.to else { return };
        self.on_move.emit([self.from, to]);
        // Buttons are keyed by position, so move the focus along with the step.
        browser::focus(&format!("#step-{to}-{}", self.direction));
    }

    fn button(&self, sign: &'static str, shortcut: &'static str, text: &[Inline]) -> Html {
        let StepMove { direction, from, to, .. } = self;
        let step_move = self.clone();
        let onclick = Callback::from(move |_: MouseEvent| step_move.apply());
        html! {
            <button type="button" id={format!("step-{from}-{direction}")} {onclick} aria-keyshortcuts={shortcut}
                aria-disabled={to.is_none().to_string()} aria-label={format!("Move {direction}: {}", plain(text))}>
                { sign }
            </button>
        }
    }
}

/// Attribute that marks the dragged step. It is set directly in the DOM, because the component's state holds only the
/// order.
const DRAGGED_ATTRIBUTE: &str = "data-held";

/// Starts dragging the step under the pointer, unless the pointer is on one of its buttons.
fn start_drag(event: &PointerEvent) -> Option<()> {
    let target = event.target_dyn_into::<Element>()?;
    if event.button() != 0 || target.closest("button").ok()?.is_some() {
        return None;
    }
    let step = target.closest(".to-order > li").ok()??;
    let list = step.parent_element()?;
    for other in steps_of(&list) {
        let _ = other.remove_attribute(DRAGGED_ATTRIBUTE);
    }
    step.set_attribute(DRAGGED_ATTRIBUTE, "").ok()?;
    list.set_pointer_capture(event.pointer_id()).ok()
}

/// Returns the source and destination if the drag has moved the step.
fn drag_move(event: &PointerEvent) -> Option<[usize; 2]> {
    let list = event.target_dyn_into::<Element>()?.closest(".to-order").ok()??;
    if !list.has_pointer_capture(event.pointer_id()) {
        return None;
    }
    let steps: Vec<Element> = steps_of(&list).collect();
    let from = steps.iter().position(|step| step.has_attribute(DRAGGED_ATTRIBUTE))?;
    let middles = steps.iter().map(|step| {
        let area = step.get_bounding_client_rect();
        area.top() + area.height() / 2.0
    });
    let to = drop_position(from, f64::from(event.client_y()), middles);
    if from == to {
        return None;
    }
    steps[from].remove_attribute(DRAGGED_ATTRIBUTE).ok()?;
    steps[to].set_attribute(DRAGGED_ATTRIBUTE, "").ok()?;
    Some([from, to])
}

fn steps_of(list: &Element) -> impl Iterator<Item = Element> {
    std::iter::successors(list.first_element_child(), Element::next_element_sibling)
}

/// Returns the position for a step dragged to `y`: after every other step whose midpoint is above it. Using midpoints
/// stops steps of different heights from oscillating.
fn drop_position(dragged_index: usize, y: f64, middles: impl Iterator<Item = f64>) -> usize {
    middles.enumerate().filter(|(position, middle)| *position != dragged_index && *middle < y).count()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_dragged_step_passes_others_at_their_midpoints() {
        // Steps of heights 20, 20, 60 and 20, from the top.
        let position = |dragged_index, y| drop_position(dragged_index, y, [10.0, 30.0, 70.0, 110.0].into_iter());
        assert_eq!([5.0, 29.0, 31.0, 69.0, 71.0, 500.0].map(|y| position(0, y)), [0, 0, 1, 1, 2, 3]);
        assert_eq!([500.0, 100.0, 69.0, 15.0, -5.0].map(|y| position(3, y)), [3, 3, 2, 1, 0]);
    }
}
