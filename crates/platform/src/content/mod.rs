//! Runtime access to the course content, which `faultline-content` parses and validates from `content/`.
//!
//! The index (topics, labs, card ids) is compiled in. The text (lessons, cards, glossary) is split into
//! [`TextBundle`]s. The browser fetches these on demand; native builds always have them ([`text_files`]).

mod bundles;
mod card_tiers;
mod exercises;
mod files;
mod sheets;
mod user_topics;

use std::cell::Cell;
use std::sync::{Mutex, MutexGuard, PoisonError};

pub use faultline_content::exercise::{
    Answer, Exercise, ExerciseScene, LabExercises, N_LISTED_MAX, Outcome, Requirement, exercises_file,
};
pub use faultline_content::lesson;
pub use faultline_content::term_links::{split_terms, strip_terms};
pub use faultline_content::types::{
    Block, Card, CardKind, Distractor, Draw, Evidence, ExamRank, Figure, FigureControl, Inline, InterviewQuestion,
    ListEntry, Misconception, Myth, Numeric, Passage, Picture, Place, Target, Term, Texts, TimedOperation, Tolerance,
    Unit, plain, quoted,
};
pub use faultline_content::view_option::ViewOption;

pub use self::bundles::{
    Feedback, TextBundle, card, feedback_for, misconception, misconception_names, prompts, term, terms,
};
pub use self::card_tiers::{LISTING_EDITION, essential_cards, explain_cards, extra_cards, is_in_edition};
pub use self::exercises::{OwnStory, exercises, loaded_exercises, register_exercises};
pub use self::files::text_files;
pub use self::sheets::{SHEETS, Sheet, sheet};
use self::user_topics::USER_TOPICS;
pub use self::user_topics::{UserTopic, is_user_topic, register_user_topics};

/// The edition that new cards join. `content/editions.toml` lists the cards of the earlier ones.
pub const CARD_EDITION: u8 = 6;

/// A course topic.
#[derive(Debug)]
pub struct Topic {
    pub id: &'static str,
    pub title: &'static str,
    /// A name that fits a button or a tile.
    pub short: &'static str,
    /// Whether the topic has a page yet.
    pub is_published: bool,
    pub labs: &'static [&'static str],
    pub n_cards: usize,
    /// The number of its [`essential_cards`].
    pub n_essential: usize,
}

/// A group of topics in the course.
pub struct Part {
    pub title: &'static str,
    pub tagline: &'static str,
    /// The ids of its topics, in course order.
    pub topics: &'static [&'static str],
}

/// A lab's metadata.
pub struct Lab {
    /// The lab's id in URLs and in `content/`.
    pub id: &'static str,
    pub title: &'static str,
    /// The question that the lab answers, in one sentence.
    pub question: &'static str,
}

/// A topic's entry in the course map.
#[derive(Debug, PartialEq)]
pub struct Outline {
    pub topic: &'static str,
    pub question: &'static str,
    pub summary: &'static str,
    pub pillars: &'static [&'static str],
    /// The reading time of the lesson, without its folded sections.
    pub lesson_minutes: u8,
}

/// Teaching notes for a lab. The fields are documented in `content/labs.toml`.
pub struct Guide {
    pub minutes: u8,
    pub aim: &'static str,
    pub belief: &'static str,
    pub ask: &'static str,
}

/// What the gallery says about a lab, besides its title and question.
pub struct LabSummary {
    pub minutes: u8,
    /// The terms that the lab teaches, separated by commas.
    pub key_terms: &'static str,
}

impl Lab {
    pub fn summary(&self) -> &'static LabSummary {
        &LAB_SUMMARIES[self.position()]
    }

    pub fn guide(&self) -> &'static Guide {
        &GUIDES[self.position()]
    }

    /// Returns the query of the run that the lab's thumbnail shows, not percent-encoded.
    pub fn thumbnail_query(&self) -> &'static str {
        THUMBNAIL_QUERIES[self.position()]
    }

    /// Returns the ids of the cards that the lab's story offers at its end.
    pub fn story_cards(&self) -> &'static [&'static str] {
        STORY_CARDS[self.position()]
    }

    /// Returns the lab's row in [`LABS`] and in the tables that are parallel to it.
    fn position(&self) -> usize {
        LABS.iter().position(|lab| lab == self).unwrap_or_default()
    }
}

/// What differs when a story's question or goal is on a worksheet. The fields are documented in `content/worksheets.toml`.
pub struct PaperTask {
    pub lab: &'static str,
    pub step: usize,
    pub text: &'static str,
    pub gives_away: &'static [usize],
    pub is_left_out: bool,
}

