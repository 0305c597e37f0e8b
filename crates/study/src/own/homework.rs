//! One homework of a lecturer's course.

use serde::{Deserialize, Serialize};

use crate::exam::ExamConfig;

pub const N_HOMEWORKS_MAX: usize = 60;

/// A homework, which lists its questions. So nothing that is added to the course later can change it.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Homework {
    /// The id by which attempts and reports are matched. It outlasts every correction.
    ///
    /// A homework from an earlier format has none until the course's cards have loaded. It then takes the id that its
    /// released link stands for, and the questions in that link.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub id: String,
    /// As typed. If it is blank, the homework is named after its course.
    pub title: String,
    /// The query of its exam, without topics, title and id. A deck's cards go by the ids that they have in links.
    pub exam: String,
    /// Whether its questions were drawn at random, and not chosen one by one.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub is_drawn: bool,
}

impl Homework {
    /// Creates the next homework after `others`, without questions.
    pub fn new(id: String, seed: u64, others: &[Homework]) -> Homework {
        let mut titles = (others.len() + 1..).map(|number| format!("Homework {number}"));
        let title = titles.find(|title| others.iter().all(|other| other.title != *title)).unwrap_or_default();
        Homework { id, title, exam: usual_exam(seed).to_query_about(&[]), is_drawn: true }
    }

    /// Returns its settings and questions.
    pub fn config(&self) -> ExamConfig {
        ExamConfig::from_query(&self.exam, &[]).0
    }

    pub fn edit(&mut self, change: impl FnOnce(&mut ExamConfig)) {
        let mut config = self.config();
        change(&mut config);
        self.exam = config.to_query_about(&[]);
    }

    /// Dates a change to the questions that it had `before`, so that an older link cannot undo it.
    pub fn note_revision(&mut self, before: &Homework, now: u64) {
        let old = before.config();
        let new = self.config();
        if old.chosen != new.chosen || old.seed != new.seed {
            self.edit(|config| config.revised_at = now.max(old.revised_at + 1));
        } else if new.revised_at < old.revised_at {
            // Undoing another change brings back an earlier date with it.
            self.edit(|config| config.revised_at = old.revised_at);
        }
    }

    /// Returns the title that students see.
    pub fn name(&self, course_title: &str) -> String {
        let typed = self.title.trim();
        if typed.is_empty() { format!("{course_title}: homework") } else { typed.to_owned() }
    }
}

/// Returns the settings with which homework starts.
pub(super) fn usual_exam(seed: u64) -> ExamConfig {
    ExamConfig { seed, minutes: None, has_own_numbers: true, ..ExamConfig::default() }
}
