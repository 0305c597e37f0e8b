//! The one type behind story steps, predictions and goals: a scene, a prompt and what counts as an answer.

use serde::{Deserialize, Serialize};

use crate::term_links::strip_terms;
use crate::view_option::ViewOption;

/// Something that a lab shows or asks.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Exercise {
    /// Its name in URLs and saved progress. Empty for a story step, which is known by its number.
    pub id: String,
    /// Its name in the list of challenges. In a story, the picture's heading, or empty for the lab's own.
    pub title: String,
    /// The run that it opens.
    pub scene: ExerciseScene,
    /// The sentence, question or task. Like the hint and the takeaway, it may link glossary terms.
    pub prompt: String,
    /// The question or task with which the prompt ends, if the prompt also has a premise.
    pub ask: String,
    /// What counts as an answer.
    pub answer: Answer,
    /// Whether its choices refer to each other, and so are never shuffled. Only a lecturer's own story has such choices.
    #[serde(skip)]
    pub has_fixed_order: bool,
    /// The keys of the settings that it needs. A story step highlights them, and a goal brings them beside the picture.
    pub controls: Vec<String>,
    /// The keys of the settings that the student cannot change while the goal is open.
    pub locked: Vec<String>,
    /// Other values of a story step's control for which its text is still true.
    pub other_values: Vec<String>,
    /// A nudge towards the solution, or empty.
    pub hint: String,
    /// The unencoded query of a run that reaches the goal.
    pub solution: Option<String>,
    /// What the run has shown. It appears once the run has played or the goal is reached.
    pub takeaway: String,
    /// The label of the button that leaves a story step.
    pub next: String,
    /// What a story step shows for each answer. Without any, the next step answers its question.
    pub outcomes: Vec<Outcome>,
    /// Options for the lab's picture and controls.
    pub view: Vec<ViewOption>,
    /// Whether it is a prediction that opens without the picture, because that does not show its answer.
    pub is_text_only: bool,
    /// Replaces the picture's caption, unless it is empty.
    pub caption: String,
    /// The rows of a small table below the text.
    pub table: Vec<Vec<String>>,
    /// The fault or repair that opens this story step from the one before, if its run does not continue that one's.
    pub opened_by: String,
}

/// What a story step shows after one of its answers.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Outcome {
    /// The run and its text. The prompt shows while the run plays, and the takeaway then replaces it.
    pub shown: Exercise,
    /// The change in the picture or the controls that gives this answer, such as `r=2`, or empty.
    pub change: String,
    /// Whether it is the correct prediction, or solves the task.
    pub is_right: bool,
    /// Index of the outcome with which the next step opens.
    pub leads_to: Option<usize>,
}

/// A run, and the part of it that an exercise plays.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ExerciseScene {
    /// The lab's query string, not percent-encoded. Empty for the lab's defaults.
    pub query: String,
    /// Where playback starts, in milliseconds. A prediction waits here for its answer.
    pub from_ms: u64,
    /// Where playback stops, in milliseconds. By default that is the query's playhead, or else the end of the run.
    pub until_ms: Option<u64>,
}

/// What counts as an answer to an [`Exercise`].
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub enum Answer {
    /// Nothing: the student watches.
    #[default]
    None,
    /// One of a few predictions.
    Choice {
        /// The buttons' labels.
        choices: Vec<String>,
        /// Index into `choices`.
        correct: usize,
        /// For each choice, the mistake behind it, in words that mark it as false. It may be empty.
        mistakes: Vec<String>,
    },
    /// One of a few courses of action, none of which is wrong.
    Decision {
        /// The buttons' labels.
        choices: Vec<String>,
    },
    /// One change that solves a problem. The student may try again, and each attempt starts afresh.
    Task {
        /// The buttons' labels. Empty if the change is made in the picture or with a control.
        choices: Vec<String>,
        /// What is said to a student who has solved it, or empty.
        praise: String,
    },
    /// A number that the student types. The first outcome is for a correct one, and the second for any other.
    Number {
        /// The number, which may be followed by a unit.
        answer: String,
        /// By how much the student's number may differ, or empty.
        tolerance: String,
    },
    /// Whatever the class says. The lecturer then reveals the run.
    Spoken,
    /// A finished run that meets every requirement.
    Requirements(Vec<Requirement>),
    /// A live run in which something has happened often enough.
    Count {
        /// The name of one of the lab's counters.
        of: String,
        /// The count that reaches the goal.
        needed: u32,
    },
}

/// A condition of a goal, which its lab evaluates: `availability_min` with the value `99.99`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Requirement {
    /// The condition's name.
    pub name: String,
    /// Its parameter.
    pub value: String,
    /// Whether it holds at the start, and must stay true. The page shows such a guard only while it is broken.
    pub is_kept: bool,
}

