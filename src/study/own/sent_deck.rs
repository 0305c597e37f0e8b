//! A deck that travels in a link or a package.
//!
//! Its id starts with `sent-`, so it cannot take the place of a student's own deck. In a link, the rest is a hash of its
//! cards, so that everyone with an exam's link has the same questions under the same ids.

use super::hashed_id;
use crate::study::decks::import::toml;
use crate::study::decks::{TITLE_MAX, UserDeck, csv};

const PREFIX: &str = "sent-";
const NOTE: &str = " (from the sender)";

pub fn is_sent(deck: &UserDeck) -> bool {
    deck.id.starts_with(PREFIX)
}

/// Returns a deck as a link carries it.
pub fn for_link(deck: &UserDeck) -> UserDeck {
    UserDeck { id: format!("{PREFIX}{}", hashed_id(&csv::write(&deck.cards))), ..deck.clone() }
}

/// Returns a deck as a package carries it. Its id survives edits, because the LMS keeps answers by it.
pub fn for_package(deck: &UserDeck) -> UserDeck {
    UserDeck { id: format!("{PREFIX}{}", hashed_id(&deck.id)), ..deck.clone() }
}

/// Parses a deck's file.
///
/// # Errors
/// Describes the first card that cannot be read.
pub fn parse(file: &str) -> Result<UserDeck, String> {
    let parsed = toml::parse(file);
    match parsed.errors.first() {
        Some(error) => Err(format!("A deck cannot be read. Line {}: {}.", error.position.line, error.message)),
        None => Ok(parsed.into_deck("", 0)),
    }
}

/// Returns a deck as the student stores it: marked as the sender's.
pub fn received(deck: UserDeck) -> UserDeck {
    let deck = if is_sent(&deck) { deck } else { for_link(&deck) };
    let room = TITLE_MAX - NOTE.len();
    UserDeck { title: format!("{:.room$}{NOTE}", deck.title), ..deck }
}
