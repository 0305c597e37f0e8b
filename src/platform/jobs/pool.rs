//! Workers that do long jobs beside the page: one for each core but the page's (`crates/jobs-worker`).
//!
//! Their program is fetched only when a job has outlasted its first slices. A worker begins the job anew, since what
//! the page has done by then is little, and is not in a form that can be sent.
//!
//! Nobody is told when workers cannot be had: in the site in one file, in a course package, without a network, where
//! the host forbids them, or where the reader saves data. The slices just go on.

use std::any::Any;
use std::cell::{Cell, RefCell};
use std::rc::Rc;

use faultline_jobs::pool::{Errand, Line, Pool, Stand};
use faultline_jobs::{Task, message};
use gloo::timers::callback::Timeout;
use wasm_bindgen::JsValue;

use super::web_worker::{self, Thread};
use super::{Away, LOOK_MS, Offer, Seen};
use crate::platform::browser;

/// Where the workers' script is, from the folder of the program.
const SCRIPT: &str = "jobs/jobs.js";
/// How long the page works on a job before workers are started for it, in milliseconds.
const START_MS: f64 = 100.0;
/// The same where they have started already.
const SEND_MS: f64 = 20.0;
/// How long after a job workers wait for the next one before they are ended.
const REST_MS: u32 = 10_000;
/// How often the page looks without a word from any worker before it gives them up: 20 seconds. Looks are counted and
/// not time, which also passes while a device sleeps.
const N_LOOKS_MAX: u32 = 20_000 / LOOK_MS;

thread_local! {
    static POOL: RefCell<Pool<Beside>> = RefCell::new(Pool::new(n_cores(), Box::new(start)));
    /// The workers' program as the first of them has compiled it.
    static PROGRAM: RefCell<Option<JsValue>> = const { RefCell::new(None) };
    static REST: RefCell<Option<Timeout>> = const { RefCell::new(None) };
    static N_LOOKS: Cell<u32> = const { Cell::new(0) };
}

impl<O: 'static> Offer<O> {
    /// Offers the job as one task.
    pub fn whole<T: Task<Output = O> + 'static>(&self, task: T) {
        self.shared(|_| vec![task], |mut outputs| outputs.remove(0));
    }

    /// Offers the job as several tasks, which `tasks` makes for a number of workers. `join` makes the job's result of
    /// theirs, which come in the same order. Only the first offer for the present settings counts.
    pub fn shared<T: Task>(
        &self,
        tasks: impl FnOnce(u32) -> Vec<T> + 'static,
        join: impl Fn(Vec<T::Output>) -> O + 'static,
    ) {
        let Some(runner) = self.runner.upgrade() else { return };
        let mut runner = runner.borrow_mut();
        if runner.job.is_none() || runner.away.is_some() {
            return;
        }
        let orders = |n_workers| tasks(n_workers).iter().map(message::order).collect();
        let join = move |results: &[&str]| -> Option<Rc<dyn Any>> {
            let outputs = results.iter().map(|result| message::output::<T>(result)).collect::<Option<_>>()?;
            Some(Rc::new(join(outputs)))
        };
        runner.away = Some(Box::new(Offered { orders: Some(Box::new(orders)), errand: None, join: Box::new(join) }));
    }
}

type Orders = Box<dyn FnOnce(u32) -> Vec<String>>;
type Join = Box<dyn Fn(&[&str]) -> Option<Rc<dyn Any>>>;

/// A job that was offered. It has its orders until they are sent, and its errand from then on.
struct Offered {
    orders: Option<Orders>,
    errand: Option<Errand>,
    join: Join,
}

impl Away for Offered {
    fn look(&mut self, taken_ms: f64) -> Seen {
        POOL.with_borrow_mut(|pool| {
            if let Some(orders) = self.orders.take_if(|_| taken_ms >= if pool.is_ready() { SEND_MS } else { START_MS })
            {
                self.errand = Some(pool.send(orders(pool.size())));
            }
            let seen = match self.errand.as_ref().map(|errand| pool.stand(errand)) {
                None | Some(Stand::Waiting | Stand::Failed) => return Seen::Nothing,
                Some(Stand::Underway(done_permille)) => {
                    (N_LOOKS.replace(N_LOOKS.get() + 1) < N_LOOKS_MAX).then_some(Seen::Underway(done_permille))
                }
                Some(Stand::Done(results)) => (self.join)(&results).map(Seen::Done),
            };
            seen.unwrap_or_else(|| {
                pool.fail();
                Seen::Nothing
            })
        })
    }

    fn set_stopped(&mut self, is_stopped: bool) {
        if let Some(errand) = &self.errand {
            POOL.with_borrow_mut(|pool| pool.set_stopped(errand, is_stopped));
        }
    }
}

impl Drop for Offered {
    fn drop(&mut self) {
        if let Some(errand) = &self.errand {
            POOL.with_borrow_mut(|pool| pool.cancel(errand));
            REST.set(Some(Timeout::new(REST_MS, || POOL.with_borrow_mut(Pool::rest))));
        }
    }
}

/// A worker of the pool.
struct Beside(Thread);

impl Line for Beside {
    fn post(&self, text: &str) {
        self.0.post(&JsValue::from_str(text));
    }
}

/// Starts a worker, and gives it the program if another one has fetched that.
fn start(number: u32) -> Option<Beside> {
    let folder = web_worker::folder().filter(|folder| !folder.is_empty() && !browser::saves_data())?;
    let thread = Thread::start(&(folder + SCRIPT), Rc::new(move |posted| hear(number, posted)))?;
    thread.post(&PROGRAM.with_borrow(Clone::clone).unwrap_or(JsValue::NULL)).then_some(Beside(thread))
}

/// A worker sends its program once it has started, and reports from then on.
fn hear(worker: u32, posted: JsValue) {
    N_LOOKS.set(0);
    POOL.with_borrow_mut(|pool| match posted.as_string() {
        Some(report) => pool.hear(&report),
        None if posted.is_undefined() => pool.fail(),
        None => {
            PROGRAM.set(Some(posted));
            pool.hear_ready(worker);
        }
    });
}

fn n_cores() -> u32 {
    web_sys::window().map_or(1, |window| window.navigator().hardware_concurrency() as u32)
}
