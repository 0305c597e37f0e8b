//! The texts of a card that can be edited in the page, and their three-way merge into a stored card.

use super::Position;
use super::card_draft::{CardDraft, DraftDistractor, DraftKind, N_DISTRACTORS_MAX, one_line};

const EMPTY_CHOICE: &str = "a wrong choice is empty; write it, or remove it";

/// A card's editable texts, as they are typed.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct CardTexts {
    pub question: String,
    pub answer: String,
    /// One for each wrong choice that the card had when editing began, or `None` to remove it. Any further ones are
    /// added, unless they are blank.
    pub wrong_choices: Vec<Option<String>>,
}

impl CardDraft {
    pub fn editable_texts(&self) -> CardTexts {
        let wrong_choices = self.distractors().iter().map(|wrong| Some(wrong.text.clone())).collect();
        CardTexts { question: self.prompt.clone(), answer: self.answer.clone(), wrong_choices }
    }
}

/// The reason that typed texts were not merged into a card.
pub enum MergeError {
    /// Another tab has changed the same text differently.
    Conflict,
    /// A clause that names the problem and the fix.
    Invalid(String),
}

impl CardTexts {
    /// Sets or removes the wrong choice with this index, which may lie beyond the last.
    pub fn set_wrong_choice(&mut self, index: usize, text: Option<String>) {
        if index >= self.wrong_choices.len() {
            self.wrong_choices.resize(index + 1, Some(String::new()));
        }
        self.wrong_choices[index] = text;
    }

    /// Applies to `current` whatever these texts change in `base`, the card as it was when editing began.
    pub(super) fn merge(&self, base: &CardDraft, current: &CardDraft) -> Result<CardDraft, MergeError> {
        let mut card = current.clone();
        merge_text(&mut card.prompt, &base.prompt, &self.question)?;
        merge_text(&mut card.answer, &base.answer, &self.answer)?;
        self.merge_wrong_choices(&mut card, base)?;
        validated(&card).map_err(MergeError::Invalid)
    }

    /// Changes, removes and appends choices. None changes places with another, since stored answers name them by index.
    fn merge_wrong_choices(&self, card: &mut CardDraft, base: &CardDraft) -> Result<(), MergeError> {
        if self.wrong_choices == base.editable_texts().wrong_choices {
            return Ok(());
        }

        // Choices are found by their text, because another tab may have removed one before them.
        let current = card.distractors().to_vec();
        let is_from_other_tab = |text: &str| has_choice(&current, text) && !has_choice(base.distractors(), text);

        let mut choices: Vec<Option<DraftDistractor>> = current.iter().cloned().map(Some).collect();
        for (before, typed) in base.distractors().iter().zip(&self.wrong_choices) {
            let stored_index = current.iter().position(|wrong| wrong.text == before.text);
            match (typed, stored_index) {
                // Not edited here.
                (Some(text), _) if *text == before.text => {}
                (Some(text), _) if text.trim().is_empty() => return Err(MergeError::Invalid(EMPTY_CHOICE.to_owned())),
                (Some(text), Some(index)) => {
                    choices[index] = Some(DraftDistractor { text: text.clone(), ..current[index].clone() });
                }
                // Another tab has changed or removed the choice, which is a conflict unless it has the same new text.
                (Some(text), None) if is_from_other_tab(text) => {}
                (Some(_), None) => return Err(MergeError::Conflict),
                // Removed here.
                (None, Some(index)) => choices[index] = None,
                (None, None) => {}
            }
        }

        let appended = self.wrong_choices.iter().skip(base.distractors().len()).flatten();
        let added = appended.filter(|text| !text.trim().is_empty() && !is_from_other_tab(text));
        choices.extend(added.map(|text| Some(DraftDistractor { text: text.clone(), ..DraftDistractor::default() })));

        // The answer stays behind the same choices.
        card.answer_index = card.answer_index.map(|index| choices[..index].iter().flatten().count());
        set_distractors(card, choices.into_iter().flatten().collect()).map_err(MergeError::Invalid)
    }
}

/// Returns `card` with the wrong choice that `before` has at `index` back in its place.
pub(super) fn with_choice_restored(card: &CardDraft, before: &CardDraft, index: usize) -> Result<CardDraft, String> {
    let mut card = card.clone();
    let mut choices = card.distractors().to_vec();
    let place = index.min(choices.len());
    choices.splice(place..place, before.distractors().get(index).cloned());

    card.answer_index = before.answer_index.map(|answer_index| answer_index.min(choices.len()));
    set_distractors(&mut card, choices)?;
    validated(&card)
}

fn has_choice(choices: &[DraftDistractor], typed: &str) -> bool {
    choices.iter().any(|choice| one_line(&choice.text) == one_line(typed))
}

fn merge_text(current: &mut String, base: &str, typed: &str) -> Result<(), MergeError> {
    if typed == base {
        return Ok(());
    }
    if current != base && current != typed {
        return Err(MergeError::Conflict);
    }
    typed.clone_into(current);
    Ok(())
}

fn set_distractors(card: &mut CardDraft, distractors: Vec<DraftDistractor>) -> Result<(), String> {
    if distractors.len() > N_DISTRACTORS_MAX {
        return Err(format!("a card has at most {N_DISTRACTORS_MAX} wrong choices; remove one"));
    }

    if matches!(card.kind, DraftKind::Recall | DraftKind::Choice(_)) {
        card.kind = DraftKind::Choice(distractors);
    } else if !distractors.is_empty() {
        return Err("a card with steps or a unit has no wrong choices; remove them".to_owned());
    }
    Ok(())
}

/// Checks and normalises a card as an import does. One without wrong choices becomes a recall card.
fn validated(card: &CardDraft) -> Result<CardDraft, String> {
    CardDraft::from_fields(&card.fields(), Position::default()).map_err(|error| error.message)
}
