//! Decks of the reader's own, as topics beside those of the site.

use std::sync::Mutex;

use super::bundles::TEXTS;
use super::{Pack, Texts, Topic, held};

/// A deck of the reader's own, in the words of the site: a topic without a page.
#[derive(Debug, Clone, PartialEq)]
pub struct OwnTopic {
    /// Of the topic; no topic of the site begins as those of own decks do.
    pub id: String,
    pub title: String,
    pub texts: Texts,
}

/// Their topics, each with the ids of its cards.
pub static OWN_TOPICS: Mutex<Vec<(&'static Topic, &'static [&'static str])>> = Mutex::new(Vec::new());

/// Takes in all own decks in place of those before; gives their topics.
pub fn take_own_topics(decks: Vec<OwnTopic>) -> Vec<&'static Topic> {
    let topic = |deck: OwnTopic| -> (&'static Topic, &'static OwnTopic) {
        // As with all texts, a page shows them for as long as it is open.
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

/// Whether a topic is a deck of the reader's own.
pub fn is_own(topic: &Topic) -> bool {
    super::topic(topic.id).is_none()
}
