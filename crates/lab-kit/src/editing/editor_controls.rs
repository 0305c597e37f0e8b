//! Controls for the labs whose picture is an editor. Their styles are in `static/css/editor_sheet.css`.

use std::rc::Rc;

use faultline_ui::icon::{self, icon};
use faultline_ui::text_field::{InputValue, TextField, Validator, error_sentence};
use faultline_ui::widgets::dynamic_text;
use yew::prelude::*;

const CROSS: &str = "M-6-6 6 6M6-6-6 6";
const QUESTION_MARK: &str = "M-4-4a4 4 0 1 1 6 3.5c-1.5 1-2 1.5-2 3M0 7.5v.1";

/// Renders a tick, a cross, or a question mark for `None`.
pub fn sign(verdict: Option<bool>) -> Html {
    icon(verdict.map_or(QUESTION_MARK, |holds| if holds { icon::TICK } else { CROSS }))
}

/// Renders a button that does `action`. Without one, it is disabled but keeps the focus.
pub fn action_button(class: &'static str, text: &'static str, action: Option<Callback<()>>) -> Html {
    labelled_button(class, text, None, action)
}

/// Like [`action_button`], with an accessible name for a button that shows only a symbol.
pub fn labelled_button(
    class: &'static str,
    text: &'static str,
    label: Option<&'static str>,
    action: Option<Callback<()>>,
) -> Html {
    let is_disabled = action.is_none().then_some("true");
    let onclick = action.map(|action| action.reform(|_: MouseEvent| ()));
    html! {
        <button type="button" {class} aria-label={label} title={label} aria-disabled={is_disabled} {onclick}>
            { dynamic_text(text) }
        </button>
    }
}

/// Renders a row of buttons of which one is pressed. `on_choose` receives an index into `options`, and is `None` if
/// the choice cannot be changed.
pub fn switch(
    label: &'static str,
    options: &[&str],
    current: Option<usize>,
    on_choose: Option<Callback<usize>>,
) -> Html {
    let button = |(nth, text): (usize, &&str)| {
        let onclick = on_choose.as_ref().map(|on_choose| on_choose.reform(move |_: MouseEvent| nth));
        html! {
            <button type="button" aria-pressed={(current == Some(nth)).to_string()} disabled={onclick.is_none()} {onclick}>
                { dynamic_text((*text).to_owned()) }
            </button>
        }
    };
    html! { <span class="option-switch" role="group" aria-label={label}>{ for options.iter().enumerate().map(button) }</span> }
}

/// Renders a term's definition with its source.
pub fn definition(name: &'static str, meaning: &'static str, source: &'static str) -> Html {
    html! { <div key={name} class="sheet-definition"><p><b>{ "Definition: " }{ name }{ ". " }</b>{ meaning }</p><cite>{ source }</cite></div> }
}

/// Renders the text area with a picture's notation. `canonical` parses typed text and formats it again.
pub fn notation_field(
    [label, hint]: [&'static str; 2],
    value: String,
    canonical: fn(&str) -> Result<String, String>,
    on_input: Callback<InputValue>,
) -> Html {
    let validate: Validator = Rc::new(move |text| canonical(text).map_err(error_sentence));
    html! {
        <div class="sheet-notation">
            <TextField id="notation" {label} {hint} {value} {validate} {on_input} is_live=true is_multiline=true />
        </div>
    }
}
