//! The course page's totals of labs, challenges and lessons, and the warning if they are not saved.

use faultline_platform::content::LABS;
use faultline_platform::course_path;
use faultline_study::progress::StorageStatus;
use faultline_study::progress::activity::{self, Activity};
use faultline_ui::notice::notice;
use faultline_ui::widgets::{dynamic_text, placeholder};
use yew::prelude::*;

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

/// Renders a warning if the activity log has a storage problem that the banner about `answers` does not cover.
pub fn activity_warning(answers: StorageStatus) -> Html {
    let (title, explanation) = match activity::storage_status() {
        _ if answers != StorageStatus::Persisted => return placeholder(),
        StorageStatus::NotLoaded | StorageStatus::Persisted => return placeholder(),
        StorageStatus::MemoryOnly(_) => (
            "Your latest progress in labs and lessons is not saved",
            "The browser’s storage is full. Export a backup from the Quiz page, then free some space.",
        ),
        StorageStatus::NewerVersion(_) => (
            "A newer Faultline saved your progress in labs and lessons",
            "This older version cannot read it and leaves it unchanged. Reload the page to get the newer version.",
        ),
    };
    notice(title, html! { <p>{ explanation }</p> })
}
