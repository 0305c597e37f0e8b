//! Opens a story or course file, and stores it beside what is in the browser.

use std::collections::BTreeMap;

use faultline_study::decks::{DeckCollection, UserDeck, reuse_ids};
use faultline_study::own::course::{Course, Item};
use faultline_study::own::draft_tab::Document;
use faultline_study::own::sent_deck::{DeckIds, is_sent};
use faultline_study::own::story_file::{self, Story};
use faultline_study::progress::storage::Storage;

use super::items::{Contents, Entry};

#[derive(Debug)]
pub enum OpenedFile {
    Stories(Vec<Story>),
    Course(Box<CourseFile>),
}

#[derive(Debug)]
pub struct CourseFile {
    pub contents: Contents,
    /// The course as parsed, for its format and its handouts.
    course: Course,
}

impl OpenedFile {
    /// # Errors
    /// Returns the problem in the terms of the kind of file that the text is meant to be.
    pub fn parse(text: &str) -> Result<OpenedFile, String> {
        // The file may not be valid TOML. A course holds the other kinds, so the first of these keys decides.
        let mut keys = text
            .lines()
            .filter_map(|line| line.trim_start_matches(['[', ' ', '\t']).split(['.', ']', ' ', '=']).next());
        match keys.find(|key| ["stories", "cards", "items"].contains(key)) {
            Some("stories") => story_file::parse_all(text).map(OpenedFile::Stories),
            Some("cards") => Err("This file is a deck. Open it on the page Your notes.".to_owned()),
            _ => {
                let course = Course::parse(text)?;
                let file = CourseFile { contents: Contents::from_file(&course)?, course };
                Ok(OpenedFile::Course(Box::new(file)))
            }
        }
    }
}

impl CourseFile {
    /// Stores the course with its stories and decks, and returns the id of its draft.
    ///
    /// A story or a deck whose id is taken in this browser is stored under another one. Students' links and packages
    /// still use the ids from the file, so that their progress is kept.
    pub fn store(self, drafts: &dyn Storage, decks: &mut DeckCollection, now: u64) -> String {
        let Contents { id: id_in_file, title, entries, deck_ids: mut sent_ids_in_file } = self.contents;
        let mut course = self.course;
        course.title = title;
        course.deck_ids.clear();

        // A course without an id derives one from its items as the file names them, before any is renamed below.
        course.items = entries.iter().map(reference).collect();
        let course_id = if id_in_file.is_empty() { course.derived_id() } else { id_in_file };
        course.identify(&course_id);

        for (item, entry) in course.items.iter_mut().zip(entries) {
            match entry {
                Entry::Topic(_) => {}
                Entry::Story { id, story } => *item = Item::SavedStory(story.store(drafts, &id, now)),
                Entry::Deck(deck) => {
                    let stored_id = import_deck(deck, decks, &mut sent_ids_in_file, &mut course.deck_ids);
                    *item = Item::SavedDeck(stored_id);
                }
            }
        }
        course.store(drafts, &course.id, now)
    }
}

/// Stores one of a file's decks, and returns its id in this browser. Its entry in `in_file` is copied to `in_browser`
/// under that id.
fn import_deck(
    mut deck: UserDeck,
    decks: &mut DeckCollection,
    in_file: &mut BTreeMap<String, DeckIds>,
    in_browser: &mut BTreeMap<String, DeckIds>,
) -> String {
    // Only a file that was written by hand lacks the entry. In such a file, a reworded card has got another id.
    let is_handwritten = !in_file.contains_key(&deck.id);
    if is_handwritten && let Some(earlier) = decks.deck(&deck.id) {
        reuse_ids(&mut deck, earlier);
    }

    let sent_ids = DeckIds::assign(in_file, &deck).clone();
    // Two of the file's decks share a stored one only if students know them by the same ids.
    let may_share = |stored_id: &str| in_browser.get(stored_id).is_none_or(|known| *known == sent_ids);
    let stored_id = store_deck(deck, decks, may_share);
    in_browser.insert(stored_id.clone(), sent_ids);
    stored_id
}

/// Returns the item that refers to an entry in a browser in which its id is free.
fn reference(entry: &Entry) -> Item {
    match entry {
        Entry::Topic(topic) => Item::Topic(topic.id.to_owned()),
        Entry::Story { id, .. } => Item::SavedStory(id.clone()),
        Entry::Deck(deck) => Item::SavedDeck(deck.id.clone()),
    }
}

/// Stores a deck, unless it is there already under an id that `may_use` accepts. Returns its id.
fn store_deck(mut deck: UserDeck, decks: &mut DeckCollection, may_use: impl Fn(&str) -> bool) -> String {
    if decks.deck(&deck.id).is_some() {
        // The title stays, because students see it.
        deck.id = decks.with_unique_id(&deck).id;
    }
    let is_same = |known: &&UserDeck| known.title == deck.title && known.cards == deck.cards;
    if let Some(same) = decks.decks().iter().filter(is_same).find(|known| !is_sent(known) && may_use(&known.id)) {
        return same.id.clone();
    }
    let id = deck.id.clone();
    decks.put(deck);
    id
}
