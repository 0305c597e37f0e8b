//! The decks that came in an exam's link. The page's address and the report pass them on, so that they open the same
//! exam in another browser.

use std::cell::RefCell;

use faultline_platform::attachment;
use faultline_platform::content::Card;
use faultline_platform::query::{QueryParams, value_of};

use crate::decks::{PREFIX, UserDeck, standalone_cards};

struct ReceivedLink {
    query: String,
    /// When the sender last edited the decks, in Unix milliseconds, or 0 if that is unknown.
    edited_at: u64,
    /// The cards of each deck of which the student has another version, by the id of its topic.
    cards: Vec<(String, &'static [Card])>,
}

thread_local! {
    /// The exam links that were opened during this visit, oldest first.
    static RECEIVED: RefCell<Vec<ReceivedLink>> = const { RefCell::new(Vec::new()) };
}

/// Records the query of an exam's link, with its attachments, and its `decks` that differ from the stored ones.
pub fn remember(query: &str, edited_at: u64, decks: &[UserDeck]) {
    // Leaked, like all cards, because questions refer to them.
    let cards = decks.iter().map(|deck| (deck.topic_id(), &*standalone_cards(deck).leak())).collect();
    RECEIVED.with_borrow_mut(|received| received.push(ReceivedLink { query: query.to_owned(), edited_at, cards }));
}

/// Returns a deck's cards as the link of the exam with this seed has them, if the student has another version. One link
/// must ask a whole class the same questions.
pub fn cards_in_link(seed: u64, topic: &str) -> Option<&'static [Card]> {
    let seed = seed.to_string();
    RECEIVED.with_borrow(|received| {
        let link = received.iter().rfind(|link| value_of(&link.query, "seed") == Some(&seed))?;
        link.cards.iter().find(|(id, _)| id == topic).map(|(_, cards)| *cards)
    })
}

/// Returns an exam's query with the attachments of the latest link that brought one of its decks, if any did.
pub fn with_decks(query: &str) -> Option<String> {
    let asked = deck_topics(query);
    RECEIVED.with_borrow(|received| {
        let link = received.iter().rfind(|link| deck_topics(&link.query).iter().any(|topic| asked.contains(topic)))?;
        // Any other exam asks the stored cards.
        let asks_its_cards = link.cards.is_empty() || value_of(&link.query, "seed") == value_of(query, "seed");
        asks_its_cards.then(|| attachment::carried_over(&link.query, query.to_owned()))
    })
}

/// Returns when the decks that are attached to a query were last edited, or 0 if that is unknown.
pub fn decks_edited_at(query: &str) -> u64 {
    let [_, decks] = attachment::split(query);
    RECEIVED.with_borrow(|received| {
        let link = received.iter().rfind(|link| attachment::split(&link.query)[1] == decks);
        link.map_or(0, |link| link.edited_at)
    })
}

/// Returns whether an attempt's query has decks, and they are not those of the latest link.
pub fn has_other_decks(attempt_query: &str) -> bool {
    let [query, decks] = attachment::split(attempt_query);
    !decks.is_empty() && with_decks(&query).as_deref() != Some(attempt_query)
}

fn deck_topics(query: &str) -> Vec<String> {
    let topics = QueryParams::parse(query).take_text("topics").unwrap_or_default();
    topics.split(',').filter(|topic| topic.starts_with(PREFIX)).map(str::to_owned).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_an_exam_on_a_received_deck_carries_it() {
        remember("seed=1&topics=cap,own-sent-a&deck=1.abc", 0, &[]);
        assert_eq!(with_decks("seed=2&topics=own-sent-a").as_deref(), Some("seed=2&topics=own-sent-a&deck=1.abc"));
        assert_eq!(with_decks("seed=1&topics=cap,own-mine"), None);
    }
}
