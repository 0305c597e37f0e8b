//! Renders a marked answer and its explanation. Marks are in words, never in colour alone.

use faultline_platform::content::{Card, Distractor, Unit, feedback_for, plain};
use faultline_study::practice::{NumberVerdict, NumericQuestion};
use faultline_study::question::{Question, QuestionKind, Response};
use faultline_ui::evidence_link::run_link;
use faultline_ui::rich_text::{definition, rich_text};
use faultline_ui::widgets::placeholder;
use yew::prelude::*;

use super::ordering::ordering_result;
use super::{displayed, explanation, letter};

/// Renders the verdict with the explanation, and the correction of a wrong choice.
pub fn feedback(question: &Question, response: Option<&Response>) -> Html {
    let grade = question.grade(response);
    let working = match question.numeric() {
        // Many explanations begin with the working, which need not be shown twice.
        Some(numeric) if !plain(&question.card.why).contains("{working}") => Some(numeric.working()),
        _ => None,
    };
    let verdict = match (grade.is_right, &grade.given) {
        (true, _) => html! { <b class="right" data-unspoken="">{ "Right. " }</b> },
        (false, Some(_)) => html! { <b class="wrong" data-unspoken="">{ "Not quite. " }</b> },
        (false, None) => html! { <b data-unspoken="">{ "You gave no answer. " }</b> },
    };

    html! {
        <div class="feedback">
            <p class="why" data-announce="">{ verdict }<bdi>{ rich_text(&explanation(question.card, question.numeric())) }</bdi></p>
            <p class="why working" hidden={working.is_none()}>{ working }</p>
            { grade.distractor.map_or_else(placeholder, correction) }
        </div>
    }
}

/// Renders what the student said beside the correct answer.
pub fn answer_rows(question: &Question, response: Option<&Response>) -> Html {
    let response = response.filter(|response| question.accepts(response));
    match &question.kind {
        QuestionKind::Choice(order) => choice_rows(question, order, response.and_then(Response::choice)),
        QuestionKind::Order(order) => {
            let steps: Vec<_> = (0..order.len()).map(|step| question.step(step)).collect();
            ordering_result(&steps, response.and_then(Response::order).unwrap_or_default())
        }
        QuestionKind::Number(numeric) => number_rows(question.card, numeric, response.and_then(Response::text)),
    }
}

fn choice_rows(question: &Question, order: &[usize], chosen: Option<usize>) -> Html {
    let rows = order.iter().enumerate().map(|(index, &choice)| choice_row(question, index, choice, chosen));
    html! { <ul class="choices" aria-label="Choices">{ for rows }</ul> }
}

/// Renders the `choice` that is listed at `index`.
fn choice_row(question: &Question, index: usize, choice: usize, chosen: Option<usize>) -> Html {
    let is_answer = choice == 0;
    let is_chosen = chosen == Some(choice);
    let (class, mark) = match (is_answer, is_chosen) {
        (true, true) => ("right", "✓ Correct"),
        (true, false) => ("right", "✓ Answer"),
        (false, true) => ("wrong", "✗ You said"),
        (false, false) => ("unused", ""),
    };

    html! {
        <li key={index}>
            <button type="button" class={classes!("choice", class)} data-key={letter(index)} disabled=true>
                <span dir="auto">{ definition(&displayed(question.choice_text(choice), None)) }</span>
                <span class="hidden-name">{ mark }</span>
            </button>
        </li>
    }
}

fn number_rows(card: &Card, numeric: &NumericQuestion, typed: Option<&str>) -> Html {
    let given = typed.map(|typed| given_number_row(numeric, typed.trim()));
    html! {
        <div class="marked-answer">
            { for given }
            <p class="choice right answer">
                <span>{ definition(&numeric.text(&card.answer)) }</span><span class="mark">{ "✓ Answer" }</span>
            </p>
        </div>
    }
}

fn given_number_row(numeric: &NumericQuestion, typed: &str) -> Html {
    let checked = numeric.check(typed).ok();
    let (class, mark) = match checked.map(|(_, verdict)| verdict) {
        Some(NumberVerdict::Right) => ("right", "✓ Correct"),
        // A count that is off by one is another answer, not a rounded one.
        Some(NumberVerdict::Near) if numeric.unit() != Unit::Count => ("wrong", "✗ Not close enough"),
        Some(NumberVerdict::Near | NumberVerdict::Wrong) => ("wrong", "✗ Not correct"),
        None => ("wrong", "✗ Not readable"),
    };

    let reading = checked.map(|(value, _)| numeric.value_text(value)).filter(|reading| reading != typed);
    let reading = reading.map(|reading| format!(", read as {reading}")).unwrap_or_default();
    html! {
        <p class={classes!("choice", class)}>
            <span>{ format!("You said {typed}{reading}") }</span><span class="mark">{ mark }</span>
        </p>
    }
}

/// Renders why a choice is wrong. The false belief is labelled, and in quotation marks.
fn correction(wrong: &Distractor) -> Html {
    let Some(note) = feedback_for(wrong) else { return placeholder() };
    let label = if note.misconception.is_empty() { "Why not your answer? " } else { "A common mistake: " };
    html! {
        <div class="misconception">
            <b>{ label }</b>{ note.quoted() }
            <b hidden={note.misconception.is_empty() || note.because.is_empty()}>{ "In fact: " }</b>
            { rich_text(&displayed(note.because, None)) }{ " " }
            { run_link(wrong.refuted.as_ref(), "See a counterexample in the lab") }
        </div>
    }
}
