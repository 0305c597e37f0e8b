//! The parts of a picture that can be pressed or dragged.

use yew::prelude::*;

use super::plain::circle;

/// Makes `content` a button. `is_pressed` is given for one that toggles or selects.
pub fn pressable(label: String, is_pressed: Option<bool>, on_press: Callback<()>, content: Html) -> Html {
    let onclick = on_press.reform(|_: MouseEvent| ());
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        if matches!(event.key().as_str(), "Enter" | " ") {
            event.prevent_default();
            on_press.emit(());
        }
    });
    html! {
        <g class="pressable takes-click" role="button" tabindex="0" aria-label={label}
            aria-pressed={is_pressed.map(|is_pressed| is_pressed.to_string())} {onclick} {onkeydown}>
            { content }
        </g>
    }
}

/// Lays a button over a `drawing` whose text is a state rather than a label. Inside the button, that text would be hidden
/// from screen readers, and would contradict the button's name. `target` is the shape that shows the focus.
pub fn pressable_over(
    drawing: Html,
    target: Html,
    label: String,
    is_pressed: Option<bool>,
    on_press: Callback<()>,
) -> Html {
    html! {
        <g class="press-area">
            <g class="takes-click" onclick={on_press.reform(|_: MouseEvent| ())}>{ drawing }</g>
            { pressable(label, is_pressed, on_press, target) }
        </g>
    }
}

/// A part that is dragged along a scale, as a screen reader announces it.
pub struct Handle {
    /// Its `data-handle`, by which the drag surface's listeners recognise it.
    pub index: usize,
    pub label: String,
    pub range: std::ops::RangeInclusive<i32>,
    pub value: i32,
    pub value_text: String,
    /// The centre of its touch target.
    pub at: [i32; 2],
}

/// Makes `content` a slider. The drag surface around the picture handles its pointer and keys.
pub fn draggable(Handle { index, label, range, value, value_text, at }: Handle, content: Html) -> Html {
    html! {
        <g class="draggable" role="slider" tabindex="0" data-handle={index.to_string()} aria-label={label}
            aria-valuemin={range.start().to_string()} aria-valuemax={range.end().to_string()}
            aria-valuenow={value.to_string()} aria-valuetext={value_text}>
            { circle("touch-target", at, 22) }
            { content }
        </g>
    }
}

/// Returns the step by which an arrow key moves a handle: -1 for left or up, 1 for right or down.
pub fn arrow_step(event: &KeyboardEvent) -> Option<i32> {
    match event.key().as_str() {
        "ArrowLeft" | "ArrowUp" => Some(-1),
        "ArrowRight" | "ArrowDown" => Some(1),
        _ => None,
    }
}

/// Renders the two triangles that mark a draggable part, `gap` units either side of it and turned by `degrees`.
pub fn grips([x, y]: [i32; 2], gap: i32, degrees: i32) -> Html {
    let d = format!("M{gap} -4.5l6 4.5-6 4.5ZM-{gap} -4.5l-6 4.5 6 4.5Z");
    html! { <path class="arrowhead t-pen" {d} transform={format!("translate({x} {y}) rotate({degrees})")} /> }
}
