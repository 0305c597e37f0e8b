//! A thin wrapper around a Web Worker.

use std::rc::Rc;

use gloo::events::EventListener;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{MessageEvent, Worker, WorkerOptions, WorkerType};

use crate::browser;

/// A module Web Worker, terminated on drop.
pub struct WebWorker {
    worker: Worker,
    _listeners: [EventListener; 2],
}

impl WebWorker {
    /// Spawns a worker from the script at `url`. `on_message` receives its messages, or `undefined` on an error.
    pub fn spawn(url: &str, on_message: Rc<dyn Fn(JsValue)>) -> Option<WebWorker> {
        let options = WorkerOptions::new();
        options.set_type(WorkerType::Module);
        let worker = Worker::new_with_options(url, &options).ok()?;
        let listen = |name: &'static str| {
            let on_message = on_message.clone();
            EventListener::new(&worker, name, move |event| {
                on_message(event.dyn_ref().map_or(JsValue::UNDEFINED, MessageEvent::data));
            })
        };
        let listeners = [listen("message"), listen("error")];
        Some(WebWorker { worker, _listeners: listeners })
    }

    /// Posts a message. Returns whether it succeeded.
    pub fn post(&self, message: &JsValue) -> bool {
        self.worker.post_message(message).is_ok()
    }
}

impl Drop for WebWorker {
    fn drop(&mut self) {
        self.worker.terminate();
    }
}

/// Returns the URL of the assets folder with a trailing slash, from the page's boot script. It is empty in the
/// single-file build, and the root under `trunk serve`.
pub fn assets_url() -> Option<String> {
    const BOOT_SCRIPT: &str = "script[data-js]";
    let script = browser::document()?.query_selector(BOOT_SCRIPT).ok()??;
    let script_url = script.get_attribute("data-js")?;
    let Some(assets) = script_url.find("assets/") else {
        return Some(if script_url.starts_with('/') { "/" } else { "" }.to_owned());
    };
    // Resolve against the site root, because the page's URL may have changed since it loaded.
    let (folder, _) = script_url.get(assets..)?.rsplit_once('/')?;
    Some(format!("{}{folder}/", browser::root_attribute_url("data-root")?.href()))
}
