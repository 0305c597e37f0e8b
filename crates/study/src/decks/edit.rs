//! Edit operations on a deck: change a card's question, answer or wrong choices, and add, remove or restore a card.
//!
//! Each edit is applied to the deck as currently stored, as a three-way merge, so two tabs can edit the same deck. No
//! text is lost: if another tab changed the same field, both versions are kept, and a card that it removed is restored.
//!
//! A card keeps its id whatever its text becomes, and with it its review history.

use super::card_draft::{CardDraft, Field};
use super::card_texts::{CardTexts, MergeError, with_choice_restored};
use super::{ID_MAX, N_CARDS_MAX, Position, UserDeck, slug};

/// One edit to a deck.
#[derive(Debug, Clone, PartialEq)]
pub enum Edit {
    /// Sets the deck's title.
    Rename(String),
    /// Sets a card's texts. The draft is the card as it was when editing began.
    Rewrite(CardDraft, CardTexts),
    /// Adds a card with a question and an answer.
    Add([String; 2]),
    /// Removes the card with this id.
    Remove(String),
    /// Reinserts a removed card at this index.
    Restore(usize, CardDraft),
    /// Reinserts the wrong choice with this index. The draft is the card as it was before that was removed.
    RestoreChoice(usize, CardDraft),
}

/// A confirmation sentence, or an error clause that names the problem and the fix. An error leaves the deck unchanged.
pub type EditResult = Result<&'static str, String>;

const SAVED: &str = "Saved.";
const ADDED: &str = "Card added at the end of the deck.";
const REMOVED: &str = "Card removed.";
const CONFLICT: &str = "Another tab has changed this card, too. Its version stays, and yours is a new card at the end.";
const RESTORED: &str = "The card is back.";
const CHOICE_RESTORED: &str = "The choice is back.";
const REVIVED: &str = "Another tab has removed this card. It is back, at the end of the deck.";

