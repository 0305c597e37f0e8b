//! Tools for the tests of this crate and of those above it.

pub mod progress;
mod storage;

pub use self::storage::{FakeStorage, TabView};
use crate::exam::{ExamTask, Item};
use crate::problem::Expected;
use crate::progress::activity::Activity;
use crate::question::{QuestionKind, Response};

/// Parses valid entries that are separated by white space.
pub fn activity(entries: &str) -> Activity {
    let mut activity = Activity::default();
    let text = entries.split_whitespace().collect::<Vec<_>>().join("\n");
    assert_eq!(activity.merge_text(&text), Ok(String::new()));
    activity
}

pub fn right_response(item: &Item) -> Response {
    match &item.task {
        ExamTask::Card(question) => match &question.kind {
            QuestionKind::Choice(_) => Response::Choice(0),
            QuestionKind::Order(order) => Response::Order((0..order.len()).collect()),
            QuestionKind::Number(numeric) => Response::Text(numeric.answer_text()),
        },
        ExamTask::Part(part) => match &part.part().expected {
            Expected::Choice { right, .. } => Response::Choice(*right),
            Expected::Set(question) => Response::Set(question.example),
            _ => Response::Text(part.part().answer.clone()),
        },
    }
}
