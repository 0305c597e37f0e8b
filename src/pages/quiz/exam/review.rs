//! One question of an exam that has been handed in, marked and explained in the card player.

use yew::prelude::*;

use super::numbers::{NumberState, numbers};
use super::part_view::{PartFrame, marked_part};
use crate::pages::quiz::card_view::{CardFrame, Phase, marked_answer};
use crate::platform::navigation::{Link, Location, Site};
use crate::platform::query;
use crate::platform::route::{CHOSEN_KEY, Route};
use crate::study::exam::{Item, Report, Task};
use crate::study::question::Grade;
use crate::ui::widgets::dynamic_text;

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
    let item = &report.questions.items[at];
    let n = report.grades.len();
    let go_to = navigator(site, report);
    let button = |class: &'static str, name: &'static str, to: Option<usize>| {
        html! { <button key={name} type="button" {class} onclick={go_to.reform(move |_: MouseEvent| to)}>{ name }</button> }
    };
    let buttons = match (at + 1..n).find(|later| !report.grades[*later].is_right) {
        Some(next) => vec![button("plain", "Back to the result", None), button("primary", "Next mistake", Some(next))],
        None => retry_link(report).into_iter().chain([button("primary", "Back to the result", None)]).collect(),
    };
    let state = |(item, grade): (&Item, &Grade)| {
        let (class, sign, words) =
            if grade.is_right { ("right", "✓", "correct") } else { ("wrong", "✗", "missed") };
        NumberState { label: item.label.clone(), class: classes!(class), sign, words: words.to_owned() }
    };
    let name = format!("Question {} of {}", item.label, report.questions.n_questions());
    let response = report.answers[at].response.as_ref();
    let actions = html! { <>{ for buttons }</> };
    let question = match &item.task {
        Task::Card(question) => html! {
            <CardFrame key={item.id()} card={question.card} numeric={question.numeric().cloned()}
                phase={Phase::Answered} name={name.clone()} {actions}>
                { marked_answer(question, response) }
            </CardFrame>
        },
        Task::Part(part) => html! {
            <PartFrame key={item.id()} part={part.clone()} response={response.cloned()} on_change={None} name={name.clone()} {actions}>
                { marked_part(part, response) }
            </PartFrame>
        },
    };
    html! {
        <div key="review" class="page card-set exam">
            <div class="set-header">
                <h1 tabindex="-1" dir="auto">{ super::report::heading(report.config) }</h1>
                <p class="card-place">{ dynamic_text(name) }</p>
                { numbers(report.items().map(state), at, &go_to.reform(Some)) }
            </div>
            <div>{ question }</div>
        </div>
    }
}

/// Renders a link that asks the missed cards again. A list of cards cannot name those of an own deck.
pub fn retry_link(report: &Report) -> Option<Html> {
    let missed =
        report.items().filter(|(_, grade)| !grade.is_right).filter_map(|(item, _)| Some(item.card()?.card.id.as_str()));
    let ids =
        Some(missed.collect::<Vec<_>>().join(",")).filter(|ids| !ids.is_empty() && !report.config.has_own_deck())?;
    Some(
        html! { <Link key="retry" to={Route::Cards} query={query::write(&[(CHOSEN_KEY, ids)])}>{ "Retry the missed cards" }</Link> },
    )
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
