//! Registers user decks as topics alongside the built-in ones.

use std::sync::Mutex;

use super::bundles::TEXTS;
use super::{Pack, Texts, Topic, held};

/// A user deck in the form of a topic without a page.
#[derive(Debug, Clone, PartialEq)]
pub struct OwnTopic {
    /// The topic id. No built-in topic shares the prefix of user decks.
    pub id: String,
    pub title: String,
    pub texts: Texts,
}

/// The user topics, each with its card ids.
pub static OWN_TOPICS: Mutex<Vec<(&'static Topic, &'static [&'static str])>> = Mutex::new(Vec::new());

/// Replaces all registered user decks and returns their topics.
pub fn take_own_topics(decks: Vec<OwnTopic>) -> Vec<&'static Topic> {
    let topic = |deck: OwnTopic| -> (&'static Topic, &'static OwnTopic) {
        // Leaked, like all text: it is needed for the lifetime of the page.
        let deck: &'static OwnTopic = Box::leak(Box::new(deck));
        let n_cards = deck.texts.cards.len();
        (Box::leak(Box::new(Topic { id: &deck.id, title: &deck.title, is_open: true, labs: &[], n_cards })), deck)
    };
    let own: Vec<(&'static Topic, &'static OwnTopic)> = decks.into_iter().map(topic).collect();
    let ids = |deck: &'static OwnTopic| -> &'static [&'static str] {
        deck.texts.cards.iter().map(|card| card.id.as_str()).collect::<Vec<_>>().leak()
    };
    let mut texts = held(&TEXTS);
    texts.retain(|(part, _)| !matches!(part, Pack::Cards(topic) if is_own(topic)));
    texts.extend(own.iter().map(|(topic, deck)| (Pack::Cards(topic), &deck.texts)));
    *held(&OWN_TOPICS) = own.iter().map(|(topic, deck)| (*topic, ids(deck))).collect();
    own.into_iter().map(|(topic, _)| topic).collect()
}

/// Returns whether a topic is a user deck.
pub fn is_own(topic: &Topic) -> bool {
    super::topic(topic.id).is_none()
}
