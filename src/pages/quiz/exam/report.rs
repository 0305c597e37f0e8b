//! The result of an exam: the score, the mistakes to revise, and the report to copy or print for a teacher.

use wasm_bindgen::JsCast;
use yew::platform::spawn_local;
use yew::prelude::*;

use super::landing::exam_link;
use super::review::{navigator, retry_link};
use super::storage::AttemptHandle;
use crate::content::{self, Topic};
use crate::pages::quiz::card_view::{answer_rows, prompt_view};
use crate::pages::quiz::cards::{Mark, progress_line};
use crate::platform::browser;
use crate::platform::navigation::{Link, Location, Site};
use crate::platform::route::Route;
use crate::study::exam::class_results::NAME_PREFIX;
use crate::study::exam::{ExamConfig, Report};
use crate::study::question::Question;
use crate::ui::rich_text::definition;

/// DOM id of the student name input.
const NAME_FIELD: &str = "exam-name";

/// Renders the result of a submitted attempt.
pub fn report(site: &Site, report: &Report, handle: &AttemptHandle) -> Html {
    let (n_right, n) = report.score();
    let percent = (100 * n_right + n / 2).checked_div(n).unwrap_or_default();
    let timed_out = if report.is_timed_out() { " Time ran out." } else { "" };
    let n_wrong = report.grades.iter().filter(|grade| !grade.is_right && grade.given.is_some()).count();
    let note = match (n_wrong, n - n_right - n_wrong) {
        (0, _) => "",
        (_, 0) => " The questions you missed are now in your cards.",
        _ => " The questions you answered are now in your cards.",
    };
    let go_to = navigator(site, report);
    let revise = report.grades.iter().position(|grade| !grade.is_right).map(|first| {
        html! { <button type="button" class="primary" onclick={go_to.reform(move |_: MouseEvent| Some(first))}>{ "Review my mistakes" }</button> }
    });
    let list = |title: &'static str, is_right: bool| {
        let positions: Vec<usize> = (0..n).filter(|at| report.grades[*at].is_right == is_right).collect();
        html! {
            <div hidden={positions.is_empty()}>
                <h3>{ title }</h3>
                <ul>{ for positions.iter().map(|at| question_row(report, *at, &go_to)) }</ul>
            </div>
        }
    };
    html! {
        <div key="result" class="page card-set exam">
            <div class="set-header"><h1 tabindex="-1">{ "Exam result" }</h1></div>
            <div class="exam-result">
                <div>
                    <h2 class="prompt score" tabindex="-1">{ format!("{n_right} of {n} ") }<small>{ "correct" }</small></h2>
                    <p class="lead">{ format!("{percent}\u{a0}%, in {}.{timed_out}{note}", report.time()) }</p>
                    <p class="actions">
                        { for revise }
                        { another_exam(site, report.config, n_right == n) }
                        { for retry_link(report) }
                        <Link to={Route::Quiz}>{ "Back to Quiz" }</Link>
                    </p>
                    <ul class="by-topic" aria-label="Score by topic">{ for report.by_topic().into_iter().map(topic_row) }</ul>
                    { sharing(site, report, handle) }
                </div>
                <div class="key-terms">{ list("To revise", false) }{ list("Correct", true) }</div>
            </div>
        </div>
    }
}

/// Renders the button that opens a similar exam with other questions. This result stays until that exam begins.
fn another_exam(site: &Site, config: &ExamConfig, is_primary: bool) -> Html {
    let config = config.clone();
    let onclick = site.push.reform(move |_: MouseEvent| {
        let seed = browser::new_seed().unwrap_or(config.seed.wrapping_add(1));
        let query = ExamConfig { seed, edition: content::CARD_EDITION, ..config.clone() }.to_query();
        Location { route: Route::Exam, query }
    });
    html! { <button type="button" class={classes!(is_primary.then_some("primary"))} {onclick}>{ "Take another exam" }</button> }
}

