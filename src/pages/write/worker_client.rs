//! Client for the Web Worker that runs the user's script (`crates/script-worker`).
//!
//! The page stays responsive whatever the script does. A worker that stops responding is terminated, and the next
//! request starts a new one.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use faultline_platform::jobs::web_worker::{self, WebWorker};
use faultline_script::rpc::Response;
use gloo::timers::callback::Timeout;
use wasm_bindgen::JsValue;
use yew::Callback;

/// Path of the worker script, relative to the wasm bundle's folder.
const SCRIPT: &str = "worker/worker.js";
/// Message that cancels the running search.
const STOP: &str = "stop";
/// Time without a response, in milliseconds, after which the worker is considered stuck. For the first request it
/// includes the download.
const RESPONSE_TIMEOUT_MS: u32 = 60_000;

/// Response callback. Receives `None` if the worker is unavailable or stuck.
pub type OnResponse = Callback<Option<Response>>;

/// Handle to the script worker, which starts on the first request.
#[derive(Clone, Default)]
pub struct ScriptWorker(Rc<Inner>);

#[derive(Default)]
struct Inner {
    worker: RefCell<Option<WebWorker>>,
    last_id: Cell<u32>,
    pending: RefCell<Vec<PendingRequest>>,
}

struct PendingRequest {
    id: u32,
    /// Whether the request sends progress updates and can be cancelled.
    is_long: bool,
    on_response: OnResponse,
    timeout: Timeout,
}

impl ScriptWorker {
    /// Sends a request. A long-running request reports progress and cancels the previous long-running one.
    pub fn request(&self, request: &str, is_long: bool, on_response: OnResponse) {
        let id = self.0.last_id.get() + 1;
        self.0.last_id.set(id);
        if is_long {
            self.cancel();
        }
        let timeout = start_timeout(&self.0);
        self.0.pending.borrow_mut().push(PendingRequest { id, is_long, on_response, timeout });
        if !self.post(&format!("{id}\n{request}")) {
            self.0.abort();
        }
    }

    /// Cancels the long-running request. Its callback is not called again.
    pub fn cancel(&self) {
        self.0.pending.borrow_mut().retain(|pending| !pending.is_long);
        if self.0.worker.borrow().is_some() {
            self.post(STOP);
        }
    }

    fn post(&self, text: &str) -> bool {
        let mut worker = self.0.worker.borrow_mut();
        if worker.is_none() {
            *worker = start(&self.0);
        }
        worker.as_ref().is_some_and(|worker| worker.post(&JsValue::from_str(text)))
    }
}

/// Starts the timer that terminates an unresponsive worker.
fn start_timeout(inner: &Rc<Inner>) -> Timeout {
    let inner = Rc::downgrade(inner);
    Timeout::new(RESPONSE_TIMEOUT_MS, move || {
        if let Some(inner) = inner.upgrade() {
            inner.abort();
        }
    })
}

/// Starts the worker. In the single-file build, `static/single.js` emulates it.
fn start(inner: &Rc<Inner>) -> Option<WebWorker> {
    let inner = Rc::downgrade(inner);
    let on_message = move |message: JsValue| {
        if let Some(inner) = inner.upgrade() {
            handle_message(&inner, message.as_string());
        }
    };
    WebWorker::spawn(&(web_worker::assets_url()? + SCRIPT), Rc::new(on_message))
}

/// Handles a worker message: the request id, a newline and the response.
fn handle_message(inner: &Rc<Inner>, message: Option<String>) {
    let response = message.as_deref().and_then(|message| {
        let (id, text) = message.split_once('\n')?;
        Some((id.parse::<u32>().ok()?, Response::from_text(text)?))
    });
    let Some((id, response)) = response else { return inner.abort() };
    let mut pending = inner.pending.borrow_mut();
    // Ignore responses to cancelled requests.
    let Some(index) = pending.iter().position(|pending| pending.id == id) else { return };
    let on_response = pending[index].on_response.clone();
    match response {
        Response::Running(_) => pending[index].timeout = start_timeout(inner),
        _ => drop(pending.remove(index)),
    }
    drop(pending);
    on_response.emit(Some(response));
}

impl Inner {
    /// Terminates the worker and fails all pending requests.
    fn abort(&self) {
        self.worker.borrow_mut().take();
        let pending = self.pending.take();
        pending.into_iter().for_each(|pending| pending.on_response.emit(None));
    }
}
