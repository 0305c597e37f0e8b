//! The progress page's section on lessons and labs.

use yew::prelude::*;

use crate::content::{LABS, Lab, Topic};
use crate::pages::common::progress_marks::{done_mark, lab_done_mark, lab_marks};
use crate::platform::course_path;
use crate::platform::navigation::Link;
use crate::platform::route::Route;
use crate::study::progress::StorageStatus;
use crate::study::progress::activity::{self, Activity, Kind};
use crate::ui::notice::notice;
use crate::ui::widgets::{dynamic_text, hint, placeholder};

/// Renders the numbers of labs finished, goals reached and lessons read.
pub fn course_totals(activity: &Activity) -> Html {
    let labs = || LABS.iter().map(|lab| activity.lab(lab));
    let n_read = course_path::topics().filter(|topic| activity.has_read(topic)).count();
    let totals: [(usize, usize, &str); 3] = [
        (activity.n_labs_finished(), LABS.len(), "labs finished"),
        (labs().map(|lab| lab.n_solved).sum(), labs().map(|lab| lab.n_challenges).sum(), "lab challenges solved"),
        (n_read, course_path::topics().count(), "lessons read"),
    ];
    let total = |(n_done, n_all, name): (usize, usize, &str)| {
        html! { <li><b>{ dynamic_text(n_done.to_string()) }</b>{ format!(" of {n_all} {name}") }</li> }
    };
    html! { <ul class="course-totals" aria-label="Totals">{ for totals.map(total) }</ul> }
}

/// Renders the labs that the student has started but not finished.
pub fn labs_in_progress(activity: &Activity) -> Html {
    let is_in_progress = |lab: &&Lab| {
        let done = activity.lab(lab);
        !done.is_finished && (done.step.is_some() || done.n_solved > 0)
    };
    let labs: Vec<&Lab> = course_path::topics().flat_map(course_path::labs_of).filter(is_in_progress).collect();
    html! {
        <section aria-labelledby="in-progress" hidden={labs.is_empty()}>
            <h2 id="in-progress">{ "Labs in progress" }</h2>
            <ul class="course-progress">{ for labs.iter().map(|lab| html! { <li key={lab.id}>{ lab_row(activity, lab) }</li> }) }</ul>
        </section>
    }
}

/// Renders every lesson and lab with its state, in course order.
pub fn lessons_and_labs(activity: &Activity) -> Html {
    let topic = |topic: &'static Topic| {
        let n_done = [Kind::Reading, Kind::Lesson].iter().rposition(|kind| activity.contains(*kind, topic.id, ""));
        html! {
            <li key={topic.id}>
                <p>
                    { done_mark(n_done.map_or(0, |index| index + 1), 2) }
                    <Link to={Route::Topic(topic)}>{ format!("Lesson: {}", topic.title) }</Link>
                </p>
                { for course_path::labs_of(topic).map(|lab| lab_row(activity, lab)) }
            </li>
        }
    };
    html! {
        <section>
            <h2 id="labs">{ "Lessons and labs" }</h2>
            <ol class="course-progress">{ for course_path::topics().map(topic) }</ol>
            { hint("A lab is finished when you reach its story’s summary, “What you learned”, and a lesson when you scroll to its end.") }
        </section>
    }
}

fn lab_row(activity: &Activity, lab: &'static Lab) -> Html {
    let done = activity.lab(lab);
    html! {
        <p>
            { lab_done_mark(done) }
            <Link to={Route::Lab(lab)} query={done.query()}>{ format!("Lab: {}", lab.title) }</Link>
            { lab_marks(done) }
        </p>
    }
}

/// Renders a warning if the activity log has a storage problem that the banner about `answers` does not cover.
pub fn activity_warning(answers: StorageStatus) -> Html {
    let (title, explanation) = match activity::storage_status() {
        _ if answers != StorageStatus::Persisted => return placeholder(),
        StorageStatus::NotLoaded | StorageStatus::Persisted => return placeholder(),
        StorageStatus::MemoryOnly(_) => (
            "Your latest progress in labs and lessons is not saved",
            "The browser’s storage is full. Export a backup below, then free some space.",
        ),
        StorageStatus::NewerVersion(_) => (
            "A newer Faultline saved your progress in labs and lessons",
            "This older version cannot read it and leaves it unchanged. Reload the page to get the newer version.",
        ),
    };
    notice(title, html! { <p>{ explanation }</p> })
}
