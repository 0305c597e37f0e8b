//! A slider with its value next to it. A whole drag is one undo step.

use std::cell::Cell;
use std::rc::Rc;

use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::undo_step::UndoStep;
use super::widgets::dynamic_text;

/// Whether a slider on the page is being dragged, in which case its next value continues the same gesture.
pub type Drag = Rc<Cell<bool>>;

/// The state of a slider.
#[derive(Debug)]
pub struct Slider {
    /// Unique on the page.
    pub id: &'static str,
    pub label: &'static str,
    pub min: i32,
    pub max: i32,
    /// The current numeric value, which may lie between two steps.
    pub value: String,
    /// The current value as displayed.
    pub value_text: String,
}

/// Renders the slider. `on_slide` receives the value and its undo step.
pub fn slider(slider: Slider, drag: &Drag, on_slide: Callback<(i32, UndoStep)>) -> Html {
    let oninput = {
        let drag = drag.clone();
        Callback::from(move |event: InputEvent| {
            let field: HtmlInputElement = event.target_unchecked_into();
            if let Ok(value) = field.value().parse() {
                on_slide.emit((value, UndoStep::same_if(drag.replace(true))));
            }
        })
    };
    let onchange = {
        let drag = drag.clone();
        Callback::from(move |_| drag.set(false))
    };
    let Slider { id, label, min, max, value, value_text } = slider;
    html! {
        <div class="field">
            <label for={id}>{ label }</label>
            <span class="slider">
                <input {id} type="range" min={min.to_string()} max={max.to_string()} step="1" {value} {oninput}
                    {onchange} aria-valuetext={value_text.clone()} />
                <output aria-live="off" for={id}>{ dynamic_text(value_text) }</output>
            </span>
        </div>
    }
}
