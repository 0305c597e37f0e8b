//! Pairs old and new cards, from the strongest evidence to the weakest.

use std::collections::{BTreeMap, BTreeSet};

use super::similarity::{self, Candidate};
use super::wording::{self, CardText};
use super::{CardMatch, MatchVerdict};
use crate::decks::CardDraft;

/// Returns the match of each new card.
pub fn pair(old: &[CardDraft], new: &[CardDraft]) -> Vec<CardMatch> {
    let mut pairing = Pairing::new(old, new);

    // Only their ids tell two identical cards apart.
    pairing.pair_by_text(|text| vec![&text.card.id, &text.question, &text.answer, &text.details]);

    // Otherwise text comes before ids, because a spreadsheet that numbers its rows renumbers them after an insertion.
    pairing.pair_by_text(|text| vec![&text.question, &text.answer, &text.details]);
    pairing.pair_by_text(|text| vec![&text.question, &text.answer]);
    pairing.pair_by_question();
    pairing.pair_by_id();

    let candidates = pairing.candidates();
    pairing.pair_rewordings(&candidates);
    pairing.suggest_similar(&candidates);
    pairing.suggest_by_position();
    pairing.matches
}

/// Counts the new cards that have the question or the distinctive answer of an old card.
pub fn n_familiar(old: &[CardDraft], new: &[CardDraft]) -> usize {
    let old = wording::read_all(old);
    let questions: BTreeSet<&String> = old.iter().map(|text| &text.question).collect();
    let answers: BTreeSet<&String> = old.iter().filter_map(CardText::distinctive_answer).collect();

    let is_familiar = |text: &&CardText| {
        questions.contains(&text.question) || text.distinctive_answer().is_some_and(|answer| answers.contains(answer))
    };
    wording::read_all(new).iter().filter(is_familiar).count()
}

/// Selects the texts that two cards must share.
type KeyOf = for<'t> fn(&'t CardText) -> Vec<&'t String>;

struct Pairing<'a> {
    old: Vec<CardText<'a>>,
    new: Vec<CardText<'a>>,
    matches: Vec<CardMatch>,
    is_old_paired: Vec<bool>,
}

impl<'a> Pairing<'a> {
    fn new(old: &'a [CardDraft], new: &'a [CardDraft]) -> Pairing<'a> {
        Pairing {
            old: wording::read_all(old),
            new: wording::read_all(new),
            matches: vec![CardMatch { old: None, verdict: MatchVerdict::New }; new.len()],
            is_old_paired: vec![false; old.len()],
        }
    }

    /// Pairs two cards, unless stronger evidence has paired one of them.
    fn link(&mut self, old: usize, new: usize, verdict: MatchVerdict) {
        if self.is_old_paired[old] || self.matches[new].old.is_some() {
            return;
        }
        self.is_old_paired[old] = true;
        self.matches[new] = CardMatch { old: Some(old), verdict };
    }

    /// Returns the old and the new index for each key that exactly one card of each deck has.
    fn unique_pairs(&self, key_of: KeyOf) -> Vec<(usize, usize)> {
        let old = unique_keys(&self.old, key_of);
        let new = unique_keys(&self.new, key_of);
        new.iter().filter_map(|(key, &index)| Some((*old.get(key)?, index))).collect()
    }

    fn pair_by_text(&mut self, key_of: KeyOf) {
        for (old, new) in self.unique_pairs(key_of) {
            self.link(old, new, MatchVerdict::Same);
        }
    }

    fn pair_by_question(&mut self) {
        for (old, new) in self.unique_pairs(|text| vec![&text.question]) {
            // "Which statement is true?" asks something else once all its statements are replaced.
            if !self.old[old].has_only_other_choices(&self.new[new]) {
                self.link(old, new, MatchVerdict::Same);
            }
        }
    }

    /// Pairs cards by the id that their author has given them, or that they had before an edit in the page.
    fn pair_by_id(&mut self) {
        let old_by_id: BTreeMap<&String, usize> = self.old.iter().map(|text| &text.card.id).zip(0..).collect();
        if self.are_renumbered(&old_by_id) {
            return;
        }

        for new in 0..self.new.len() {
            let text = &self.new[new];
            let Some(&old) = old_by_id.get(&text.card.id) else { continue };

            // Among cards with one question, a generated id only tells which of them comes first.
            let was_edited = text.has_unique_question && text.question != self.old[old].question;
            if was_edited || !text.card.has_generated_id() {
                self.link(old, new, MatchVerdict::Same);
            }
        }
    }

    /// Returns whether a card that is known by its text comes with the id of a different old card.
    fn are_renumbered(&self, old_by_id: &BTreeMap<&String, usize>) -> bool {
        self.new.iter().zip(&self.matches).any(|(text, found)| {
            let by_id = old_by_id.get(&text.card.id);
            let disagree = found.old.zip(by_id).is_some_and(|(by_text, &by_id)| by_text != by_id);
            disagree && !text.card.has_generated_id()
        })
    }

    /// Returns the similar pairs among the cards that are left, the most similar first.
    fn candidates(&self) -> Vec<Candidate> {
        let old: Vec<_> = self.old.iter().enumerate().filter(|(old, _)| !self.is_old_paired[*old]).collect();
        let new: Vec<_> = self.new.iter().enumerate().filter(|(new, _)| self.matches[*new].old.is_none()).collect();
        similarity::candidates(&old, &new)
    }

    /// Pairs slightly reworded cards, unless one of them has several such partners.
    fn pair_rewordings(&mut self, candidates: &[Candidate]) {
        let is_rewording = |pair: &&Candidate| self.new[pair.new].is_small_rewording_of(&self.old[pair.old]);
        let rewordings: Vec<&Candidate> = candidates.iter().filter(is_rewording).collect();

        let mut n_partners_of_old = vec![0; self.old.len()];
        let mut n_partners_of_new = vec![0; self.new.len()];
        for pair in &rewordings {
            n_partners_of_old[pair.old] += 1;
            n_partners_of_new[pair.new] += 1;
        }

        for pair in rewordings {
            if n_partners_of_old[pair.old] == 1 && n_partners_of_new[pair.new] == 1 {
                self.link(pair.old, pair.new, MatchVerdict::Same);
            }
        }
    }

    fn suggest_similar(&mut self, candidates: &[Candidate]) {
        for pair in candidates {
            self.link(pair.old, pair.new, MatchVerdict::InDoubt);
        }
    }

    /// Suggests the old card in whose row a card stands, since it may have been rewritten from scratch.
    fn suggest_by_position(&mut self) {
        let mut next_old = Some(0);
        for new in 0..self.new.len() {
            if let Some(old) = next_old.filter(|&old| old < self.old.len()) {
                self.link(old, new, MatchVerdict::InDoubt);
            }
            next_old = self.matches[new].old.map(|old| old + 1);
        }
    }
}

/// Maps each key that only one card has to the index of that card.
fn unique_keys<'t>(texts: &'t [CardText], key_of: KeyOf) -> BTreeMap<Vec<&'t String>, usize> {
    let mut indices = BTreeMap::new();
    for (index, text) in texts.iter().enumerate() {
        indices.entry(key_of(text)).and_modify(|only| *only = None).or_insert(Some(index));
    }
    indices.into_iter().filter_map(|(key, only)| Some((key, only?))).collect()
}
