//! The exam in progress: one question at a time, with free navigation and no feedback.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::storage::SittingHandle;
use crate::content::Inline;
use crate::pages::topic_checkboxes::checkbox;
use crate::study::exam::{Answer, Ask, Blueprint, Given, Item, Paper, Said, Sitting, of_time};
use crate::study::practice::Asked;
use crate::study::shuffle::moved;
use crate::ui::flashcard::ordering::movable;
use crate::ui::flashcard::shortcuts::{Key, pressed};
use crate::ui::notice::notice;
use crate::ui::rich_text::definition;
use crate::ui::widgets::nothing;

/// Renders the current question, the timer and the navigation. `attempt` must match `questions`.
pub fn desk(blueprint: &Blueprint, paper: &Paper, sitting: &Sitting, handle: &SittingHandle) -> Html {
    let left_ms = sitting.clock.left_ms(blueprint.limit_ms());
    let Some((item, answer)) = paper.items.get(sitting.at).zip(sitting.answers.get(sitting.at)) else {
        return html! { <p>{ "These topics have no questions that a page can mark." }</p> };
    };
    let place = format!("Question {} of {} · {}", sitting.at + 1, paper.items.len(), item.topic.title);
    let (asked, at, next) = (item.ask.clone(), sitting.at, (sitting.at + 1).min(paper.items.len() - 1));
    let for_keys = handle.clone();
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        match (pressed(&event), &asked) {
            (Some(Key::Digit(place)), Ask::Choice(order)) if place < order.len() => {
                give(&for_keys, at, Given::Choice(order[place]));
            }
            (Some(Key::Go), _) => for_keys.change(move |sitting| sitting.at = next),
            _ => return,
        }
        event.prevent_default();
    });
    html! {
        <div class="session">
            <div class="exam-head">
                <p class="time-left" role="timer" aria-live="off">{ format!("{} left", clock_face(left_ms)) }</p>
                <p>{ format!("{} of {} answered", sitting.n_answered(), paper.items.len()) }</p>
            </div>
            <p class="hidden-name" role="status">{ warning(left_ms, blueprint.minutes) }</p>
            { not_kept(handle) }
            <article class="card" key={item.card.id.clone()} aria-label={place.clone()} {onkeydown}>
                <p class="card-place">{ place }</p>
                <h2 class="prompt" tabindex="-1">{ definition(&item.text(&item.card.prompt)) }</h2>
                { question(item, answer, sitting.at, handle) }
                { flag(answer, sitting.at, handle) }
            </article>
            { moves(paper.items.len(), sitting.at, handle) }
            <p class="keys">{ "Keys: 1 to 4 choose, Enter goes on." }</p>
            { overview(sitting, handle) }
            { hand_in(sitting, handle) }
        </div>
    }
}

fn not_kept(handle: &SittingHandle) -> Html {
    if handle.is_kept {
        return nothing();
    }
    let why = html! { <p>{ "Do not close or reload this page before you have handed in." }</p> };
    notice("This browser keeps nothing here, or has no room", why)
}

/// Renders the input for a question's kind.
fn question(item: &Item, answer: &Answer, at: usize, handle: &SittingHandle) -> Html {
    match &item.ask {
        Ask::Choice(order) => choice(item, order, answer, at, handle),
        Ask::Order(first) => {
            let order = match &answer.given {
                Some(Given::Order(order)) => order,
                _ => first,
            };
            steps(item, order, at, handle)
        }
        Ask::Number(asked) => number(asked, answer, at, handle),
    }
}

fn choice(item: &Item, order: &[usize], answer: &Answer, at: usize, handle: &SittingHandle) -> Html {
    let offered = item.offered();
    let option = |(place, text): (&usize, &Said)| {
        let (place, handle) = (*place, handle.clone());
        let is_chosen = answer.given == Some(Given::Choice(place));
        let onchange = Callback::from(move |_: Event| give(&handle, at, Given::Choice(place)));
        html! {
            <li key={place}>
                <label class={classes!("choice", is_chosen.then_some("chosen"))}>
                    <input type="radio" name="answer" checked={is_chosen} {onchange} />
                    <span>{ shown_answer(text) }</span>
                </label>
            </li>
        }
    };
    html! {
        <fieldset class="answers">
            <legend class="hidden-name">{ "Your answer" }</legend>
            <ul class="choices">{ for order.iter().zip(&offered).map(option) }</ul>
        </fieldset>
    }
}

/// Renders the numeric input. The hint shows how the text was parsed, not whether it is correct.
fn number(asked: &Asked, answer: &Answer, at: usize, handle: &SittingHandle) -> Html {
    let typed = answer.given.as_ref().and_then(Given::text).unwrap_or_default();
    let read = match asked.read(typed) {
        _ if typed.is_empty() => "A number with its unit, such as 43 min 50 s, 99.9 % or 7.".to_owned(),
        Ok(read) => format!("Read as {read}."),
        Err(why) => why,
    };
    let handle = handle.clone();
    // Save on every keystroke: time may run out before the field loses focus.
    let oninput = Callback::from(move |event: InputEvent| {
        let field: HtmlInputElement = event.target_unchecked_into();
        let given = Given::typed(&field.value());
        handle.change(move |sitting| {
            if let Some(answer) = sitting.answers.get_mut(at) {
                answer.given = given;
            }
        });
    });
    html! {
        <div class="field number">
            <label for="exam-number">{ "Your answer" }</label>
            <input id="exam-number" type="text" autocomplete="off" spellcheck="false" maxlength="100" value={typed.to_owned()}
                {oninput} aria-describedby="exam-number-read" />
            <p id="exam-number-read" class="hint" role="status">{ read }</p>
        </div>
    }
}

