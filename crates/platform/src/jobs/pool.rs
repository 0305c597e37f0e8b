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

use faultline_jobs::pool::{Batch, JobStatus, Pool, WorkerPort};
use faultline_jobs::{Task, message};
use gloo::timers::callback::Timeout;
use wasm_bindgen::JsValue;

use super::web_worker::{self, WebWorker};
use super::{Offload, POLL_MS, RemoteJob, RemoteStatus};
use crate::{browser, embed};

/// The worker script's path, relative to the assets folder.
const SCRIPT: &str = "jobs/jobs.js";
/// How long a job runs on the main thread before workers are spawned for it, in milliseconds.
const SPAWN_AFTER_MS: f64 = 100.0;
/// The same delay if the workers are already running.
const SEND_AFTER_MS: f64 = 20.0;
/// How long idle workers are kept before they are terminated.
const IDLE_TIMEOUT_MS: u32 = 10_000;
/// The number of polls without any worker message before the pool counts as failed: 20 seconds' worth. Counts polls
/// rather than time, because time also passes while the device sleeps.
const SILENT_POLLS_MAX: u32 = 20_000 / POLL_MS;

thread_local! {
    static POOL: RefCell<Pool<PoolWorker>> = RefCell::new(Pool::new(n_cores(), Box::new(spawn)));
    /// The `WebAssembly.Module` that the first worker compiled.
    static MODULE: RefCell<Option<JsValue>> = const { RefCell::new(None) };
    static IDLE_TIMER: RefCell<Option<Timeout>> = const { RefCell::new(None) };
    static N_SILENT_POLLS: Cell<u32> = const { Cell::new(0) };
}

impl<O: 'static> Offload<O> {
    /// Offloads the job as a single task.
    pub fn single<T: Task<Output = O> + 'static>(&self, task: T) {
        self.parallel(|_| vec![task], |mut outputs| outputs.remove(0));
    }

    /// Offloads the job as parallel tasks. `tasks` splits it for a given number of workers, and `join` combines their
    /// results, which arrive in task order. Only the first call for a job has any effect.
    pub fn parallel<T: Task>(
        &self,
        tasks: impl FnOnce(u32) -> Vec<T> + 'static,
        join: impl Fn(Vec<T::Output>) -> O + 'static,
    ) {
        let Some(runner) = self.runner.upgrade() else { return };
        let mut runner = runner.borrow_mut();
        if runner.job.is_none() || runner.remote.is_some() {
            return;
        }
        let requests = |n_workers| tasks(n_workers).iter().map(message::encode_request).collect();
        let join = move |results: &[&str]| -> Option<Rc<dyn Any>> {
            let outputs = results.iter().map(|result| message::decode_output::<T>(result)).collect::<Option<_>>()?;
            Some(Rc::new(join(outputs)))
        };
        runner.remote =
            Some(Box::new(OffloadedJob { requests: Some(Box::new(requests)), batch: None, join: Box::new(join) }));
    }
}

type MakeRequests = Box<dyn FnOnce(u32) -> Vec<String>>;
type Join = Box<dyn Fn(&[&str]) -> Option<Rc<dyn Any>>>;

/// An offloaded job. It holds `requests` until they are sent, and `batch` afterwards.
struct OffloadedJob {
    requests: Option<MakeRequests>,
    batch: Option<Batch>,
    join: Join,
}

impl RemoteJob for OffloadedJob {
    fn poll(&mut self, taken_ms: f64) -> RemoteStatus {
        POOL.with_borrow_mut(|pool| {
            if let Some(requests) =
                self.requests.take_if(|_| taken_ms >= if pool.is_ready() { SEND_AFTER_MS } else { SPAWN_AFTER_MS })
            {
                self.batch = Some(pool.send(requests(pool.size())));
            }
            let status = match self.batch.as_ref().map(|batch| pool.status(batch)) {
                None | Some(JobStatus::Waiting | JobStatus::Failed) => return RemoteStatus::Idle,
                Some(JobStatus::Running(done_permille)) => (N_SILENT_POLLS.replace(N_SILENT_POLLS.get() + 1)
                    < SILENT_POLLS_MAX)
                    .then_some(RemoteStatus::Running(done_permille)),
                Some(JobStatus::Done(results)) => (self.join)(&results).map(RemoteStatus::Done),
            };
            status.unwrap_or_else(|| {
                pool.fail();
                RemoteStatus::Idle
            })
        })
    }

    fn set_stopped(&mut self, is_stopped: bool) {
        if let Some(batch) = &self.batch {
            POOL.with_borrow_mut(|pool| pool.set_stopped(batch, is_stopped));
        }
    }
}

impl Drop for OffloadedJob {
    fn drop(&mut self) {
        if let Some(batch) = &self.batch {
            POOL.with_borrow_mut(|pool| pool.cancel(batch));
            IDLE_TIMER.set(Some(Timeout::new(IDLE_TIMEOUT_MS, || POOL.with_borrow_mut(Pool::release_idle))));
        }
    }
}

struct PoolWorker(WebWorker);

impl WorkerPort for PoolWorker {
    fn post(&self, text: &str) {
        self.0.post(&JsValue::from_str(text));
    }
}

/// Spawns a worker, and passes it the compiled module if another worker has already provided it.
fn spawn(id: u32) -> Option<PoolWorker> {
    // An LMS package does not contain the worker.
    let is_available = !browser::saves_data() && !embed::is_in_package();
    let folder = web_worker::assets_url().filter(|folder| !folder.is_empty() && is_available)?;
    let worker = WebWorker::spawn(&(folder + SCRIPT), Rc::new(move |message| on_message(id, message)))?;
    worker.post(&MODULE.with_borrow(Clone::clone).unwrap_or(JsValue::NULL)).then_some(PoolWorker(worker))
}

/// Handles a worker's message: first its compiled module, then reports. `undefined` means that it failed.
fn on_message(worker: u32, message: JsValue) {
    N_SILENT_POLLS.set(0);
    POOL.with_borrow_mut(|pool| match message.as_string() {
        Some(report) => pool.on_message(&report),
        None if message.is_undefined() => pool.fail(),
        None => {
            MODULE.set(Some(message));
            pool.on_ready(worker);
        }
    });
}

fn n_cores() -> u32 {
    web_sys::window().map_or(1, |window| window.navigator().hardware_concurrency() as u32)
}
