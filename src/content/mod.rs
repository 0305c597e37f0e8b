//! What the playground teaches. Its home is the folder `content/`; the build step parses and checks it there.
//!
//! The index (the map, the ids of the cards) is part of the program. The words (concepts, cards, glossary)
//! are files beside it, each a [`Pack`]: in the browser they are fetched when a page needs them, natively they are
//! built in.

mod bundles;
mod exercises;
mod stories;
mod user_topics;

use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Mutex, MutexGuard, PoisonError};

pub use faultline_content::types::{
    Asked, Block, Card, Distractor, Doubt, Draw, Evidence, Figure, FigureControl, Inline, Kind, Line, Misconception,
    Numeric, Predict, Target, Term, Texts, Tolerance, Unit, plain, quoted,
};

pub use self::bundles::{Note, Pack, beliefs, card, finds, note_on, prompts, term, terms};
pub use self::exercises::{Challenge, Preset, challenges_of, lessons, presets_of, take_lessons};
pub use self::stories::{Step, asked, story, take_story};
use self::user_topics::OWN_TOPICS;
pub use self::user_topics::{OwnTopic, is_own, take_own_topics};

/// A topic.
#[derive(Debug)]
pub struct Topic {
    pub id: &'static str,
    pub title: &'static str,
    /// Whether it has a page yet.
    pub is_open: bool,
    pub labs: &'static [&'static str],
    pub n_cards: usize,
}

/// A lab, as the whole playground knows it.
pub struct Lab {
    /// Its name in links and in `content/`.
    pub id: &'static str,
    pub title: &'static str,
    /// The question that it answers, in a sentence.
    pub question: &'static str,
}

/// What the map says of a topic.
#[derive(Debug, PartialEq)]
pub struct Outline {
    pub topic: &'static str,
    pub question: &'static str,
    pub summary: &'static str,
    pub pillars: &'static [&'static str],
}

/// What a lecturer wants to know of a lab; `content/labs.toml` says what each is.
pub struct Guide {
    pub minutes: u8,
    pub aim: &'static str,
    pub belief: &'static str,
    pub ask: &'static str,
}

/// One of the ten pillars of a reliable distributed system.
#[derive(Debug, PartialEq)]
pub struct Pillar {
    pub id: &'static str,
    pub title: &'static str,
    pub line: &'static str,
}

// TOPICS, MAP and LABS (in teaching order), CARD_IDS (by topic), PILLARS (in the order of the notes), PACKED (the files
// of the words, by name), LESSONS (what each lab asks its visitors, as lines), STORIES (what each lab opens with),
// GUIDES (in the order of LABS), `rows` (each lab by its name), `with_labs!`.
include!(concat!(env!("OUT_DIR"), "/index.rs"));

/// The topic of that id.
pub fn topic(id: &str) -> Option<&'static Topic> {
    TOPICS.iter().find(|topic| topic.id == id)
}

/// The lab of that id.
pub fn lab(id: &str) -> Option<&'static Lab> {
    LABS.iter().find(|lab| lab.id == id)
}

/// The topics that have a page.
pub fn open_topics() -> impl Iterator<Item = &'static Topic> {
    TOPICS.iter().filter(|topic| topic.is_open)
}

/// The topic that a lab belongs to.
pub fn topic_of_lab(lab: &str) -> Option<&'static Topic> {
    TOPICS.iter().find(|topic| topic.labs.contains(&lab))
}

/// What the map says of a topic.
pub fn outline(topic: &Topic) -> &'static Outline {
    MAP.iter().find(|outline| outline.topic == topic.id).unwrap_or(&MAP[0])
}

/// The ids of a topic's cards, in the order of the topic.
pub fn card_ids(topic: &str) -> &'static [&'static str] {
    let own = || held(&OWN_TOPICS).iter().find(|(own, _)| own.id == topic).map(|(_, ids)| *ids);
    CARD_IDS.iter().find(|(id, _)| *id == topic).map(|(_, ids)| *ids).or_else(own).unwrap_or(&[])
}

/// The topic that a card belongs to.
pub fn topic_of_card(card: &str) -> Option<&'static Topic> {
    let own = || held(&OWN_TOPICS).iter().find(|(_, ids)| ids.contains(&card)).map(|(own, _)| *own);
    CARD_IDS.iter().find(|(_, ids)| ids.contains(&card)).and_then(|(id, _)| topic(id)).or_else(own)
}

/// Whether a card belongs to a topic.
pub fn is_of(topic: &Topic, card: &str) -> bool {
    if is_own(topic) {
        // They can be thousands, and their ids say it.
        return card.strip_prefix(topic.id).is_some_and(|rest| rest.starts_with("--"));
    }
    card_ids(topic.id).contains(&card)
}

/// Whether pages are prerendered: natively all words are there, but what a page fetches once it stands has to be left
/// out, or it would come, go and come again, and be most of some pages.
static IS_PRERENDERING: AtomicBool = AtomicBool::new(false);

/// From now on pages are prerendered, as by a program that has fetched no more than what a page shows at once.
#[cfg(not(target_arch = "wasm32"))]
pub fn begin_prerendering() {
    IS_PRERENDERING.store(true, Ordering::Relaxed);
}

/// Whether pages are prerendered.
pub fn is_prerendering() -> bool {
    IS_PRERENDERING.load(Ordering::Relaxed)
}

/// What only ever grows is sound after a panic, too.
fn held<T>(list: &Mutex<Vec<T>>) -> MutexGuard<'_, Vec<T>> {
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
