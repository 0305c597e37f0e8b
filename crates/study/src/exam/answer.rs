//! A student's answer to one question, with enough of that question to recognise a later version.
//!
//! A response names its choices by position, and a lecturer may reorder or replace a deck's choices. So an answer also
//! keeps their words, and is only ever shown as the choice that has those words.

use faultline_model::units::prng::short_hash;

use super::item::{Item, question_id};
use crate::decks::PREFIX as DECK_PREFIX;
use crate::question::Response;

/// The latest answer to a card, or to a part of a problem, under one set of numbers.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Answer {
    /// The id of the card, or of the part of a problem.
    pub card: String,
    /// The seed of the question's numbers.
    pub numbers: u64,
    /// When it was given or erased, in Unix milliseconds.
    pub changed_at: u64,
    /// `None` if the student has erased it.
    pub response: Option<Response>,
    pub context: Context,
}

/// What is known of the question as it was when the student answered.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Context {
    Wording {
        /// A hash of the question's text.
        prompt: String,
        /// The response in words.
        said: String,
    },
    /// Only the fingerprint of the whole exam, as in the first storage format.
    Fingerprint(String),
}

/// How a question has changed since the student answered it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Change {
    /// It has other words, and the answer still stands.
    Reworded,
    /// It has other choices or numbers, so the answer does not count. Holds that answer's words, if they are known.
    Replaced(Option<String>),
}

impl Answer {
    pub fn new(item: &Item, response: Option<Response>, changed_at: u64) -> Answer {
        let said = response.as_ref().and_then(|response| item.said(response)).unwrap_or_default();
        let context = Context::Wording { prompt: short_hash(&item.prompt()), said };
        Answer { card: item.id(), numbers: item.numbers, changed_at, response, context }
    }

    /// Returns whether both answer one question with the same numbers, so that the later replaces the earlier.
    pub fn has_same_question(&self, other: &Answer) -> bool {
        self.card == other.card && self.numbers == other.numbers
    }

    /// Returns whether only one of the two could count.
    pub fn conflicts_with(&self, other: &Answer) -> bool {
        if self.response.is_none() || other.response.is_none() {
            return false;
        }
        if self.card == other.card {
            return self.response != other.response || self.context != other.context;
        }

        // The parts of a problem share its numbers.
        question_id(&self.card) == question_id(&other.card) && self.numbers != other.numbers
    }

    /// Returns the response in terms of `item`, which is in the exam with this `fingerprint`, if it still applies.
    pub fn response_to(&self, item: &Item, fingerprint: &str) -> Option<Response> {
        let response = self.response.as_ref()?;
        if self.numbers != item.numbers {
            return None;
        }

        let is_unchanged = match &self.context {
            Context::Wording { said, .. } => item.said(response).as_ref() == Some(said),
            Context::Fingerprint(then) => {
                let may_have_moved = self.card.starts_with(DECK_PREFIX) && response.text().is_none();
                item.accepts(response) && (then == fingerprint || !may_have_moved)
            }
        };
        if is_unchanged {
            return Some(response.clone());
        }
        item.response_for(self.said()?)
    }

    /// Returns whether the question had other words than `item` has.
    pub fn is_reworded(&self, item: &Item) -> bool {
        matches!(&self.context, Context::Wording { prompt, .. } if *prompt != short_hash(&item.prompt()))
    }

    /// Returns the response in words, if they are known.
    pub fn said(&self) -> Option<&str> {
        match &self.context {
            Context::Wording { said, .. } => Some(said),
            Context::Fingerprint(_) => self.response.as_ref()?.text(),
        }
    }
}
