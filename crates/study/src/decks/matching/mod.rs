//! Matches the cards of a deck that is imported again to those of the deck that it replaces.
//!
//! Progress is stored under card ids. So a reworded card must keep its id, and an id must not pass to a different
//! question. `pairing` settles the cards for which the evidence is sure, and the author decides about the others.

mod pairing;
mod similarity;
#[cfg(test)]
mod tests;
mod wording;

use std::collections::BTreeSet;

pub use self::wording::has_same_wording;
use super::card_draft::{CardDraft, DraftKind, generated_id};
use super::{N_CARDS_MAX, UserDeck, answer_position};

/// Whether a card continues the old card with which it is compared.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MatchVerdict {
    Same,
    New,
    InDoubt,
}

/// What is known about one card of the new deck.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct CardMatch {
    /// The index of the old card with which it is compared. Only a new card may have none.
    pub old: Option<usize>,
    pub verdict: MatchVerdict,
}

impl CardMatch {
    /// Returns the index of the old card whose id it takes.
    pub fn continued(self) -> Option<usize> {
        if self.verdict == MatchVerdict::Same { self.old } else { None }
    }
}

/// What replacing a deck does, in numbers of cards.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Tally {
    pub n_kept: usize,
    pub n_new: usize,
    pub n_removed: usize,
    pub n_in_doubt: usize,
}

/// The matches between two versions of a deck. No old card is continued by more than one card.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DeckMatching {
    /// One for each card of the new deck, in its order.
    matches: Vec<CardMatch>,
    n_old: usize,
    /// How many of the old cards that no card continues may stay in the deck.
    n_spared_max: usize,
}

impl DeckMatching {
    pub fn new(old: &UserDeck, new: &UserDeck) -> DeckMatching {
        DeckMatching { matches: pairing::pair(&old.cards, &new.cards), n_old: old.cards.len(), n_spared_max: 0 }
    }

    /// Keeps the old cards that no card continues, as far as the deck has room. That is for a file with cards that
    /// could not be read, since any of them may be one of these.
    pub fn sparing_unclaimed(self) -> DeckMatching {
        DeckMatching { n_spared_max: N_CARDS_MAX.saturating_sub(self.matches.len()), ..self }
    }

    /// Returns the match of each card of the new deck.
    pub fn matches(&self) -> &[CardMatch] {
        &self.matches
    }

    /// Compares the card with index `new` with another old card, which reopens the question.
    pub fn compare(&mut self, new: usize, old: Option<usize>) {
        let verdict = if old.is_some() { MatchVerdict::InDoubt } else { MatchVerdict::New };
        self.matches[new] = CardMatch { old, verdict };
    }

    /// Records that the card with index `new` is the old card with which it is compared. A card that has claimed that
    /// one before is in doubt again.
    pub fn confirm(&mut self, new: usize) {
        let Some(old) = self.matches[new].old else { return };

        if let Some(rival) = self.matches.iter_mut().find(|other| other.continued() == Some(old)) {
            rival.verdict = MatchVerdict::InDoubt;
        }
        self.matches[new].verdict = MatchVerdict::Same;
    }

    /// Like [`confirm`](Self::confirm), but never overrules another answer.
    pub fn confirm_if_unclaimed(&mut self, new: usize) {
        let old = self.matches[new].old;
        if self.matches.iter().all(|other| other.continued() != old) {
            self.confirm(new);
        }
    }

    /// Records that the card with index `new` is a new card.
    pub fn reject(&mut self, new: usize) {
        self.matches[new].verdict = MatchVerdict::New;
    }

    /// Returns the indices of the cards that are in doubt.
    pub fn in_doubt(&self) -> Vec<usize> {
        (0..self.matches.len()).filter(|&new| self.matches[new].verdict == MatchVerdict::InDoubt).collect()
    }

    /// Returns the indices of the old cards that no card continues so far.
    pub fn unclaimed(&self) -> Vec<usize> {
        let claimed: BTreeSet<usize> = self.matches.iter().filter_map(|card| card.continued()).collect();
        (0..self.n_old).filter(|old| !claimed.contains(old)).collect()
    }

