//! The exams and homework that a student has begun or handed in.

use faultline_platform::browser;
use faultline_platform::navigation::Link;
use faultline_platform::route::Route;
use faultline_study::exam::{Attempt, Attempts};
use faultline_study::scheduler::LocalTime;
use faultline_ui::widgets::placeholder;
use yew::prelude::*;

struct SavedExam {
    /// No other entry has the same.
    name: String,
    query: String,
}

/// Renders a link to each exam, starting with the one that was worked on last.
pub fn earlier_exams(attempts: &Attempts) -> Html {
    if attempts.iter().next().is_none() {
        return placeholder();
    }

    let link = |SavedExam { name, query }| html! { <li><Link to={Route::Exam} {query}>{ name }</Link></li> };
    html! {
        <details>
            <summary>{ "Your exams and homework" }</summary>
            <ul>{ for list(attempts, browser::local_time()).into_iter().map(link) }</ul>
        </details>
    }
}

fn list(attempts: &Attempts, now: LocalTime) -> Vec<SavedExam> {
    let mut listed_ids = Vec::new();
    let mut exams: Vec<SavedExam> = Vec::new();
    for attempt in attempts.latest_first() {
        if listed_ids.contains(&&attempt.exam_id) {
            continue;
        }
        listed_ids.push(&attempt.exam_id);

        let is_handed_in = attempt.is_over(now.at);
        let name = names(attempt, is_handed_in, now).find(|name| exams.iter().all(|exam| exam.name != *name));
        exams.push(SavedExam { name: name.unwrap_or_default(), query: attempt.paper.query.clone() });
    }
    exams
}

/// Iterates over ever more exact names for an attempt.
fn names(attempt: &Attempt, is_handed_in: bool, now: LocalTime) -> impl Iterator<Item = String> {
    let title = attempt.config().title;
    let (usual, dated) = match (title.is_empty(), is_handed_in) {
        (true, true) => ("Last result".to_owned(), "Result".to_owned()),
        (true, false) => ("Unfinished exam".to_owned(), "Unfinished exam".to_owned()),
        (false, true) => (format!("Result: {title}"), format!("Result: {title}")),
        (false, false) => (format!("Unfinished: {title}"), format!("Unfinished: {title}")),
    };

    let dated = format!("{dated}, {}", LocalTime { at: attempt.clock.started_at, ..now }.date_and_time());
    [usual, dated.clone()].into_iter().chain((2..).map(move |nth| format!("{dated} ({nth})")))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_exam_is_listed_once_under_a_name_of_its_own() {
        let attempt = |query: &str, at: u64| format!("\nexam,f,{query}\nclock,{at},0,{at}\n");
        let attempts = [
            attempt("seed=1&minutes=1", 1),
            attempt("seed=2&minutes=1", 2),
            attempt("seed=3&minutes=1", 3),
            attempt("seed=4&minutes=none&title=Week+1", 4) + "handed,5\n",
            attempt("seed=4&minutes=none&title=Week+1", 6),
        ];
        let (attempts, _) = Attempts::parse(&format!("faultline-exam,2\n{}", attempts.concat())).unwrap();

        let exams = list(&attempts, LocalTime { at: 600_000, utc_offset_min: 0 });
        assert_eq!(
            exams.iter().map(|exam| exam.name.as_str()).collect::<Vec<_>>(),
            ["Unfinished: Week 1", "Last result", "Result, 1970-01-01 00:00", "Result, 1970-01-01 00:00 (2)"]
        );
    }
}
