//! A thin wrapper around a Web Worker.

use std::rc::Rc;

use gloo::events::EventListener;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{MessageEvent, Worker, WorkerOptions, WorkerType};

use crate::platform::browser;

/// A module Web Worker, terminated on drop.
pub struct Thread {
    worker: Worker,
    _listeners: [EventListener; 2],
}

impl Thread {
    /// Spawns a worker from the script at `url`. `on_message` receives its messages, or `undefined` on an error.
    pub fn start(address: &str, hear: Rc<dyn Fn(JsValue)>) -> Option<Thread> {
        let options = WorkerOptions::new();
        options.set_type(WorkerType::Module);
        let worker = Worker::new_with_options(address, &options).ok()?;
        let listen = |name: &'static str| {
            let hear = hear.clone();
            EventListener::new(&worker, name, move |event| {
                hear(event.dyn_ref().map_or(JsValue::UNDEFINED, MessageEvent::data));
            })
        };
        let listeners = [listen("message"), listen("error")];
        Some(Thread { worker, _listeners: listeners })
    }

    /// Posts a message. Returns whether it succeeded.
    pub fn post(&self, message: &JsValue) -> bool {
        self.worker.post_message(message).is_ok()
    }
}

impl Drop for Thread {
    fn drop(&mut self) {
        self.worker.terminate();
    }
}

/// Returns the URL of the assets folder with a trailing slash, from the page's boot script. It is empty in the
/// single-file build, and `None` under `trunk serve`.
pub fn folder() -> Option<String> {
    const PROGRAM: &str = "script[data-js]";
    let script = browser::document()?.query_selector(PROGRAM).ok()??;
    let program = script.get_attribute("data-js")?;
    let Some(assets) = program.find("assets/") else { return Some(String::new()) };
    // Resolve against the site root, because the page's URL may have changed since it loaded.
    let (folder, _) = program.get(assets..)?.rsplit_once('/')?;
    Some(format!("{}{folder}/", browser::named_address("data-root")?.href()))
}
