//! The exam in progress: one question at a time, with free navigation and no feedback.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::storage::AttemptHandle;
use crate::content::Inline;
use crate::pages::topic_checkboxes::checkbox;
use crate::study::exam::{
    Answer, AnswerText, Attempt, ExamConfig, ExamQuestion, QuestionKind, QuestionSet, Response, format_duration,
};
use crate::study::practice::NumericQuestion;
use crate::study::shuffle::moved;
use crate::ui::flashcard::ordering::sortable_list;
use crate::ui::flashcard::shortcuts::{Shortcut, shortcut_for};
use crate::ui::notice::notice;
use crate::ui::rich_text::definition;
use crate::ui::widgets::placeholder;

/// Renders the current question, the timer and the navigation. `attempt` must match `questions`.
pub fn exam_view(config: &ExamConfig, questions: &QuestionSet, attempt: &Attempt, handle: &AttemptHandle) -> Html {
    let left_ms = attempt.clock.left_ms(config.limit_ms());
    let Some((item, answer)) = questions.items.get(attempt.at).zip(attempt.answers.get(attempt.at)) else {
        return html! { <p>{ "These topics have no questions that a page can mark." }</p> };
    };
    let position = format!("Question {} of {} · {}", attempt.at + 1, questions.items.len(), item.topic.title);
    let (kind, at, next) = (item.kind.clone(), attempt.at, (attempt.at + 1).min(questions.items.len() - 1));
    let key_handle = handle.clone();
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        match (shortcut_for(&event), &kind) {
            (Some(Shortcut::Digit(position)), QuestionKind::Choice(order)) if position < order.len() => {
                set_response(&key_handle, at, Response::Choice(order[position]));
            }
            (Some(Shortcut::Continue), _) => key_handle.update(move |attempt| attempt.at = next),
            _ => return,
        }
        event.prevent_default();
    });
    html! {
        <div class="session">
            <div class="exam-head">
                <p class="time-left" role="timer" aria-live="off">{ format!("{} left", format_countdown(left_ms)) }</p>
                <p>{ format!("{} of {} answered", attempt.n_answered(), questions.items.len()) }</p>
            </div>
            <p class="hidden-name" role="status">{ time_warning(left_ms, config.minutes) }</p>
            { storage_warning(handle) }
            <article class="card" key={item.card.id.clone()} aria-label={position.clone()} {onkeydown}>
                <p class="card-place">{ position }</p>
                <h2 class="prompt" tabindex="-1">{ definition(&item.text(&item.card.prompt)) }</h2>
                { answer_input(item, answer, attempt.at, handle) }
                { flag(answer, attempt.at, handle) }
            </article>
            { prev_next_buttons(questions.items.len(), attempt.at, handle) }
            <p class="keys">{ "Keys: 1 to 4 choose, Enter goes on." }</p>
            { overview(attempt, handle) }
            { submit_section(attempt, handle) }
        </div>
    }
}

fn storage_warning(handle: &AttemptHandle) -> Html {
    if handle.is_persisted {
        return placeholder();
    }
    let body = html! { <p>{ "Do not close or reload this page before you have handed in." }</p> };
    notice("This browser keeps nothing here, or has no room", body)
}

/// Renders the input for a question's kind.
fn answer_input(item: &ExamQuestion, answer: &Answer, at: usize, handle: &AttemptHandle) -> Html {
    match &item.kind {
        QuestionKind::Choice(order) => choice(item, order, answer, at, handle),
        QuestionKind::Order(first) => {
            let order = match &answer.response {
                Some(Response::Order(order)) => order,
                _ => first,
            };
            steps(item, order, at, handle)
        }
        QuestionKind::Number(numeric) => number(numeric, answer, at, handle),
    }
}