    /// Returns the indices of the old cards that go, however the open questions are answered.
    pub fn removed(&self) -> Vec<usize> {
        self.unwanted().into_iter().skip(self.n_spared_max).collect()
    }

    /// Returns the indices of the old cards that stay although the new deck lacks them.
    fn spared(&self) -> Vec<usize> {
        self.unwanted().into_iter().take(self.n_spared_max).collect()
    }

    /// Returns the indices of the old cards that no card continues, or may continue.
    fn unwanted(&self) -> Vec<usize> {
        let wanted = self.matches.iter().filter(|card| card.verdict != MatchVerdict::New);
        let wanted: BTreeSet<usize> = wanted.filter_map(|card| card.old).collect();
        (0..self.n_old).filter(|old| !wanted.contains(old)).collect()
    }

    pub fn tally(&self) -> Tally {
        let count = |verdict| self.matches.iter().filter(|card| card.verdict == verdict).count();
        Tally {
            n_kept: count(MatchVerdict::Same) + self.spared().len(),
            n_new: count(MatchVerdict::New),
            n_removed: self.removed().len(),
            n_in_doubt: count(MatchVerdict::InDoubt),
        }
    }

    /// Returns `new` with the ids under which it replaces `old`, or `None` while a card is in doubt.
    pub fn apply(&self, old: &UserDeck, new: &UserDeck) -> Option<UserDeck> {
        if !self.in_doubt().is_empty() {
            return None;
        }

        let old_ids: BTreeSet<&String> = old.cards.iter().map(|card| &card.id).collect();
        let mut taken: BTreeSet<String> = old.cards.iter().chain(&new.cards).map(|card| card.id.clone()).collect();
        let mut deck = UserDeck { id: old.id.clone(), ..new.clone() };

        for (card, found) in deck.cards.iter_mut().zip(&self.matches) {
            if let Some(index) = found.continued() {
                card.id.clone_from(&old.cards[index].id);
                keep_choice_order(card, &old.cards[index]);
            } else if old_ids.contains(&card.id) {
                // Under the id that it came with, it would inherit another card's progress.
                card.id = take_unused_id(card, &mut taken);
            }
        }

        for index in self.spared() {
            deck.cards.insert(index.min(deck.cards.len()), old.cards[index].clone());
        }
        Some(deck)
    }
}

/// Returns how many cards of `new` have the question or the distinctive answer of a card of `old`, if that is a third
/// of the smaller deck. Ids are no evidence here, because unrelated decks may both number their cards.
pub fn overlap(old: &UserDeck, new: &UserDeck) -> Option<usize> {
    let n_shared = pairing::n_familiar(&old.cards, &new.cards);
    let n_smaller = old.cards.len().min(new.cards.len());
    (n_shared > 0 && 3 * n_shared >= n_smaller).then_some(n_shared)
}

/// Derives an id from the card's text, so that it is not one that a different card had in an earlier version.
fn take_unused_id(card: &CardDraft, taken: &mut BTreeSet<String>) -> String {
    let mut id = generated_id(&card.all_text());
    while !taken.insert(id.clone()) {
        id = generated_id(&id);
    }
    id
}

/// Moves the wrong choices that `old` has too back to their places, because a stored answer names a choice by its
/// index. Choices that are shown in the author's order stay as they are.
fn keep_choice_order(card: &mut CardDraft, old: &CardDraft) {
    if answer_position::resolve(card).is_some() {
        return;
    }
    let (DraftKind::Choice(wrong), DraftKind::Choice(old_wrong)) = (&mut card.kind, &old.kind) else { return };

    for (place, old_choice) in old_wrong.iter().enumerate().take(wrong.len()) {
        if let Some(index) = wrong.iter().position(|choice| choice.text == old_choice.text) {
            wrong.swap(place, index);
        }
    }
}
