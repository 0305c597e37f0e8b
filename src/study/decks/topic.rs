//! Converts user decks to topics, so that pages treat all cards alike, and built-in topics to editable decks.

use super::card_draft::{Draft, Kind, Wrong};
use super::numeric_card::numeric;
use super::{OwnDeck, PREFIX, inline_markdown};
use crate::content::{self, Card, Distractor, Evidence, Misconception, OwnTopic, Texts, Topic, note_on};

/// Converts a deck to a topic, for [`crate::content::take_own_topics`].
pub fn topic_of(deck: &OwnDeck) -> OwnTopic {
    let mut texts = Texts::default();
    for draft in &deck.cards {
        let id = format!("{PREFIX}{}--{}", deck.id, draft.id);
        texts.cards.push(card(id, draft, &mut texts.misconceptions));
    }
    OwnTopic { id: deck.topic(), title: deck.title.clone(), texts }
}

fn card(id: String, draft: &Draft, beliefs: &mut Vec<Misconception>) -> Card {
    let mut distractors = Vec::new();
    if let Kind::Choice(wrong) = &draft.kind {
        for (at, Wrong { text, belief, because }) in wrong.iter().enumerate() {
            let misconception = format!("{id}-w{}", at + 1);
            let (name, explanation) = (belief.clone(), inline_markdown::parse(because));
            beliefs.push(Misconception { id: misconception.clone(), name, explanation });
            distractors.push(Distractor {
                text: inline_markdown::parse(text),
                misconception,
                because: Vec::new(),
                refuted: None,
            });
        }
    }
    let run = |(lab, scenario): &(String, String)| Evidence {
        lab: lab.clone(),
        scenario: scenario.clone(),
        shows: Vec::new(),
        never_shows: Vec::new(),
    };
    let [prompt, mut answer, why] = [&draft.prompt, &draft.answer, &draft.why].map(|text| inline_markdown::parse(text));
    let kind = match &draft.kind {
        Kind::Recall => content::Kind::Recall,
        // The number was validated on import. If it no longer parses, fall back to a recall card.
        Kind::Number { unit, tolerance } => {
            numeric(&draft.answer, unit, tolerance).map_or(content::Kind::Recall, content::Kind::Numeric)
        }
        Kind::Choice(_) => content::Kind::Choice,
        Kind::Order(steps) => {
            answer = inline_markdown::parse(&steps.join("; "));
            content::Kind::Order(steps.iter().map(|step| inline_markdown::parse(step)).collect())
        }
    };
    let evidence = draft.lab.as_ref().map(run);
    Card { id, syllabus: Vec::new(), kind, prompt, answer, why, distractors, evidence }
}

/// Converts a built-in topic to a deck, as a starting point for the user's own.
pub fn deck_of(topic: &Topic, texts: &Texts) -> OwnDeck {
    let cards = texts.cards.iter().filter_map(draft_of).collect();
    OwnDeck { id: topic.id.to_owned(), at: 0, title: topic.title.to_owned(), cards }
}

/// Converts a card to its source form. Returns `None` for numeric templates, which a deck file cannot express.
fn draft_of(card: &Card) -> Option<Draft> {
    let wrong = |distractor: &Distractor| {
        let note = note_on(distractor);
        Wrong {
            text: inline_markdown::write(&distractor.text),
            belief: note.map_or_else(String::new, |note| note.belief.to_owned()),
            because: note.map_or_else(String::new, |note| inline_markdown::write(note.because)),
        }
    };
    let kind = match &card.kind {
        content::Kind::Recall => Kind::Recall,
        // A prediction also works as a multiple-choice card without its run.
        content::Kind::Choice | content::Kind::Predict(_) => Kind::Choice(card.distractors.iter().map(wrong).collect()),
        content::Kind::Order(steps) => Kind::Order(steps.iter().map(|step| inline_markdown::write(step)).collect()),
        content::Kind::Numeric(_) => return None,
    };
    let lab = card.evidence.as_ref().map(|evidence| (evidence.lab.clone(), evidence.scenario.clone()));
    let [prompt, mut answer, why] = [&card.prompt, &card.answer, &card.why].map(|text| inline_markdown::write(text));
    if matches!(kind, Kind::Order(_)) {
        answer.clear(); // the steps are the answer
    }
    Some(Draft { id: card.id.clone(), prompt, answer, why, kind, lab })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::content::{self, Pack, plain};
    use crate::study::decks::csv;
    use crate::study::decks::import::toml;

    #[test]
    fn each_topic_of_ours_opens_as_a_deck_again() {
        for topic in content::open_topics() {
            let texts = Pack::Cards(topic).texts().expect("natively there");
            let deck = deck_of(topic, texts);
            let read = toml::read(&toml::write(&deck));
            assert_eq!(read.faults, [], "{}", topic.id);
            assert_eq!(read.id.as_deref(), Some(topic.id));
            assert!(
                read.cards == deck.cards && csv::kept(&csv::write(&deck.cards)).cards == deck.cards,
                "{}",
                topic.id
            );
            let own = topic_of(&deck);
            let ours = texts.cards.iter().filter(|card| !matches!(card.kind, content::Kind::Numeric(_)));
            for (own, ours) in own.texts.cards.iter().zip(ours) {
                assert_eq!(own.id, format!("own-{}--{}", topic.id, ours.id));
                assert_eq!(plain(&own.prompt), plain(&ours.prompt));
                assert_eq!(own.distractors.len(), ours.distractors.len());
            }
        }
    }
}
