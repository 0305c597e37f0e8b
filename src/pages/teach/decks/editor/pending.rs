//! Input that is typed into the deck editor but not yet saved, and the actions that save it.

use std::cell::RefCell;
use std::rc::Rc;

use faultline_platform::query::truncate;
use faultline_study::decks::{CardDraft, CardTexts, DecksHandle, Edit, UserDeck};
use yew::prelude::*;

/// Unsaved input for a card.
#[derive(Clone, PartialEq)]
pub struct PendingEdit {
    /// The card as it was when editing began, or `None` for a new card.
    pub card: Option<CardDraft>,
    pub texts: CardTexts,
    pub is_invalid: bool,
}

impl PendingEdit {
    fn is_for(&self, card: Option<&CardDraft>) -> bool {
        self.card.as_ref().map(|card| &card.id) == card.map(|card| &card.id)
    }

    /// Returns the edit that saves the input, unless it changes nothing.
    fn to_edit(&self) -> Option<Edit> {
        let Some(card) = &self.card else {
            let texts = [self.texts.question.clone(), self.texts.answer.clone()];
            let is_empty = texts.iter().all(|text| text.trim().is_empty());
            return (!is_empty).then_some(Edit::Add(texts));
        };
        (self.texts != card.editable_texts()).then(|| Edit::Rewrite(card.clone(), self.texts.clone()))
    }
}

/// Status message for the last change.
#[derive(Clone, Default, PartialEq)]
pub struct EditStatus {
    pub text: String,
    /// The edit that brings back what was just removed.
    pub undo: Option<Edit>,
}

/// Which pending edits are saved. A new card waits until the editor closes.
#[derive(Clone, Copy, PartialEq)]
pub enum Flush {
    ExistingCards,
    All,
}

/// State shared by the editor's callbacks.
#[derive(Clone)]
pub struct EditorContext {
    pub decks: DecksHandle,
    /// The deck as last rendered.
    pub deck: Rc<UserDeck>,
    pub pending: Rc<RefCell<Vec<PendingEdit>>>,
    pub set_message: UseStateSetter<EditStatus>,
    /// Typing does not render by itself, which would be slow with many cards.
    pub render: UseForceUpdateHandle,
}

impl EditorContext {
    /// Returns what a card's fields show: its unsaved input, or else the card itself.
    pub fn input_of(&self, card: Option<&CardDraft>) -> PendingEdit {
        let pending = self.pending.borrow().iter().find(|pending| pending.is_for(card)).cloned();
        pending.unwrap_or_else(|| PendingEdit {
            card: card.cloned(),
            texts: card.map(CardDraft::editable_texts).unwrap_or_default(),
            is_invalid: false,
        })
    }

    /// Records a change to a card's fields.
    pub fn record_input(&self, card: Option<&CardDraft>, change: impl FnOnce(&mut CardTexts)) {
        let mut pending = self.input_of(card);
        change(&mut pending.texts);
        pending.is_invalid = false;

        self.discard(card);
        self.pending.borrow_mut().push(pending);
    }

    fn discard(&self, card: Option<&CardDraft>) {
        self.pending.borrow_mut().retain(|pending| !pending.is_for(card));
    }

    /// Saves pending edits and returns whether none remain.
    pub fn flush(&self, scope: Flush) -> bool {
        // Saving re-renders synchronously and reads `pending`, so no borrow may be held meanwhile.
        let all = self.pending.borrow().clone();
        for pending in all.iter().filter(|pending| scope == Flush::All || pending.card.is_some()) {
            self.save(pending);
        }
        self.pending.borrow().is_empty()
    }

    /// Saves a card's input, and returns whether it was valid.
    pub fn save(&self, pending: &PendingEdit) -> bool {
        let card = pending.card.as_ref();
        let Some(edit) = pending.to_edit() else {
            self.discard(card);
            return true;
        };

        let result = self.decks.edit(&self.deck, edit);
        self.discard(card);
        match result {
            Ok(confirmation) => {
                self.say(confirmation, None);
                true
            }
            Err(problem) => {
                self.pending.borrow_mut().push(PendingEdit { is_invalid: true, ..pending.clone() });
                self.say(&not_saved(&pending.texts.question, &problem), None);
                false
            }
        }
    }

    pub fn remove(&self, at: usize, card: &CardDraft) {
        self.discard(Some(card));
        let _ = self.decks.edit(&self.deck, Edit::Remove(card.id.clone())); // removal cannot fail
        self.say("Card removed.", Some(Edit::Restore(at, card.clone())));
    }

    /// Removes the wrong choice that has this index in the card's input.
    pub fn remove_choice(&self, card: &CardDraft, index: usize) {
        self.record_input(Some(card), |texts| texts.set_wrong_choice(index, None));
        let pending = self.input_of(Some(card));
        if !self.save(&pending) {
            return;
        }

        let before = pending.card.filter(|before| index < before.distractors().len());
        self.say("Choice removed.", before.map(|before| Edit::RestoreChoice(index, before)));
    }

    pub fn rename(&self, title: String) {
        match self.decks.edit(&self.deck, Edit::Rename(title)) {
            Ok(confirmation) => self.say(confirmation, None),
            Err(problem) => self.say(&not_saved("", &problem), None),
        }
    }

    pub fn undo(&self, edit: Edit) {
        match self.decks.edit(&self.deck, edit) {
            Ok(confirmation) => self.say(confirmation, None),
            Err(problem) => self.say(&format!("Not undone: {problem}."), None),
        }
    }

    fn say(&self, text: &str, undo: Option<Edit>) {
        self.set_message.set(EditStatus { text: text.to_owned(), undo });
    }
}

fn not_saved(question: &str, problem: &str) -> String {
    match question.trim() {
        "" => format!("Not saved: {problem}."),
        question => format!("Not saved: “{}”: {problem}.", truncate(question)),
    }
}
