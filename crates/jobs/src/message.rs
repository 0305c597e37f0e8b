//! What a page and a worker say to each other.
//!
//! They speak in text, as with the programs of readers, so one script answers for both (`xtask/tools/answers.js`). It
//! puts a number and a new line before each question and its answers. Tasks and results are postcard's bytes, a
//! character for each. Page and worker come from one folder of one build, so the form needs no version.

use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::{Kind, Task};

/// Halts a worker's job, which keeps what it has done. It has no number, and no answer.
pub const STOP: &str = "stop";
/// Asks a worker to go on with the job that it has.
pub const GO_ON: &str = "go on";
/// What stands before a task, before how far it is, and before its result.
const BEGIN: &str = "begin ";
const UNDERWAY: &str = "underway ";
const DONE: &str = "done ";

/// What a worker says of a job.
#[derive(Debug, PartialEq)]
pub enum Report<'a> {
    /// How far it is, in thousandths.
    Underway(u16),
    /// Its result, for [`output`].
    Done(&'a str),
    /// The worker has no such job.
    Refused,
}

impl Report<'_> {
    /// As the worker sends it.
    pub fn to_text(&self) -> String {
        match self {
            Report::Underway(done_permille) => format!("{UNDERWAY}{done_permille}"),
            Report::Done(output) => [DONE, output].concat(),
            Report::Refused => "refused".to_owned(),
        }
    }

    /// What cannot be read counts as a refusal.
    pub fn from_text(text: &str) -> Report<'_> {
        let underway = text.strip_prefix(UNDERWAY).and_then(|done| done.parse().ok()).map(Report::Underway);
        underway.or(text.strip_prefix(DONE).map(Report::Done)).unwrap_or(Report::Refused)
    }
}

/// Asks a worker to begin a task.
pub fn order<T: Task>(task: &T) -> String {
    [BEGIN, &written(&(T::KIND, task))].concat()
}

/// The type of the task in an order.
pub fn kind(order: &str) -> Option<Kind> {
    read(order.strip_prefix(BEGIN)?)
}

/// The task in an order.
pub fn task<T: Task>(order: &str) -> Option<T> {
    read::<(Kind, T)>(order.strip_prefix(BEGIN)?).map(|(_, task)| task)
}

/// The result in a [`Report::Done`].
pub fn output<T: Task>(text: &str) -> Option<T::Output> {
    read(text)
}

/// A value as text. If it cannot be written, the text is empty and cannot be read.
pub fn written(value: &impl Serialize) -> String {
    postcard::to_allocvec(value).unwrap_or_default().into_iter().map(char::from).collect()
}

fn read<T: DeserializeOwned>(text: &str) -> Option<T> {
    let bytes: Vec<u8> = text.chars().map(|letter| letter as u8).collect();
    postcard::from_bytes(&bytes).ok()
}
