//! The page before an exam: what to expect, and a Begin button.

use std::rc::Rc;

use yew::prelude::*;

use super::storage::AttemptHandle;
use crate::platform::browser;
use crate::platform::course_path::in_course_order;
use crate::platform::navigation::{Link, Site};
use crate::platform::query::QueryWarning;
use crate::platform::route::Route;
use crate::study::exam::{Attempt, ExamConfig, QuestionFilter, QuestionSet, received_link};
use crate::ui::format::pluralise;
use crate::ui::notice::{notice, query_warnings};
use crate::ui::widgets::{client_only, dynamic_text, placeholder};

/// The advice for a deck that has only cards which students mark themselves.
pub const NO_EXAM_CARDS: &str = "An exam needs cards with wrong choices, steps or a unit, and these have none. \
                                 Save the deck as CSV, add columns such as “wrong 1” and “wrong 2”, and open it again.";

const EMPTY: &str =
    "This exam is empty: its topics have no questions of the chosen kind, or its deck is not in this browser.";

/// An exam that has not begun.
#[derive(Clone)]
pub struct ExamSetup {
    pub site: Site,
    pub config: ExamConfig,
    pub attempt: AttemptHandle,
    pub questions: Rc<Option<QuestionSet>>,
}

impl ExamSetup {
    /// Renders a notice if an attempt at a different exam is stored.
    fn other_attempt_notice(&self) -> Html {
        let Some(other) = &*self.attempt.other else { return placeholder() };
        let sentence = match other.submitted_at {
            Some(_) => "Beginning a new exam replaces the result of your last one. ",
            None => "Another exam is in progress, and its clock is running. Beginning this one deletes its answers. ",
        };
        let name = if other.submitted_at.is_some() { "See that result" } else { "Continue that exam" };
        let content = html! {
            <p>{ sentence }<Link to={Route::Exam} query={other.query.clone()}>{ name }</Link>{ "." }</p>
        };
        if other.submitted_at.is_some() { content } else { notice("Unfinished exam", content) }
    }

    /// Returns the number of questions, or `None` while the cards are loading.
    fn n_questions(&self) -> Option<usize> {
        self.questions.as_ref().as_ref().map(|questions| questions.items.len())
    }

    /// Returns the callback that starts the attempt and its timer.
    fn on_begin(&self) -> Callback<MouseEvent> {
        let setup = self.clone();
        Callback::from(move |_: MouseEvent| {
            if let Some(questions) = &*setup.questions {
                let query = setup.config.to_query();
                setup.site.replace_query.emit(query.clone());
                // With its decks, the attempt can be continued after the student has received other versions.
                let query = received_link::with_decks(&query).unwrap_or(query);
                setup.attempt.begin(Attempt::begin(questions, query, browser::local_time().at));
            }
        })
    }
}

/// Renders the page, with `loading` in place of the exam's size until its cards have loaded.
pub fn landing_page(setup: &ExamSetup, warnings: &[QueryWarning], loading: Html) -> Html {
    let n = setup.n_questions();
    let minutes = setup.config.minutes;
    let topics: Vec<&str> = in_course_order(&setup.config.topics).iter().map(|topic| topic.title).collect();
    let has_own_numbers =
        setup.config.has_own_numbers && setup.questions.as_ref().as_ref().is_some_and(QuestionSet::has_calculations);
    let is_short = n.is_some_and(|n| (1..setup.config.n.into()).contains(&n));
    let shortage = if is_short { " No more questions are available." } else { "" };
    let noun = match setup.config.kinds {
        QuestionFilter::All => "question",
        QuestionFilter::Predictions => "prediction",
        QuestionFilter::Calculations => "calculation",
    };
    let lacks_exam_cards = setup.config.has_own_deck() && setup.config.kinds == QuestionFilter::All;
    let begin = html! {
        <p>
            <button type="button" class="primary" onclick={setup.on_begin()} disabled={n.unwrap_or(0) == 0}>
                { "Begin" }
            </button>
        </p>
    };
    html! {
        <div class="exam-door">
            { query_warnings(warnings) }
            { setup.other_attempt_notice() }
            {
                match n {
                    None => loading,
                    Some(0) => html! { <p class="lead">{ if lacks_exam_cards { NO_EXAM_CARDS } else { EMPTY } }</p> },
                    Some(n) => html! {
                        <p class="lead">{ dynamic_text(format!("{}, {}", pluralise(n, noun), pluralise(minutes.into(), "minute"))) }</p>
                    },
                }
            }
            <p>{ dynamic_text(topics_sentence(&topics) + shortage) }</p>
            { client_only(|| begin) }
            <ul class="prose">
                <li>{ "The clock starts when you press Begin, and keeps running if you close the page." }</li>
                <li hidden={!has_own_numbers}>{ "Your calculations have numbers of their own, so other students’ answers will differ." }</li>
                <li>{ "You can answer in any order and change your answers. They are marked when you hand in." }</li>
            </ul>
            <p>{ "To practise with other topics or another length, set up an exam on the " }<Link to={Route::Quiz}>{ "Quiz page" }</Link>{ "." }</p>
            <details>
                <summary>{ "For teachers" }</summary>
                { client_only(|| exam_link(&setup.site, &setup.config)) }
                <p>
                    { "Students see the answers after handing in, and can also find them in the page’s code. Use it for \
                       practice or for a supervised exam, and not to grade work done at home. Set your own exam in " }
                    <Link to={Route::OwnCourse}>{ "Your course" }</Link>{ "." }
                </p>
            </details>
        </div>
    }
}

/// Renders the exam's shareable URL.
pub fn exam_link(site: &Site, config: &ExamConfig) -> Html {
    let query = config.to_query();
    let url = browser::absolute_url(&site.href(&Route::Exam, &query));
    let intro = match config.has_own_deck() {
        true => "In a browser that has your deck, this link asks the same questions: ",
        false => "This link asks the same questions: ",
    };
    html! {
        <p class="hint exam-link">
            { dynamic_text(intro) }<Link to={Route::Exam} {query}>{ url }</Link>
        </p>
    }
}

/// Describes the exam's topics. More than four are counted rather than listed.
fn topics_sentence(topics: &[&str]) -> String {
    match topics {
        [] => String::new(),
        [only] => format!("Topic: {only}."),
        few if few.len() < 5 => format!("Topics: {}.", few.join("; ")),
        all => format!("The questions are drawn from {} topics.", all.len()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn few_topics_are_named_and_many_are_counted() {
        for (topics, expected) in [
            (&[][..], ""),
            (&["CAP"], "Topic: CAP."),
            (&["CAP", "Quorums"], "Topics: CAP; Quorums."),
            (&["A", "B", "C", "D"], "Topics: A; B; C; D."),
            (&["A", "B", "C", "D", "E"], "The questions are drawn from 5 topics."),
        ] {
            assert_eq!(topics_sentence(topics), expected);
        }
    }
}