fn choice(item: &ExamQuestion, order: &[usize], answer: &Answer, at: usize, handle: &AttemptHandle) -> Html {
    let options = item.options();
    let option = |(index, text): (&usize, &AnswerText)| {
        let (index, handle) = (*index, handle.clone());
        let is_chosen = answer.response == Some(Response::Choice(index));
        let onchange = Callback::from(move |_: Event| set_response(&handle, at, Response::Choice(index)));
        html! {
            <li key={index}>
                <label class={classes!("choice", is_chosen.then_some("chosen"))}>
                    <input type="radio" name="answer" checked={is_chosen} {onchange} />
                    <span>{ answer_view(text) }</span>
                </label>
            </li>
        }
    };
    html! {
        <fieldset class="answers">
            <legend class="hidden-name">{ "Your answer" }</legend>
            <ul class="choices">{ for order.iter().zip(&options).map(option) }</ul>
        </fieldset>
    }
}

/// Renders the numeric input. The hint shows how the text was parsed, not whether it is correct.
fn number(numeric: &NumericQuestion, answer: &Answer, at: usize, handle: &AttemptHandle) -> Html {
    let typed = answer.response.as_ref().and_then(Response::text).unwrap_or_default();
    let hint = match numeric.interpret(typed) {
        _ if typed.is_empty() => "A number with its unit, such as 43 min 50 s, 99.9 % or 7.".to_owned(),
        Ok(hint) => format!("Read as {hint}."),
        Err(body) => body,
    };
    let handle = handle.clone();
    // Save on every keystroke: time may run out before the field loses focus.
    let oninput = Callback::from(move |event: InputEvent| {
        let field: HtmlInputElement = event.target_unchecked_into();
        let given = Response::from_input(&field.value());
        handle.update(move |attempt| {
            if let Some(answer) = attempt.answers.get_mut(at) {
                answer.response = given;
            }
        });
    });
    html! {
        <div class="field number">
            <label for="exam-number">{ "Your answer" }</label>
            <input id="exam-number" type="text" autocomplete="off" spellcheck="false" maxlength="100" value={typed.to_owned()}
                {oninput} aria-describedby="exam-number-read" />
            <p id="exam-number-read" class="hint" role="status">{ hint }</p>
        </div>
    }
}

/// Renders the steps in their current order. Moving a step counts as answering.
fn steps(item: &ExamQuestion, order: &[usize], at: usize, handle: &AttemptHandle) -> Html {
    let texts: Vec<&[Inline]> = order.iter().map(|step| item.step(*step)).collect();
    let (order, handle) = (order.to_vec(), handle.clone());
    let on_move = Callback::from(move |by| set_response(&handle, at, Response::Order(moved(&order, by))));
    html! {
        <div>
            { sortable_list(&texts, &on_move) }
            <p class="hint">{ "It counts as answered once you have moved a step." }</p>
        </div>
    }
}

/// Renders an answer's text.
pub fn answer_view(answer: &AnswerText) -> Html {
    let step = |step: &&'static [Inline]| html! { <li>{ definition(step) }</li> };
    match answer {
        AnswerText::Text(text) => definition(text),
        AnswerText::Plain(text) => html! { {text} },
        AnswerText::Steps(steps) => html! { <ol>{ for steps.iter().map(step) }</ol> },
    }
}

fn set_response(handle: &AttemptHandle, at: usize, given: Response) {
    handle.update(move |attempt| {
        if let Some(answer) = attempt.answers.get_mut(at) {
            answer.response = Some(given);
        }
    });
}

fn flag(answer: &Answer, at: usize, handle: &AttemptHandle) -> Html {
    let handle = handle.clone();
    checkbox("flag", "Come back to this one".to_owned(), answer.is_flagged, move |is_on| {
        handle.update(move |attempt| {
            if let Some(answer) = attempt.answers.get_mut(at) {
                answer.is_flagged = is_on;
            }
        });
    })
}

fn go_to(handle: &AttemptHandle, to: usize) -> Callback<MouseEvent> {
    let handle = handle.clone();
    Callback::from(move |_| {
        handle.update(move |attempt| attempt.at = to);
    })
}