impl Edit {
    /// Applies the edit to `deck`.
    ///
    /// # Errors
    /// See `EditResult`.
    pub fn apply(&self, deck: &mut UserDeck) -> EditResult {
        match self {
            Edit::Rename(title) if title.trim().is_empty() => Err("the deck needs a name; type one".to_owned()),
            Edit::Rename(title) => {
                deck.title = super::clean_title(title);
                Ok(SAVED)
            }
            Edit::Rewrite(before, texts) => rewrite(deck, before, texts),
            Edit::Add([question, answer]) => {
                add(deck, deck.cards.len(), recall_card(question, answer)?)?;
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
            Edit::RestoreChoice(index, before) => restore_choice(deck, before, *index),
        }
    }
}

fn recall_card(question: &str, answer: &str) -> Result<CardDraft, String> {
    let field = |name, text: &str| Field { name, n: 0, text: text.to_owned(), position: Position::default() };
    let fields = [field("question", question), field("answer", answer)];
    CardDraft::from_fields(&fields, Position::default()).map_err(|error| error.message)
}

fn rewrite(deck: &mut UserDeck, before: &CardDraft, texts: &CardTexts) -> EditResult {
    let Some(stored) = deck.cards.iter_mut().find(|card| card.id == before.id) else {
        add_own_version(deck, before, texts)?;
        return Ok(REVIVED);
    };

    match texts.merge(before, stored) {
        Ok(merged) => {
            *stored = merged;
            Ok(SAVED)
        }
        Err(MergeError::Conflict) => {
            add_own_version(deck, before, texts)?;
            Ok(CONFLICT)
        }
        Err(MergeError::Invalid(problem)) => Err(problem),
    }
}

/// Appends the card as this tab has edited it.
fn add_own_version(deck: &mut UserDeck, before: &CardDraft, texts: &CardTexts) -> Result<(), String> {
    match texts.merge(before, before) {
        Ok(card) => add(deck, deck.cards.len(), card),
        Err(MergeError::Invalid(problem)) => Err(problem),
        Err(MergeError::Conflict) => unreachable!("a conflict needs a card that differs from its base"),
    }
}

fn restore_choice(deck: &mut UserDeck, before: &CardDraft, index: usize) -> EditResult {
    let Some(stored) = deck.cards.iter_mut().find(|card| card.id == before.id) else {
        add(deck, deck.cards.len(), before.clone())?;
        return Ok(REVIVED);
    };

    *stored = with_choice_restored(stored, before, index)?;
    Ok(CHOICE_RESTORED)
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
    use crate::decks::csv;

    fn deck() -> UserDeck {
        let table = "id,question,answer,wrong 1,unit\na,Is it?,Yes,No,\nb,How many?,3,,count\nc,Why?,So,,\n";
        csv::parse_stored(table).into_deck("x.csv", 0)
    }

    fn texts(question: &str, answer: &str) -> CardTexts {
        CardTexts { question: question.to_owned(), answer: answer.to_owned(), wrong_choices: Vec::new() }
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
        let new = Edit::Add(["New?", "Yes"].map(str::to_owned));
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
        let error = Edit::Add(["New?", "Yes"].map(str::to_owned)).apply(&mut deck).expect_err("the deck is full");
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

    const CHOICES: &str = "id,question,answer,wrong 1,why wrong 1,wrong 2,wrong 3,answer position\n\
                           a,Who?,Ana,Ben,He follows.,Cy,Di,3\n";

    fn choice_card() -> CardDraft {
        csv::parse_stored(CHOICES).cards.remove(0)
    }

    /// Returns the edit that types these wrong choices, which `|` separates. `-` removes one.
    fn set_choices(typed: &str) -> Edit {
        let wrong_choices = typed.split('|').map(|text| (text != "-").then(|| text.to_owned())).collect();
        Edit::Rewrite(choice_card(), CardTexts { wrong_choices, ..choice_card().editable_texts() })
    }

    /// Applies `edits`, and asserts the last message and the stored rows.
    #[track_caller]
    fn check_choices(edits: &[Edit], expected_message: &str, rows: &[&str]) {
        let mut deck = csv::parse_stored(CHOICES).into_deck("x.csv", 0);
        let mut message = String::new();
        for edit in edits {
            message = edit.apply(&mut deck).map_or_else(|error| error, str::to_owned);
        }

        assert_eq!(message, expected_message);
        assert_eq!(csv::write(&deck.cards).lines().skip(1).collect::<Vec<_>>(), rows);
    }

    #[test]
    fn wrong_choices_are_changed_added_and_removed_in_place() {
        check_choices(&[set_choices("Bo|Cy|Di")], SAVED, &["a,Who?,Ana,Bo,He follows.,Cy,Di,3"]);
        check_choices(&[set_choices("Ben|Cy|Di| |Eve")], SAVED, &["a,Who?,Ana,Ben,He follows.,Cy,Di,Eve,3"]);
        check_choices(&[set_choices("-|Cy|Di")], SAVED, &["a,Who?,Ana,Cy,Di,2"]);
        check_choices(&[set_choices("Ben|Cy|-")], SAVED, &["a,Who?,Ana,Ben,He follows.,Cy,3"]);
        check_choices(&[set_choices("-|-|-")], SAVED, &["a,Who?,Ana"]);
    }

    #[test]
    fn a_removed_choice_comes_back_with_its_explanation_and_place() {
        let edits = [set_choices("-|Cy|Di"), Edit::RestoreChoice(0, choice_card())];
        check_choices(&edits, CHOICE_RESTORED, &["a,Who?,Ana,Ben,He follows.,Cy,Di,3"]);
    }

    #[test]
    fn invalid_wrong_choices_change_nothing() {
        for (typed, problem) in [
            (" |Cy|Di", "a wrong choice is empty; write it, or remove it"),
            ("Ana|Cy|Di", "this wrong answer is the same as another answer; change it"),
            ("Ben|Cy|Di|Cy", "this wrong answer is the same as another answer; change it"),
            ("Ben|Cy|Di|4|5|6|7|8|9", "a card has at most 8 wrong choices; remove one"),
        ] {
            check_choices(&[set_choices(typed)], problem, &["a,Who?,Ana,Ben,He follows.,Cy,Di,3"]);
        }
    }

    #[test]
    fn wrong_choices_from_two_tabs_are_merged() {
        let in_two_tabs = |theirs, mine| [set_choices(theirs), set_choices(mine)];
        check_choices(&in_two_tabs("-|Cy|Di", "Ben|Cy|Dee"), SAVED, &["a,Who?,Ana,Cy,Dee,2"]);
        check_choices(&in_two_tabs("-|Cy|Di|Eve", "-|Cy|Di|Eve|Flo"), SAVED, &["a,Who?,Ana,Cy,Di,Eve,Flo,2"]);
        check_choices(&in_two_tabs("Bo|Cy|Di", "-|Cy|Di"), SAVED, &["a,Who?,Ana,Bo,He follows.,Cy,Di,3"]);

        let both = ["a,Who?,Ana,Bo,He follows.,Cy,Di,3", "a-2,Who?,Ana,Bea,He follows.,Cy,Di,3"];
        check_choices(&in_two_tabs("Bo|Cy|Di", "Bea|Cy|Di"), CONFLICT, &both);
    }
}
