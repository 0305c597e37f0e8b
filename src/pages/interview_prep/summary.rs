//! The summary after a round, and the answer sheet: all model answers on one page, for reading, self-testing and
//! printing.

use yew::prelude::*;

use super::Questions;
use super::session::{Evening, minutes};
use crate::content::{Asked, plain};
use crate::platform::browser;
use crate::ui::format::counted;
use crate::ui::rich_text::rich_text;

/// Renders the round's results and the questions to repeat.
pub fn end(questions: Questions, evening: &Evening, change: &Callback<Evening>, on_answers: &Callback<()>) -> Html {
    let (n, missed) = (questions.len(), evening.missed());
    let name = |question: usize| questions.asked[question].name.as_str();
    let well: Vec<&str> =
        (0..n).filter(|question| missed.iter().all(|turn| turn.question != *question)).map(name).collect();
    let again = {
        let (change, evening) = (change.clone(), evening.clone());
        Callback::from(move |_: MouseEvent| change.emit(evening.clone().again()))
    };
    let restart = {
        let change = change.clone();
        Callback::from(move |_: MouseEvent| change.emit(Evening::new(n, "")))
    };
    let on_answers = on_answers.reform(|_: MouseEvent| ());
    let line = |turn: &super::session::Turn| {
        html! {
            <li key={turn.question}>
                <strong>{ name(turn.question) }</strong>
                <span class="meta">{ if turn.is_whole { "guess and say it" } else { "only say it" } }</span>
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
                    <h1 tabindex="-1">{ format!("{} of {n} went well", well.len()) }</h1>
                    <p class="lead">{ "The others come once more, now, while you still remember why." }</p>
                    <ul class="missed">{ for missed.iter().map(line) }</ul>
                    <p class="actions">
                        <button type="button" class="primary" onclick={again}>
                            { if missed.len() == 1 { "Repeat it now".to_owned() } else { format!("Repeat these {} now", missed.len()) } }
                        </button>
                        <span class="meta">{ counted(minutes(&missed), "minute") }</span>
                    </p>
                }
                <p class="meta">
                    if !well.is_empty() && !missed.is_empty() {
                        { format!("Went well: {}. ", well.join(", ")) }
                    }
                    <button type="button" class="plain" onclick={restart}>{ "Start again" }</button>
                </p>
            </section>
            <button type="button" class="train" onclick={on_answers}>
                <strong>{ "For tomorrow’s train" }</strong>
                <span class="meta">{ format!("The {n} answers on one page, to read and to print.") }</span>
                <span class="mini" aria-hidden="true">
                    { for questions.asked.iter().map(|asked| html! {
                        <span key={asked.name.clone()}><b>{ &asked.asks }</b>{ plain(&asked.say) }</span>
                    }) }
                </span>
            </button>
        </div>
    }
}

/// Renders the answer sheet.
pub fn answers(questions: Questions) -> Html {
    html! { <Answers {questions} /> }
}

#[derive(Properties, PartialEq)]
struct AnswersProps {
    questions: Questions,
}

#[component]
fn Answers(props: &AnswersProps) -> Html {
    let n = props.questions.len();
    // `None` shows all answers. `Some` hides all except the listed ones.
    let covered = use_state(|| None::<Vec<usize>>);
    let cover = {
        let covered = covered.clone();
        Callback::from(move |_: MouseEvent| covered.set(if covered.is_some() { None } else { Some(Vec::new()) }))
    };
    let print = Callback::from(|_: MouseEvent| browser::print());
    let entry = |(at, asked): (usize, &'static Asked)| {
        let is_covered = covered.as_ref().is_some_and(|seen| !seen.contains(&at));
        let peek = {
            let covered = covered.clone();
            Callback::from(move |_: MouseEvent| {
                covered.set(covered.as_ref().map(|seen| [seen.as_slice(), &[at]].concat()));
            })
        };
        html! {
            <li key={at} class={is_covered.then_some("covered")}>
                <h2>{ &asked.asks }</h2>
                <p>{ rich_text(&asked.say) }</p>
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
            <ol>{ for props.questions.asked.iter().enumerate().map(entry) }</ol>
        </div>
    }
}
