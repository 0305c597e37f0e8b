//! Edit operations on a deck: change a card's question or answer, add, remove or restore a card.
//!
//! Each edit is applied to the deck as currently stored, as a three-way merge, so two tabs can edit the same deck. No
//! text is lost: if another tab changed the same field, both versions are kept, and a card that it removed is restored.
//!
//! A card keeps its id whatever its text becomes, and with it its review history.

use super::card_draft::{CardDraft, Field};
use super::{ID_MAX, N_CARDS_MAX, Position, UserDeck, slug};

/// The editable fields.
const QUESTION_AND_ANSWER: [&str; 2] = ["question", "answer"];

/// One edit to a deck.
#[derive(Debug, Clone, PartialEq)]
pub enum Edit {
    /// Sets a card's question and answer. The draft is the card as it was when editing began.
    Rewrite(CardDraft, [String; 2]),
    /// Adds a card with a question and an answer.
    Add([String; 2]),
    /// Removes the card with this id.
    Remove(String),
    /// Reinserts a removed card at this index.
    Restore(usize, CardDraft),
}

/// A confirmation sentence, or an error clause that names the problem and the fix. An error leaves the deck unchanged.
pub type EditResult = Result<&'static str, String>;

const SAVED: &str = "Saved.";
const ADDED: &str = "Card added at the end of the deck.";
const REMOVED: &str = "Card removed.";
const CONFLICT: &str = "Another tab has changed this card, too. Its version stays, and yours is a new card at the end.";
const RESTORED: &str = "The card is back.";
const REVIVED: &str = "Another tab has removed this card. It is back, at the end of the deck.";

impl Edit {
    /// Applies the edit to `deck`.
    ///
    /// # Errors
    /// See `EditResult`.
    pub fn apply(&self, deck: &mut UserDeck) -> EditResult {
        match self {
            Edit::Rewrite(before, texts) => rewrite(deck, before, texts),
            Edit::Add(texts) => {
                let card =
                    CardDraft::from_fields(&fields(texts), Position::default()).map_err(|error| error.message)?;
                add(deck, deck.cards.len(), card)?;
                Ok(ADDED)
            }
            Edit::Remove(id) => {
                deck.cards.retain(|card| card.id != *id);
                Ok(REMOVED)
            }
            Edit::Restore(at, card) => {
                add(deck, *at, card.clone())?;
                Ok(RESTORED)
            }
        }
    }
}

fn rewrite(deck: &mut UserDeck, before: &CardDraft, texts: &[String; 2]) -> EditResult {
    let Some(at) = deck.cards.iter().position(|card| card.id == before.id) else {
        add(deck, deck.cards.len(), with_texts(before, texts)?)?;
        return Ok(REVIVED);
    };
    let (base, current) = (editable_texts(before), editable_texts(&deck.cards[at]));
    let is_changed = |n: usize| texts[n] != base[n];
    if (0..2).any(|n| is_changed(n) && base[n] != current[n] && texts[n] != current[n]) {
        add(deck, deck.cards.len(), with_texts(&deck.cards[at], texts)?)?;
        return Ok(CONFLICT);
    }
    let texts = std::array::from_fn(|n| if is_changed(n) { texts[n].clone() } else { current[n].to_owned() });
    deck.cards[at] = with_texts(&deck.cards[at], &texts)?;
    Ok(SAVED)
}

/// Returns a card's question and answer.
pub fn editable_texts(card: &CardDraft) -> [&str; 2] {
    [&card.prompt, &card.answer]
}

