//! A validated text field. Invalid input shows an error, and the last valid value stays in effect.

use std::rc::Rc;

use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

use super::widgets::message;
use crate::platform::browser::IS_BROWSER;
use crate::platform::markup::html;

/// Parses the input, returning its canonical form or an error message with the fix.
pub type Validator = Rc<dyn Fn(&str) -> Result<String, Html>>;

/// A value emitted by a form control.
#[derive(Debug, Clone, PartialEq)]
pub struct InputValue {
    /// In canonical form.
    pub text: String,
    /// Whether it continues a burst of typing or a drag, which is one undo step.
    pub is_gesture: bool,
}

#[derive(Properties)]
pub struct TextFieldProps {
    /// Unique on the page.
    pub id: &'static str,
    pub label: &'static str,
    #[prop_or_default]
    pub hint: AttrValue,
    /// The current value, in canonical form.
    pub value: AttrValue,
    pub validate: Validator,
    pub on_input: Callback<InputValue>,
    /// Whether to emit a value on every keystroke, rather than only on blur.
    #[prop_or_default]
    pub is_live: bool,
    /// Whether the field is a text area.
    #[prop_or_default]
    pub is_multiline: bool,
    /// Whether the field takes only digits, so that phones show a numeric keypad.
    #[prop_or_default]
    pub is_numeric: bool,
    #[prop_or(60)]
    pub chars_max: u32,
}

/// Never equal: the callbacks are recreated on every render and capture new state.
impl PartialEq for TextFieldProps {
    fn eq(&self, _: &Self) -> bool {
        false
    }
}

/// A validated text field.
#[component]
pub fn TextField(props: &TextFieldProps) -> Html {
    let (draft, update) = (use_mut_ref(|| props.value.to_string()), use_force_update());
    // The prerendered page has no listeners, so typed text would be lost.
    let readonly = !IS_BROWSER;
    let is_typing = use_mut_ref(|| false);
    // The value that was emitted but has not come back as a prop yet. A fast typist is a few characters ahead by then.
    let pending = use_mut_ref(|| None::<String>);
    // Sync during render, because an effect could run after the next keystroke and overwrite it.
    let last_value = use_mut_ref(|| props.value.clone());
    if last_value.replace(props.value.clone()) != props.value {
        let (value, mut pending) = (props.value.as_str(), pending.borrow_mut());
        // Keep a draft that differs from the canonical form only in spelling, such as spacing.
        if pending.is_none() && (props.validate)(&draft.borrow()).ok().as_deref() != Some(value) {
            draft.replace(value.to_owned());
        }
        pending.take_if(|pending| pending == value);
    }
    let emit = {
        let (validate, value, on_input) = (props.validate.clone(), props.value.clone(), props.on_input.clone());
        let (is_typing, pending) = (is_typing.clone(), pending.clone());
        move |text: &str| {
            if let Ok(text) = validate(text)
                && text != value.as_str()
            {
                pending.replace(Some(text.clone()));
                on_input.emit(InputValue { text, is_gesture: is_typing.replace(true) });
            }
        }
    };
    let oninput = {
        let (draft, emit, is_live) = (draft.clone(), emit.clone(), props.is_live);
        Callback::from(move |event: InputEvent| {
            let text = text_of(&event);
            if is_live {
                emit(&text);
            }
            draft.replace(text);
            update.force_update();
        })
    };
    let onchange = Callback::from(move |event: Event| {
        emit(&text_of(&event));
        is_typing.replace(false);
        pending.replace(None);
    });
    let value = draft.borrow().clone();
    let error = (props.validate)(&value).err();
    let (hint_id, error_id) = (format!("{}-hint", props.id), format!("{}-fault", props.id));
    let described_by = if error.is_some() { error_id.clone() } else { hint_id.clone() };
    let (id, is_invalid) = (props.id, error.is_some().to_string());
    let chars_max = props.chars_max.to_string();
    let inputmode = props.is_numeric.then_some("numeric");
    html! {
        <div class="field">
            <label for={id}>{ props.label }</label>
            if props.is_multiline {
                <textarea {id} rows="2" spellcheck="false" autocapitalize="off" autocomplete="off" {value} {readonly} {oninput}
                    {onchange} aria-invalid={is_invalid} aria-describedby={described_by} />
            } else {
                <input {id} type="text" spellcheck="false" autocapitalize="off" autocomplete="off" maxlength={chars_max}
                    {inputmode} {value} {readonly} {oninput} {onchange} aria-invalid={is_invalid}
                    aria-describedby={described_by} />
            }
            <div id={error_id} class="fault" role="status">{ error.clone().unwrap_or_default() }</div>
            <p id={hint_id} class="hint" hidden={error.is_some() || props.hint.is_empty()}>{ &props.hint }</p>
        </div>
    }
}

fn text_of(event: &Event) -> String {
    match event.target_dyn_into::<HtmlInputElement>() {
        Some(field) => field.value(),
        None => event.target_dyn_into::<HtmlTextAreaElement>().map(|field| field.value()).unwrap_or_default(),
    }
}

/// Renders a one-sentence error.
pub fn error_sentence<E: std::fmt::Display>(error: E) -> Html {
    message(&error.to_string())
}
