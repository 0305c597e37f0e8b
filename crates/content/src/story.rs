//! The schema of `stories.toml`, for the course's stories and for those that lecturers make in the browser.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use toml::Spanned;

/// The most steps that a story may have.
pub const N_STEPS_MAX: usize = 8;

/// The guided steps that a lab opens with, each a caption and a run.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Story {
    /// The lab's id.
    pub lab: Spanned<String>,
    /// The id of a lecturer's own story, under which students' progress is kept.
    #[serde(default, skip_serializing_if = "is_default")]
    pub id: String,
    /// The hash of its text, by which students' progress knew the story before it had an id.
    #[serde(default, skip_serializing_if = "is_default")]
    pub former_id: String,
    /// The name of a lecturer's own story.
    #[serde(default, skip_serializing_if = "is_default")]
    pub title: String,
    /// Who says that they wrote it.
    #[serde(default, skip_serializing_if = "is_default")]
    pub by: String,
    /// What to try in Play mode, in a sentence or two.
    #[serde(default, skip_serializing_if = "is_default")]
    pub play: String,
    /// The query string that Play mode starts with, unencoded. Something must be able to go wrong in it.
    #[serde(default, skip_serializing_if = "is_default")]
    pub play_scenario: String,
    /// The summary after the last step: two or three sentences fit for an exam.
    #[serde(default, skip_serializing_if = "is_default")]
    pub learned: Vec<String>,
    /// The ids of the challenges that the lab lists: one to eight, easiest first. A lecturer's own story has none.
    #[serde(default, skip_serializing_if = "is_default")]
    pub listed: Vec<String>,
    /// The steps, in order.
    #[serde(default, skip_serializing_if = "is_default")]
    pub steps: Vec<StoryStep>,
}

/// A story step: a caption with its run, or a question about the next step's run.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct StoryStep {
    /// In a lecturer's own story, the id under which an LMS keeps the answer.
    #[serde(default, skip_serializing_if = "is_default")]
    pub id: String,
    /// The step's number, by which an LMS kept the answer before the step had an id.
    pub former_number: Option<usize>,
    /// The caption or question.
    #[serde(default, skip_serializing_if = "is_default")]
    pub say: String,
    /// The outcome, shown once the run has played.
    #[serde(default, skip_serializing_if = "is_default")]
    pub then: String,
    /// The label of the "next" button. A question has none, because its choices advance.
    #[serde(default, skip_serializing_if = "is_default")]
    pub next: String,
    /// The lab's query string, unencoded. Playback ends at its `at`, or at its `live` in a live run. A question
    /// without one shows the previous step's run.
    pub scenario: Option<String>,
    /// The time at which playback starts, in milliseconds.
    #[serde(default, skip_serializing_if = "is_default")]
    pub from_ms: u32,
    /// The key of the setting that changed since the previous step, which the page highlights. Without `then` and
    /// `enough`, the caption must be true for any value of it.
    #[serde(default, skip_serializing_if = "is_default")]
    pub control: String,
    /// Other values of `control` for which the text is still true.
    #[serde(default, skip_serializing_if = "is_default")]
    pub enough: Vec<String>,
    /// Report lines that prove the text. They are checked for each value in `enough` too.
    #[serde(default, skip_serializing_if = "is_default")]
    pub shows: Vec<String>,
    /// Lines that the report must not contain.
    #[serde(default, skip_serializing_if = "is_default")]
    pub never_shows: Vec<String>,
    /// Predictions for the next step's run. The first is the correct one.
    #[serde(default, skip_serializing_if = "is_default")]
    pub choices: Vec<Guess>,
    /// Conditions that the student is asked to meet by changing `control`, or without one by any means. `then`
    /// appears once they are met. Only a lecturer's own story may leave `control` out.
    #[serde(default, skip_serializing_if = "is_default")]
    pub goal: BTreeMap<String, toml::Value>,
    /// The goal of a step in a live run, in place of `goal`.
    pub count: Option<Count>,
    /// The keys of the settings that the student cannot change during a goal, separated by spaces.
    #[serde(default, skip_serializing_if = "is_default")]
    pub lock: String,
    /// In a lecturer's own story, a nudge towards the goal that students can ask for.
    #[serde(default, skip_serializing_if = "is_default")]
    pub hint: String,
    /// A query string that meets `goal`.
    pub solution: Option<String>,
    /// The question or task that follows `say`, in a step with `choices`, `outcomes` or a `goal`.
    #[serde(default, skip_serializing_if = "is_default")]
    pub ask: String,
    /// How the student chooses among `outcomes`. If it is left out, the step before chooses with `leads_to`.
    pub answer: Option<AnswerKind>,
    /// The number that answers `ask`. `common` is then shown, whatever the student has typed.
    pub number: Option<NumberAnswer>,
    /// What is said when the student has solved a task.
    #[serde(default, skip_serializing_if = "is_default")]
    pub praise: String,
    /// What all `outcomes` have in common.
    #[serde(default, skip_serializing_if = "is_default")]
    pub common: StepOutcome,
    /// What the step shows for each answer.
    #[serde(default, skip_serializing_if = "is_default")]
    pub outcomes: Vec<StepOutcome>,
    /// The picture's heading.
    #[serde(default, skip_serializing_if = "is_default")]
    pub title: String,
    /// Options for the lab's picture and controls, separated by spaces.
    #[serde(default, skip_serializing_if = "is_default")]
    pub view: String,
    /// Replaces the picture's caption.
    #[serde(default, skip_serializing_if = "is_default")]
    pub caption: String,
    /// The rows of a small table below the text. `*text*` is bold.
    #[serde(default, skip_serializing_if = "is_default")]
    pub table: Vec<Vec<String>>,
    /// The fault or repair that opens this step from the one before, such as `crash r1`. A live run that continues
    /// the one before needs none.
    #[serde(default, skip_serializing_if = "is_default")]
    pub opened_by: String,
    /// Has no effect. A lecturer's saved story may have this key, which then counts in the hashes behind its ids.
    #[serde(default, skip_serializing_if = "is_default")]
    pub former_scenario: String,
    /// In a draft, whether the run has been replaced since the author last checked the text.
    #[serde(default, skip_serializing_if = "is_default")]
    pub changed: bool,
    /// In a draft, the sentence that the run proposed, to tell it from one of the author's.
    #[serde(default, skip_serializing_if = "is_default")]
    pub proposed: String,
}

