//! The ways to attempts other than the one on screen: a new one, others at this exam, and the last other exam.

use faultline_platform::browser;
use faultline_platform::format::pluralise;
use faultline_platform::navigation::{Link, Location, Site};
use faultline_platform::route::Route;
use faultline_study::exam::{Attempt, Mismatch};
use faultline_study::scheduler::LocalTime;
use faultline_ui::notice::notice;
use faultline_ui::widgets::{dynamic_text, paragraph, placeholder};
use yew::prelude::*;

use super::storage::AttemptHandle;

/// Renders the button that leads to a new attempt. It deletes nothing, because the old one may be another student's.
pub fn afresh_button(handle: &AttemptHandle) -> Html {
    set_aside_button(handle, "Start afresh")
}

/// Renders the way from an attempt in progress to the others at its exam, or else to a new one if it `is_homework`.
pub fn leave_attempt(handle: &AttemptHandle, is_homework: bool) -> Html {
    let has_others = !handle.others_at_this_exam().is_empty();
    let name = if has_others { "See the other attempts" } else { "Start afresh" };
    html! {
        <p class="afresh" hidden={!is_homework && !has_others}>
            { "Not your answers? " }
            { set_aside_button(handle, name) }
        </p>
    }
}

/// Renders a button that opens the page before the exam, which lists all its attempts.
fn set_aside_button(handle: &AttemptHandle, name: &'static str) -> Html {
    let handle = handle.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        handle.set_aside();
        browser::focus_after_render(".exam-door .primary".to_owned(), browser::focus);
    });
    html! { <button type="button" class="plain" {onclick}>{ dynamic_text(name) }</button> }
}

/// Says why the link does not show the student's attempt, and leads to it.
pub fn mismatch_notice(handle: &AttemptHandle, attempt: &Attempt, mismatch: Mismatch) -> Html {
    let (title, text) = mismatch_words(attempt, mismatch);
    let action = if attempt.submitted_at.is_some() { "See that result" } else { "Continue the newer version" };
    let class = if mismatch == Mismatch::OlderLink { "button primary" } else { "button" };
    let content = html! {
        <>
            { paragraph(text) }
            <div class="actions">
                <Link to={Route::Exam} query={attempt.paper.query.clone()} {class}>{ dynamic_text(action) }</Link>
                <p class="afresh">{ "Not your answers? " }{ afresh_button(handle) }</p>
            </div>
        </>
    };
    notice(title, content)
}

/// Returns the title and the text of the notice.
fn mismatch_words(attempt: &Attempt, mismatch: Mismatch) -> (&'static str, String) {
    let name = attempt.name.trim();
    let who = if name.is_empty() { "You" } else { name };
    match mismatch {
        Mismatch::OlderLink => {
            ("This link is out of date", format!("{who} opened a newer link, which has your teacher’s corrections."))
        }
        Mismatch::CorrectedSince => (
            "This homework has been corrected",
            format!(
                "{who} handed in another version. If your teacher has asked for this one, press Begin. The answers that \
                 still apply are filled in, and the first result stays as it is."
            ),
        ),
        Mismatch::MoreTime => (
            "This link gives more time",
            format!(
                "{who} ran out of time. Press Begin to continue with the same answers, for the time that has been added."
            ),
        ),
    }
}

/// Lists the attempts at this exam that are not on screen.
pub fn attempts_at_this_exam(site: &Site, handle: &AttemptHandle) -> Html {
    let attempts = handle.others_at_this_exam();
    if attempts.is_empty() {
        return placeholder();
    }

    html! {
        <section class="other-attempts" aria-labelledby="other-attempts">
            <h2 id="other-attempts">{ "Other attempts in this browser" }</h2>
            <ul>{ for attempts.into_iter().map(|attempt| attempt_row(site, handle, attempt)) }</ul>
        </section>
    }
}

fn attempt_row(site: &Site, handle: &AttemptHandle, attempt: &Attempt) -> Html {
    let description = describe(attempt, browser::local_time());
    let id = attempt.id();
    let query = attempt.paper.query.clone();
    let handle = handle.clone();
    let onclick = site.push.reform(move |_: MouseEvent| {
        handle.reopen(id.clone());
        Location { route: Route::Exam, query: query.clone() }
    });

    html! {
        <li key={attempt.clock.started_at}>
            { dynamic_text(description.clone()) }
            <button type="button" aria-label={format!("Open: {description}")} {onclick}>{ "Open" }</button>
        </li>
    }
}

fn describe(attempt: &Attempt, now: LocalTime) -> String {
    let (event, at) = match attempt.submitted_at {
        Some(at) => ("handed in", at),
        None => ("begun", attempt.clock.started_at),
    };
    let when = LocalTime { at, ..now }.date_and_time();

    let name = attempt.name.trim();
    let name = if name.is_empty() { "No name" } else { name };
    format!("{name}: {}, {event} {when}", pluralise(attempt.n_answered(), "answer"))
}

/// Points to the other exam that the student worked on last.
pub fn other_exam(handle: &AttemptHandle) -> Html {
    let Some(other) = handle.latest_other_exam() else { return placeholder() };
    let config = other.config();
    let is_over = other.is_over(browser::local_time().at);

    let sentence = match (is_over, config.is_homework()) {
        (true, true) => format!("Your result of “{}” stays in this browser. ", config.title),
        (true, false) => "Your last result stays in this browser. ".to_owned(),
        (false, true) => format!("You have not handed in “{}”. Its answers stay in this browser. ", config.title),
        (false, false) => "You have not handed in your last exam. Its answers stay in this browser. ".to_owned(),
    };
    let name = if is_over { "See that result" } else { "Continue that exam" };
    let content = html! {
        <p>{ dynamic_text(sentence) }<Link to={Route::Exam} query={other.paper.query.clone()}>{ name }</Link>{ "." }</p>
    };

    if !is_over && config.minutes.is_some() {
        return notice("Another exam’s clock is running", content);
    }

    // Somebody who starts afresh is not the student who did that exam.
    if handle.others_at_this_exam().is_empty() { content } else { placeholder() }
}
