//! A lecturer's course: a title, and topics, stories and decks in their order.
//!
//! A draft refers to the stories and decks in the browser, so that it follows their edits. A file or a link has their
//! files inside.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::draft_tab::Document;
use super::drafts::{Kind, derived_id};
use super::homework::{Homework, N_HOMEWORKS_MAX, usual_exam};
use super::sent_deck::DeckIds;
use super::{FORMAT, FORMAT_WITH_HOMEWORKS, FORMAT_WITHOUT_IDS, normalised_id, parse_toml, unused_id};
use crate::decks::DeckCollection;
use crate::exam::ExamConfig;

pub const TITLE_MAX: usize = 60;
pub const N_ITEMS_MAX: usize = 60;
/// The number of different seeds that a course's id gives.
const N_SEEDS: u64 = 1_000_000;
/// The edition of a package's exam if the course has saved none. Released courses keep their questions by it.
const UNSAVED_EXAM_EDITION: u8 = 4;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Course {
    format: u32,
    /// The source of the package's identifiers and seed. Empty in a file that has none.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub id: String,
    pub title: String,
    #[serde(default)]
    pub items: Vec<Item>,
    #[serde(default, skip_serializing_if = "HandoutSettings::is_default")]
    pub handouts: HandoutSettings,
    /// The ids under which students know each deck, by the deck's own id.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub deck_ids: BTreeMap<String, DeckIds>,
}

/// What the lecturer has chosen under "Hand it out", so that a link is the same on a later day. Empty means the default.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct HandoutSettings {
    /// The id of the last topic of the quiz.
    pub quiz_up_to: String,
    /// The date of the exam that the quiz prepares for.
    pub quiz_date: String,
    /// A query with the questions that the package scores, and the seed of its problems. Before format 3, it was also
    /// the course's only homework.
    pub exam: String,
    /// The title of that homework. Only a course that has not been [upgraded](Course::upgrade) has one.
    #[serde(skip_serializing_if = "String::is_empty")]
    homework_title: String,
    /// The standard of the LMS package.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub package_format: String,
    /// Whether the LMS package has `one` score, or one for `each` item.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub package_score: String,
    /// The percentage of cards that a student must know to pass the LMS package.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub package_pass: String,
    /// Whether the LMS package scores all cards, although it has chosen questions.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub package_has_all_cards: bool,
    /// The ids of the package's questions that count as new ones, because their right answers have changed.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub package_asked_again: Vec<String>,
    /// The scored questions of the last package that was saved. Empty if an earlier release may have saved one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub last_package: Option<String>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub homeworks: Vec<Homework>,
}

impl HandoutSettings {
    fn is_default(&self) -> bool {
        *self == HandoutSettings::default()
    }

    /// Puts `new` in the place of `old`, under an id that no other homework has.
    pub fn replace_homework(&mut self, old: &Homework, new: &Homework) {
        let id = unused_id(&new.id, |id| self.homeworks.iter().any(|other| other.id == id));
        if let Some(homework) = self.homeworks.iter_mut().find(|homework| *homework == old) {
            *homework = Homework { id, ..new.clone() };
        }
    }

