//! A deck that travels in a link or a package, under an id that starts with `sent-`.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::{hashed_id, normalised_id, unused_id};
use crate::decks::import::toml;
use crate::decks::{TITLE_MAX, UserDeck, csv};

const PREFIX: &str = "sent-";
const NOTE: &str = " (from the sender)";

/// The way in which a deck reaches students.
#[derive(Debug, Clone, Copy)]
pub enum Channel {
    Link,
    Package,
}

/// The ids under which students' answers to a deck are kept. A course assigns them once.
///
/// They start as the hashes that handouts without ids use, so the answers to those carry over.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DeckIds {
    link: String,
    package: String,
}

impl DeckIds {
    /// Adds ids for `deck` to those of a course, unless it has some. Returns the deck's ids.
    pub fn assign<'a>(all: &'a mut BTreeMap<String, DeckIds>, deck: &UserDeck) -> &'a DeckIds {
        if !all.contains_key(&deck.id) {
            let link = unused_id(&cards_hash(deck), |id| all.values().any(|other| other.link == id));
            let package = unused_id(&hashed_id(&deck.id), |id| all.values().any(|other| other.package == id));
            all.insert(deck.id.clone(), DeckIds { link, package });
        }
        &all[&deck.id]
    }

    /// Returns the deck's id in a link or a package.
    pub fn sent_id(&self, channel: Channel) -> String {
        let id = match channel {
            Channel::Link => &self.link,
            Channel::Package => &self.package,
        };
        sent_id(&unused_id(&normalised_id(id), str::is_empty))
    }
}

pub(super) fn sent_id(hash: &str) -> String {
    format!("{PREFIX}{hash}")
}

pub(super) fn has_sent_id(deck: &UserDeck) -> bool {
    deck.id.starts_with(PREFIX)
}

pub(super) fn cards_hash(deck: &UserDeck) -> String {
    hashed_id(&csv::write(&deck.cards))
}

/// Returns whether a stored deck came in a link. The id alone does not tell, since a user's own may start alike.
pub fn is_sent(deck: &UserDeck) -> bool {
    has_sent_id(deck) && deck.title.ends_with(NOTE)
}

/// Returns the title under which a student stores a deck.
pub(super) fn received_title(deck: &UserDeck) -> String {
    let room = TITLE_MAX - NOTE.len();
    format!("{:.room$}{NOTE}", senders_title(deck))
}

pub(super) fn senders_title(deck: &UserDeck) -> &str {
    deck.title.trim_end_matches(NOTE)
}

/// Parses a deck's file.
///
/// # Errors
/// Describes the first card that cannot be read.
pub fn parse(file: &str) -> Result<UserDeck, String> {
    let parsed = toml::parse(file);
    // A course's file may hold a deck whose cards have all been removed.
    match parsed.errors.iter().find(|error| error.message != toml::NO_CARDS || parsed.id.is_none()) {
        Some(error) => Err(format!("A deck cannot be read. Line {}: {}.", error.position.line, error.message)),
        None => Ok(parsed.into_deck("", 0)),
    }
}
