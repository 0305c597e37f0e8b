//! Converts user decks to topics, so that pages treat all cards alike, and built-in topics to editable decks.

use faultline_platform::content::{
    self, Card, Distractor, Evidence, ExamRank, Misconception, Texts, Topic, UserTopic, feedback_for,
};

use super::card_draft::{CardDraft, DraftDistractor, DraftKind};
use super::numeric_card::numeric;
use super::{PREFIX, UserDeck, answer_position, inline_markdown, printable};

/// Converts a deck to a topic, for [`faultline_platform::content::register_user_topics`].
pub fn deck_to_topic(deck: &UserDeck) -> UserTopic {
    let mut texts = Texts::default();
    for draft in &deck.cards {
        let id = format!("{PREFIX}{}--{}", deck.id, draft.id);
        texts.cards.push(card(id, draft, &mut texts.misconceptions));
    }
    UserTopic { id: deck.topic_id(), title: deck.title.clone(), texts }
}

/// Converts the cards of a deck that is not registered. Each wrong choice holds its explanation, which could not be
/// looked up.
pub fn standalone_cards(deck: &UserDeck) -> Vec<Card> {
    let Texts { mut cards, misconceptions, .. } = deck_to_topic(deck).texts;
    for (distractor, misconception) in cards.iter_mut().flat_map(|card| &mut card.distractors).zip(misconceptions) {
        distractor.misconception.clear();
        distractor.because = misconception.explanation;
    }
    cards
}

fn card(id: String, draft: &CardDraft, misconceptions: &mut Vec<Misconception>) -> Card {
    let distractors = convert_distractors(&id, draft, misconceptions);
    let evidence = draft.lab.as_ref().map(|(lab, scenario)| Evidence {
        lab: lab.clone(),
        scenario: scenario.clone(),
        shows: Vec::new(),
        never_shows: Vec::new(),
    });

    Card {
        id,
        syllabus: Vec::new(),
        kind: card_kind(draft),
        prompt: inline_markdown::parse(&draft.prompt),
        answer: inline_markdown::parse(&draft.full_answer()),
        why: inline_markdown::parse(&draft.why),
        distractors,
        answer_index: answer_position::resolve(draft),
        evidence,
        term: String::new(),
        picture: content::Picture::default(),
        edition: 1,
        released_rank: ExamRank::Essential,
        section: None,
    }
}

/// Converts a card's wrong choices, and adds a misconception for each.
fn convert_distractors(card_id: &str, draft: &CardDraft, misconceptions: &mut Vec<Misconception>) -> Vec<Distractor> {
    let mut distractors = Vec::new();
    for (at, wrong) in draft.distractors().iter().enumerate() {
        let id = format!("{card_id}-w{}", at + 1);
        misconceptions.push(Misconception {
            id: id.clone(),
            name: printable(&wrong.misconception),
            explanation: inline_markdown::parse(&wrong.because),
        });
        distractors.push(Distractor {
            text: inline_markdown::parse(&wrong.text),
            misconception: id,
            because: Vec::new(),
            refuted: None,
        });
    }
    distractors
}

fn card_kind(draft: &CardDraft) -> content::CardKind {
    match &draft.kind {
        DraftKind::Recall => content::CardKind::Recall,
        // The number was validated on import. If it no longer parses, fall back to a recall card.
        DraftKind::Number { unit, tolerance } => {
            numeric(&draft.answer, unit, tolerance).map_or(content::CardKind::Recall, content::CardKind::Numeric)
        }
        DraftKind::Choice(_) => content::CardKind::Choice,
        DraftKind::Order(steps) => {
            content::CardKind::Order(steps.iter().map(|step| inline_markdown::parse(step)).collect())
        }
    }
}

/// Converts a built-in topic to a deck, as a starting point for the user's own.
pub fn topic_to_deck(topic: &Topic, texts: &Texts) -> UserDeck {
    let cards = texts.cards.iter().filter_map(card_to_draft).collect();
    UserDeck { id: topic.id.to_owned(), at: 0, title: topic.title.to_owned(), cards }
}

/// Converts a card to its source form. Returns `None` for numeric templates, which a deck file cannot express.
pub fn card_to_draft(card: &Card) -> Option<CardDraft> {
    let to_draft = |distractor: &Distractor| {
        let feedback = feedback_for(distractor);
        DraftDistractor {
            text: inline_markdown::write(&distractor.text),
            misconception: feedback.map_or_else(String::new, |feedback| feedback.misconception.to_owned()),
            because: feedback.map_or_else(String::new, |feedback| inline_markdown::write(feedback.because)),
        }
    };
    let kind = match &card.kind {
        content::CardKind::Recall => DraftKind::Recall,
        // A prediction also works as a multiple-choice card without its run.
        content::CardKind::Choice | content::CardKind::Predict(_) => {
            DraftKind::Choice(card.distractors.iter().map(to_draft).collect())
        }
        content::CardKind::Order(steps) => {
            DraftKind::Order(steps.iter().map(|step| inline_markdown::write(step)).collect())
        }
        content::CardKind::Numeric(_) => return None,
    };
    let lab = card.evidence.as_ref().map(|evidence| (evidence.lab.clone(), evidence.scenario.clone()));
    let [prompt, mut answer, why] = [&card.prompt, &card.answer, &card.why].map(|text| inline_markdown::write(text));
    if matches!(kind, DraftKind::Order(_)) {
        answer.clear(); // the steps are the answer
    }
    Some(CardDraft { id: card.id.clone(), prompt, answer, why, kind, answer_index: card.answer_index, lab })
}

#[cfg(test)]
mod tests {
    use faultline_platform::content::{self, TextBundle, plain};

    use super::*;
    use crate::decks::csv;
    use crate::decks::import::toml;

    #[test]
    fn every_built_in_topic_round_trips_as_a_deck() {
        for topic in content::published_topics() {
            let texts = TextBundle::Cards(topic).texts().expect("always loaded in native builds");
            let deck = topic_to_deck(topic, texts);
            let parsed = toml::parse(&toml::write(&deck));
            assert_eq!(parsed.errors, [], "{}", topic.id);
            assert_eq!(parsed.id.as_deref(), Some(topic.id));
            assert!(
                parsed.cards == deck.cards && csv::parse_stored(&csv::write(&deck.cards)).cards == deck.cards,
                "{}",
                topic.id
            );
            let converted = deck_to_topic(&deck);
            let original = texts.cards.iter().filter(|card| !matches!(card.kind, content::CardKind::Numeric(_)));
            for (converted, original) in converted.texts.cards.iter().zip(original) {
                assert_eq!(converted.id, format!("own-{}--{}", topic.id, original.id));
                assert_eq!(plain(&converted.prompt), plain(&original.prompt));
                assert_eq!(converted.distractors.len(), original.distractors.len());
            }
        }
    }
}