fn topic_row((topic, n_right, n): (&'static Topic, usize, usize)) -> Html {
    let marks: Vec<Mark> = (0..n).map(|nth| Mark::from_result(nth < n_right)).collect();
    html! {
        <li key={topic.id}>
            if content::is_user_topic(topic) {
                <span>{ topic.title }</span>
            } else {
                <Link to={Route::Topic(topic)}>{ topic.title }</Link>
            }
            <b>{ format!("{n_right} of {n}") }</b>
            { progress_line(&marks) }
        </li>
    }
}

/// Renders a question with its answers. On screen, a correct one shows only its term.
fn question_row(report: &Report, at: usize, go_to: &Callback<Option<usize>>) -> Html {
    let (question, is_right): (&Question, _) = (&report.questions.items[at], report.grades[at].is_right);
    let subject = content::term(&question.card.term).map_or(question.topic.title, |term| &term.title);
    let (class, sign) = if is_right { ("right", "✓") } else { ("wrong", "✗") };
    html! {
        <li key={at} class={classes!("marked-question", is_right.then_some("brief"))}>
            <span {class} aria-hidden="true">{ sign }</span>
            <div>
                <p class="subject">{ format!("Question {}: {subject}", at + 1) }</p>
                <div class="whole">
                    <p>{ prompt_view(&question.text(&question.card.prompt), definition) }</p>
                    { answer_rows(question, report.attempt.answers[at].response.as_ref()) }
                </div>
            </div>
            <button type="button" class="plain" aria-label={format!("Review question {}", at + 1)}
                onclick={go_to.reform(move |_: MouseEvent| Some(at))}>{ "Review" }</button>
        </li>
    }
}

fn sharing(site: &Site, report: &Report, handle: &AttemptHandle) -> Html {
    let config = report.config;
    let link = super::exam_url(site, config);
    let text = report.text(&link);
    let (on_copy, on_copy_link) = (copier(move || name_line() + &text), copier(move || link.clone()));
    let on_print = Callback::from(|_: MouseEvent| browser::print());
    let (handle, write_query, query) = (handle.clone(), site.replace_query.clone(), config.to_unseeded_query());
    let on_leave = Callback::from(move |_: MouseEvent| {
        handle.discard();
        write_query.emit(query.clone());
    });
    html! {
        <>
            <details class="share-result">
                <summary>{ "Send to your teacher, share or print" }</summary>
                <label class="field name">
                    <span>{ "Your name (only in the text that you copy)" }</span>
                    <input id={NAME_FIELD} type="text" autocomplete="name" maxlength="80" />
                </label>
                <p class="transfer">
                    <button type="button" onclick={on_copy}>{ "Copy the report" }</button>
                    <button type="button" onclick={on_copy_link} hidden={config.has_own_deck()}>{ "Copy the link" }</button>
                    <button type="button" onclick={on_print}>{ "Print" }</button>
                    <button type="button" class="plain" onclick={on_leave}>{ "Delete this result" }</button>
                </p>
                <p class="hint">{ report.conditions() }</p>
                { exam_link(site, config) }
            </details>
            <p class="printed">{ report.conditions() }<br />{ "Name and date: ________________________________" }</p>
        </>
    }
}

/// Returns a click handler that copies a text, and says in its button whether that worked.
fn copier(text: impl Fn() -> String + 'static) -> Callback<MouseEvent> {
    Callback::from(move |event: MouseEvent| {
        let (text, button) = (text(), event.target_unchecked_into::<web_sys::HtmlElement>());
        spawn_local(async move {
            let is_copied = browser::copy(&text).await.is_ok();
            button.set_inner_text(if is_copied { "Copied" } else { "The browser did not allow copying" });
        });
    })
}

/// Returns the report line with the student's name, or an empty string.
fn name_line() -> String {
    let field = browser::document().and_then(|document| document.get_element_by_id(NAME_FIELD));
    let name = field.and_then(|field| field.dyn_into::<web_sys::HtmlInputElement>().ok()).map(|field| field.value());
    match name.as_deref().map(str::trim) {
        None | Some("") => String::new(),
        Some(name) => format!("{NAME_PREFIX} {name}\n"),
    }
}
