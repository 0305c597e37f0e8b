//! The wire protocol between the main thread and job workers.
//!
//! Messages are text, as for the script worker, so that one script serves both (`xtask/tools/answers.js`). It prefixes
//! each request and its replies with an id and a newline. Tasks and results are postcard bytes, one character per byte.
//! Both sides come from the same build, so the format needs no version.

use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::{Task, TaskKind};

/// Pauses a worker's job, which keeps its state. This message has no id and gets no reply.
pub const STOP: &str = "stop";
/// Resumes a worker's job.
pub const RESUME: &str = "go on";
/// The prefixes of a task, a progress report and a result.
const BEGIN: &str = "begin ";
const RUNNING: &str = "underway ";
const DONE: &str = "done ";

/// A worker's report on its job.
#[derive(Debug, PartialEq)]
pub enum Report<'a> {
    /// Progress in thousandths.
    Running(u16),
    /// The encoded result, for [`decode_output`].
    Done(&'a str),
    /// The worker has no job, or cannot run the task.
    Refused,
}

impl Report<'_> {
    /// Serialises the report.
    pub fn to_text(&self) -> String {
        match self {
            Report::Running(done_permille) => format!("{RUNNING}{done_permille}"),
            Report::Done(output) => [DONE, output].concat(),
            Report::Refused => "refused".to_owned(),
        }
    }

    /// Parses a report. Malformed input counts as a refusal.
    pub fn from_text(text: &str) -> Report<'_> {
        let running = text.strip_prefix(RUNNING).and_then(|done| done.parse().ok()).map(Report::Running);
        running.or(text.strip_prefix(DONE).map(Report::Done)).unwrap_or(Report::Refused)
    }
}

/// Encodes a request to start a task.
pub fn encode_request<T: Task>(task: &T) -> String {
    [BEGIN, &encode(&(T::KIND, task))].concat()
}

/// Decodes the type tag of a request.
pub fn decode_kind(request: &str) -> Option<TaskKind> {
    decode(request.strip_prefix(BEGIN)?)
}

/// Decodes the task of a request.
pub fn decode_task<T: Task>(request: &str) -> Option<T> {
    decode::<(TaskKind, T)>(request.strip_prefix(BEGIN)?).map(|(_, task)| task)
}

/// Decodes the result in a [`Report::Done`].
pub fn decode_output<T: Task>(text: &str) -> Option<T::Output> {
    decode(text)
}

/// Encodes a value as text. On failure it returns an empty string, which does not decode.
pub fn encode(value: &impl Serialize) -> String {
    postcard::to_allocvec(value).unwrap_or_default().into_iter().map(char::from).collect()
}

fn decode<T: DeserializeOwned>(text: &str) -> Option<T> {
    let bytes: Vec<u8> = text.chars().map(|ch| ch as u8).collect();
    postcard::from_bytes(&bytes).ok()
}
