//! What an exam can ask, or a lecturer can pick: a card or a kind of problem.

use faultline_platform::content::{Card, CardKind, TextBundle, Topic, plain};

use crate::practice::NumericQuestion;
use crate::problem::ProblemKind;

/// A question before its numbers are drawn.
#[derive(Debug, Clone, Copy)]
pub enum Askable {
    Card(&'static Topic, &'static Card),
    Problem(&'static ProblemKind),
}

impl Askable {
    /// Lists the problems and the loaded cards of `topics` that an exam can mark.
    pub fn in_topics(topics: &[&'static Topic]) -> Vec<Askable> {
        let of_topic = |topic: &&'static Topic| {
            Askable::in_topic(topic, TextBundle::Cards(topic).texts().map_or(&[], |texts| &texts.cards))
        };
        topics.iter().flat_map(of_topic).collect()
    }

    /// Lists a topic's problems, and those of its `cards` that an exam can mark.
    pub(super) fn in_topic(topic: &'static Topic, cards: &'static [Card]) -> Vec<Askable> {
        let problems = ProblemKind::of_topic(topic).map(Askable::Problem);
        let gradable = cards.iter().filter(|card| card.kind != CardKind::Recall);
        problems.chain(gradable.map(|card| Askable::Card(topic, card))).collect()
    }

    pub fn id(self) -> &'static str {
        match self {
            Askable::Card(_, card) => &card.id,
            Askable::Problem(kind) => kind.id,
        }
    }

    pub fn topic(self) -> &'static Topic {
        match self {
            Askable::Card(topic, _) => topic,
            Askable::Problem(kind) => kind.topic(),
        }
    }

    pub fn n_marks(self) -> usize {
        if let Askable::Problem(kind) = self { kind.n_parts } else { 1 }
    }

    /// Returns whether it is a calculation or a problem in several parts, which cannot be passed by recognising an answer.
    pub fn is_worked(self) -> bool {
        match self {
            Askable::Card(_, card) => matches!(card.kind, CardKind::Numeric(_)),
            Askable::Problem(kind) => kind.n_parts > 1,
        }
    }

    /// Returns whether its numbers depend on the seed.
    pub fn varies(self) -> bool {
        match self {
            Askable::Card(_, Card { kind: CardKind::Numeric(numeric), .. }) => {
                numeric.draw.iter().any(|draw| draw.values.len() > 1)
            }
            Askable::Card(..) => false,
            Askable::Problem(_) => true,
        }
    }

    /// Returns a card's prompt with the numbers of `seed`, or what a problem asks for.
    pub fn summary(self, seed: u64) -> String {
        match self {
            Askable::Card(_, card) => match NumericQuestion::from_card(card, seed) {
                Some(numeric) => plain(&numeric.text(&card.prompt)),
                None => plain(&card.prompt),
            },
            Askable::Problem(kind) => format!("{}: {}.", kind.title, kind.summary),
        }
    }
}

impl PartialEq for Askable {
    fn eq(&self, other: &Askable) -> bool {
        self.id() == other.id()
    }
}