    /// Makes the ids fit into links. A homework that has been copied within a file loses its id, and gets another.
    fn separate_homeworks(&mut self) {
        let mut taken = Vec::new();
        for homework in &mut self.homeworks {
            homework.id = normalised_id(&homework.id);
            if taken.contains(&homework.id) {
                homework.id.clear();
            }
            taken.push(homework.id.clone());
        }
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Item {
    /// The id of one of the site's topics.
    Topic(String),
    /// The id of a story's draft in this browser.
    SavedStory(String),
    /// The id of a deck in this browser.
    SavedDeck(String),
    /// A story's file, with the id of the draft that it came from.
    Story { id: String, file: String },
    /// A deck's file.
    Deck(String),
}

impl Course {
    pub fn new(title: String, items: Vec<Item>) -> Course {
        Course {
            format: FORMAT_WITH_HOMEWORKS,
            id: String::new(),
            title,
            items,
            handouts: HandoutSettings::default(),
            deck_ids: BTreeMap::new(),
        }
    }

    pub fn with_handouts(self, handouts: HandoutSettings) -> Course {
        Course { handouts, ..self }
    }

    /// Returns the course in the oldest format that can hold what students get, so that its links stay the same.
    pub fn for_students(self) -> Course {
        Course { format: FORMAT, handouts: HandoutSettings::default(), ..self }
    }

    /// Returns the package's seed, and its questions if the lecturer has chosen some.
    pub fn package_exam(&self) -> ExamConfig {
        if !self.handouts.exam.is_empty() {
            return ExamConfig::from_query(&self.handouts.exam, &[]).0;
        }
        let number = u64::from_str_radix(self.id.get(..7).unwrap_or(&self.id), 36).unwrap_or_default();
        ExamConfig { edition: UNSAVED_EXAM_EDITION, ..usual_exam(number % N_SEEDS) }
    }

    /// Makes the package score the questions with these ids.
    pub fn choose_package_questions(&mut self, chosen: Vec<String>) {
        self.handouts.exam = ExamConfig { chosen, ..self.package_exam() }.to_query_about(&[]);
        self.handouts.package_has_all_cards = false;
    }

    /// Makes the one homework that every course of an earlier format has the first in the list.
    fn upgrade(&mut self) {
        if self.format == FORMAT_WITH_HOMEWORKS {
            return;
        }
        self.format = FORMAT_WITH_HOMEWORKS;

        let exam = self.package_exam();
        let title = std::mem::take(&mut self.handouts.homework_title);
        let is_drawn = exam.chosen.is_empty();
        self.handouts
            .homeworks
            .insert(0, Homework { id: String::new(), title, exam: exam.to_query_about(&[]), is_drawn });
        self.handouts.last_package.get_or_insert_default();
    }

    /// Returns the id for a draft that was opened from a file without one. Released packages depend on it.
    pub fn derived_id(&self) -> String {
        let released =
            Course { format: FORMAT_WITHOUT_IDS, id: String::new(), deck_ids: BTreeMap::new(), ..self.clone() };
        derived_id(&released.to_text(), 0)
    }

    /// Gives ids to those of a draft's decks that have none.
    pub fn identify_decks(&mut self, decks: &DeckCollection) {
        for item in &self.items {
            if let Item::SavedDeck(id) = item
                && let Some(deck) = decks.deck(id)
            {
                DeckIds::assign(&mut self.deck_ids, deck);
            }
        }
    }

    /// Returns the title, or a stand-in if it is blank.
    pub fn name(&self) -> &str {
        Some(self.title.trim()).filter(|title| !title.is_empty()).unwrap_or("Untitled course")
    }
}

impl Default for Course {
    fn default() -> Course {
        Course::new("My course".to_owned(), Vec::new())
    }
}

impl Document for Course {
    const KIND: Kind = Kind::Course;

    fn parse(text: &str) -> Result<Course, String> {
        let mut course: Course = parse_toml(text, "course", FORMAT_WITH_HOMEWORKS)?;
        if course.items.len() > N_ITEMS_MAX || course.title.chars().count() > TITLE_MAX {
            return Err(format!("A course has at most {N_ITEMS_MAX} items, and a title of {TITLE_MAX} characters."));
        }
        if course.handouts.homeworks.len() > N_HOMEWORKS_MAX {
            return Err(format!("A course has at most {N_HOMEWORKS_MAX} homeworks."));
        }

        course.format = course.format.max(FORMAT);
        course.id = normalised_id(&course.id);
        course.handouts.separate_homeworks();
        Ok(course)
    }

    fn to_text(&self) -> String {
        toml::to_string(self).expect("strings and lists always serialise")
    }

    fn identify(&mut self, id: &str) {
        if self.id.is_empty() {
            id.clone_into(&mut self.id);
        }
        // Not while parsing, because that homework's seed may come from the id.
        self.upgrade();
    }

    fn note_undo(&mut self, undone: &Course, now: u64) {
        for homework in self.handouts.homeworks.iter_mut().filter(|it| !it.id.is_empty()) {
            if let Some(before) = undone.handouts.homeworks.iter().find(|it| it.id == homework.id) {
                homework.note_revision(before, now);
            }
        }
    }
}