/// Renders the steps in their current order. Moving a step counts as answering.
fn steps(item: &Item, order: &[usize], at: usize, handle: &SittingHandle) -> Html {
    let texts: Vec<&[Inline]> = order.iter().map(|step| item.step(*step)).collect();
    let (order, handle) = (order.to_vec(), handle.clone());
    let on_move = Callback::from(move |by| give(&handle, at, Given::Order(moved(&order, by))));
    html! {
        <div>
            { movable(&texts, &on_move) }
            <p class="hint">{ "It counts as answered once you have moved a step." }</p>
        </div>
    }
}

/// Renders an answer's text.
pub fn shown_answer(wording: &Said) -> Html {
    let step = |step: &&'static [Inline]| html! { <li>{ definition(step) }</li> };
    match wording {
        Said::Text(text) => definition(text),
        Said::Plain(text) => html! { {text} },
        Said::Steps(steps) => html! { <ol>{ for steps.iter().map(step) }</ol> },
    }
}

fn give(handle: &SittingHandle, at: usize, given: Given) {
    handle.change(move |sitting| {
        if let Some(answer) = sitting.answers.get_mut(at) {
            answer.given = Some(given);
        }
    });
}

fn flag(answer: &Answer, at: usize, handle: &SittingHandle) -> Html {
    let handle = handle.clone();
    checkbox("flag", "Come back to this one".to_owned(), answer.is_flagged, move |is_on| {
        handle.change(move |sitting| {
            if let Some(answer) = sitting.answers.get_mut(at) {
                answer.is_flagged = is_on;
            }
        });
    })
}

fn go(handle: &SittingHandle, to: usize) -> Callback<MouseEvent> {
    let handle = handle.clone();
    Callback::from(move |_| {
        handle.change(move |sitting| sitting.at = to);
    })
}

fn moves(n: usize, at: usize, handle: &SittingHandle) -> Html {
    html! {
        <p class="session-moves">
            <button type="button" onclick={go(handle, at.saturating_sub(1))} disabled={at == 0}>{ "Previous" }</button>
            <button type="button" class="primary" onclick={go(handle, (at + 1).min(n - 1))} disabled={at + 1 == n}>
                { "Next" }
            </button>
        </p>
    }
}

/// Renders a numbered button for each question, showing whether it is answered or flagged.
fn overview(sitting: &Sitting, handle: &SittingHandle) -> Html {
    let entry = |(at, answer): (usize, &Answer)| {
        let is_answered = answer.given.is_some();
        let state = match (is_answered, answer.is_flagged) {
            (true, true) => ", answered, to come back to",
            (true, false) => ", answered",
            (false, true) => ", not answered, to come back to",
            (false, false) => ", not answered",
        };
        let sign = if answer.is_flagged {
            "⚑"
        } else if is_answered {
            "✓"
        } else {
            ""
        };
        let current = (at == sitting.at).then_some("step");
        html! {
            <li key={at}>
                <button type="button" onclick={go(handle, at)} aria-current={current}
                    class={classes!(is_answered.then_some("answered"))} aria-label={format!("Question {}{state}", at + 1)}>
                    { at + 1 }<span class="sign" aria-hidden="true">{ sign }</span>
                </button>
            </li>
        }
    };
    html! {
        <nav aria-label="Questions">
            <ol class="exam-overview">{ for sitting.answers.iter().enumerate().map(entry) }</ol>
        </nav>
    }
}

/// Renders the submit section, which asks for confirmation and counts unanswered and flagged questions.
fn hand_in(sitting: &Sitting, handle: &SittingHandle) -> Html {
    let handle = handle.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        handle.hand_in();
    });
    let n_open = sitting.answers.len() - sitting.n_answered();
    let n_flagged = sitting.answers.iter().filter(|answer| answer.is_flagged).count();
    let open = match n_open {
        0 => "Every question has an answer.".to_owned(),
        1 => "One question has no answer yet.".to_owned(),
        n => format!("{n} questions have no answer yet."),
    };
    let flagged = if n_flagged > 0 { format!(" You wanted to come back to {n_flagged}.") } else { String::new() };
    html! {
        <details class="hand-in">
            <summary>{ "Hand in" }</summary>
            <p>{ open }{ flagged }{ " What is handed in cannot be changed." }</p>
            <p><button type="button" class="primary" {onclick}>{ "Hand in now" }</button></p>
        </details>
    }
}

/// Formats the remaining time as `12:05`.
fn clock_face(left_ms: u64) -> String {
    let seconds = left_ms.div_ceil(1_000);
    format!("{}:{:02}", seconds / 60, seconds % 60)
}

/// Returns the screen reader announcement at five minutes and at one minute left, if the exam is longer than that.
fn warning(left_ms: u64, minutes: u8) -> String {
    let passed = [1_u8, 5].into_iter().find(|mark| *mark < minutes && left_ms <= u64::from(*mark) * 60_000);
    passed.map_or_else(String::new, |mark| format!("{} left", of_time(u64::from(mark) * 60_000)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_clock_shows_what_is_left() {
        for (left_ms, face) in [(0, "0:00"), (1, "0:01"), (59_001, "1:00"), (725_000, "12:05"), (7_200_000, "120:00")] {
            assert_eq!(clock_face(left_ms), face);
        }
    }

    #[test]
    fn the_time_is_said_twice_and_not_before_it_is_short() {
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
            assert_eq!(warning(left_ms, minutes), expected, "{left_ms} of {minutes}");
        }
    }
}
