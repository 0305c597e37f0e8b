//! A modal dialog that is open while it is rendered.

use wasm_bindgen::{JsCast, JsValue};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct DialogProps {
    pub title: &'static str,
    #[prop_or_default]
    pub class: &'static str,
    /// A first paragraph, which a screen reader speaks when the dialog opens.
    #[prop_or_default]
    pub text: Option<AttrValue>,
    /// Called once the dialog has closed, by Escape or by submitting a `<form method="dialog">`.
    pub on_close: Callback<Event>,
    pub children: Html,
}

#[component]
pub fn Dialog(DialogProps { title, class, text, on_close, children }: &DialogProps) -> Html {
    let dialog = use_node_ref();
    use_effect_with(dialog.clone(), |dialog| {
        show_modal(dialog);
    });
    html! {
        <dialog ref={dialog} class={classes!("dialog", *class)} aria-labelledby="dialog-title"
            aria-describedby={text.as_ref().map(|_| "dialog-text")} onclose={on_close.clone()}>
            <h2 id="dialog-title">{ *title }</h2>
            { for text.iter().map(|text| html! { <p id="dialog-text">{ text }</p> }) }
            { children.clone() }
        </dialog>
    }
}

fn show_modal(dialog: &NodeRef) -> Option<JsValue> {
    let dialog = dialog.get()?;
    let method = js_sys::Reflect::get(&dialog, &JsValue::from_str("showModal")).ok()?;
    method.unchecked_into::<js_sys::Function>().call0(&dialog).ok()
}
