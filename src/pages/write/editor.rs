//! The code field: `<faultline-editor>`, a custom element around CodeMirror (`static/editor/`).
//!
//! Its script loads with this page only. Until then, and in the prerendered page, the element shows the program as text.

use faultline_platform::browser;
use faultline_platform::jobs::web_worker::assets_url;
use faultline_script::ScriptError;
use faultline_ui::widgets::{dynamic_text, error_message, placeholder};
use gloo::events::EventListener;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::CustomEvent;
use yew::prelude::*;

use super::api;

pub const PROGRAM: &str = "Program";

/// Path of the element's script, relative to the wasm bundle's folder.
const SCRIPT: &str = "worker/editor.js";

#[derive(Properties, PartialEq)]
pub struct EditorProps {
    /// Identifies the text that is being edited. The undo history is cleared whenever this changes.
    pub document: AttrValue,
    pub program: AttrValue,
    pub error: Option<ScriptError>,
    pub on_input: Callback<String>,
}

const KEYS: &str = "Tab indents. To leave the editor, press Escape and then Tab.";
const NO_EDITOR: &str = "The editor could not be loaded. Check your connection, and reload the page.";

#[component]
pub fn Editor(EditorProps { document, program, error, on_input }: &EditorProps) -> Html {
    let element = use_node_ref();
    let has_failed = use_state_eq(|| false);
    use_effect_with(has_failed.setter(), |has_failed| load_script(has_failed.clone()));
    use_effect_with((element.clone(), on_input.clone()), |(element, on_input)| {
        let listener = listen_for_edits(element, on_input.clone());
        move || drop(listener)
    });

    let error_line = error.as_ref().map_or(0, |error| error.line);
    let error_text = error.as_ref().map_or("", |error| &error.text);
    let announcement = error.as_ref().map(ScriptError::to_string).unwrap_or_default();

    html! {
        <div class="program">
            <faultline-editor ref={element} translate="no" data-program={program.clone()}
                data-error-line={error_line.to_string()} data-document={document.clone()}
                data-error={error_text.to_owned()} data-label={PROGRAM} data-keys={KEYS}
                data-api={api::completions()}>
                <pre>{ dynamic_text(program.clone()) }</pre>
            </faultline-editor>
            <p class="hidden-name" data-announce="">{ dynamic_text(announcement) }</p>
            if *has_failed { { error_message(NO_EDITOR) } } else { { placeholder() } }
        </div>
    }
}

/// Asks the page to load the element's script.
fn load_script(has_failed: UseStateSetter<bool>) {
    let on_error = Closure::once_into_js(move || has_failed.set(true));
    let url = JsValue::from(assets_url().unwrap_or_default() + SCRIPT);
    browser::dispatch("faultline-editor", [("url", url), ("onError", on_error)].into_iter());
}

fn listen_for_edits(element: &NodeRef, on_input: Callback<String>) -> Option<EventListener> {
    let element = element.get()?;
    Some(EventListener::new(&element, "edit", move |event| {
        on_input.emit(event.unchecked_ref::<CustomEvent>().detail().as_string().unwrap_or_default());
    }))
}
