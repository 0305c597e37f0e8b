//! What the interview questions add to their cards: the interviewer's question, and a sheet of all model answers.

use faultline_platform::browser;
use faultline_platform::content::{InterviewQuestion, Texts};
use faultline_platform::navigation::Link;
use faultline_platform::route::Route;
use faultline_ui::rich_text::rich_text;
use yew::prelude::*;

/// The query that opens the answer sheet.
const SHEET_QUERY: &str = "page=answers";

/// Renders the question that goes with a card, with its model answer folded.
pub fn spoken_answer(texts: &Texts, card: &str) -> Html {
    let found = texts.cards.iter().zip(&texts.interview_questions).find(|(other, _)| other.id == card);
    let Some((_, interview)) = found else { return Html::default() };
    html! {
        <div class="spoken">
            <p><b>{ "Now say it aloud: " }</b>{ format!("“{}”", interview.question) }</p>
            <details><summary>{ "Show a model answer" }</summary><p>{ rich_text(&interview.model_answer) }</p></details>
        </div>
    }
}

/// Renders the link to the answer sheet.
pub fn sheet_link(class: &'static str) -> Html {
    html! { <Link to={Route::InterviewPrep} query={SHEET_QUERY} {class}>{ "All model answers" }</Link> }
}

#[derive(Properties, PartialEq)]
pub struct AnswerSheetProps {
    pub questions: &'static [InterviewQuestion],
}

/// All model answers on one page, for reading, self-testing and printing.
#[component]
pub fn AnswerSheet(props: &AnswerSheetProps) -> Html {
    // `None` shows all answers. `Some` hides all except the listed ones.
    let covered = use_state(|| None::<Vec<usize>>);
    let cover = {
        let covered = covered.clone();
        Callback::from(move |_: MouseEvent| covered.set(if covered.is_some() { None } else { Some(Vec::new()) }))
    };
    let print = Callback::from(|_: MouseEvent| browser::print());
    let entries = props.questions.iter().enumerate().map(|(at, interview)| sheet_entry(at, interview, &covered));

    html! {
        <div class="page answers-page">
            <div class="answers-head">
                <h1 tabindex="-1">{ format!("{} interview answers", props.questions.len()) }</h1>
                <p class="actions">
                    <button type="button" aria-pressed={covered.is_some().to_string()} onclick={cover}>
                        { "Cover the answers" }
                    </button>
                    <button type="button" onclick={print}>{ "Print" }</button>
                    <Link to={Route::InterviewPrep}>{ "Back to the questions" }</Link>
                </p>
            </div>
            <ol>{ for entries }</ol>
        </div>
    }
}

fn sheet_entry(at: usize, interview: &InterviewQuestion, covered: &UseStateHandle<Option<Vec<usize>>>) -> Html {
    let is_covered = covered.as_ref().is_some_and(|seen| !seen.contains(&at));
    let covered = covered.clone();
    let peek = Callback::from(move |_: MouseEvent| {
        covered.set(covered.as_ref().map(|seen| [seen.as_slice(), &[at]].concat()));
    });

    html! {
        <li key={at} class={is_covered.then_some("covered")}>
            <h2>{ &interview.question }</h2>
            <p>{ rich_text(&interview.model_answer) }</p>
            <button type="button" class="plain" hidden={!is_covered} onclick={peek}>{ "Show the answer" }</button>
        </li>
    }
}
