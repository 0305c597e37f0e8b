//! A course with its topics, stories and decks looked up.

use std::collections::BTreeMap;

use faultline_platform::content::{self, Topic};
use faultline_platform::query::truncate;
use faultline_study::decks::import::toml;
use faultline_study::decks::{DeckCollection, SAVED_BYTES_MAX, UserDeck, printable};
use faultline_study::own::course::{Course, HandoutSettings, Item};
use faultline_study::own::draft_tab::Document;
use faultline_study::own::drafts::{DraftStorage, Kind};
use faultline_study::own::sent_deck::{self, Channel, DeckIds};
use faultline_study::own::story_file::{self, Story, check, finished, first_problem};
use faultline_study::own::{hashed_id, normalised_id, unused_id};
use faultline_study::progress::storage::Storage;

#[derive(Debug, Clone, PartialEq)]
pub enum Entry {
    Topic(&'static Topic),
    /// A story, with the id of its draft.
    Story {
        id: String,
        story: Story,
    },
    Deck(UserDeck),
}

#[derive(Debug, Clone, PartialEq)]
pub struct Contents {
    pub id: String,
    pub title: String,
    pub entries: Vec<Entry>,
    /// See [`Course::deck_ids`].
    pub deck_ids: BTreeMap<String, DeckIds>,
}

impl Entry {
    /// Looks up an item, in this browser if it refers to something saved.
    ///
    /// # Errors
    /// Says what is missing or damaged.
    pub fn find(item: &Item, drafts: &dyn Storage, decks: &DeckCollection) -> Result<Entry, String> {
        match item {
            Item::Topic(id) => content::topic(id)
                .filter(|topic| topic.is_published)
                .map(Entry::Topic)
                .ok_or_else(|| format!("This site has no topic “{}”.", truncate(id))),
            Item::SavedStory(id) => {
                let draft = Kind::Story.load(drafts, id).ok_or("This story is no longer in this browser.")?;
                Ok(Entry::Story { id: id.clone(), story: Story::parse_as(&draft.text, id)? })
            }
            Item::SavedDeck(id) => decks
                .deck(id)
                .cloned()
                .map(Entry::Deck)
                .ok_or_else(|| "This deck is no longer in this browser.".to_owned()),
            Item::Story { id, file } => {
                let id = if id.is_empty() { hashed_id(file) } else { normalised_id(id) };
                Ok(Entry::Story { story: Story::parse_as(file, &id)?, id })
            }
            Item::Deck(file) => sent_deck::parse(file).map(Entry::Deck),
        }
    }

    pub fn title(&self) -> &str {
        match self {
            Entry::Topic(topic) => topic.title,
            Entry::Story { story, .. } => story_file::name(story),
            Entry::Deck(deck) => &deck.title,
        }
    }

    pub fn n_cards(&self) -> usize {
        match self {
            Entry::Topic(topic) => topic.n_cards,
            Entry::Story { .. } => 0,
            Entry::Deck(deck) => deck.cards.len(),
        }
    }

    /// Counts the cards that the daily quiz introduces.
    pub fn n_essential(&self) -> usize {
        if let Entry::Topic(topic) = self { topic.n_essential } else { self.n_cards() }
    }

    /// Returns the id under which its cards are studied.
    pub fn topic_id(&self) -> Option<String> {
        match self {
            Entry::Topic(topic) => Some(topic.id.to_owned()),
            Entry::Story { .. } => None,
            Entry::Deck(deck) => Some(deck.topic_id()),
        }
    }

    /// Returns why students cannot have it yet.
    pub fn problem(&self) -> Option<String> {
        let story = match self {
            Entry::Story { story, .. } => story,
            Entry::Deck(deck) if deck.cards.is_empty() => return Some("This deck has no cards.".to_owned()),
            Entry::Deck(_) | Entry::Topic(_) => return None,
        };
        let of_step =
            first_problem(story).map(|(index, problem)| format!("Step {}: {}.", index + 1, problem.to_lowercase()));
        of_step.or_else(|| check(&finished(story)).err())
    }
}

impl Contents {
    /// Combines a course with its looked-up items. Different stories or decks that share an id are told apart.
    pub fn new(course: &Course, mut entries: Vec<Entry>) -> Contents {
        separate_stories(&mut entries);
        separate_decks(&mut entries);
        Contents { id: course.id.clone(), title: printable(course.name()), entries, deck_ids: course.deck_ids.clone() }
    }

    /// Reads a course from a link or a file. It cannot refer to anything in this browser.
    ///
    /// # Errors
    /// Says which item cannot be read, and why.
    pub fn from_file(course: &Course) -> Result<Contents, String> {
        let entry = |(nth, item): (usize, &Item)| {
            let entry = match item {
                Item::SavedStory(_) => Err("It is only in the sender’s browser.".to_owned()),
                _ => Entry::find(item, &DraftStorage, &DeckCollection::default()),
            };
            entry.map_err(|error| format!("Item {nth} of this course cannot be opened. {error}"))
        };
        let entries = (1..).zip(&course.items).map(entry).collect::<Result<_, _>>()?;
        Ok(Contents::new(course, entries))
    }

