//! A question's choices and the verdict on an answer, as stories, predictions and slides show them.

use faultline_platform::content::Exercise;
use faultline_study::shuffle::shuffled;
use faultline_ui::icon::{self, icon};
use faultline_ui::shortcuts::chosen_position;
use faultline_ui::term::with_terms;
use faultline_ui::widgets::dynamic_text;
use faultline_viz::playback::Playhead;
use wasm_bindgen::JsCast;
use yew::prelude::*;

use crate::page_state::Move;
use crate::page_state::autoplay::end_time;

/// Returns the display order of a question's choices. Only those of a prediction are shuffled, unless they refer to
/// each other.
pub fn choice_order(question: &Exercise) -> Vec<usize> {
    let n_choices = question.choices().len();
    let is_shuffled = question.correct().is_some() && !question.has_fixed_order;
    if is_shuffled { shuffled(n_choices, &question.prompt) } else { (0..n_choices).collect() }
}

/// Renders a sentence, followed in bold by a question or task unless that is empty.
pub fn say_and_ask(sentence: &str, ask: &str) -> Html {
    html! {
        <p class="say" tabindex="-1" dir="auto">
            { with_terms(sentence) }{ " " }<strong class="ask" hidden={ask.is_empty()}>{ with_terms(ask) }</strong>
        </p>
    }
}

/// Renders the button that ends the playback of an exercise's run.
pub fn skip_button(exercise: &Exercise, playhead: &Playhead) -> Html {
    let until = end_time(exercise, playhead);
    let playhead = playhead.clone();
    let onclick = Callback::from(move |_| playhead.seek(until));
    html! { <button type="button" class="" {onclick}>{ dynamic_text("Skip to the result") }</button> }
}

/// Renders a button for each choice.
pub fn choice_buttons(question: &Exercise, on_move: &Callback<Move>) -> Vec<Html> {
    let button = |choice: usize| {
        let on_move = on_move.clone();
        let onclick = Callback::from(move |event: MouseEvent| {
            if !is_second_click(&event) {
                on_move.emit(Move::Answer(Some(choice)));
            }
        });
        html! { <button type="button" class="guess" dir="auto" {onclick}>{ dynamic_text(question.choices()[choice].clone()) }</button> }
    };
    choice_order(question).into_iter().map(button).collect()
}

/// Returns whether a click ends a double click, whose first half may have put this button under the mouse.
fn is_second_click(event: &MouseEvent) -> bool {
    event.detail() > 1 && event.dyn_ref::<PointerEvent>().is_none_or(|event| event.pointer_type() == "mouse")
}

/// Returns the key handler with which a digit selects a choice.
pub fn choice_keys(question: &Exercise, on_move: &Callback<Move>) -> Callback<KeyboardEvent> {
    let on_move = on_move.clone();
    let order = choice_order(question);
    Callback::from(move |event: KeyboardEvent| {
        if let Some(nth) = chosen_position(&event)
            && let Some(choice) = order.get(nth)
        {
            on_move.emit(Move::Answer(Some(*choice)));
        }
    })
}

/// Repeats what the student said, while the run has not yet shown the answer.
pub fn own_choice(question: &Exercise, choice: usize) -> Html {
    verdict_line(None, format!("You said “{}”.", question.choices()[choice]))
}

/// Renders what the student said, and whether that was right.
pub fn verdict(question: &Exercise, choice: usize) -> Html {
    let said = &question.choices()[choice];
    let correct = &question.choices()[question.correct().unwrap_or_default()];

    if said == correct {
        verdict_line(Some(true), format!("You predicted it: “{correct}”."))
    } else {
        verdict_line(Some(false), format!("You said “{said}”. Answer: “{correct}”."))
    }
}

/// Renders a verdict, with a tick or a cross once it is known whether the student was right.
pub fn verdict_line(is_right: Option<bool>, text: String) -> Html {
    let (class, sign) = match is_right {
        None => ("verdict", None),
        Some(true) => ("verdict right", Some(icon::TICK)),
        Some(false) => ("verdict wrong", Some(icon::CROSS)),
    };
    // The words of a right answer say so themselves.
    let label = (is_right == Some(false)).then_some("Not correct.");
    html! { <p {class}><span role={label.map(|_| "img")} aria-label={label}>{ for sign.map(icon) }</span>{ dynamic_text(text) }</p> }
}

/// Renders the announcement that a goal has been reached.
pub fn goal_reached() -> Html {
    praise("Goal reached.")
}

/// Renders a few words with a tick.
pub fn praise(words: &str) -> Html {
    verdict_line(Some(true), words.to_owned())
}
