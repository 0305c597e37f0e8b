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

use crate::message::{RESUME, Report, STOP};

/// A message channel to a worker. Dropping it terminates the worker.
pub trait WorkerPort {
    /// Sends a message.
    fn post(&self, text: &str);
}

/// Spawns the worker with the given id, if possible. The pool then waits for [`Pool::on_ready`].
pub type Spawn<L> = Box<dyn FnMut(u32) -> Option<L>>;

/// The task ids of one job.
pub type Batch = Range<u32>;

/// The status of a [`Batch`].
#[derive(Debug, PartialEq)]
pub enum JobStatus<'a> {
    /// No worker has started on it.
    Waiting,
    /// Progress in thousandths.
    Running(u16),
    /// The results, in task order.
    Done(Vec<&'a str>),
    /// The batch failed or was cancelled.
    Failed,
}

/// A pool of workers with a task queue.
pub struct Pool<L> {
    /// The maximum number of busy workers.
    size: u32,
    spawn: Spawn<L>,
    workers: Vec<Worker<L>>,
    tasks: Vec<TaskEntry>,
    /// The last id given to a worker or task.
    last_id: u32,
    has_failed: bool,
}

struct Worker<L> {
    id: u32,
    port: L,
    is_ready: bool,
    task: Option<u32>,
}

struct TaskEntry {
    id: u32,
    state: TaskState,
    is_stopped: bool,
}

enum TaskState {
    /// Queued, with its encoded request.
    Waiting(String),
    Sent,
    Running(u16),
    Done(String),
}

impl<L: WorkerPort> Pool<L> {
    /// Creates a pool that leaves one of `n_cores` to the main thread, but has at least one worker.
    pub fn new(n_cores: u32, spawn: Spawn<L>) -> Pool<L> {
        let size = n_cores.saturating_sub(1).max(1);
        Pool { size, spawn, workers: Vec::new(), tasks: Vec::new(), last_id: 0, has_failed: false }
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
    pub fn send(&mut self, requests: Vec<String>) -> Batch {
        let batch = self.last_id + 1..self.last_id + 1 + requests.len() as u32;
        self.last_id = batch.end - 1;
        if !self.has_failed {
            for (id, request) in batch.clone().zip(requests) {
                self.tasks.push(TaskEntry { id, state: TaskState::Waiting(request), is_stopped: false });
            }
            self.dispatch();
        }
        batch
    }

    /// Returns a batch's status.
    pub fn status(&self, batch: &Batch) -> JobStatus<'_> {
        let mut n_tasks = 0;
        let mut sum_permille = 0;
        let mut has_started = false;
        let mut results = Vec::new();
        for task in self.tasks.iter().filter(|task| batch.contains(&task.id)) {
            n_tasks += 1;
            sum_permille += match &task.state {
                TaskState::Waiting(_) | TaskState::Sent => continue,
                TaskState::Running(done_permille) => usize::from(*done_permille),
                TaskState::Done(result) => {
                    results.push(result.as_str());
                    1_000
                }
            };
            has_started = true;
        }

        if n_tasks == 0 {
            JobStatus::Failed
        } else if results.len() == n_tasks {
            JobStatus::Done(results)
        } else if has_started {
            JobStatus::Running((sum_permille / n_tasks) as u16)
        } else {
            JobStatus::Waiting
        }
    }

    /// Stops or resumes a batch.
    pub fn set_stopped(&mut self, batch: &Batch, is_stopped: bool) {
        self.tasks.iter_mut().filter(|task| batch.contains(&task.id)).for_each(|task| task.is_stopped = is_stopped);
        for worker in &self.workers {
            match worker.task.filter(|task| batch.contains(task)) {
                Some(_) if is_stopped => worker.port.post(STOP),
                Some(task) => worker.port.post(&format!("{task}\n{RESUME}")),
                None => {}
            }
        }
        self.dispatch();
    }

    /// Cancels a batch and frees its workers.
    pub fn cancel(&mut self, batch: &Batch) {
        self.tasks.retain(|task| !batch.contains(&task.id));
        for worker in &mut self.workers {
            if worker.task.take_if(|task| batch.contains(task)).is_some() {
                worker.port.post(STOP);
            }
        }
        self.dispatch();
    }

    /// Records that a worker has started.
    pub fn on_ready(&mut self, worker: u32) {
        self.workers.iter_mut().filter(|it| it.id == worker).for_each(|worker| worker.is_ready = true);
        self.dispatch();
    }

    /// Handles a worker's message: a task id, a newline and a report.
    pub fn on_message(&mut self, message: &str) {
        let parsed = message.split_once('\n').and_then(|(id, report)| Some((id.parse().ok()?, report)));
        let Some((id, report)) = parsed else { return self.fail() };
        // Ignore reports that were in flight when their task was cancelled or finished.
        let Some(worker) = self.workers.iter_mut().find(|worker| worker.task == Some(id)) else { return };
        let Some(task) = self.tasks.iter_mut().find(|task| task.id == id) else { return };
        match Report::from_text(report) {
            Report::Running(done_permille) => task.state = TaskState::Running(done_permille),
            Report::Done(result) => {
                task.state = TaskState::Done(result.to_owned());
                worker.task = None;
                self.dispatch();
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
    pub fn release_idle(&mut self) {
        self.workers.retain(|worker| worker.task.is_some() || !worker.is_ready);
        self.has_failed = false;
    }

    /// Assigns queued tasks to free workers, and spawns workers for the rest.
    fn dispatch(&mut self) {
        let is_running =
            |task: &&TaskEntry| !task.is_stopped && matches!(task.state, TaskState::Sent | TaskState::Running(_));
        let capacity = (self.size as usize).saturating_sub(self.tasks.iter().filter(is_running).count());
        let waiting =
            self.tasks.iter_mut().filter(|task| !task.is_stopped && matches!(task.state, TaskState::Waiting(_)));
        let mut n_wanted = 0;
        for task in waiting.take(capacity) {
            match (self.workers.iter_mut().find(|worker| worker.is_ready && worker.task.is_none()), &task.state) {
                (Some(worker), TaskState::Waiting(request)) => {
                    worker.port.post(&format!("{}\n{request}", task.id));
                    worker.task = Some(task.id);
                    task.state = TaskState::Sent;
                }
                _ => n_wanted += 1,
            }
        }
        let n_wanted = if self.is_ready() { n_wanted } else { n_wanted.min(1) };
        for _ in self.workers.iter().filter(|worker| !worker.is_ready).count()..n_wanted {
            self.last_id += 1;
            let Some(port) = (self.spawn)(self.last_id) else { return self.fail() };
            self.workers.push(Worker { id: self.last_id, port, is_ready: false, task: None });
        }
    }
}