/// The way in which a story step asks.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum AnswerKind {
    /// One choice is correct.
    Prediction,
    /// No choice is marked.
    Decision,
    /// The student tries again until an attempt works.
    Task,
}

/// What a story step shows for one answer. What is left out comes from the step's `common`, or else from the step.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct StepOutcome {
    /// The label of the button that gives this answer.
    #[serde(skip_serializing_if = "is_default")]
    pub choice: String,
    /// The changes that give it instead, separated by spaces: `r=2`, or `n=4..9` for one outcome with each value.
    /// `{key}` and `{value}` stand for the change in `scenario` and `say`, where the key is in capitals.
    #[serde(skip_serializing_if = "is_default")]
    pub change: String,
    /// Whether it is the correct prediction, or solves the task.
    #[serde(skip_serializing_if = "is_default")]
    pub right: bool,
    /// The lab's query string, unencoded.
    pub scenario: Option<String>,
    /// The time at which playback starts, in milliseconds.
    pub from_ms: Option<u32>,
    /// The sentence while the run plays.
    pub say: Option<String>,
    /// The sentence afterwards. That of `common` follows it.
    #[serde(skip_serializing_if = "is_default")]
    pub then: String,
    /// The label of the "next" button.
    pub next: Option<String>,
    /// The index of the outcome with which the next step opens, from 0.
    pub leads_to: Option<usize>,
    /// The picture's heading.
    pub title: Option<String>,
    /// Options for the lab's picture and controls, separated by spaces.
    pub view: Option<String>,
    /// Replaces the picture's caption.
    pub caption: Option<String>,
    /// The rows of a small table below the text.
    #[serde(skip_serializing_if = "is_default")]
    pub table: Vec<Vec<String>>,
    /// Report lines that prove the text, in addition to those of `common`.
    #[serde(skip_serializing_if = "is_default")]
    pub shows: Vec<String>,
    /// Lines that the report must not contain, in addition to those of `common`.
    #[serde(skip_serializing_if = "is_default")]
    pub never_shows: Vec<String>,
}

/// A choice in a story's question.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Guess {
    /// The button's label.
    pub text: String,
    /// A substring that is in the report if and only if the prediction is true.
    #[serde(default, skip_serializing_if = "is_default")]
    pub shows: String,
}

/// The goal of a live run.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Count {
    /// The name of one of the lab's counters.
    pub of: String,
    /// The count that reaches the goal.
    pub needed: u32,
}

/// The answer to a question that asks for a number.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct NumberAnswer {
    /// The number, which may be followed by a unit.
    pub answer: String,
    /// By how much the student's number may differ. Empty means not at all.
    #[serde(skip_serializing_if = "is_default")]
    pub tolerance: String,
}

impl Story {
    /// Creates a story without steps.
    pub fn new(lab: &str, title: String) -> Story {
        Story {
            lab: Spanned::new(0..0, lab.to_owned()),
            id: String::new(),
            former_id: String::new(),
            title,
            by: String::new(),
            play: String::new(),
            play_scenario: String::new(),
            learned: Vec::new(),
            listed: Vec::new(),
            steps: Vec::new(),
        }
    }
}

fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}
