//! The servers that run the program: a program of their own, in a thread beside the page (`crates/worker`). Whatever
//! somebody has written, the page goes on. One that does not answer is ended, and another one started.
//!
//! Under `trunk serve` nothing stands beside the page. Then its own program has the language, and answers step by step
//! ([`within`]): programs have limits, so no step takes long.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use faultline_script::rpc::Answer;
use gloo::timers::callback::Timeout;
use wasm_bindgen::JsValue;
use yew::Callback;

use crate::platform::jobs::web_worker::{self, Thread};

/// Where the script of the servers is, from the folder of the program.
const SCRIPT: &str = "worker/worker.js";
/// What ends what is going on.
const STOP: &str = "stop";
/// How long an answer may take before the servers are taken for stuck, in milliseconds. The first one includes the
/// download.
const PATIENCE_MS: u32 = 20_000;

/// Hears what is answered; nothing if the servers are not there or got stuck.
pub type OnAnswer = Callback<Option<Answer>>;

/// The way to the servers, which start with the first question.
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
    /// Whether it is answered step by step.
    is_long: bool,
    on_answer: OnAnswer,
    patience: Timeout,
}

impl Servers {
    /// Asks a question. One that takes long is answered step by step, and ends the last such one.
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

    /// Ends what takes long; it is not answered any more.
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

/// Gives up once nothing was answered for so long.
fn patience(inner: &Rc<Inner>) -> Timeout {
    let inner = Rc::downgrade(inner);
    Timeout::new(PATIENCE_MS, move || {
        if let Some(inner) = inner.upgrade() {
            inner.give_up();
        }
    })
}

/// Starts the servers. In the site in one file, `static/single.js` stands in for their thread.
fn start(inner: &Rc<Inner>) -> Option<Thread> {
    let inner = Rc::downgrade(inner);
    let on_posted = move |posted: JsValue| {
        if let Some(inner) = inner.upgrade() {
            hear(&inner, posted.as_string());
        }
    };
    Thread::start(&(web_worker::folder()? + SCRIPT), Rc::new(on_posted))
}

/// The program of the page as its own servers, where it has all parts in it.
#[cfg(feature = "texts")]
mod within {
    use std::rc::Rc;

    use faultline_script::rpc::{UNDERWAY, Workshop};
    use gloo::timers::callback::Timeout;

    use super::{Inner, hear};

    /// Answers a question, once the page has drawn what was typed.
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
        // Whoever has stopped it does not wait any more.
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

/// An answer has come: its number, a new line, and its text.
fn hear(inner: &Rc<Inner>, posted: Option<String>) {
    let answer = posted.as_deref().and_then(|posted| {
        let (number, text) = posted.split_once('\n')?;
        Some((number.parse::<u32>().ok()?, Answer::from_text(text)?))
    });
    let Some((number, answer)) = answer else { return inner.give_up() };
    let mut asked = inner.asked.borrow_mut();
    // Nobody waits any more for what was stopped.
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
    /// Ends the servers, and tells all who wait.
    fn give_up(&self) {
        self.running.borrow_mut().take();
        let asked = self.asked.take();
        asked.into_iter().for_each(|asked| asked.on_answer.emit(None));
    }
}
