//! A validated text field. Invalid input shows an error, and the last valid value stays in effect.

use std::rc::Rc;

use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

use super::widgets::message;
use crate::platform::browser::IS_LIVE;

/// Parses the input, returning its canonical form or an error message with the fix.
pub type Read = Rc<dyn Fn(&str) -> Result<String, Html>>;

/// A value emitted by a form control.
#[derive(Debug, Clone, PartialEq)]
pub struct Given {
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
    pub read: Read,
    pub on_give: Callback<Given>,
    /// Whether to emit a value on every keystroke, rather than only on blur.
    #[prop_or_default]
    pub is_live: bool,
    /// Whether the field is a text area.
    #[prop_or_default]
    pub is_long: bool,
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
    let readonly = !IS_LIVE;
    let is_typing = use_mut_ref(|| false);
    // The value that was emitted but has not come back as a prop yet. A fast typist is a few characters ahead by then.
    let given = use_mut_ref(|| None::<String>);
    // Sync during render, because an effect could run after the next keystroke and overwrite it.
    let known = use_mut_ref(|| props.value.clone());
    if known.replace(props.value.clone()) != props.value {
        let (value, mut given) = (props.value.as_str(), given.borrow_mut());
        // Keep a draft that differs from the canonical form only in spelling, such as spacing.
        if given.is_none() && (props.read)(&draft.borrow()).ok().as_deref() != Some(value) {
            draft.replace(value.to_owned());
        }
        given.take_if(|given| given == value);
    }
    let give = {
        let (read, value, on_give) = (props.read.clone(), props.value.clone(), props.on_give.clone());
        let (is_typing, given) = (is_typing.clone(), given.clone());
        move |text: &str| {
            if let Ok(text) = read(text)
                && text != value.as_str()
            {
                given.replace(Some(text.clone()));
                on_give.emit(Given { text, is_gesture: is_typing.replace(true) });
            }
        }
    };
    let oninput = {
        let (draft, give, is_live) = (draft.clone(), give.clone(), props.is_live);
        Callback::from(move |event: InputEvent| {
            let text = text_of(&event);
            if is_live {
                give(&text);
            }
            draft.replace(text);
            update.force_update();
        })
    };
    let onchange = Callback::from(move |event: Event| {
        give(&text_of(&event));
        is_typing.replace(false);
        given.replace(None);
    });
    let value = draft.borrow().clone();
    let fault = (props.read)(&value).err();
    let (hint_id, fault_id) = (format!("{}-hint", props.id), format!("{}-fault", props.id));
    let described_by = if fault.is_some() { fault_id.clone() } else { hint_id.clone() };
    let (id, is_invalid) = (props.id, fault.is_some().to_string());
    let chars_max = props.chars_max.to_string();
    let inputmode = props.is_numeric.then_some("numeric");
    html! {
        <div class="field">
            <label for={id}>{ props.label }</label>
            if props.is_long {
                <textarea {id} rows="2" spellcheck="false" autocapitalize="off" autocomplete="off" {value} {readonly} {oninput}
                    {onchange} aria-invalid={is_invalid} aria-describedby={described_by} />
            } else {
                <input {id} type="text" spellcheck="false" autocapitalize="off" autocomplete="off" maxlength={chars_max}
                    {inputmode} {value} {readonly} {oninput} {onchange} aria-invalid={is_invalid}
                    aria-describedby={described_by} />
            }
            <div id={fault_id} class="fault" role="status">{ fault.clone().unwrap_or_default() }</div>
            <p id={hint_id} class="hint" hidden={fault.is_some() || props.hint.is_empty()}>{ &props.hint }</p>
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
pub fn sentence<E: std::fmt::Display>(fault: E) -> Html {
    message(&fault.to_string())
}