/// One of the ten pillars of a reliable distributed system.
#[derive(Debug, PartialEq)]
pub struct Pillar {
    pub id: &'static str,
    pub title: &'static str,
    pub line: &'static str,
}

/// The labs that can set a problem about a user's own scene.
pub const PROBLEM_LABS: [Lab; 4] = [rows::AVAILABILITY, rows::QUORUM, rows::CAP, rows::STORE];
/// The labs that set only numbered problems.
pub const NUMBERED_PROBLEM_LABS: [Lab; 2] = [rows::CLOCKS, rows::HISTORY];

// The generated index: TOPICS, OUTLINES and LABS (in teaching order), CARD_IDS (by topic), PILLARS
// (in the order of the notes), `rows` (each lab by name) and `with_labs!`. GUIDES, STORY_CARDS, LISTED_CHALLENGES and
// STORY_LENGTHS are in the order of LABS. PARTS is in course order.
#[cfg(not(embedded_content))]
include!("index.rs");
#[cfg(embedded_content)]
include!(concat!(env!("OUT_DIR"), "/index.rs"));

/// Looks up a topic by id.
pub fn topic(id: &str) -> Option<&'static Topic> {
    TOPICS.iter().find(|topic| topic.id == id)
}

/// Looks up a lab by id.
pub fn lab(id: &str) -> Option<&'static Lab> {
    LABS.iter().find(|lab| lab.id == id)
}

/// Returns the topics that have a page.
pub fn published_topics() -> impl Iterator<Item = &'static Topic> {
    TOPICS.iter().filter(|topic| topic.is_published)
}

/// Returns the [`published_topics`], followed by those of the user's decks.
pub fn published_topics_with(decks: &[&'static Topic]) -> Vec<&'static Topic> {
    published_topics().chain(decks.iter().copied()).collect()
}

/// Returns the topic that a lab belongs to.
pub fn topic_of_lab(lab: &str) -> Option<&'static Topic> {
    TOPICS.iter().find(|topic| topic.labs.contains(&lab))
}

/// Returns a topic's entry in the course map.
pub fn outline(topic: &Topic) -> &'static Outline {
    OUTLINES.iter().find(|outline| outline.topic == topic.id).unwrap_or(&OUTLINES[0])
}

/// Returns the ids of a topic's cards, in order.
pub fn card_ids(topic: &str) -> &'static [&'static str] {
    let user_topic = || lock(&USER_TOPICS).iter().find(|(user_topic, _)| user_topic.id == topic).map(|(_, ids)| *ids);
    CARD_IDS.iter().find(|(id, _)| *id == topic).map(|(_, ids)| *ids).or_else(user_topic).unwrap_or(&[])
}

/// Returns the topic that a card belongs to.
pub fn topic_of_card(card: &str) -> Option<&'static Topic> {
    let user_topic =
        || lock(&USER_TOPICS).iter().find(|(_, ids)| ids.contains(&card)).map(|(user_topic, _)| *user_topic);
    CARD_IDS.iter().find(|(_, ids)| ids.contains(&card)).and_then(|(id, _)| topic(id)).or_else(user_topic)
}

/// Returns whether a card belongs to a topic.
pub fn topic_has_card(topic: &Topic, card: &str) -> bool {
    if is_user_topic(topic) {
        // A user deck can have thousands of cards, so check the id prefix instead of searching.
        return card.strip_prefix(topic.id).is_some_and(|rest| rest.starts_with("--"));
    }
    card_ids(topic.id).contains(&card)
}

thread_local! {
    /// Whether pages are being prerendered. Native builds have all text, but text that a page fetches after mounting
    /// must be left out of its HTML. Otherwise it would appear, vanish and reappear, and would dominate some pages.
    static IS_PRERENDERING: Cell<bool> = const { Cell::new(false) };
}

/// Switches to prerendering mode, in which only the text needed for a page's first render counts as loaded.
#[cfg(not(target_arch = "wasm32"))]
pub fn begin_prerendering() {
    IS_PRERENDERING.set(true);
}

pub fn is_prerendering() -> bool {
    IS_PRERENDERING.get()
}

/// Locks a list, ignoring poisoning: an append-only list stays valid after a panic.
fn lock<T>(list: &Mutex<Vec<T>>) -> MutexGuard<'_, Vec<T>> {
    list.lock().unwrap_or_else(PoisonError::into_inner)
}

impl PartialEq for Topic {
    fn eq(&self, other: &Self) -> bool {
        self.id == other.id
    }
}

impl PartialEq for Lab {
    fn eq(&self, other: &Self) -> bool {
        self.id == other.id
    }
}

impl std::fmt::Debug for Lab {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "Lab({})", self.id)
    }
}
