//! The place of the correct answer among choices that must not be shuffled.
//!
//! A card holds its answer apart from its distractors, so the author's order needs a field of its own.

use faultline_platform::query::truncate;

use super::ImportError;
use super::card_draft::{CardDraft, DraftKind, Field};
use crate::cross_reference::CrossReference;
use crate::shuffle::shuffled;

/// The name of the field. Its value counts from 1, or from A.
pub const ANSWER_POSITION: &str = "answer position";

/// Returns the field's text for an imported list of options, or `None` if they may be shuffled.
pub fn from_options(options: &[impl AsRef<str>], correct: Option<usize>) -> Option<String> {
    let index = correct?;
    let has_fixed_order = CrossReference::among(options).is_some();
    has_fixed_order.then(|| (index + 1).to_string())
}

/// Parses the field into an index. It is ignored on a card without choices.
///
/// # Errors
/// Fails if the card has no such position.
pub fn parse(field: Option<&Field>, kind: &DraftKind) -> Result<Option<usize>, ImportError> {
    let (Some(field), DraftKind::Choice(wrong)) = (field, kind) else { return Ok(None) };
    let index = match field.text.trim_end_matches(".0").to_ascii_lowercase().as_bytes() {
        [letter @ b'a'..=b'z'] => Some(usize::from(letter - b'a')),
        [digit @ b'1'..=b'9'] => Some(usize::from(digit - b'1')),
        _ => None,
    };
    if index.is_some_and(|index| index <= wrong.len()) {
        return Ok(index);
    }
    let message =
        format!("the answer position is a number from 1 to {}, not `{}`", wrong.len() + 1, truncate(&field.text));
    Err(ImportError { position: field.position, message })
}

/// Returns the index of a card's answer, if its choices keep their order. Where the author has given none, it is one at
/// which the references make sense.
pub fn resolve(card: &CardDraft) -> Option<usize> {
    let DraftKind::Choice(wrong) = &card.kind else { return None };
    if card.answer_index.is_some() {
        return card.answer_index;
    }
    let choices: Vec<&String> = wrong.iter().map(|wrong| &wrong.text).chain([&card.answer]).collect();
    let n_plain = wrong.iter().take_while(|wrong| CrossReference::of(&wrong.text).is_none()).count();
    Some(match (CrossReference::of(&card.answer), CrossReference::among(&choices)?) {
        // "All of the above" must not come to include "None of the above".
        (Some(_), _) if card.answer.to_ascii_lowercase().starts_with("none") => wrong.len(),
        (Some(_), _) => n_plain,
        (None, CrossReference::Position) => 0,
        (None, CrossReference::Group) => shuffled(n_plain + 1, &card.id)[0],
    })
}

#[cfg(test)]
mod tests {
    use faultline_platform::content::{Card, plain};
    use faultline_platform::file_import::ImportOptions;

    use crate::decks::import::{format, toml};
    use crate::decks::{ParsedDeck, csv, deck_to_topic};
    use crate::question::QuestionKind;
    use crate::shuffle::printed_order;

    const AIKEN: &str = include_str!("../../../../tests/samples/deck-both-a-and-b.txt");

    fn import(text: &str) -> ParsedDeck {
        format::parse(text, ImportOptions::default()).expect("a deck")
    }

    /// Returns the first card's choices, and asserts that every round asks them in that order.
    fn choices(parsed: ParsedDeck) -> String {
        let card: &Card = &deck_to_topic(&parsed.into_deck("a", 0)).texts.cards.leak()[0];
        let order = printed_order(card);
        for seed in 0..10 {
            assert_eq!(QuestionKind::from_card(card, seed), Some(QuestionKind::Choice(order.clone())));
        }
        let text = |at: &usize| plain(at.checked_sub(1).map_or(&card.answer, |at| &card.distractors[at].text));
        order.iter().map(text).collect::<Vec<_>>().join("; ")
    }

    #[test]
    fn the_authors_order_survives_saving_whichever_choice_is_correct() {
        for key in ["A", "B", "C", "D"] {
            let deck = import(&AIKEN.replace("ANSWER: C", &format!("ANSWER: {key}"))).into_deck("a", 0);
            let stored = csv::parse_stored(&csv::write(&deck.cards));
            for reopened in [stored, toml::parse(&toml::write(&deck)), import(&csv::for_spreadsheets(&deck.cards))] {
                assert_eq!(choices(reopened), "The web server; The database; Both A and B; None of the above");
            }
        }
    }

    #[test]
    fn every_format_keeps_the_order() {
        for (text, expected) in [
            ("Which? {~Web =Disk ~A and B}", "Web; Disk; A and B"),
            ("question,A,B,C,correct\nWhich?,Web,Disk,All of the above,B", "Web; Disk; All of the above"),
            ("question,answer,wrong 1,wrong 2\nWhich?,None of the above,Web,Disk", "Web; Disk; None of the above"),
            ("question,answer,wrong 1,wrong 2,answer position\nWhich?,20,10,30,B", "10; 20; 30"),
        ] {
            assert_eq!(choices(import(text)), expected);
        }
    }

    #[test]
    fn a_position_beyond_the_choices_is_an_error() {
        let parsed = import("question,answer,wrong 1,answer position\nWhich?,Web,Disk,3");
        assert_eq!(parsed.errors[0].message, "the answer position is a number from 1 to 2, not `3`");
    }
}