fn fields(texts: &[String; 2]) -> Vec<Field> {
    let field =
        |(name, text): (&'static str, &String)| Field { name, n: 0, text: text.clone(), position: Position::default() };
    QUESTION_AND_ANSWER.into_iter().zip(texts).map(field).collect()
}

/// Returns the card with a new question and answer, revalidated.
fn with_texts(card: &CardDraft, texts: &[String; 2]) -> Result<CardDraft, String> {
    let others = card.fields().into_iter().filter(|field| !QUESTION_AND_ANSWER.contains(&field.name));
    let fields: Vec<Field> = others.chain(fields(texts)).collect();
    CardDraft::from_fields(&fields, Position::default()).map_err(|error| error.message)
}

/// Inserts a card, adding a number to its id if that is taken.
fn add(deck: &mut UserDeck, at: usize, card: CardDraft) -> Result<(), String> {
    if deck.cards.len() == N_CARDS_MAX {
        return Err(format!("a deck has at most {N_CARDS_MAX} cards; put this card into another"));
    }
    let is_free = |id: &String| deck.cards.iter().all(|card| card.id != *id);
    // Truncate to leave room for the number.
    let numbered = (2..).map(|n| slug(&format!("{:.50}-{n}", card.id), ID_MAX));
    let id = std::iter::once(card.id.clone()).chain(numbered).find(is_free).unwrap_or_default();
    deck.cards.insert(at.min(deck.cards.len()), CardDraft { id, ..card });
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::study::decks::csv;

    fn deck() -> UserDeck {
        let table = "id,question,answer,wrong 1,unit\na,Is it?,Yes,No,\nb,How many?,3,,count\nc,Why?,So,,\n";
        csv::parse_stored(table).into_deck("x.csv", 0)
    }

    fn texts(question: &str, answer: &str) -> [String; 2] {
        [question, answer].map(str::to_owned)
    }

    /// Applies `edits`, and asserts the last message and the resulting cards.
    fn check(edits: &[Edit], expected_message: &str, cards: &str) {
        let mut deck = deck();
        let mut result = Ok("");
        for edit in edits {
            result = edit.apply(&mut deck);
        }
        assert_eq!(result.unwrap_or_else(|error| Box::leak(error.into_boxed_str())), expected_message);
        let card = |card: &CardDraft| format!("{} {} {}", card.id, card.prompt, card.answer);
        assert_eq!(deck.cards.iter().map(card).collect::<Vec<_>>().join(" · "), cards);
        assert_eq!(
            csv::parse_stored(&csv::write(&deck.cards)).cards,
            deck.cards,
            "the deck round-trips through storage"
        );
    }

    #[test]
    fn a_rewritten_card_keeps_its_id_and_other_fields() {
        let mut deck = deck();
        let edit = Edit::Rewrite(deck.cards[0].clone(), texts(" Is it\nso? ", "Yes"));
        assert_eq!(edit.apply(&mut deck), Ok(SAVED));
        assert_eq!(csv::write(&deck.cards[..1]), "id,question,answer,wrong 1\na,\"Is it\nso?\",Yes,No\n");
    }

    #[test]
    fn cards_are_added_removed_and_restored() {
        let [a, _, c] = deck().cards.try_into().expect("three cards");
        let new = Edit::Add(texts("New?", "Yes"));
        check(&[Edit::Remove("b".into())], REMOVED, "a Is it? Yes · c Why? So");
        check(&[Edit::Remove("a".into()), Edit::Restore(0, a)], RESTORED, "a Is it? Yes · b How many? 3 · c Why? So");
        check(
            &[Edit::Remove("b".into()), Edit::Remove("a".into()), new.clone(), Edit::Restore(9, c), new],
            ADDED,
            "c Why? So · q-k4g182f New? Yes · c-2 Why? So · q-k4g182f-2 New? Yes",
        );
    }

    #[test]
    fn invalid_edits_are_reported_and_change_nothing() {
        let cards = deck().cards;
        let rewrite =
            |at: usize, question: &str, answer: &str| Edit::Rewrite(cards[at].clone(), texts(question, answer));
        let all = "a Is it? Yes · b How many? 3 · c Why? So";
        check(&[rewrite(2, " ", "So")], "this card has no question; add one", all);
        check(&[rewrite(2, "Why?", "")], "this question has no answer; add one", all);
        check(&[rewrite(0, "Is it?", "No")], "this wrong answer is the same as another answer; change it", all);
        let mut deck = deck();
        let error = rewrite(1, "How many?", "many").apply(&mut deck).expect_err("the answer is not numeric");
        assert!(error.starts_with("the answer is no number of that unit"), "{error}");
        deck.cards = (0..N_CARDS_MAX).map(|n| CardDraft { id: format!("x{n}"), ..cards[2].clone() }).collect();
        let error = Edit::Add(texts("New?", "Yes")).apply(&mut deck).expect_err("the deck is full");
        assert!(error.contains("at most 2000 cards"), "{error}");
    }

    #[test]
    fn concurrent_edits_in_two_tabs_lose_no_text() {
        let [_, b, c] = deck().cards.try_into().expect("three cards");
        let rewrite =
            |card: &CardDraft, question: &str, answer: &str| Edit::Rewrite(card.clone(), texts(question, answer));
        // One tab changes the question, the other the answer.
        check(
            &[rewrite(&c, "Why not?", "So"), rewrite(&c, "Why?", "Because")],
            SAVED,
            "a Is it? Yes · b How many? 3 · c Why not? Because",
        );
        // Both tabs make the same change.
        check(
            &[rewrite(&c, "Why not?", "So"), rewrite(&c, "Why not?", "So")],
            SAVED,
            "a Is it? Yes · b How many? 3 · c Why not? So",
        );
        // Both change the answer.
        check(
            &[rewrite(&b, "How many?", "4"), rewrite(&b, "How many?", "5")],
            CONFLICT,
            "a Is it? Yes · b How many? 4 · c Why? So · b-2 How many? 5",
        );
        check(
            &[Edit::Remove("b".into()), rewrite(&b, "How many?", "5")],
            REVIVED,
            "a Is it? Yes · c Why? So · b How many? 5",
        );
    }
}