    /// Returns the course's file as students get it.
    pub fn to_file(&self) -> String {
        self.to_course().for_students().to_text()
    }

    /// Returns the file from which the lecturer can go on in any browser.
    ///
    /// # Errors
    /// Fails if the file could not be opened again.
    pub fn to_saved_file(&self, handouts: &HandoutSettings) -> Result<String, String> {
        let text = self.to_course().with_handouts(handouts.clone()).to_text();
        if text.len() > SAVED_BYTES_MAX {
            return Err("This course is too large for one file. Move some decks to another course.".to_owned());
        }
        Contents::from_file(&Course::parse(&text)?)?;
        Ok(text)
    }

    /// Returns the course with its stories and decks inside.
    fn to_course(&self) -> Course {
        let item = |entry: &Entry| match entry {
            Entry::Topic(topic) => Item::Topic(topic.id.to_owned()),
            Entry::Story { id, story } => Item::Story { id: id.clone(), file: story.to_text() },
            Entry::Deck(deck) => Item::Deck(toml::write(deck)),
        };
        let mut course = Course::new(self.title.clone(), self.entries.iter().map(item).collect());
        course.id.clone_from(&self.id);
        course.deck_ids.clone_from(&self.deck_ids);
        course
    }

    /// Returns the course as students get it: with finished stories, and each deck under the id that they know.
    pub fn sent(&self, channel: Channel) -> Contents {
        let mut sent = self.clone();
        let mut deck_ids = std::mem::take(&mut sent.deck_ids);
        for entry in &mut sent.entries {
            match entry {
                Entry::Topic(_) => {}
                Entry::Story { story, .. } => *story = finished(story),
                Entry::Deck(deck) => deck.id = DeckIds::assign(&mut deck_ids, deck).sent_id(channel),
            }
        }
        sent
    }

    /// Removes the decks' cards whose ids are not `chosen`, and the decks that have none left.
    pub fn retain_cards(&mut self, chosen: &[String]) {
        for deck in self.decks_mut() {
            let topic = deck.topic_id();
            deck.cards.retain(|card| chosen.contains(&format!("{topic}--{}", card.id)));
        }
        self.entries.retain(|entry| !matches!(entry, Entry::Deck(deck) if deck.cards.is_empty()));
    }

    /// Returns the entries without those that repeat an earlier one.
    pub fn distinct(&self) -> impl Iterator<Item = &Entry> {
        let is_first = |(index, entry): &(usize, &Entry)| !self.entries[..*index].contains(entry);
        self.entries.iter().enumerate().filter(is_first).map(|(_, entry)| entry)
    }

    pub fn decks_mut(&mut self) -> impl Iterator<Item = &mut UserDeck> {
        self.entries.iter_mut().filter_map(|entry| if let Entry::Deck(deck) = entry { Some(deck) } else { None })
    }

    pub fn n_cards(&self) -> usize {
        self.distinct().map(Entry::n_cards).sum()
    }

    pub fn topics(&self) -> Vec<&'static Topic> {
        self.distinct().filter_map(|entry| if let Entry::Topic(topic) = entry { Some(*topic) } else { None }).collect()
    }

    /// Returns those of `all` that are the course's topics or decks, in the course's order.
    pub fn topics_among(&self, all: &[&'static Topic]) -> Vec<&'static Topic> {
        let ids = self.distinct().filter_map(Entry::topic_id);
        ids.filter_map(|id| all.iter().copied().find(|topic| topic.id == id)).collect()
    }
}

/// Gives a story's copy the id of its draft, if the original is in the course too.
fn separate_stories(entries: &mut [Entry]) {
    let mut stories = Vec::new();
    for entry in entries {
        if let Entry::Story { id, story } = entry {
            stories.push((&*id, story));
        }
    }
    // Originals go first, so that the order of the course does not matter.
    stories.sort_by_key(|(draft_id, story)| (**draft_id != story.id, *draft_id));
    let mut seen: Vec<(&String, &Story)> = Vec::new();
    for (draft_id, story) in stories {
        let is_taken = |id: &str| seen.iter().any(|(_, other)| other.id == id);
        if is_taken(&story.id) && !seen.contains(&(draft_id, story)) {
            story.id = unused_id(draft_id, is_taken);
        }
        seen.push((draft_id, story));
    }
}

/// Numbers the id of a deck if a different one before it has the same.
fn separate_decks(entries: &mut [Entry]) {
    let mut seen = DeckCollection::default();
    for entry in entries {
        let Entry::Deck(deck) = entry else { continue };
        if seen.deck(&deck.id).is_some_and(|other| other != deck) {
            deck.id = seen.with_unique_id(deck).id;
        }
        seen.put(deck.clone());
    }
}
