//! Which cards a student meets first: a topic's essential cards, and then its extra practice. Trivia is left out.

use super::{Card, ESSENTIAL_CARDS, EXPLAIN_CARDS, EXTRA_CARDS, ExamRank, TOPICS, TRIVIA_CARDS, Topic, card_ids};

/// The first edition whose exams and calculations leave trivia out.
const EDITION_WITHOUT_TRIVIA: u8 = 3;
/// The first edition whose exams list their questions in their links. So it can follow today's tiers.
pub const LISTING_EDITION: u8 = 5;

/// Returns the ids of the cards that a topic's rounds start with and that its progress counts. In an own deck, every
/// card is essential.
pub fn essential_cards(topic: &Topic) -> &'static [&'static str] {
    TOPICS.iter().position(|other| other == topic).map_or_else(|| card_ids(topic.id), |at| ESSENTIAL_CARDS[at])
}

/// Returns the ids of a built-in topic's essential cards that are answered in the student's own words.
pub fn explain_cards(topic: &Topic) -> &'static [&'static str] {
    TOPICS.iter().position(|other| other == topic).map_or(&[], |at| EXPLAIN_CARDS[at])
}

/// Returns the ids of a topic's extra practice.
pub fn extra_cards(topic: &Topic) -> &'static [&'static str] {
    TOPICS.iter().position(|other| other == topic).map_or(&[], |at| EXTRA_CARDS[at])
}

/// Returns whether a link with a seed and this edition can draw a card.
pub fn is_in_edition(card: &Card, edition: u8) -> bool {
    let is_retired = match edition {
        ..EDITION_WITHOUT_TRIVIA => false,
        EDITION_WITHOUT_TRIVIA..LISTING_EDITION => card.released_rank == ExamRank::Trivia,
        LISTING_EDITION.. => TRIVIA_CARDS.contains(&card.id.as_str()),
    };
    card.edition <= edition && !is_retired
}
