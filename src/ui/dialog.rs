//! A modal dialog that is open while it is rendered.

use wasm_bindgen::{JsCast, JsValue};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct DialogProps {
    pub title: &'static str,
    #[prop_or_default]
    pub class: &'static str,
    /// Called once the dialog has closed, by Escape or by submitting a `<form method="dialog">`.
    pub on_close: Callback<Event>,
    pub children: Html,
}

#[component]
pub fn Dialog(DialogProps { title, class, on_close, children }: &DialogProps) -> Html {
    let dialog = use_node_ref();
    use_effect_with(dialog.clone(), |dialog| {
        show_modal(dialog);
    });
    html! {
        <dialog ref={dialog} class={classes!("dialog", *class)} aria-labelledby="dialog-title" onclose={on_close.clone()}>
            <h2 id="dialog-title">{ *title }</h2>
            { children.clone() }
        </dialog>
    }
}

fn show_modal(dialog: &NodeRef) -> Option<JsValue> {
    let dialog = dialog.get()?;
    let method = js_sys::Reflect::get(&dialog, &JsValue::from_str("showModal")).ok()?;
    method.unchecked_into::<js_sys::Function>().call0(&dialog).ok()
}
