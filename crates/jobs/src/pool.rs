//! The worker pool's scheduler.
//!
//! A batch is the set of tasks of one job. Tasks wait in a FIFO queue, and each worker runs one at a time. Workers are
//! spawned on demand. The first one starts alone: it fetches and compiles the wasm module, which is then passed to the
//! others.
//!
//! A worker whose batch is stopped keeps its task so that it can resume. It uses no core meanwhile, so another worker
//! may take its place.
//!
//! If any worker fails, all are terminated and every batch fails. The main thread then runs the jobs itself.

use std::ops::Range;

use crate::message::{GO_ON, Report, STOP};

/// A message channel to a worker. Dropping it terminates the worker.
pub trait Line {
    /// Sends a message.
    fn post(&self, text: &str);
}

/// Spawns the worker with the given id, if possible. The pool then waits for [`Pool::on_ready`].
pub type Start<L> = Box<dyn FnMut(u32) -> Option<L>>;

/// The task ids of one job.
pub type Errand = Range<u32>;

/// The status of a [`Batch`].
#[derive(Debug, PartialEq)]
pub enum Stand<'a> {
    /// No worker has started on it.
    Waiting,
    /// Progress in thousandths.
    Underway(u16),
    /// The results, in task order.
    Done(Vec<&'a str>),
    /// The batch failed or was cancelled.
    Failed,
}

/// A pool of workers with a task queue.
pub struct Pool<L> {
    /// The maximum number of busy workers.
    size: u32,
    start: Start<L>,
    workers: Vec<Worker<L>>,
    tasks: Vec<Entry>,
    /// The last id given to a worker or task.
    n_numbers: u32,
    has_failed: bool,
}

struct Worker<L> {
    number: u32,
    line: L,
    is_ready: bool,
    task: Option<u32>,
}

struct Entry {
    number: u32,
    state: State,
    is_stopped: bool,
}

enum State {
    /// Queued, with its encoded request.
    Waiting(String),
    Sent,
    Underway(u16),
    Done(String),
}

impl<L: Line> Pool<L> {
    /// Creates a pool that leaves one of `n_cores` to the main thread, but has at least one worker.
    pub fn new(n_cores: u32, start: Start<L>) -> Pool<L> {
        let size = n_cores.saturating_sub(1).max(1);
        Pool { size, start, workers: Vec::new(), tasks: Vec::new(), n_numbers: 0, has_failed: false }
    }

    /// Returns the maximum number of busy workers.
    pub fn size(&self) -> u32 {
        self.size
    }

    /// Returns whether any worker is ready.
    pub fn is_ready(&self) -> bool {
        self.workers.iter().any(|worker| worker.is_ready)
    }

    /// Queues a job's encoded requests.
    pub fn send(&mut self, orders: Vec<String>) -> Errand {
        let errand = self.n_numbers + 1..self.n_numbers + 1 + orders.len() as u32;
        self.n_numbers = errand.end - 1;
        if !self.has_failed {
            for (number, order) in errand.clone().zip(orders) {
                self.tasks.push(Entry { number, state: State::Waiting(order), is_stopped: false });
            }
            self.deal();
        }
        errand
    }

