//! The decks that came in an exam's link. The page's address and the report pass them on, so that they open the same
//! exam in another browser.

use std::cell::RefCell;

use crate::platform::attachment;
use crate::platform::query::QueryParams;
use crate::study::decks::PREFIX;

thread_local! {
    /// The queries of the exam links that were opened during this visit, oldest first.
    static RECEIVED: RefCell<Vec<String>> = const { RefCell::new(Vec::new()) };
}

/// Records the query of an exam's link, with its attachments.
pub fn remember(query: &str) {
    RECEIVED.with_borrow_mut(|received| received.push(query.to_owned()));
}

/// Returns an exam's query with the attachments of the latest link that brought one of its decks, if any did.
pub fn with_decks(query: &str) -> Option<String> {
    let asked = deck_topics(query);
    RECEIVED.with_borrow(|received| {
        let link = received.iter().rfind(|link| deck_topics(link).iter().any(|topic| asked.contains(topic)))?;
        Some(attachment::carried_over(link, query.to_owned()))
    })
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
        remember("seed=1&topics=cap,own-sent-a&deck=1.abc");
        assert_eq!(with_decks("seed=2&topics=own-sent-a").as_deref(), Some("seed=2&topics=own-sent-a&deck=1.abc"));
        assert_eq!(with_decks("seed=1&topics=cap,own-mine"), None);
    }
}
