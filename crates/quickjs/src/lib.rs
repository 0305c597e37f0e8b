//! QuickJS as the native [`Engine`] for users' JavaScript server programs.
//!
//! `crates/script-worker/js/quickjs.js` is its counterpart in the browser.

use std::cell::Cell;
use std::rc::Rc;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::mpsc::{self, RecvTimeoutError};
use std::thread;
use std::time::Duration;

use faultline_script::javascript::{Engine, MEMORY_MAX, POLLS_MAX, RUNTIME};
use rquickjs::allocator::RustAllocator;
use rquickjs::context::EvalOptions;
use rquickjs::convert::Coerced;
use rquickjs::{Context, Ctx, Function, Object, Persistent, Runtime, Value};

/// The engine's stack limit in bytes. It allows about as many nested calls as the browser's.
const STACK_MAX: usize = 256 << 10;

/// A QuickJS context without any access to the outside world.
pub struct QuickJs {
    // The fields are dropped in this order, and the functions must go before their context.
    enter: Persistent<Function<'static>>,
    resume: Persistent<Function<'static>>,
    context: Context,
    n_polls: Rc<Cell<u32>>,
    /// Counts the starts and ends of calls, so it is odd during one.
    progress: Arc<AtomicU64>,
}

impl QuickJs {
    /// Creates an engine for one program.
    ///
    /// # Panics
    /// Panics if the system is out of memory.
    pub fn new() -> QuickJs {
        let runtime = Runtime::new_with_alloc(RustAllocator).expect("there is memory for a runtime");
        let context = Context::full(&runtime).expect("there is memory for a context");
        let [enter, resume, track_rejection] = context.with(|ctx| {
            let mut options = EvalOptions::default();
            options.filename = Some("runtime.js".to_owned());
            let exports: Object = ctx.eval_with_options(RUNTIME, options).expect("the runtime is valid JavaScript");
            let export = |name| exports.get::<_, Function>(name).expect("the runtime has this function");
            ["enter", "resume", "trackRejection"].map(|name| Persistent::save(&ctx, export(name)))
        });
        runtime.set_memory_limit(MEMORY_MAX);
        runtime.set_max_stack_size(STACK_MAX);
        let n_polls = Rc::new(Cell::new(0));
        let polls = n_polls.clone();
        runtime.set_interrupt_handler(Some(Box::new(move || polls.replace(polls.get() + 1) >= POLLS_MAX)));
        runtime.set_host_promise_rejection_tracker(Some(Box::new(move |ctx, promise, reason, is_handled| {
            // This fails only when a limit is exceeded, and the interrupted call reports that.
            let track = track_rejection.clone().restore(&ctx);
            let _ = track.and_then(|track| track.call::<_, ()>((promise, reason, is_handled)));
        })));
        QuickJs { enter, resume, context, n_polls, progress: Arc::default() }
    }

    fn run(&self, ctx: &Ctx, input: &str) -> Result<String, String> {
        let thrown = |_| describe(ctx.catch());
        self.enter.clone().restore(ctx).and_then(|enter| enter.call::<_, ()>((input,))).map_err(thrown)?;
        let resume = self.resume.clone().restore(ctx).map_err(thrown)?;
        loop {
            ctx.drain_jobs().map_err(|error| error.into_value(ctx).map(describe).unwrap_or_default())?;
            if self.n_polls.get() > POLLS_MAX {
                return Err("InternalError: interrupted".to_owned());
            }
            if let Some(output) = resume.call::<_, Option<String>>(()).map_err(thrown)? {
                return Ok(output);
            }
        }
    }
}

impl Default for QuickJs {
    fn default() -> QuickJs {
        QuickJs::new()
    }
}

impl Drop for QuickJs {
    /// Releases the tracker's function, because QuickJS aborts if a value outlives its runtime.
    fn drop(&mut self) {
        self.context.runtime().set_host_promise_rejection_tracker(None);
    }
}

impl Engine for QuickJs {
    fn call(&self, input: &str) -> Result<String, String> {
        self.n_polls.set(0);
        self.progress.fetch_add(1, Ordering::Relaxed);
        let result = self.context.with(|ctx| self.run(&ctx, input));
        self.progress.fetch_add(1, Ordering::Relaxed);
        result
    }

    fn n_polls(&self) -> u32 {
        self.n_polls.get()
    }
}

/// Formats an exception as its text, a newline and its stack trace.
fn describe(exception: Value) -> String {
    let stack = exception.as_object().and_then(|error| error.get::<_, String>("stack").ok()).unwrap_or_default();
    let text = exception.get::<Coerced<String>>().map(|text| text.0).unwrap_or_default();
    format!("{text}\n{stack}")
}

/// Runs `job` with a new engine on another thread. Returns `None` if a single call to the engine takes longer than
/// `limit`; that thread then keeps running until the process exits.
///
/// QuickJS cannot be interrupted inside most built-in functions, such as `indexOf` on a huge string.
pub fn with_watchdog<T: Send + 'static>(limit: Duration, job: impl FnOnce(QuickJs) -> T + Send + 'static) -> Option<T> {
    let progress = Arc::new(AtomicU64::new(0));
    let engine_progress = progress.clone();
    let (sender, receiver) = mpsc::channel();
    thread::spawn(move || {
        let mut engine = QuickJs::new();
        engine.progress = engine_progress;
        sender.send(job(engine))
    });
    loop {
        let before = progress.load(Ordering::Relaxed);
        match receiver.recv_timeout(limit) {
            Ok(result) => return Some(result),
            Err(RecvTimeoutError::Timeout)
                if before.is_multiple_of(2) || progress.load(Ordering::Relaxed) != before => {}
            Err(_) => return None,
        }
    }
}
