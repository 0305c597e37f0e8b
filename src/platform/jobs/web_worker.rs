//! A thread beside the page, which runs a script from the program's folder.

use std::rc::Rc;

use gloo::events::EventListener;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{MessageEvent, Worker, WorkerOptions, WorkerType};

use crate::platform::browser;

/// A worker of the browser, which is ended when this is dropped.
pub struct Thread {
    worker: Worker,
    _listeners: [EventListener; 2],
}

impl Thread {
    /// Starts the module at an address. `hear` gets what it posts, and `undefined` if it fails.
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

    /// Sends a message; whether it could be sent.
    pub fn post(&self, message: &JsValue) -> bool {
        self.worker.post_message(message).is_ok()
    }
}

impl Drop for Thread {
    fn drop(&mut self) {
        self.worker.terminate();
    }
}

/// The address of the program's folder, which the page's own script names, with a slash at its end. It is empty in the
/// site in one file, which has no folders. Under `trunk serve` there is none.
pub fn folder() -> Option<String> {
    const PROGRAM: &str = "script[data-js]";
    let script = browser::document()?.query_selector(PROGRAM).ok()??;
    let program = script.get_attribute("data-js")?;
    let Some(assets) = program.find("assets/") else { return Some(String::new()) };
    // The address of the page has changed since then, and that of the site's root has not.
    let (folder, _) = program.get(assets..)?.rsplit_once('/')?;
    Some(format!("{}{folder}/", browser::named_address("data-root")?.href()))
}