    /// Returns a batch's status.
    pub fn stand(&self, errand: &Errand) -> Stand<'_> {
        let (mut n_tasks, mut sum, mut is_begun, mut results) = (0, 0, false, Vec::new());
        for task in self.tasks.iter().filter(|task| errand.contains(&task.number)) {
            n_tasks += 1;
            sum += match &task.state {
                State::Waiting(_) | State::Sent => continue,
                State::Underway(done_permille) => usize::from(*done_permille),
                State::Done(result) => {
                    results.push(result.as_str());
                    1_000
                }
            };
            is_begun = true;
        }
        match n_tasks {
            0 => Stand::Failed,
            _ if results.len() == n_tasks => Stand::Done(results),
            _ if is_begun => Stand::Underway((sum / n_tasks) as u16),
            _ => Stand::Waiting,
        }
    }

    /// Stops or resumes a batch.
    pub fn set_stopped(&mut self, errand: &Errand, is_stopped: bool) {
        self.tasks
            .iter_mut()
            .filter(|task| errand.contains(&task.number))
            .for_each(|task| task.is_stopped = is_stopped);
        for worker in &self.workers {
            match worker.task.filter(|task| errand.contains(task)) {
                Some(_) if is_stopped => worker.line.post(STOP),
                Some(task) => worker.line.post(&format!("{task}\n{GO_ON}")),
                None => {}
            }
        }
        self.deal();
    }

    /// Cancels a batch and frees its workers.
    pub fn cancel(&mut self, errand: &Errand) {
        self.tasks.retain(|task| !errand.contains(&task.number));
        for worker in &mut self.workers {
            if worker.task.take_if(|task| errand.contains(task)).is_some() {
                worker.line.post(STOP);
            }
        }
        self.deal();
    }

    /// Records that a worker has started.
    pub fn hear_ready(&mut self, worker: u32) {
        self.workers.iter_mut().filter(|it| it.number == worker).for_each(|worker| worker.is_ready = true);
        self.deal();
    }

    /// Handles a worker's message: a task id, a newline and a report.
    pub fn hear(&mut self, posted: &str) {
        let read = posted.split_once('\n').and_then(|(number, report)| Some((number.parse().ok()?, report)));
        let Some((number, report)) = read else { return self.fail() };
        // Ignore reports that were in flight when their task was cancelled or finished.
        let Some(worker) = self.workers.iter_mut().find(|worker| worker.task == Some(number)) else { return };
        let Some(task) = self.tasks.iter_mut().find(|task| task.number == number) else { return };
        match Report::from_text(report) {
            Report::Underway(done_permille) => task.state = State::Underway(done_permille),
            Report::Done(result) => {
                (task.state, worker.task) = (State::Done(result.to_owned()), None);
                self.deal();
            }
            Report::Refused => self.fail(),
        }
    }

    /// Terminates all workers and fails all batches. No worker is spawned again until [`Pool::release_idle`] is called.
    pub fn fail(&mut self) {
        self.workers.clear();
        self.tasks.clear();
        self.has_failed = true;
    }

    /// Terminates idle workers, which is the only way to free WebAssembly memory. Workers that are still loading are
    /// kept. Also clears a failure, so that workers are tried again.
    pub fn rest(&mut self) {
        self.workers.retain(|worker| worker.task.is_some() || !worker.is_ready);
        self.has_failed = false;
    }

    /// Assigns queued tasks to free workers, and spawns workers for the rest.
    fn deal(&mut self) {
        let is_going = |task: &&Entry| !task.is_stopped && matches!(task.state, State::Sent | State::Underway(_));
        let room = (self.size as usize).saturating_sub(self.tasks.iter().filter(is_going).count());
        let waiting = self.tasks.iter_mut().filter(|task| !task.is_stopped && matches!(task.state, State::Waiting(_)));
        let mut n_wanted = 0;
        for task in waiting.take(room) {
            match (self.workers.iter_mut().find(|worker| worker.is_ready && worker.task.is_none()), &task.state) {
                (Some(worker), State::Waiting(order)) => {
                    worker.line.post(&format!("{}\n{order}", task.number));
                    (worker.task, task.state) = (Some(task.number), State::Sent);
                }
                _ => n_wanted += 1,
            }
        }
        let n_wanted = if self.is_ready() { n_wanted } else { n_wanted.min(1) };
        for _ in self.workers.iter().filter(|worker| !worker.is_ready).count()..n_wanted {
            self.n_numbers += 1;
            let Some(line) = (self.start)(self.n_numbers) else { return self.fail() };
            self.workers.push(Worker { number: self.n_numbers, line, is_ready: false, task: None });
        }
    }
}
