//! The parts of a flashcard that the card view (`pages::card_view`) shares with exams and other pages.

pub mod answer_event;
pub mod numeric;
pub mod ordering;
pub mod shortcuts;

use yew::prelude::*;

use crate::content::{Card, Feedback, Inline};

/// Returns a choice's text by its index in the card; 0 is the correct answer.
pub fn choice_text(card: &Card, at: usize) -> &[Inline] {
    match at.checked_sub(1) {
        None => &card.answer,
        Some(at) => &card.distractors[at].text,
    }
}

/// Renders why a choice is wrong. The false belief is labelled and never bold, and its correction starts a new line.
pub fn misconception_note(note: Feedback<'_>, render: fn(&[Inline]) -> Html) -> Html {
    html! {
        <div class="misconception">
            <p class="belief" hidden={note.misconception.is_empty()}><b>{ "Common mistake: " }</b>{ note.quoted() }</p>
            <p hidden={note.because.is_empty()}><b>{ "In fact: " }</b>{ render(note.because) }</p>
        </div>
    }
}

/// Formats a review interval: `tomorrow`, `in 3 days`.
pub fn format_interval(days: u32) -> String {
    match days {
        0 => "today".to_owned(),
        1 => "tomorrow".to_owned(),
        2..60 => format!("in {days} days"),
        60..700 => format!("in {} months", (days + 15) / 30),
        _ => format!("in {} years", (days + 182) / 365),
    }
}
