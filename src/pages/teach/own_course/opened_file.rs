//! Opens a story or course file, and stores it beside what is in the browser.

use super::items::{Contents, Entry};
use crate::study::decks::{DeckCollection, UserDeck, reuse_ids};
use crate::study::own::course::{Course, Item};
use crate::study::own::draft_tab::Document;
use crate::study::own::sent_deck::{DeckIds, is_sent};
use crate::study::own::story_file::{self, Story};
use crate::study::progress::storage::Storage;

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
        let mut keys = text.lines().filter_map(|line| {
            line.trim_start_matches(['\u{feff}', '[', ' ', '\t']).split(['.', ']', ' ', '=']).next()
        });
        match keys.find(|key| ["stories", "cards", "items"].contains(key)) {
            Some("stories") => story_file::parse_all(text).map(OpenedFile::Stories),
            Some("cards") => Err("This file is a deck. Open it on the page Your own decks.".to_owned()),
            _ => {
                let course = Course::parse(text)?;
                let file = CourseFile { contents: Contents::from_file(&course)?, course };
                Ok(OpenedFile::Course(Box::new(file)))
            }
        }
    }
}

impl CourseFile {
    /// Stores the course with its stories and decks, and returns the id of its draft. Anything that has to be stored
    /// as a copy keeps the file's ids in what is handed out.
    pub fn store(self, drafts: &dyn Storage, decks: &mut DeckCollection, now: u64) -> String {
        let Contents { id, title, entries, mut deck_ids } = self.contents;
        let mut course = self.course;
        course.title = title;
        course.items = entries.iter().map(reference).collect();
        course.deck_ids.clear();

        let id = if id.is_empty() { course.derived_id() } else { id };
        course.identify(&id);

        for (item, entry) in course.items.iter_mut().zip(entries) {
            match entry {
                Entry::Topic(_) => {}
                Entry::Story { id, story } => *item = Item::SavedStory(story.store(drafts, &id, now)),
                Entry::Deck(mut deck) => {
                    // In a file that was written by hand, a reworded card has got another id.
                    if !deck_ids.contains_key(&deck.id)
                        && let Some(earlier) = decks.deck(&deck.id)
                    {
                        reuse_ids(&mut deck, earlier);
                    }

                    let ids = DeckIds::assign(&mut deck_ids, &deck).clone();
                    // Two of the file's decks share a stored one only if they have the same ids in handouts.
                    let may_use = |id: &str| course.deck_ids.get(id).is_none_or(|known| *known == ids);
                    let stored_id = store_deck(deck, decks, may_use);
                    course.deck_ids.insert(stored_id.clone(), ids);
                    *item = Item::SavedDeck(stored_id);
                }
            }
        }
        course.store(drafts, &course.id, now)
    }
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
