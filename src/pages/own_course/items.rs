//! A course with its topics, stories and decks looked up.

use crate::content::{self, Topic};
use crate::platform::query::truncate;
use crate::study::decks::import::toml;
use crate::study::decks::{DeckCollection, UserDeck};
use crate::study::own::course::{Course, Item};
use crate::study::own::draft_tab::Document;
use crate::study::own::drafts::{DraftStorage, Kind, is_id};
use crate::study::own::story_file::{self, Story, check, finished, first_problem};
use crate::study::own::{hashed_id, sent_deck};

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
    pub title: String,
    pub entries: Vec<Entry>,
}

impl Entry {
    /// Looks up an item, in this browser if it refers to something saved.
    ///
    /// # Errors
    /// Says what is missing or damaged.
    pub fn find(item: &Item, decks: &DeckCollection) -> Result<Entry, String> {
        match item {
            Item::Topic(id) => content::topic(id)
                .filter(|topic| topic.is_published)
                .map(Entry::Topic)
                .ok_or_else(|| format!("This site has no topic “{}”.", truncate(id))),
            Item::SavedStory(id) => {
                let draft = Kind::Story.load(&DraftStorage, id).ok_or("This story is no longer in this browser.")?;
                Ok(Entry::Story { id: id.clone(), story: Story::parse(&draft.text)? })
            }
            Item::SavedDeck(id) => decks
                .deck(id)
                .cloned()
                .map(Entry::Deck)
                .ok_or_else(|| "This deck is no longer in this browser.".to_owned()),
            Item::Story { id, file } => Ok(Entry::Story {
                id: if is_id(id) { id.clone() } else { hashed_id(file) },
                story: Story::parse(file)?,
            }),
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
        let Entry::Story { story, .. } = self else { return None };
        let of_step =
            first_problem(story).map(|(index, problem)| format!("Step {}: {}.", index + 1, problem.to_lowercase()));
        of_step.or_else(|| check(&finished(story)).err())
    }

    /// Returns it as students get it. `send` gives a deck the id under which it travels.
    pub fn sent(&self, send: fn(&UserDeck) -> UserDeck) -> Entry {
        match self {
            Entry::Topic(topic) => Entry::Topic(topic),
            Entry::Story { id, story } => Entry::Story { id: id.clone(), story: finished(story) },
            Entry::Deck(deck) => Entry::Deck(send(deck)),
        }
    }
}

impl Contents {
    /// Reads a course from a link or a file. It cannot refer to anything in this browser.
    ///
    /// # Errors
    /// Says which item cannot be read, and why.
    pub fn from_file(course: &Course) -> Result<Contents, String> {
        let entry = |(nth, item): (usize, &Item)| {
            let entry = match item {
                Item::SavedStory(_) => Err("It is only in the sender’s browser.".to_owned()),
                _ => Entry::find(item, &DeckCollection::default()),
            };
            entry.map_err(|error| format!("Item {nth} of this course cannot be opened. {error}"))
        };
        Ok(Contents {
            title: course.name().to_owned(),
            entries: (1..).zip(&course.items).map(entry).collect::<Result<_, _>>()?,
        })
    }

    /// Returns the course's file as students get it.
    pub fn to_file(&self) -> String {
        self.to_course().to_text()
    }

    /// Returns the course with its stories and decks inside.
    pub fn to_course(&self) -> Course {
        let item = |entry: &Entry| match entry {
            Entry::Topic(topic) => Item::Topic(topic.id.to_owned()),
            Entry::Story { id, story } => Item::Story { id: id.clone(), file: story.to_text() },
            Entry::Deck(deck) => Item::Deck(toml::write(deck)),
        };
        Course::new(self.title.clone(), self.entries.iter().map(item).collect())
    }

    /// See [`Entry::sent`].
    pub fn sent(&self, send: fn(&UserDeck) -> UserDeck) -> Contents {
        Contents { title: self.title.clone(), entries: self.entries.iter().map(|entry| entry.sent(send)).collect() }
    }

    pub fn n_cards(&self) -> usize {
        self.entries.iter().map(Entry::n_cards).sum()
    }

    pub fn topics(&self) -> Vec<&'static Topic> {
        self.entries
            .iter()
            .filter_map(|entry| if let Entry::Topic(topic) = entry { Some(*topic) } else { None })
            .collect()
    }

    /// Returns those of `all` that are the course's topics or decks, in the course's order.
    pub fn topics_among(&self, all: &[&'static Topic]) -> Vec<&'static Topic> {
        let ids = self.entries.iter().filter_map(Entry::topic_id);
        ids.filter_map(|id| all.iter().copied().find(|topic| topic.id == id)).collect()
    }
}
