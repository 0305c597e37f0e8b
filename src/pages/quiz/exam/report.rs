//! The result of an exam: its scores, which lead to each question, and the report to send or print for a teacher.

use faultline_platform::content::{self, Topic};
use faultline_platform::navigation::{Link, Location, Site};
use faultline_platform::route::{REVISION_SHEET_QUERY, Route};
use faultline_platform::{browser, query};
use faultline_study::exam::{ExamConfig, Report, Sitting};
use faultline_ui::icon::{self, icon};
use faultline_ui::widgets::dynamic_text;
use yew::prelude::*;

use super::landing::exam_link;
use super::other_attempts::{afresh_button, attempts_at_this_exam};
use super::review::{navigator, retry_link};
use super::scores::{automatic_score, own_score};
use super::sending::SendReport;
use super::storage::AttemptHandle;
use super::written::n_earned;
use crate::pages::quiz::card_view::{CardTable, Footer, plain_button, top_bar};
use crate::pages::quiz::cards::{ProgressMark, progress_line};
use crate::pages::teach::share::copy::CopyButton;

/// Returns the heading of the result and of its review.
pub fn heading(config: &ExamConfig) -> String {
    if config.is_homework() { format!("{}: result", config.title) } else { "Your result".to_owned() }
}

/// Renders the result of a submitted attempt.
pub fn report(site: &Site, report: &Report, handle: &AttemptHandle, sitting: &Sitting) -> Html {
    let is_homework = report.config.is_homework();
    let shows_key = report.shows_key();
    let go_to = navigator(site, report);

    let by_topic = || {
        let rows = report.by_topic().into_iter().map(|(topic, ..)| topic_row(report, topic));
        html! { <ul class="by-topic" aria-label="Score by topic">{ for rows }</ul> }
    };
    let (front, back) = if sitting.written().is_empty() {
        let last_step = is_homework.then(|| last_step(site, report, handle));
        (automatic_score(report, &lead(report), &go_to), html! { <>{ last_step }{ by_topic() }</> })
    } else if report.grades.is_empty() {
        (own_score(sitting, &go_to), Html::default())
    } else {
        (automatic_score(report, &lead(report), &go_to), own_score(sitting, &go_to))
    };

    let first_mistake = report.grades.iter().position(|grade| !grade.is_right).filter(|_| shows_key);
    let review = first_mistake.map(|at| plain_button("Review my mistakes", go_to.reform(move |_| Some(at))));
    let footer = Footer { tools: review.unwrap_or_default(), ..Footer::default() };
    let footer = if is_homework { footer } else { with_revision(footer, weakest_topic(report, sitting)) };
    let afresh = html! { <p class="afresh">{ dynamic_text(whose(&report.attempt.name)) }{ afresh_button(handle) }</p> };

    let class = classes!("exam-result", is_homework.then_some("homework"));
    html! {
        <div key="result" class="page card-set exam">
            { top_bar(&heading(report.config), afresh) }
            { CardTable { name: "Result".into(), class, front, back, footer }.view() }
            <div class="after-result">
                <p class="actions">
                    { for (!is_homework).then(|| another_exam(site, report.config)) }
                    { for retry_link(report).filter(|_| shows_key) }
                </p>
                { sharing(site, report, handle) }
                { attempts_at_this_exam(site, handle) }
            </div>
        </div>
    }
}

/// Returns the topic in which the student lost the most marks of either kind, if they lost any.
fn weakest_topic(report: &Report, sitting: &Sitting) -> Option<&'static Topic> {
    let n_lost = |topic: &'static Topic| {
        let (n_right, n_marks) = report.marks(Some(topic));
        let written = sitting.written().iter().filter(|question| question.topic == topic);
        n_marks - n_right + written.map(|question| question.n_marks() - n_earned(sitting, *question)).sum::<usize>()
    };
    report.config.topics.iter().copied().filter(|topic| n_lost(topic) > 0).max_by_key(|topic| n_lost(topic))
}

/// Adds the way to the revision sheet.
fn with_revision(footer: Footer, weakest: Option<&'static Topic>) -> Footer {
    let (status, name) = match weakest {
        Some(topic) if content::is_user_topic(topic) => {
            ("You lost the most marks in your notes.".to_owned(), "Revise your notes".to_owned())
        }
        Some(topic) => (format!("You lost the most marks in {}.", topic.short), format!("Revise {}", topic.short)),
        None => ("You lost no marks.".to_owned(), "Open the revision sheet".to_owned()),
    };
    let query = query::with_value(REVISION_SHEET_QUERY, "topic", weakest.map(|topic| topic.id));
    let buttons = html! { <Link to={Route::Cards} {query} class="button primary">{ dynamic_text(name) }{ icon(icon::ARROW) }</Link> };
    Footer { status: dynamic_text(status), buttons, ..footer }
}

