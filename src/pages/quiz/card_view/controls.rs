//! Renders the controls of an open question: its choices, its steps or its number field.

use faultline_platform::content::Inline;
use faultline_study::question::{Question, QuestionKind, Response};
use faultline_study::shuffle::moved;
use faultline_ui::rich_text::definition;
use yew::prelude::*;

use super::numeric::NumberField;
use super::ordering::Steps;
use super::{displayed, letter};

/// An open question with the response so far.
pub struct AnswerControls<'a> {
    pub question: &'a Question,
    pub response: Option<&'a Response>,
    /// Whether a choice stays selected, as in an exam, instead of being marked at once.
    pub is_selectable: bool,
    /// What to say under a number field: how its text is read, or why it cannot be.
    pub reading: Result<String, String>,
    pub on_change: Callback<Option<Response>>,
}

pub fn answer_controls(controls: AnswerControls) -> Html {
    let AnswerControls { question, response, is_selectable, reading, on_change } = controls;
    match &question.kind {
        QuestionKind::Choice(order) => {
            let choice = |(index, &choice): (usize, &usize)| {
                let is_chosen = is_selectable.then(|| response == Some(&Response::Choice(choice)));
                let text = definition(&displayed(question.choice_text(choice), None));
                choice_button(index, text, is_chosen, on_change.reform(move |_| Some(Response::Choice(choice))))
            };
            html! { <ul class="choices" aria-label="Choices">{ for order.iter().enumerate().map(choice) }</ul> }
        }
        QuestionKind::Order(initial) => {
            let order = response.and_then(Response::order).unwrap_or(initial).to_vec();
            let steps: Vec<&'static [Inline]> = order.iter().map(|step| question.step(*step)).collect();
            html! { <Steps {steps} on_move={on_change.reform(move |by| Some(Response::Order(moved(&order, by))))} /> }
        }
        QuestionKind::Number(numeric) => {
            let typed = response.and_then(Response::text).unwrap_or_default();
            let on_type = on_change.reform(|text: String| Response::from_input(&text));
            let unit = numeric.unit();
            NumberField { typed, unit, hint: NumberField::usual_hint(unit), reading: &reading, on_type }.view()
        }
    }
}

/// Renders the choice at `index` of a list. `is_chosen` is `None` if a press marks it at once.
pub fn choice_button(index: usize, text: Html, is_chosen: Option<bool>, onclick: Callback<MouseEvent>) -> Html {
    html! {
        <li key={index}>
            <button type="button" class="choice" aria-keyshortcuts={letter(index)}
                aria-pressed={is_chosen.map(|is_chosen| is_chosen.to_string())} {onclick}>
                <span dir="auto">{ text }</span>
            </button>
        </li>
    }
}
