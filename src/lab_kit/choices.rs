//! A question's choices and the verdict on an answer, as stories, predictions and slides show them.

use yew::prelude::*;

use super::page_state::Move;
use crate::content::Exercise;
use crate::study::shuffle::shuffled;
use crate::ui::flashcard::shortcuts::{Shortcut, shortcut_for};
use crate::ui::icon::{self, icon};
use crate::ui::widgets::dynamic_text;

/// Returns the display order of a question's choices.
pub fn choice_order(question: &Exercise) -> Vec<usize> {
    shuffled(question.choices().len(), &question.prompt)
}

/// Renders a button for each choice.
pub fn choice_buttons(question: &Exercise, on_move: &Callback<Move>) -> Vec<Html> {
    let button = |choice: usize| {
        let onclick = on_move.reform(move |_| Move::Answer(Some(choice)));
        html! { <button type="button" class="guess" {onclick}>{ dynamic_text(question.choices()[choice].clone()) }</button> }
    };
    choice_order(question).into_iter().map(button).collect()
}

/// Returns the key handler with which a digit selects a choice.
pub fn choice_keys(question: &Exercise, on_move: &Callback<Move>) -> Callback<KeyboardEvent> {
    let (on_move, order) = (on_move.clone(), choice_order(question));
    Callback::from(move |event: KeyboardEvent| {
        if let Some(Shortcut::Digit(nth)) = shortcut_for(&event)
            && let Some(choice) = order.get(nth)
        {
            on_move.emit(Move::Answer(Some(*choice)));
        }
    })
}

/// Renders what the student said and, once the run has shown it, whether that was right.
pub fn verdict(question: &Exercise, choice: usize, has_played: bool) -> Html {
    let (said, correct) = (&question.choices()[choice], &question.choices()[question.correct().unwrap_or_default()]);
    let (class, sign, text) = match () {
        () if !has_played => ("verdict", None, format!("You said “{said}”.")),
        () if said == correct => ("verdict right", Some(icon::TICK), format!("You predicted it: “{correct}”.")),
        () => ("verdict wrong", Some(icon::CROSS), format!("You said “{said}”. Correct: “{correct}”.")),
    };
    html! { <p {class}><span>{ for sign.map(icon) }</span>{ dynamic_text(text) }</p> }
}

/// Renders the announcement that a goal has been reached.
pub fn goal_reached() -> Html {
    html! { <p class="verdict right"><span>{ icon(icon::TICK) }</span>{ dynamic_text("Goal reached.") }</p> }
}
