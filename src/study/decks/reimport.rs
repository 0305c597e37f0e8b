//! Matches the cards of a re-imported deck to the existing ones, so that fixing a typo keeps the review history.
//!
//! A card without an explicit id gets one from the hash of its question. If the question changes slightly and the
//! answers stay the same, the card is treated as the same one and keeps its old id.

use super::OwnDeck;
use super::card_draft::{Draft, id_of, one_line};

/// Counts the cards of `deck` that are not in the deck it replaces.
pub fn n_new(deck: &OwnDeck, known: &OwnDeck) -> usize {
    deck.cards.iter().filter(|card| !has(known, &card.id)).count()
}

/// Gives cards with generated ids the id of the most similar card in the deck being replaced.
pub fn recognise(deck: &mut OwnDeck, known: &OwnDeck) {
    let mut gone: Vec<&Draft> = known.cards.iter().filter(|card| !has(deck, &card.id)).collect();
    let is_named = |card: &Draft| card.id != id_of(&card.prompt) && card.id != id_of(&card.all_words());
    for card in deck.cards.iter_mut().filter(|card| !has(known, &card.id) && !is_named(card)) {
        let closest = gone.iter().enumerate().filter_map(|(at, old)| Some((likeness(old, card)?, at))).max();
        if let Some((_, at)) = closest {
            card.id.clone_from(&gone.swap_remove(at).id);
        }
    }
}

fn has(deck: &OwnDeck, id: &str) -> bool {
    deck.cards.iter().any(|card| card.id == id)
}

/// Scores two cards by their questions' common prefix and suffix, in thousandths. Returns `None` if they are different
/// cards.
fn likeness(old: &Draft, new: &Draft) -> Option<usize> {
    let [before, after] = [old, new].map(|card| one_line(&card.prompt).to_lowercase().chars().collect::<Vec<char>>());
    if before == after {
        return Some(1000);
    }
    let is_same = |(one, other): &(&char, &char)| one == other;
    let n_start = before.iter().zip(&after).take_while(is_same).count();
    let rest = [&before[n_start..], &after[n_start..]];
    let n_end = rest[0].iter().rev().zip(rest[1].iter().rev()).take_while(is_same).count();
    let share = (n_start + n_end) * 1000 / before.len().max(after.len()).max(1);
    (share >= 500 && (&old.answer, &old.kind) == (&new.answer, &new.kind)).then_some(share)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::study::decks::{csv, read};

    /// Asserts, for each card of `after`, the index of its match in `before`, or `new`.
    fn check(before: &str, after: &str, expect: &str) {
        let deck = |text: &str| read("x.csv", text, Default::default()).expect("it is clear").into_deck("x.csv", 0);
        // Round-trip through storage.
        let mut known = deck(before);
        known.cards = csv::kept(&csv::write(&known.cards)).cards;
        let mut deck = deck(after);
        recognise(&mut deck, &known);
        let name = |card: &Draft| known.cards.iter().position(|old| old.id == card.id).map(|at| at.to_string());
        let shown: Vec<String> = deck.cards.iter().map(|card| name(card).unwrap_or_else(|| "new".to_owned())).collect();
        assert_eq!(shown.join(" "), expect, "{before} {after}");
        assert_eq!(n_new(&deck, &known), shown.iter().filter(|name| *name == "new").count());
    }

    #[test]
    fn a_card_with_a_word_mended_is_the_same() {
        let before = "question,answer,wrong 1\nWhat does a lease do?,It ends,It stays\nIs it safe?,Yes,No\n";
        check(
            before,
            "question,answer,wrong 1\nWhat does each lease do?,It ends,It stays\nIs it safe?,Yes,No\n",
            "0 1",
        );
        check(
            before,
            "question,answer,wrong 1\nIs it quite safe?,Yes,No\nWhat does a lease do?,It ends,It stays\n",
            "1 0",
        );
        check(before, "question,answer,wrong 1\nWhat does a lock do?,It stays,It ends\nWhy?,Yes,No\n", "new new");
    }

    #[test]
    fn ids_of_an_author_are_left_alone() {
        check("id,question,answer\na,Is it?,Yes\n", "id,question,answer\nb,Is it?,Yes\n", "new");
        check("id,question,answer\na,Is it?,Yes\n", "question,answer\nIs it?,Yes\n", "0");
    }
}