/// A lab's story, Play mode and challenges.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct LabExercises {
    /// The story's steps.
    pub story: Vec<Exercise>,
    /// The sentences of the summary after the last step.
    pub learned: Vec<String>,
    /// The scene that Play starts in, and what to try there.
    pub play: Exercise,
    /// The goals and predictions, beginning with the listed ones. The others open only from a link.
    pub challenges: Vec<Exercise>,
    /// How many of the challenges are listed.
    pub n_listed: usize,
}

/// The most challenges that a lab may list.
pub const N_LISTED_MAX: usize = 8;

impl Exercise {
    /// Returns whether the student answers before seeing its outcome.
    pub fn is_question(&self) -> bool {
        matches!(self.answer, Answer::Choice { .. } | Answer::Decision { .. } | Answer::Number { .. } | Answer::Spoken)
    }

    /// Returns whether the student tries changes until one works.
    pub fn is_task(&self) -> bool {
        matches!(self.answer, Answer::Task { .. })
    }

    /// Returns the prompt without its `ask`.
    pub fn premise(&self) -> &str {
        self.prompt.strip_suffix(self.ask.as_str()).unwrap_or(&self.prompt)
    }

    /// Returns the outcome of an answer. Without a choice, that is the right one, or else the first.
    pub fn outcome(&self, choice: Option<usize>) -> Option<&Outcome> {
        let right = || self.outcomes.iter().position(|outcome| outcome.is_right).unwrap_or_default();
        self.outcomes.get(choice.unwrap_or_else(right))
    }

    /// Returns the number of possible answers.
    pub fn n_answers(&self) -> usize {
        self.choices().len().max(self.outcomes.len())
    }

    /// Returns whether `view` has this option.
    pub fn has_view(&self, option: ViewOption) -> bool {
        self.view.contains(&option)
    }

    /// Returns whether the student must bring about a run.
    pub fn is_goal(&self) -> bool {
        matches!(self.answer, Answer::Requirements(_) | Answer::Count { .. })
    }

    /// Returns whether it is a goal that the student may reach by any means, and not with one named control.
    pub fn is_free_goal(&self) -> bool {
        self.is_goal() && self.controls.is_empty()
    }

    /// Returns the labels of the buttons that answer it.
    pub fn choices(&self) -> &[String] {
        match &self.answer {
            Answer::Choice { choices, .. } | Answer::Decision { choices } | Answer::Task { choices, .. } => choices,
            _ => &[],
        }
    }

    /// Returns the index of a prediction's correct choice.
    pub fn correct(&self) -> Option<usize> {
        if let Answer::Choice { correct, .. } = self.answer { Some(correct) } else { None }
    }

    /// Returns the conditions of a goal that is judged on a finished run.
    pub fn requirements(&self) -> &[Requirement] {
        if let Answer::Requirements(requirements) = &self.answer { requirements } else { &[] }
    }
}

impl Requirement {
    /// Formats it as the embed option `goal` does: `writes_min:2`.
    pub fn to_option(&self) -> String {
        format!("{}:{}", self.name, self.value)
    }
}

impl LabExercises {
    /// Looks up a goal or prediction by id.
    pub fn challenge(&self, id: &str) -> Option<&Exercise> {
        self.challenges.iter().find(|challenge| challenge.id == id)
    }

    /// Returns the challenges that the lab lists and counts, easiest first.
    pub fn listed(&self) -> &[Exercise] {
        &self.challenges[..self.n_listed]
    }

    /// Returns the predictions, listed or not.
    pub fn predictions(&self) -> impl DoubleEndedIterator<Item = &Exercise> + Clone {
        self.challenges.iter().filter(|challenge| challenge.is_question())
    }

    /// Returns the goals, listed or not.
    pub fn goals(&self) -> impl DoubleEndedIterator<Item = &Exercise> + Clone {
        self.challenges.iter().filter(|challenge| challenge.is_goal())
    }

    /// Returns the condition of a story's goal that counts events, in the words of the challenge with the same count.
    /// Returns `None` if the step's own text has those words.
    pub fn count_condition(&self, step: &Exercise) -> Option<String> {
        let Answer::Count { .. } = step.answer else { return None };
        let challenge = self.goals().find(|goal| goal.answer == step.answer)?;
        let condition = strip_terms(&challenge.prompt);
        (!strip_terms(&step.prompt).contains(&condition)).then_some(condition)
    }

    /// Serialises the exercises with postcard.
    pub fn encode(&self) -> Vec<u8> {
        postcard::to_allocvec(self).expect("strings and lists always serialise")
    }

    /// Deserialises the exercises. Returns `None` if they are truncated or from another version.
    pub fn decode(bytes: &[u8]) -> Option<LabExercises> {
        postcard::from_bytes(bytes).ok()
    }
}

/// Returns the name of the file that has a lab's encoded exercises.
pub fn exercises_file(lab: &str) -> String {
    format!("exercises-{lab}.bin")
}
