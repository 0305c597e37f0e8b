//! The exam report page, which can be printed or copied for a teacher.

use wasm_bindgen::JsCast;
use yew::platform::spawn_local;
use yew::prelude::*;

use super::in_progress::answer_view;
use super::setup::exam_link;
use super::storage::AttemptHandle;
use crate::content::feedback_for;
use crate::platform::browser;
use crate::platform::navigation::Site;
use crate::platform::route::Route;
use crate::study::exam::class_results::NAME_PREFIX;
use crate::study::exam::{ExamConfig, ExamQuestion, Grade, Report};
use crate::ui::evidence_link::evidence_link;
use crate::ui::flashcard::misconception_note;
use crate::ui::rich_text::definition;
use crate::ui::table::{head, row, table};
use crate::ui::widgets::{client_only, hint, placeholder};

/// DOM id of the student name input.
const NAME_FIELD: &str = "exam-name";

/// Renders the report of a submitted attempt.
pub fn report(site: &Site, config: &ExamConfig, report: &Report, handle: &AttemptHandle) -> Html {
    let (n_right, n) = report.score();
    let percent = (100 * n_right + n / 2).checked_div(n).unwrap_or_default();
    let topics = report.by_topic().into_iter();
    let topics = topics.map(|(topic, n_right, n)| row(topic.title, vec![format!("{n_right} of {n}")])).collect();
    html! {
        <div class="report">
            <p class="lead" role="status">
                <strong>{ format!("{n_right} of {n} right ({percent} %)") }</strong>
                { format!(" in {}", report.time()) }
            </p>
            <p class="soft">{ report.conditions() }</p>
            { client_only(|| exam_link(site, config)) }
            { client_only(|| actions(site, config, report, handle)) }
            { table("Score by topic", &head(&["Topic", "Right"]), topics) }
            <ol class="marked">{ for report.items().map(|(item, grade)| graded_question(item, grade)) }</ol>
        </div>
    }
}

fn actions(site: &Site, config: &ExamConfig, report: &Report, handle: &AttemptHandle) -> Html {
    let text = report.text(&browser::absolute_url(&site.href(&Route::Exam, &site.location.query)));
    let on_copy = Callback::from(move |event: MouseEvent| {
        let text = text.clone();
        let button: web_sys::HtmlElement = event.target_unchecked_into();
        spawn_local(async move {
            let copy_status = match browser::copy(&(name_line() + &text)).await {
                Ok(()) => "Copied",
                Err(()) => "The browser did not allow copying",
            };
            button.set_inner_text(copy_status);
        });
    });
    let on_print = Callback::from(|_: MouseEvent| browser::print());
    let (handle, write_query, query) = (handle.clone(), site.replace_query.clone(), config.to_unseeded_query());
    // Drop the seed, so that the next exam has different questions.
    let on_leave = Callback::from(move |_: MouseEvent| {
        handle.discard();
        write_query.emit(query.clone());
    });
    html! {
        <div>
            <label class="field name">
                <span>{ "Your name (only in the text that you copy)" }</span>
                <input id={NAME_FIELD} type="text" autocomplete="name" maxlength="80" />
            </label>
            <p class="transfer actions">
                <button type="button" onclick={on_copy}>{ "Copy the report" }</button>
                <button type="button" onclick={on_print}>{ "Print" }</button>
                <button type="button" onclick={on_leave}>{ "Close the report" }</button>
            </p>
            { hint("Your answers now count as reviews: the questions that you answered wrongly come again today.") }
        </div>
    }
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

fn graded_question(item: &ExamQuestion, grade: &Grade) -> Html {
    let (class, verdict) = match (grade.is_right, &grade.given) {
        (true, _) => ("right", "✓ Right"),
        (false, Some(_)) => ("wrong", "✗ Not quite"),
        (false, None) => ("open", "○ No answer"),
    };
    html! {
        <li key={item.card.id.clone()} class={classes!("marked-one", class)}>
            <h2>{ definition(&item.text(&item.card.prompt)) }</h2>
            <div>
                <strong class="sign">{ verdict }</strong>
                { grade.given.as_ref().map(|given| html! { <>{ ": " }{ answer_view(given) }</> }) }
            </div>
            if grade.is_right {
                { placeholder() }
            } else {
                <div>{ "Right: " }{ answer_view(&grade.right) }</div>
            }
            { grade.distractor.and_then(feedback_for).map_or_else(placeholder, |note| misconception_note(note, definition)) }
            if item.card.why.is_empty() {
                { placeholder() }
            } else {
                <p class="why">{ definition(&item.text(&item.card.why)) }</p>
            }
            { evidence_link(item.evidence().as_ref()) }
        </li>
    }
}
