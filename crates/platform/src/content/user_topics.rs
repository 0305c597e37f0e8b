//! Registers user decks as topics alongside the built-in ones.

use std::sync::Mutex;

use super::bundles::loaded_bundles;
use super::{TextBundle, Texts, Topic, lock};

/// A user deck in the form of a topic without a page.
#[derive(Debug, Clone, PartialEq)]
pub struct UserTopic {
    /// The topic id. No built-in topic shares the prefix of user decks.
    pub id: String,
    pub title: String,
    pub texts: Texts,
}

/// The user topics, each with its card ids.
pub static USER_TOPICS: Mutex<Vec<(&'static Topic, &'static [&'static str])>> = Mutex::new(Vec::new());

/// Replaces all registered user decks and returns their topics.
pub fn register_user_topics(decks: Vec<UserTopic>) -> Vec<&'static Topic> {
    let topic = |deck: UserTopic| -> (&'static Topic, &'static UserTopic) {
        // Leaked, like all text: it is needed for the lifetime of the page.
        let deck: &'static UserTopic = Box::leak(Box::new(deck));
        let n_cards = deck.texts.cards.len();
        let topic = Topic {
            id: &deck.id,
            title: &deck.title,
            short: &deck.title,
            is_published: true,
            labs: &[],
            n_cards,
            n_essential: n_cards,
        };
        (Box::leak(Box::new(topic)), deck)
    };
    let topics: Vec<(&'static Topic, &'static UserTopic)> = decks.into_iter().map(topic).collect();
    let ids = |deck: &'static UserTopic| -> &'static [&'static str] {
        deck.texts.cards.iter().map(|card| card.id.as_str()).collect::<Vec<_>>().leak()
    };
    let mut texts = loaded_bundles();
    texts.retain(|(bundle, _)| !matches!(bundle, TextBundle::Cards(topic) if is_user_topic(topic)));
    texts.extend(topics.iter().map(|(topic, deck)| (TextBundle::Cards(topic), &deck.texts)));
    *lock(&USER_TOPICS) = topics.iter().map(|(topic, deck)| (*topic, ids(deck))).collect();
    topics.into_iter().map(|(topic, _)| topic).collect()
}

/// Returns whether a topic is a user deck.
pub fn is_user_topic(topic: &Topic) -> bool {
    super::topic(topic.id).is_none()
}
