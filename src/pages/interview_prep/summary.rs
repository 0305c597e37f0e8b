//! The summary after a round, and the answer sheet: all model answers on one page, for reading, self-testing and
//! printing.

use yew::prelude::*;

use super::Questions;
use super::session::{PrepSession, minutes};
use crate::content::{InterviewQuestion, plain};
use crate::platform::browser;
use crate::platform::navigation::Link;
use crate::platform::route::Route;
use crate::ui::format::pluralise;
use crate::ui::rich_text::rich_text;

/// Renders the round's results and the questions to repeat.
pub fn round_summary(
    questions: Questions,
    session: &PrepSession,
    change: &Callback<PrepSession>,
    on_answers: &Callback<()>,
) -> Html {
    let (n, missed) = (questions.len(), session.missed());
    let name = |question: usize| questions.interview[question].name.as_str();
    let passed: Vec<&str> =
        (0..n).filter(|question| missed.iter().all(|queued| queued.question != *question)).map(name).collect();
    let on_repeat = {
        let (change, session) = (change.clone(), session.clone());
        Callback::from(move |_: MouseEvent| change.emit(session.clone().repeat_missed()))
    };
    let restart = {
        let change = change.clone();
        Callback::from(move |_: MouseEvent| change.emit(PrepSession::new(n, "")))
    };
    let on_answers = on_answers.reform(|_: MouseEvent| ());
    let line = |queued: &super::session::QueuedQuestion| {
        html! {
            <li key={queued.question}>
                <strong>{ name(queued.question) }</strong>
                <span class="meta">{ if queued.is_full { "predict, then answer aloud" } else { "answer aloud" } }</span>
            </li>
        }
    };
    html! {
        <div class="ending">
            <section>
                if missed.is_empty() {
                    <h1 tabindex="-1">{ format!("All {n} went well") }</h1>
                    <p class="lead">{ "That is enough for tonight. Sleep helps more than another round." }</p>
                    <p><button type="button" class="primary" onclick={on_answers.clone()}>{ format!("Read the {n} answers") }</button></p>
                } else {
                    <h1 tabindex="-1">{ format!("{} of {n} went well", passed.len()) }</h1>
                    <p class="lead">{ "Repeat the others now, while you still remember the explanations." }</p>
                    <ul class="missed">{ for missed.iter().map(line) }</ul>
                    <p class="actions">
                        <button type="button" class="primary" onclick={on_repeat}>
                            { if missed.len() == 1 { "Repeat it now".to_owned() } else { format!("Repeat these {} now", missed.len()) } }
                        </button>
                        <span class="meta">{ pluralise(minutes(&missed), "minute") }</span>
                    </p>
                }
                <p class="meta">
                    if !passed.is_empty() && !missed.is_empty() {
                        { format!("Went well: {}. ", passed.join(", ")) }
                    }
                    <button type="button" class="plain" onclick={restart}>{ "Start again" }</button>
                    { " · " }<Link to={Route::Quiz}>{ "Back to Quiz" }</Link>
                </p>
            </section>
            <button type="button" class="train" onclick={on_answers}>
                <strong>{ "For tomorrow’s train" }</strong>
                <span class="meta">{ format!("The {n} answers on one page, to read and to print.") }</span>
                <span class="mini" aria-hidden="true">
                    { for questions.interview.iter().map(|interview| html! {
                        <span key={interview.name.clone()}><b>{ &interview.question }</b>{ plain(&interview.model_answer) }</span>
                    }) }
                </span>
            </button>
        </div>
    }
}

/// Renders the answer sheet.
pub fn answer_sheet(questions: Questions) -> Html {
    html! { <AnswerSheet {questions} /> }
}

#[derive(Properties, PartialEq)]
struct AnswerSheetProps {
    questions: Questions,
}

#[component]
fn AnswerSheet(props: &AnswerSheetProps) -> Html {
    let n = props.questions.len();
    // `None` shows all answers. `Some` hides all except the listed ones.
    let covered = use_state(|| None::<Vec<usize>>);
    let cover = {
        let covered = covered.clone();
        Callback::from(move |_: MouseEvent| covered.set(if covered.is_some() { None } else { Some(Vec::new()) }))
    };
    let print = Callback::from(|_: MouseEvent| browser::print());
    let entry = |(at, interview): (usize, &'static InterviewQuestion)| {
        let is_covered = covered.as_ref().is_some_and(|seen| !seen.contains(&at));
        let peek = {
            let covered = covered.clone();
            Callback::from(move |_: MouseEvent| {
                covered.set(covered.as_ref().map(|seen| [seen.as_slice(), &[at]].concat()));
            })
        };
        html! {
            <li key={at} class={is_covered.then_some("covered")}>
                <h2>{ &interview.question }</h2>
                <p>{ rich_text(&interview.model_answer) }</p>
                <button type="button" class="plain" hidden={!is_covered} onclick={peek}>{ "Show the answer" }</button>
            </li>
        }
    };
    html! {
        <div class="answers-page">
            <div class="answers-head">
                <h1 tabindex="-1">{ format!("{n} answers for tomorrow") }</h1>
                <p class="actions">
                    <button type="button" aria-pressed={covered.is_some().to_string()} onclick={cover}>
                        { "Cover the answers" }
                    </button>
                    <button type="button" onclick={print}>{ "Print" }</button>
                </p>
            </div>
            <ol>{ for props.questions.interview.iter().enumerate().map(entry) }</ol>
        </div>
    }
}
