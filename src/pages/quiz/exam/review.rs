//! One question of an exam that has been handed in, marked and explained in the card player.

use faultline_platform::navigation::{Link, Location, Site};
use faultline_platform::query;
use faultline_platform::route::{CHOSEN_KEY, Route};
use faultline_study::exam::{ExamTask, Report, Sitting};
use yew::prelude::*;

use super::in_progress::n_questions;
use super::numbers::{NumberState, numbers};
use super::part_view::{PartFrame, part_feedback, part_rows};
use super::storage::AttemptHandle;
use super::written;
use crate::pages::quiz::card_view::{CardFrame, CardPhase, Footer, answer_rows, feedback, top_bar};

/// Precedes the number of the question, from 1, at the end of the exam's query.
const MARKER: &str = "&review=";

/// Splits a query into the exam's own and the position of the question that is being reviewed.
pub fn split_query(query: &str) -> (&str, Option<usize>) {
    let split =
        query.rsplit_once(MARKER).and_then(|(exam, nth)| Some((exam, nth.parse::<usize>().ok()?.checked_sub(1))));
    split.unwrap_or((query, None))
}

/// Returns the callback that opens the review of a question, or the result.
pub fn navigator(site: &Site, report: &Report) -> Callback<Option<usize>> {
    let exam = report.config.to_query();
    site.push_in_page.reform(move |at: Option<usize>| {
        let query = at.map_or_else(|| exam.clone(), |at| format!("{exam}{MARKER}{}", at + 1));
        Location { route: Route::Exam, query }
    })
}

pub fn review(site: &Site, report: &Report, handle: &AttemptHandle, sitting: &Sitting, at: usize) -> Html {
    let go_to = navigator(site, report);
    let name = format!("Question {} of {}", sitting.label(at), n_questions(sitting));
    let footer = Footer { buttons: buttons(report, at, &go_to).into_iter().collect(), ..Footer::default() };
    let question = if at < report.answers.len() {
        marked_question(report, at, name, footer)
    } else {
        written::marked_question(sitting, at, handle, name, footer)
    };

    let states = (0..sitting.n_positions()).map(|position| number_state(report, sitting, position));
    html! {
        <div key="review" class="page card-set exam">
            { top_bar(&super::report::heading(report.config), numbers(states, at, &go_to.reform(Some))) }
            <div>{ question }</div>
        </div>
    }
}

/// Renders the ways on from the question at `at`.
fn buttons(report: &Report, at: usize, go_to: &Callback<Option<usize>>) -> Vec<Html> {
    let button = |class: &'static str, name: &'static str, to: Option<usize>| {
        let onclick = go_to.reform(move |_: MouseEvent| to);
        html! { <button key={name} type="button" {class} {onclick}>{ name }</button> }
    };

    let next_mistake = (at + 1..report.grades.len()).find(|later| !report.grades[*later].is_right);
    match next_mistake {
        Some(next) => vec![button("plain", "Back to the result", None), button("primary", "Next mistake", Some(next))],
        None => vec![button("primary", "Back to the result", None)],
    }
}

fn marked_question(report: &Report, at: usize, name: String, footer: Footer) -> Html {
    let item = &report.questions.items[at];
    let response = report.answers[at].response.as_ref();
    match &item.task {
        ExamTask::Card(question) => html! {
            <CardFrame key={item.id()} card={question.card} numeric={question.numeric().cloned()}
                phase={CardPhase::Answered} {name} back={feedback(question, response)} {footer}>
                { answer_rows(question, response) }
            </CardFrame>
        },
        ExamTask::Part(part) => html! {
            <PartFrame key={item.id()} part={part.clone()} response={response.cloned()} on_change={None}
                {name} back={part_feedback(part, response)} {footer}>
                { part_rows(part.part(), response) }
            </PartFrame>
        },
    }
}

fn number_state(report: &Report, sitting: &Sitting, position: usize) -> NumberState {
    let (class, sign, words) = match report.grades.get(position) {
        Some(grade) if grade.is_right => ("right", "✓", "correct"),
        Some(_) => ("wrong", "✗", "missed"),
        None => ("filled", "", "marked by you"),
    };
    NumberState { label: sitting.label(position), class: classes!(class), sign, words: words.to_owned() }
}

/// Renders a link that asks the missed cards again. A list of cards cannot name those of an own deck.
pub fn retry_link(report: &Report) -> Option<Html> {
    let missed = report.items().filter(|(_, grade)| !grade.is_right).filter_map(|(item, _)| item.card());
    let ids = missed.map(|question| question.card.id.as_str()).collect::<Vec<_>>().join(",");
    if ids.is_empty() || report.config.has_own_deck() {
        return None;
    }

    let query = query::write(&[(CHOSEN_KEY, ids)]);
    Some(html! { <Link key="retry" to={Route::Cards} {query}>{ "Retry the missed cards" }</Link> })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_reviewed_question_is_split_from_the_exam() {
        assert_eq!(split_query("seed=7&n=4&review=3"), ("seed=7&n=4", Some(2)));
        assert_eq!(split_query("seed=7&review=0"), ("seed=7", None));
        assert_eq!(split_query("seed=7&review=x"), ("seed=7&review=x", None));
    }
}
