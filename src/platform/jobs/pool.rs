//! The Web Worker pool for long jobs: one worker per core, less one for the main thread (see `crates/jobs-worker`).
//!
//! The workers run their own wasm module, compiled for speed. It is fetched only once a job has run for 100 ms, and the
//! first worker compiles it for all. A worker restarts the job from scratch, since the main thread has done little by
//! then and its state cannot be serialised.
//!
//! Workers are unavailable in the single-file build, in course packages, offline, where the host forbids them, and when
//! Save-Data is on. The job then silently continues in slices on the main thread.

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

/// The worker script's path, relative to the assets folder.
const SCRIPT: &str = "jobs/jobs.js";
/// How long a job runs on the main thread before workers are spawned for it, in milliseconds.
const START_MS: f64 = 100.0;
/// The same delay if the workers are already running.
const SEND_MS: f64 = 20.0;
/// How long idle workers are kept before they are terminated.
const REST_MS: u32 = 10_000;
/// The number of polls without any worker message before the pool counts as failed: 20 seconds' worth. Counts polls
/// rather than time, because time also passes while the device sleeps.
const N_LOOKS_MAX: u32 = 20_000 / LOOK_MS;

thread_local! {
    static POOL: RefCell<Pool<Beside>> = RefCell::new(Pool::new(n_cores(), Box::new(start)));
    /// The `WebAssembly.Module` that the first worker compiled.
    static PROGRAM: RefCell<Option<JsValue>> = const { RefCell::new(None) };
    static REST: RefCell<Option<Timeout>> = const { RefCell::new(None) };
    static N_LOOKS: Cell<u32> = const { Cell::new(0) };
}

impl<O: 'static> Offer<O> {
    /// Offloads the job as a single task.
    pub fn whole<T: Task<Output = O> + 'static>(&self, task: T) {
        self.shared(|_| vec![task], |mut outputs| outputs.remove(0));
    }

    /// Offloads the job as parallel tasks. `tasks` splits it for a given number of workers, and `join` combines their
    /// results, which arrive in task order. Only the first call for a job has any effect.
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

/// An offloaded job. It holds `requests` until they are sent, and `batch` afterwards.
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

struct Beside(Thread);

impl Line for Beside {
    fn post(&self, text: &str) {
        self.0.post(&JsValue::from_str(text));
    }
}

/// Spawns a worker, and passes it the compiled module if another worker has already provided it.
fn start(number: u32) -> Option<Beside> {
    let folder = web_worker::folder().filter(|folder| !folder.is_empty() && !browser::saves_data())?;
    let thread = Thread::start(&(folder + SCRIPT), Rc::new(move |posted| hear(number, posted)))?;
    thread.post(&PROGRAM.with_borrow(Clone::clone).unwrap_or(JsValue::NULL)).then_some(Beside(thread))
}

/// Handles a worker's message: first its compiled module, then reports. `undefined` means that it failed.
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
