//! One question of an exam that has been handed in, marked and explained in the card player.

use faultline_platform::navigation::{Link, Location, Site};
use faultline_platform::query;
use faultline_platform::route::{CHOSEN_KEY, Route};
use faultline_study::exam::{ExamTask, Item, Report};
use faultline_study::question::Grade;
use faultline_ui::widgets::dynamic_text;
use yew::prelude::*;

use super::numbers::{NumberState, numbers};
use super::part_view::{PartFrame, marked_part};
use crate::pages::quiz::card_view::{CardFrame, CardPhase, marked_answer};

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

pub fn review(site: &Site, report: &Report, at: usize) -> Html {
    let go_to = navigator(site, report);
    let name = format!("Question {} of {}", report.questions.items[at].label, report.questions.n_questions());
    let actions = html! { <>{ for buttons(report, at, &go_to) }</> };
    let question = marked_question(report, at, name.clone(), actions);

    html! {
        <div key="review" class="page card-set exam">
            <div class="set-header">
                <h1 tabindex="-1" dir="auto">{ super::report::heading(report.config) }</h1>
                <p class="card-place">{ dynamic_text(name) }</p>
                { numbers(report.items().map(number_state), at, &go_to.reform(Some)) }
            </div>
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
        None => retry_link(report).into_iter().chain([button("primary", "Back to the result", None)]).collect(),
    }
}

fn marked_question(report: &Report, at: usize, name: String, actions: Html) -> Html {
    let item = &report.questions.items[at];
    let response = report.answers[at].response.as_ref();
    match &item.task {
        ExamTask::Card(question) => html! {
            <CardFrame key={item.id()} card={question.card} numeric={question.numeric().cloned()}
                phase={CardPhase::Answered} {name} {actions}>
                { marked_answer(question, response) }
            </CardFrame>
        },
        ExamTask::Part(part) => html! {
            <PartFrame key={item.id()} part={part.clone()} response={response.cloned()} on_change={None}
                {name} {actions}>
                { marked_part(part, response) }
            </PartFrame>
        },
    }
}

fn number_state((item, grade): (&Item, &Grade)) -> NumberState {
    let label = item.label.clone();
    if grade.is_right {
        NumberState { label, class: classes!("right"), sign: "✓", words: "correct".to_owned() }
    } else {
        NumberState { label, class: classes!("wrong"), sign: "✗", words: "missed".to_owned() }
    }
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
