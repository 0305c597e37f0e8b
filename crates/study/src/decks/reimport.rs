//! Matches the cards of a deck to an earlier version where nobody can be asked, as for a received link.
//!
//! A card without an explicit id gets one from the hash of its question, so a reworded card has another. It takes over
//! its old id if [`super::matching`] is sure that it is the same card. In doubt, it is a new card.

use super::UserDeck;
use super::card_draft::{CardDraft, one_line};
use super::matching::DeckMatching;

/// Gives cards with generated ids the ids that they have in the deck being replaced.
pub fn reuse_ids(deck: &mut UserDeck, existing: &UserDeck) {
    let matching = DeckMatching::new(existing, deck);
    for (index, found) in matching.matches().iter().enumerate() {
        let Some(old) = found.continued().map(|old| &existing.cards[old]) else { continue };
        let card = &deck.cards[index];
        if card.has_generated_id() && !has(existing, &card.id) && !has(deck, &old.id) {
            deck.cards[index].id.clone_from(&old.id);
        }
    }
}

/// Returns whether `deck` looks like a later version of `earlier`, because it has more than half of its cards, even if
/// they are reworded. That decides which deck is updated, and not which cards keep their progress.
pub fn has_most_cards_of(deck: &UserDeck, earlier: &UserDeck) -> bool {
    let is_kept = |old: &&CardDraft| deck.cards.iter().any(|card| card.prompt == old.prompt || resembles(old, card));
    2 * earlier.cards.iter().filter(is_kept).count() > earlier.cards.len()
}

/// Returns whether two cards have the same answer, and their questions share half of their text at the two ends.
fn resembles(old: &CardDraft, new: &CardDraft) -> bool {
    if old.answer != new.answer || old.kind != new.kind {
        return false;
    }

    let [before, after] = [old, new].map(|card| one_line(&card.prompt).to_lowercase().chars().collect::<Vec<char>>());
    let is_same = |(one, other): &(&char, &char)| one == other;
    let n_start = before.iter().zip(&after).take_while(is_same).count();
    let n_end = before[n_start..].iter().rev().zip(after[n_start..].iter().rev()).take_while(is_same).count();
    2 * (n_start + n_end) >= before.len().max(after.len())
}

fn has(deck: &UserDeck, id: &str) -> bool {
    deck.cards.iter().any(|card| card.id == id)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::decks::{csv, parse};

    /// Asserts, for each card of `after`, the index of its match in `before`, or `new`.
    fn check(before: &str, after: &str, expect: &str) {
        let deck = |text: &str| {
            parse("x.csv", text, Default::default()).expect("the file is unambiguous").into_deck("x.csv", 0)
        };
        // Round-trip through storage.
        let mut existing = deck(before);
        existing.cards = csv::parse_stored(&csv::write(&existing.cards)).cards;
        let mut deck = deck(after);
        reuse_ids(&mut deck, &existing);
        let name = |card: &CardDraft| existing.cards.iter().position(|old| old.id == card.id).map(|at| at.to_string());
        let matches: Vec<String> =
            deck.cards.iter().map(|card| name(card).unwrap_or_else(|| "new".to_owned())).collect();
        assert_eq!(matches.join(" "), expect, "{before} {after}");
    }

    #[test]
    fn a_card_with_a_small_edit_keeps_its_id() {
        let before = "question,answer,wrong 1\nWhat does a lease do?,It ends,It stays\nIs it safe?,Yes,No\n";
        check(before, "question,answer,wrong 1\nWhat does the lease do?,It ends,It stays\nIs it safe?,Yes,No\n", "0 1");
        check(
            before,
            "question,answer,wrong 1\nIs it actually safe?,Yes,No\nWhat does a lease do?,It ends,It stays\n",
            "1 0",
        );
        check(before, "question,answer,wrong 1\nWhat does a lock do?,It stays,It ends\nWhy?,Yes,No\n", "new new");
    }

    #[test]
    fn another_question_with_the_same_answer_is_a_new_card() {
        check("question,answer\nIs Raft safe?,Yes\n", "question,answer\nIs Raft fast?,Yes\n", "new");
        check("question,answer\nCan a read be stale?,Yes\n", "question,answer\nCan a read be lost?,Yes\n", "new");
    }

    #[test]
    fn explicit_ids_are_not_changed() {
        check("id,question,answer\na,Is it?,Yes\n", "id,question,answer\nb,Is it?,Yes\n", "new");
        check("id,question,answer\na,Is it?,Yes\n", "question,answer\nIs it?,Yes\n", "0");
    }
}
