//! Matches the cards of a deck to an earlier version where nobody can be asked, as for a received link.
//!
//! A card without an explicit id gets one from the hash of its question. If the question changes slightly and the
//! answers stay the same, the card is treated as the same one and keeps its old id. Released links and course files get
//! their ids by these rules, so they stay as they are. The page that imports decks uses [`super::matching`].

use super::UserDeck;
use super::card_draft::{CardDraft, generated_id, one_line};

/// Gives cards with generated ids the id of the most similar card in the deck being replaced.
pub fn reuse_ids(deck: &mut UserDeck, existing: &UserDeck) {
    let mut unmatched: Vec<&CardDraft> = existing.cards.iter().filter(|card| !has(deck, &card.id)).collect();
    let has_explicit_id =
        |card: &CardDraft| card.id != generated_id(&card.prompt) && card.id != generated_id(&card.all_text());
    for card in deck.cards.iter_mut().filter(|card| !has(existing, &card.id) && !has_explicit_id(card)) {
        let closest = unmatched.iter().enumerate().filter_map(|(at, old)| Some((similarity(old, card)?, at))).max();
        if let Some((_, at)) = closest {
            card.id.clone_from(&unmatched.swap_remove(at).id);
        }
    }
}

/// Returns whether `deck` has more than half of the cards of `earlier`, even if they are slightly reworded.
pub fn has_most_cards_of(deck: &UserDeck, earlier: &UserDeck) -> bool {
    let is_kept = |old: &&CardDraft| {
        let mut related = deck.cards.iter().filter(|card| card.prompt == old.prompt || card.answer == old.answer);
        related.any(|card| similarity(old, card).is_some())
    };
    2 * earlier.cards.iter().filter(is_kept).count() > earlier.cards.len()
}

fn has(deck: &UserDeck, id: &str) -> bool {
    deck.cards.iter().any(|card| card.id == id)
}

/// Scores two cards by their questions' common prefix and suffix, in thousandths. Returns `None` if they are different
/// cards.
fn similarity(old: &CardDraft, new: &CardDraft) -> Option<usize> {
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
    use crate::study::decks::{csv, parse};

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
    fn explicit_ids_are_not_changed() {
        check("id,question,answer\na,Is it?,Yes\n", "id,question,answer\nb,Is it?,Yes\n", "new");
        check("id,question,answer\na,Is it?,Yes\n", "question,answer\nIs it?,Yes\n", "0");
    }
}
