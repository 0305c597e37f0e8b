//! Client for the Web Worker that runs the user's script (`crates/script-worker`).
//!
//! The page stays responsive whatever the script does. A worker that stops responding is terminated, and the next
//! request starts a new one.
//!
//! Under `trunk serve` there is no worker. The page's own wasm bundle then includes the interpreter and runs it in
//! slices on the main thread ([`within`]). Scripts have resource limits, so no slice takes long.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use faultline_script::rpc::Answer;
use gloo::timers::callback::Timeout;
use wasm_bindgen::JsValue;
use yew::Callback;

use crate::platform::jobs::web_worker::{self, Thread};

/// Path of the worker script, relative to the wasm bundle's folder.
const SCRIPT: &str = "worker/worker.js";
/// Message that cancels the running search.
const STOP: &str = "stop";
/// Time without a response, in milliseconds, after which the worker is considered stuck. For the first request it
/// includes the download.
const PATIENCE_MS: u32 = 20_000;

/// Response callback. Receives `None` if the worker is unavailable or stuck.
pub type OnAnswer = Callback<Option<Answer>>;

/// Handle to the script worker, which starts on the first request.
#[derive(Clone, Default)]
pub struct Servers(Rc<Inner>);

#[derive(Default)]
struct Inner {
    running: RefCell<Option<Thread>>,
    n_asked: Cell<u32>,
    asked: RefCell<Vec<Asked>>,
}

struct Asked {
    number: u32,
    /// Whether the request sends progress updates and can be cancelled.
    is_long: bool,
    on_answer: OnAnswer,
    patience: Timeout,
}

impl Servers {
    /// Sends a request. A long-running request reports progress and cancels the previous long-running one.
    pub fn ask(&self, question: &str, is_long: bool, on_answer: OnAnswer) {
        let number = self.0.n_asked.get() + 1;
        self.0.n_asked.set(number);
        if is_long {
            self.stop();
        }
        let patience = patience(&self.0);
        self.0.asked.borrow_mut().push(Asked { number, is_long, on_answer, patience });
        if !self.post(&format!("{number}\n{question}")) {
            #[cfg(feature = "texts")]
            within::answer(&self.0, number, question);
            #[cfg(not(feature = "texts"))]
            self.0.give_up();
        }
    }

    /// Cancels the long-running request. Its callback is not called again.
    pub fn stop(&self) {
        self.0.asked.borrow_mut().retain(|asked| !asked.is_long);
        if self.0.running.borrow().is_some() {
            self.post(STOP);
        }
    }

    fn post(&self, text: &str) -> bool {
        let mut running = self.0.running.borrow_mut();
        if running.is_none() {
            *running = start(&self.0);
        }
        running.as_ref().is_some_and(|running| running.post(&JsValue::from_str(text)))
    }
}

/// Starts the timer that terminates an unresponsive worker.
fn patience(inner: &Rc<Inner>) -> Timeout {
    let inner = Rc::downgrade(inner);
    Timeout::new(PATIENCE_MS, move || {
        if let Some(inner) = inner.upgrade() {
            inner.give_up();
        }
    })
}

/// Starts the worker. In the single-file build, `static/single.js` emulates it.
fn start(inner: &Rc<Inner>) -> Option<Thread> {
    let inner = Rc::downgrade(inner);
    let on_posted = move |posted: JsValue| {
        if let Some(inner) = inner.upgrade() {
            hear(&inner, posted.as_string());
        }
    };
    Thread::start(&(web_worker::folder()? + SCRIPT), Rc::new(on_posted))
}

/// Fallback that runs scripts on the main thread, in builds that include the interpreter.
#[cfg(feature = "texts")]
mod within {
    use std::rc::Rc;

    use faultline_script::rpc::{UNDERWAY, Workshop};
    use gloo::timers::callback::Timeout;

    use super::{Inner, hear};

    /// Handles a request in a later task, so that the page can render the typed text first.
    pub fn answer(inner: &Rc<Inner>, number: u32, question: &str) {
        let (inner, question) = (inner.clone(), question.to_owned());
        Timeout::new(0, move || {
            let mut workshop = Workshop::default();
            let answer = workshop.ask_text(&question);
            go_on(&inner, number, workshop, answer);
        })
        .forget();
    }

    fn go_on(inner: &Rc<Inner>, number: u32, mut workshop: Workshop, answer: String) {
        let is_underway = answer.starts_with(UNDERWAY);
        hear(inner, Some(format!("{number}\n{answer}")));
        // Stop if the request was cancelled.
        if is_underway && inner.asked.borrow().iter().any(|asked| asked.number == number) {
            let inner = inner.clone();
            Timeout::new(0, move || {
                let answer = workshop.go_on().to_text();
                go_on(&inner, number, workshop, answer);
            })
            .forget();
        }
    }
}

/// Handles a worker message: the request id, a newline and the response.
fn hear(inner: &Rc<Inner>, posted: Option<String>) {
    let answer = posted.as_deref().and_then(|posted| {
        let (number, text) = posted.split_once('\n')?;
        Some((number.parse::<u32>().ok()?, Answer::from_text(text)?))
    });
    let Some((number, answer)) = answer else { return inner.give_up() };
    let mut asked = inner.asked.borrow_mut();
    // Ignore responses to cancelled requests.
    let Some(place) = asked.iter().position(|asked| asked.number == number) else { return };
    let on_answer = asked[place].on_answer.clone();
    match answer {
        Answer::Underway(_) => asked[place].patience = patience(inner),
        _ => drop(asked.remove(place)),
    }
    drop(asked);
    on_answer.emit(Some(answer));
}

impl Inner {
    /// Terminates the worker and fails all pending requests.
    fn give_up(&self) {
        self.running.borrow_mut().take();
        let asked = self.asked.take();
        asked.into_iter().for_each(|asked| asked.on_answer.emit(None));
    }
}