/// Gives the percentage and the time, and says what becomes of the answers.
fn lead(report: &Report) -> String {
    let (n_right, n) = report.marks(None);
    let percent = (100 * n_right + n / 2).checked_div(n).unwrap_or_default();
    let mut text = format!("{percent}\u{a0}%, in {}.", report.time());

    if report.is_timed_out() {
        text += " Time ran out.";
    }
    if !report.shows_key() {
        let who = if report.is_timed_out() { "you" } else { "another attempt in this browser" };
        text += &format!(
            " The right answers are shown here a week after the attempt began, because your teacher may give {who} extra time."
        );
    } else if report.grades.iter().any(|grade| !grade.is_right && grade.given.is_some()) {
        text += " What you answered wrongly will come up again in the Quiz.";
    }
    text
}

/// Asks whether the result is the reader's, who may be at a shared computer.
fn whose(name: &str) -> String {
    if name.trim().is_empty() { "Not your result? ".to_owned() } else { format!("Not {}? ", name.trim()) }
}

/// Renders the button that opens a similar exam with other questions.
fn another_exam(site: &Site, config: &ExamConfig) -> Html {
    let similar = Location { route: Route::Exam, query: config.to_unseeded_query() };
    let onclick = site.push.reform(move |_: MouseEvent| similar.clone());
    html! { <button type="button" {onclick}>{ "Take another exam" }</button> }
}

fn topic_row(report: &Report, topic: &'static Topic) -> Html {
    let (n_right, n) = report.marks(Some(topic));
    let marks: Vec<ProgressMark> = (0..n).map(|nth| ProgressMark::from_result(nth < n_right)).collect();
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

fn send_form(site: &Site, report: &Report, handle: &AttemptHandle) -> Html {
    let config = report.config;
    let text = report.text(&super::exam_url(site, config));
    let handle = handle.clone();
    let on_name = Callback::from(move |name| handle.set_name(name));
    html! {
        <SendReport {text} name={report.attempt.name.clone()} {on_name} title={config.name().to_owned()}
            is_primary={config.is_homework()} />
    }
}

/// Renders the step that ends homework.
fn last_step(site: &Site, report: &Report, handle: &AttemptHandle) -> Html {
    html! {
        <section class="last-step" aria-labelledby="last-step">
            <h2 id="last-step">{ "Send your report" }</h2>
            <p>{ "This page sends nothing by itself. Copy the report or save it, and send it as your teacher has asked." }</p>
            { send_form(site, report, handle) }
        </section>
    }
}

fn sharing(site: &Site, report: &Report, handle: &AttemptHandle) -> Html {
    let config = report.config;
    let summary = if config.is_homework() { "Share or print" } else { "Send to your teacher, share or print" };
    // Homework has this form in its last step.
    let form = (!config.is_homework() && !report.grades.is_empty()).then(|| send_form(site, report, handle));
    let copy_link = (!config.has_own_deck()).then(|| {
        html! { <CopyButton name="Copy the link" text={super::exam_url(site, config)} done="Link copied" class="" /> }
    });
    let on_print = Callback::from(|_: MouseEvent| browser::print());

    html! {
        <>
            <details class="share-result">
                <summary>{ summary }</summary>
                { for form }
                <div class="transfer">
                    { for copy_link }
                    <button type="button" onclick={on_print}>{ "Print" }</button>
                    { delete_button(site, config, handle) }
                </div>
                <p class="hint">{ report.conditions() }</p>
                { exam_link(site, config) }
            </details>
            <p class="printed">{ report.conditions() }<br />{ "Name and date: ________________________________" }</p>
        </>
    }
}

/// Renders the button that deletes the result. Unless this is homework, the page then draws other questions.
fn delete_button(site: &Site, config: &ExamConfig, handle: &AttemptHandle) -> Html {
    let query = if config.is_homework() { config.to_query() } else { config.to_unseeded_query() };
    let handle = handle.clone();
    let replace_query = site.replace_query.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        handle.discard();
        replace_query.emit(query.clone());
    });
    html! { <button type="button" class="plain" {onclick}>{ "Delete this result" }</button> }
}
