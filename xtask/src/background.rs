//! Background tasks: threads that run subprocesses while the main thread owns the terminal.
//!
//! [`shell::run`] sends the output of a task's subprocesses to `.tools/log/<task name>.log`.

use crate::shell;
use anyhow::Result;
use std::{
    cell::Cell,
    panic,
    sync::atomic::{AtomicBool, AtomicUsize, Ordering},
    thread::{self, JoinHandle},
    time::Duration,
};

thread_local! {
    static TASK_NAME: Cell<Option<&'static str>> = const { Cell::new(None) };
}

static RUNNING_TASKS: AtomicUsize = AtomicUsize::new(0);
static CANCELLED: AtomicBool = AtomicBool::new(false);

/// How often a waiting thread checks on a task or subprocess.
pub const POLL_INTERVAL: Duration = Duration::from_millis(50);

/// Handle to a background task. Dropping it detaches the task.
pub struct Task<T> {
    name: &'static str,
    thread: JoinHandle<Result<T>>,
}

impl<T> Task<T> {
    /// Waits for the result, printing the last line of the task's log at intervals.
    pub fn wait(self) -> Result<T> {
        let mut heartbeat = shell::Heartbeat::new(self.name);
        while !self.thread.is_finished() {
            thread::sleep(POLL_INTERVAL);
            heartbeat.print_if_due();
        }
        self.thread.join().unwrap_or_else(|payload| panic::resume_unwind(payload))
    }
}

/// Counts a task as running until it returns or panics.
struct RunningGuard;

impl Drop for RunningGuard {
    fn drop(&mut self) {
        RUNNING_TASKS.fetch_sub(1, Ordering::SeqCst);
    }
}

/// Starts a task. `name` labels its progress messages and its log file.
pub fn spawn<T: Send + 'static>(name: &'static str, work: impl FnOnce() -> Result<T> + Send + 'static) -> Task<T> {
    RUNNING_TASKS.fetch_add(1, Ordering::SeqCst);
    let thread = thread::spawn(move || {
        let _running = RunningGuard;
        TASK_NAME.set(Some(name));
        work()
    });
    Task { name, thread }
}

/// Returns the name of the task that this thread runs, if any.
pub fn current_task() -> Option<&'static str> {
    TASK_NAME.get()
}

/// Returns whether [`cancel_all`] is in progress.
pub fn is_cancelled() -> bool {
    CANCELLED.load(Ordering::SeqCst)
}

/// Kills the subprocesses of all tasks, which makes the tasks fail, and waits for them to return.
pub fn cancel_all() {
    CANCELLED.store(true, Ordering::SeqCst);
    while RUNNING_TASKS.load(Ordering::SeqCst) > 0 {
        thread::sleep(POLL_INTERVAL);
    }
    CANCELLED.store(false, Ordering::SeqCst);
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::process::Command;

    // One test, because cancellation is global.
    #[test]
    fn tasks_can_be_cancelled_and_report_their_failures() {
        let sleeping = spawn("unit-test", || shell::run(Command::new("sleep").arg("60"), "sleeping"));
        cancel_all();
        // A `sleep` that ran to its end would succeed. Cancellation either kills it or keeps it from starting.
        let error = sleeping.wait().unwrap_err().to_string();
        assert!(error.contains("killed by a signal") || error.contains("was cancelled"), "{error}");

        let failing = spawn("unit-test", || shell::run(&mut Command::new("false"), "working"));
        let error = failing.wait().unwrap_err().to_string();
        assert!(error.contains("working failed (exit code 1)"), "{error}");
    }
}
