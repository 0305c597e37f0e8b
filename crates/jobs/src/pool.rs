//! Which worker does what.
//!
//! An errand is the tasks of one job. Tasks wait in the order in which they came, and a worker has one at a time.
//! Workers are started when tasks wait. The first one starts alone: it fetches the program, and the others are given
//! that.
//!
//! A worker whose errand is stopped keeps its task, so that it can go on later. It uses no core meanwhile, so another
//! worker may take its place.
//!
//! If any worker fails, all are ended and every errand has failed. The page then does its jobs itself.

use std::ops::Range;

use crate::message::{GO_ON, Report, STOP};

/// The way to a worker, which is ended when this is dropped.
pub trait Line {
    /// Sends a message.
    fn post(&self, text: &str);
}

/// Starts the worker of that number, if it can be started. The pool waits for [`Pool::hear_ready`].
pub type Start<L> = Box<dyn FnMut(u32) -> Option<L>>;

/// The numbers of an errand's tasks.
pub type Errand = Range<u32>;

/// Where an errand stands.
#[derive(Debug, PartialEq)]
pub enum Stand<'a> {
    /// No worker has begun it.
    Waiting,
    /// How far it is, in thousandths.
    Underway(u16),
    /// The results, in the order of the tasks.
    Done(Vec<&'a str>),
    /// It will not be done.
    Failed,
}

/// Workers and their tasks.
pub struct Pool<L> {
    /// How many workers work at a time.
    size: u32,
    start: Start<L>,
    workers: Vec<Worker<L>>,
    tasks: Vec<Entry>,
    /// The last number that a worker or a task was given.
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
    /// With its order.
    Waiting(String),
    Sent,
    Underway(u16),
    Done(String),
}

impl<L: Line> Pool<L> {
    /// A pool that leaves one of so many cores to the page. It has one worker at least.
    pub fn new(n_cores: u32, start: Start<L>) -> Pool<L> {
        let size = n_cores.saturating_sub(1).max(1);
        Pool { size, start, workers: Vec::new(), tasks: Vec::new(), n_numbers: 0, has_failed: false }
    }

    /// How many workers work at a time.
    pub fn size(&self) -> u32 {
        self.size
    }

    /// Whether a worker has started.
    pub fn is_ready(&self) -> bool {
        self.workers.iter().any(|worker| worker.is_ready)
    }

    /// Takes the orders of a job's tasks.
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

    /// Where an errand stands.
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

    /// Stops an errand, or lets it go on.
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

    /// Forgets an errand, and frees its workers.
    pub fn cancel(&mut self, errand: &Errand) {
        self.tasks.retain(|task| !errand.contains(&task.number));
        for worker in &mut self.workers {
            if worker.task.take_if(|task| errand.contains(task)).is_some() {
                worker.line.post(STOP);
            }
        }
        self.deal();
    }

    /// A worker has started.
    pub fn hear_ready(&mut self, worker: u32) {
        self.workers.iter_mut().filter(|it| it.number == worker).for_each(|worker| worker.is_ready = true);
        self.deal();
    }

    /// A worker has sent the number of a task, a new line, and a report.
    pub fn hear(&mut self, posted: &str) {
        let read = posted.split_once('\n').and_then(|(number, report)| Some((number.parse().ok()?, report)));
        let Some((number, report)) = read else { return self.fail() };
        // Reports that were on their way when a task was cancelled or done are of no use.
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

    /// Ends all workers and all errands. No worker is started until the pool has rested.
    pub fn fail(&mut self) {
        self.workers.clear();
        self.tasks.clear();
        self.has_failed = true;
    }

    /// Ends the workers that have no task, since WebAssembly gives back no memory in any other way. A worker that still
    /// fetches the program is left alone. After a failure, workers are tried again.
    pub fn rest(&mut self) {
        self.workers.retain(|worker| worker.task.is_some() || !worker.is_ready);
        self.has_failed = false;
    }

    /// Gives tasks that wait to workers that are free, and starts workers for the others.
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
