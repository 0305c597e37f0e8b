//! The wire protocol between the main thread and job workers.
//!
//! Messages are text, as for the script worker, so that one script serves both (`xtask/tools/answers.js`). It prefixes
//! each request and its replies with an id and a newline. Tasks and results are postcard bytes, one character per byte.
//! Both sides come from the same build, so the format needs no version.

use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::{Kind, Task};

/// Pauses a worker's job, which keeps its state. This message has no id and gets no reply.
pub const STOP: &str = "stop";
/// Resumes a worker's job.
pub const GO_ON: &str = "go on";
/// The prefixes of a task, a progress report and a result.
const BEGIN: &str = "begin ";
const UNDERWAY: &str = "underway ";
const DONE: &str = "done ";

/// A worker's report on its job.
#[derive(Debug, PartialEq)]
pub enum Report<'a> {
    /// Progress in thousandths.
    Underway(u16),
    /// The encoded result, for [`decode_output`].
    Done(&'a str),
    /// The worker has no job, or cannot run the task.
    Refused,
}

impl Report<'_> {
    /// Serialises the report.
    pub fn to_text(&self) -> String {
        match self {
            Report::Underway(done_permille) => format!("{UNDERWAY}{done_permille}"),
            Report::Done(output) => [DONE, output].concat(),
            Report::Refused => "refused".to_owned(),
        }
    }

    /// Parses a report. Malformed input counts as a refusal.
    pub fn from_text(text: &str) -> Report<'_> {
        let underway = text.strip_prefix(UNDERWAY).and_then(|done| done.parse().ok()).map(Report::Underway);
        underway.or(text.strip_prefix(DONE).map(Report::Done)).unwrap_or(Report::Refused)
    }
}

/// Encodes a request to start a task.
pub fn order<T: Task>(task: &T) -> String {
    [BEGIN, &written(&(T::KIND, task))].concat()
}

/// Decodes the type tag of a request.
pub fn kind(order: &str) -> Option<Kind> {
    read(order.strip_prefix(BEGIN)?)
}

/// Decodes the task of a request.
pub fn task<T: Task>(order: &str) -> Option<T> {
    read::<(Kind, T)>(order.strip_prefix(BEGIN)?).map(|(_, task)| task)
}

/// Decodes the result in a [`Report::Done`].
pub fn output<T: Task>(text: &str) -> Option<T::Output> {
    read(text)
}

/// Encodes a value as text. On failure it returns an empty string, which does not decode.
pub fn written(value: &impl Serialize) -> String {
    postcard::to_allocvec(value).unwrap_or_default().into_iter().map(char::from).collect()
}

fn read<T: DeserializeOwned>(text: &str) -> Option<T> {
    let bytes: Vec<u8> = text.chars().map(|letter| letter as u8).collect();
    postcard::from_bytes(&bytes).ok()
}
