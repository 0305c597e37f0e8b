//! Exams and homework: everyone with the same URL gets the same questions, and a report at the end.
//!
//! ```text
//! URL ──▶ ExamConfig ──sample──▶ QuestionSet ─┐
//!  └─────▶ exam id ──▶ Attempt (answers, clock) ┴─▶ Sitting ──submit──▶ Report
//! ```
//!
//! A link with a seed fixes its questions. A new exam is drawn once, with regard to the student's `history`, and its link
//! then lists what was drawn. `balanced` draws the questions, and `sampling` does so for links of the first three editions.
//! The seed also determines the numbers and the order of the choices. Each card and each part of a problem is an [`Item`].
//! A mock exam ends with `written` questions, which the student marks.
//!
//! Each exam has an id (`identity`), by which its [`Attempt`] is found among those in localStorage. A corrected homework
//! keeps its id, so the attempt continues under the new link.
//!
//! With `numbers=own`, the time at which an attempt begins draws the numbers of its calculations and problems. The fingerprint stays
//! that of the exam.
//!
//! There is no protection against cheating, because everything runs in the student's browser. The exam fingerprint in a
//! report tells the teacher which questions were asked, and nothing more.

mod answer;
mod askable;
mod attempt;
mod attempt_format;
mod attempts;
mod balanced;
mod clock;
mod config;
mod history;
mod identity;
mod item;
mod question_set;
pub mod received_link;
pub mod report;
pub mod report_escape;
mod sampling;
mod sitting;
mod tab;
mod written;

pub use answer::Change;
pub use askable::Askable;
pub use attempt::{Attempt, AttemptId, NAME_MAX, Paper};
pub use attempts::{Attempts, ImportOutcome, Imported};
pub use config::{ExamConfig, KINDS, QuestionFilter, edition_param, take_edition, take_topics, topics_param};
pub use history::PracticeHistory;
pub use identity::exam_id;
pub use item::{ExamTask, Item, ProblemPart};
pub use question_set::{PoseProblem, QuestionSet};
pub use report::{Report, format_duration};
pub use sitting::{Mismatch, ShownAnswer, Sitting, Version};
pub use tab::AttemptTab;
pub use written::{WRITTEN_CHARS_MAX, WrittenAnswer, WrittenQuestion};
