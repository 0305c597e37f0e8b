//! The result of an exam: the score, the mistakes to revise, and the report to send or print for a teacher.

use faultline_platform::browser;
use faultline_platform::content::{self, Topic};
use faultline_platform::navigation::{Link, Location, Site};
use faultline_platform::route::Route;
use faultline_study::exam::{ExamConfig, ExamTask, Report};
use faultline_ui::rich_text::definition;
use faultline_ui::widgets::{dynamic_text, message};
use yew::prelude::*;

use super::landing::exam_link;
use super::other_attempts::{afresh_button, attempts_at_this_exam};
use super::part_view::part_rows;
use super::review::{navigator, retry_link};
use super::sending::SendReport;
use super::storage::AttemptHandle;
use crate::pages::quiz::card_view::{answer_rows, prompt_view};
use crate::pages::quiz::cards::{ProgressMark, progress_line};
use crate::pages::teach::share::copy::CopyButton;

/// Returns the heading of the result and of its review.
pub fn heading(config: &ExamConfig) -> String {
    if config.is_homework() { format!("{}: result", config.title) } else { "Exam result".to_owned() }
}

/// Renders the result of a submitted attempt.
pub fn report(site: &Site, report: &Report, handle: &AttemptHandle) -> Html {
    let (n_right, n) = report.marks(None);
    let is_perfect = n_right == n;
    let unit = if report.questions.has_parts() { "marks" } else { "correct" };
    let is_homework = report.config.is_homework();
    let shows_key = report.shows_key();
    let go_to = navigator(site, report);

    html! {
        <div key="result" class="page card-set exam">
            <div class="set-header">
                <h1 tabindex="-1" dir="auto">{ heading(report.config) }</h1>
                <p class="afresh">{ dynamic_text(whose(&report.attempt.name)) }{ afresh_button(handle) }</p>
            </div>
            <div class="exam-result">
                <div>
                    <h2 class="prompt score" tabindex="-1">{ format!("{n_right} of {n} ") }<small>{ unit }</small></h2>
                    <p class="lead">{ lead(report) }</p>
                    { for is_homework.then(|| last_step(site, report, handle)) }
                    <p class="actions">
                        { for review_mistakes_button(report, &go_to).filter(|_| shows_key) }
                        { for (!is_homework).then(|| another_exam(site, report.config, is_perfect)) }
                        { for retry_link(report).filter(|_| shows_key) }
                        <Link to={Route::Quiz}>{ "Back to Quiz" }</Link>
                    </p>
                    <ul class="by-topic" aria-label="Score by topic">
                        { for report.by_topic().into_iter().map(|(topic, ..)| topic_row(report, topic)) }
                    </ul>
                    { sharing(site, report, handle) }
                    { attempts_at_this_exam(site, handle) }
                </div>
                <div class="key-terms">
                    { for shows_key.then(|| question_list(report, Listed::Missed, &go_to)) }
                    { for shows_key.then(|| question_list(report, Listed::Correct, &go_to)) }
                </div>
            </div>
        </div>
    }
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
    if !report.config.is_homework() {
        text += " Nothing has been sent to anyone.";
    }
    text
}

fn review_mistakes_button(report: &Report, go_to: &Callback<Option<usize>>) -> Option<Html> {
    let first = report.grades.iter().position(|grade| !grade.is_right)?;
    let class = classes!((!report.config.is_homework()).then_some("primary"));
    let onclick = go_to.reform(move |_: MouseEvent| Some(first));
    Some(html! { <button type="button" {class} {onclick}>{ "Review my mistakes" }</button> })
}

/// The questions that a list holds.
#[derive(Clone, Copy, PartialEq)]
enum Listed {
    Missed,
    Correct,
}

/// Lists either the correct or the missed questions.
fn question_list(report: &Report, listed: Listed, go_to: &Callback<Option<usize>>) -> Html {
    let is_right = listed == Listed::Correct;
    let title = if is_right { "Correct" } else { "To revise" };
    let (_, n) = report.score();
    let positions: Vec<usize> = (0..n).filter(|at| report.grades[*at].is_right == is_right).collect();
    html! {
        <div hidden={positions.is_empty()}>
            <h3>{ title }</h3>
            <ul>{ for positions.iter().map(|at| question_row(report, *at, go_to)) }</ul>
        </div>
    }
}

/// Asks whether the result is the reader's, who may be at a shared computer.
fn whose(name: &str) -> String {
    if name.trim().is_empty() { "Not your result? ".to_owned() } else { format!("Not {}? ", name.trim()) }
}

/// Renders the button that opens a similar exam with other questions.
fn another_exam(site: &Site, config: &ExamConfig, is_primary: bool) -> Html {
    let similar = Location { route: Route::Exam, query: config.to_unseeded_query() };
    let onclick = site.push.reform(move |_: MouseEvent| similar.clone());
    html! { <button type="button" class={classes!(is_primary.then_some("primary"))} {onclick}>{ "Take another exam" }</button> }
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

/// Renders a question with its answers. On screen, a correct one shows only its subject.
fn question_row(report: &Report, at: usize, go_to: &Callback<Option<usize>>) -> Html {
    let item = &report.questions.items[at];
    let response = report.answers[at].response.as_ref();
    let is_right = report.grades[at].is_right;
    let (class, sign) = if is_right { ("right", "✓") } else { ("wrong", "✗") };

    let answers = match &item.task {
        ExamTask::Card(question) => answer_rows(question, response),
        ExamTask::Part(part) => part_rows(part.part(), response),
    };

    html! {
        <li key={at} class={classes!("marked-question", is_right.then_some("brief"))}>
            <span {class} aria-hidden="true">{ sign }</span>
            <div>
                <p class="subject">{ format!("Question {}: {}", item.label, subject(&item.task)) }</p>
                <div class="whole"><p>{ prompt(&item.task) }</p>{ answers }</div>
            </div>
            <button type="button" class="plain" aria-label={format!("Review question {}", item.label)}
                onclick={go_to.reform(move |_: MouseEvent| Some(at))}>{ "Review" }</button>
        </li>
    }
}

fn subject(task: &ExamTask) -> &'static str {
    match task {
        ExamTask::Card(question) => content::term(&question.card.term).map_or(question.topic.title, |term| &term.title),
        ExamTask::Part(part) => part.kind.title,
    }
}

/// Renders what was asked. Only a problem's first part has its statement.
fn prompt(task: &ExamTask) -> Html {
    match task {
        ExamTask::Card(question) => prompt_view(&question.text(&question.card.prompt), definition),
        ExamTask::Part(part) => {
            let statement = (part.index == 0)
                .then(|| html! { <span class="setup">{ message(&part.problem.statement) }{ " " }</span> });
            html! { <>{ for statement }<b>{ &part.part().question }</b></> }
        }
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
            <h3 id="last-step">{ "Send your report" }</h3>
            <p>{ "This page sends nothing by itself. Copy the report or save it, and send it as your teacher has asked." }</p>
            { send_form(site, report, handle) }
        </section>
    }
}

fn sharing(site: &Site, report: &Report, handle: &AttemptHandle) -> Html {
    let config = report.config;
    let summary = if config.is_homework() { "Share or print" } else { "Send to your teacher, share or print" };
    // Homework has this form in its last step.
    let form = (!config.is_homework()).then(|| send_form(site, report, handle));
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