fn prev_next_buttons(n: usize, at: usize, handle: &AttemptHandle) -> Html {
    html! {
        <p class="session-moves">
            <button type="button" onclick={go_to(handle, at.saturating_sub(1))} disabled={at == 0}>{ "Previous" }</button>
            <button type="button" class="primary" onclick={go_to(handle, (at + 1).min(n - 1))} disabled={at + 1 == n}>
                { "Next" }
            </button>
        </p>
    }
}

/// Renders a numbered button for each question, showing whether it is answered or flagged.
fn overview(attempt: &Attempt, handle: &AttemptHandle) -> Html {
    let entry = |(at, answer): (usize, &Answer)| {
        let is_answered = answer.response.is_some();
        let state = match (is_answered, answer.is_flagged) {
            (true, true) => ", answered, to come back to",
            (true, false) => ", answered",
            (false, true) => ", not answered, to come back to",
            (false, false) => ", not answered",
        };
        let symbol = if answer.is_flagged {
            "⚑"
        } else if is_answered {
            "✓"
        } else {
            ""
        };
        let current = (at == attempt.at).then_some("step");
        html! {
            <li key={at}>
                <button type="button" onclick={go_to(handle, at)} aria-current={current}
                    class={classes!(is_answered.then_some("answered"))} aria-label={format!("Question {}{state}", at + 1)}>
                    { at + 1 }<span class="sign" aria-hidden="true">{ symbol }</span>
                </button>
            </li>
        }
    };
    html! {
        <nav aria-label="Questions">
            <ol class="exam-overview">{ for attempt.answers.iter().enumerate().map(entry) }</ol>
        </nav>
    }
}

/// Renders the submit section, which asks for confirmation and counts unanswered and flagged questions.
fn submit_section(attempt: &Attempt, handle: &AttemptHandle) -> Html {
    let handle = handle.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        handle.submit();
    });
    let n_unanswered = attempt.answers.len() - attempt.n_answered();
    let n_flagged = attempt.answers.iter().filter(|answer| answer.is_flagged).count();
    let unanswered = match n_unanswered {
        0 => "Every question has an answer.".to_owned(),
        1 => "One question has no answer yet.".to_owned(),
        n => format!("{n} questions have no answer yet."),
    };
    let flagged = if n_flagged > 0 { format!(" You wanted to come back to {n_flagged}.") } else { String::new() };
    html! {
        <details class="hand-in">
            <summary>{ "Hand in" }</summary>
            <p>{ unanswered }{ flagged }{ " What is handed in cannot be changed." }</p>
            <p><button type="button" class="primary" {onclick}>{ "Hand in now" }</button></p>
        </details>
    }
}

/// Formats the remaining time as `12:05`.
fn format_countdown(left_ms: u64) -> String {
    let seconds = left_ms.div_ceil(1_000);
    format!("{}:{:02}", seconds / 60, seconds % 60)
}

/// Returns the screen reader announcement at five minutes and at one minute left, if the exam is longer than that.
fn time_warning(left_ms: u64, minutes: u8) -> String {
    let passed =
        [1_u8, 5].into_iter().find(|threshold| *threshold < minutes && left_ms <= u64::from(*threshold) * 60_000);
    passed.map_or_else(String::new, |threshold| format!("{} left", format_duration(u64::from(threshold) * 60_000)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn countdown_rounds_up_to_whole_seconds() {
        for (left_ms, expected) in
            [(0, "0:00"), (1, "0:01"), (59_001, "1:00"), (725_000, "12:05"), (7_200_000, "120:00")]
        {
            assert_eq!(format_countdown(left_ms), expected);
        }
    }

    #[test]
    fn time_is_announced_at_five_minutes_and_at_one() {
        for (left_ms, minutes, expected) in [
            (900_000, 20, ""),
            (300_001, 20, ""),
            (300_000, 20, "5 min left"),
            (60_001, 20, "5 min left"),
            (60_000, 20, "1 min left"),
            (240_000, 4, ""),
            (300_000, 5, ""),
            (60_000, 1, ""),
        ] {
            assert_eq!(time_warning(left_ms, minutes), expected, "{left_ms} of {minutes}");
        }
    }
}
