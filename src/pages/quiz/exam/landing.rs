//! The page before an exam: what to expect, its length, and a Begin button.

use std::rc::Rc;

use faultline_platform::course_path::in_course_order;
use faultline_platform::format::pluralise;
use faultline_platform::navigation::{Link, Site};
use faultline_platform::query::{QueryWarning, value_of};
use faultline_platform::route::Route;
use faultline_platform::{browser, embed};
use faultline_study::exam::{ExamConfig, Mismatch, Paper, QuestionFilter, QuestionSet};
use faultline_ui::notice::query_warnings;
use faultline_ui::widgets::{client_only, dynamic_text, select};
use yew::prelude::*;

use super::earlier::earlier_exams;
use super::other_attempts::{attempts_at_this_exam, mismatch_notice, other_exam};
use super::storage::AttemptHandle;
use crate::pages::common::sketches;
use crate::pages::quiz::card_view::{CardTable, Footer};

/// A length that a mock exam can have.
pub struct Length {
    pub n_questions: u8,
    minutes: u8,
}

/// The lengths on offer, starting with the default.
pub const LENGTHS: [Length; 3] = [
    Length { n_questions: 8, minutes: 20 },
    Length { n_questions: 16, minutes: 40 },
    Length { n_questions: 24, minutes: 60 },
];

/// The advice for a deck that has only cards which students mark themselves.
pub const NO_EXAM_CARDS: &str = "Homework needs cards with wrong choices, steps or a unit, and these have none. \
                                 Save the deck as CSV, add columns such as “wrong 1” and “wrong 2”, and open it again.";

const EMPTY: &str =
    "This exam is empty: its topics have no questions of the chosen kind, or its deck is not in this browser.";

const TIMED: &str = "The clock starts when you press Begin, and keeps running if you close the page.";
const UNTIMED: &str = "You can close the page, and continue later from this link. This browser keeps your answers.";
const UNSAVED: &str =
    "Your answers cannot be saved, because storage is full or blocked. Keep this page open until you have handed in.";
const FRAMED: &str =
    "If you begin inside this site, do not close your browser before you have sent or saved your result.";

/// An exam that has not begun.
#[derive(Clone)]
pub struct ExamSetup {
    pub site: Site,
    pub config: ExamConfig,
    pub attempt: AttemptHandle,
    pub questions: Rc<Option<QuestionSet>>,
}

impl ExamSetup {
    /// Renders the student's attempt if this link cannot show it, and otherwise what they did last.
    fn earlier_work(&self) -> Html {
        match &self.attempt.mismatched {
            Some((attempt, mismatch)) => mismatch_notice(&self.attempt, attempt, *mismatch),
            None => other_exam(&self.attempt),
        }
    }

    /// Returns the questions, or `None` while the cards are loading.
    fn questions(&self) -> Option<&QuestionSet> {
        (*self.questions).as_ref()
    }

    fn n_questions(&self) -> Option<usize> {
        self.questions().map(|questions| questions.n_questions() + questions.written.len())
    }

    /// Returns the callback that starts the attempt and its timer.
    fn on_begin(&self) -> Callback<MouseEvent> {
        let setup = self.clone();
        Callback::from(move |_: MouseEvent| {
            if let Some(questions) = &*setup.questions {
                setup.site.replace_query.emit(setup.config.to_query());
                setup.attempt.begin(Paper::new(&setup.config, questions));
            }
        })
    }
}

/// Renders the page, with `loading` in place of the exam's size until its cards have loaded.
pub fn landing_page(setup: &ExamSetup, warnings: &[QueryWarning], loading: Html) -> Html {
    let config = &setup.config;
    let topics: Vec<&str> = in_course_order(&config.topics).iter().map(|topic| topic.title).collect();
    let is_drawn_here = value_of(&setup.site.location.query, "questions").is_none();
    let shortage = setup.n_questions().map_or("", |n| shortage(config, n, is_drawn_here));

    let front = html! {
        <>
            <p class="eyebrow">{ dynamic_text(topics_sentence(&topics) + shortage) }</p>
            { setup.n_questions().map_or(loading, |n| headline(setup, n)) }
            { rules(setup) }
        </>
    };
    let back = html! {
        <>
            <div class="step-picture squared">{ sketches::exam() }</div>
            <div class="exam-more">
                { attempts_at_this_exam(&setup.site, &setup.attempt) }
                { earlier_exams(setup.attempt.all_attempts()) }
                { for_teachers(setup) }
            </div>
        </>
    };
    let footer =
        Footer { tools: length_field(setup), buttons: client_only(|| begin_button(setup)), ..Footer::default() };

    html! {
        <div class="exam-door">
            { query_warnings(warnings) }
            <div>{ setup.earlier_work() }</div>
            { CardTable { name: "Before you begin".into(), class: classes!("set-summary"), front, back, footer }.view() }
        </div>
    }
}

/// Renders the exam's size and time limit, or why it is empty.
fn headline(setup: &ExamSetup, n_questions: usize) -> Html {
    let config = &setup.config;
    if n_questions == 0 {
        let lacks_exam_cards = config.has_own_deck() && config.kinds == QuestionFilter::All && config.is_homework();
        return html! { <p class="lead">{ if lacks_exam_cards { NO_EXAM_CARDS } else { EMPTY } }</p> };
    }

    let noun = match config.kinds {
        QuestionFilter::All => "question",
        QuestionFilter::Predictions => "prediction",
        QuestionFilter::Calculations => "calculation",
    };
    let weighed = setup.questions().filter(|questions| config.is_homework() && questions.has_parts());
    let marks = weighed.map(|questions| format!(", {} marks", questions.n_marks())).unwrap_or_default();
    let limit = match config.minutes {
        Some(minutes) => format!(" in {}", pluralise(minutes.into(), "minute")),
        None => ", no time limit".to_owned(),
    };
    html! { <h2 class="set-headline">{ dynamic_text(pluralise(n_questions, noun) + &marks + &limit) }</h2> }
}

/// Renders the choice of length, unless the link has fixed the questions.
fn length_field(ExamSetup { site, config, .. }: &ExamSetup) -> Html {
    if ExamConfig::has_seed(&site.location.query) || config.is_homework() {
        return Html::default();
    }

    let query_of = |length: &Length| {
        ExamConfig { n: length.n_questions, minutes: Some(length.minutes), ..config.clone() }.to_unseeded_query()
    };
    let mut options: Vec<_> = LENGTHS.iter().map(|it| (query_of(it), pluralise(it.minutes.into(), "minute"))).collect();
    let current = config.to_unseeded_query();
    if options.iter().all(|(query, _)| *query != current) {
        options.push((current.clone(), "As in the link".to_owned()));
    }
    select("Length", options, &current, site.replace_query.clone())
}

fn begin_button(setup: &ExamSetup) -> Html {
    let is_older = matches!(setup.attempt.mismatched, Some((_, Mismatch::OlderLink)));
    // In a frame, a notice above the page offers a new tab. Begin remains, because the host may forbid new tabs.
    let is_advised = !is_older && embed::framed_link().is_none();
    let class = classes!(is_advised.then_some("primary"));
    let has_questions = setup.n_questions().is_some_and(|n| n > 0);

    html! {
        <button type="button" {class} onclick={setup.on_begin()} disabled={!has_questions}>
            { dynamic_text(if is_older { "Begin this older version" } else { "Begin" }) }
        </button>
    }
}

fn rules(setup: &ExamSetup) -> Html {
    let config = &setup.config;
    let closing = match config.minutes {
        _ if !setup.attempt.can_save => UNSAVED,
        Some(_) => TIMED,
        None if embed::framed_link().is_some() => FRAMED,
        None => UNTIMED,
    };
    let has_own_numbers = config.has_own_numbers && setup.questions().is_some_and(|questions| questions.varies);

    let n_written = setup.questions().map_or(0, |questions| questions.written.len());
    let kinds = match n_written {
        0 => " You can change your answers until you hand in.".to_owned(),
        1 => " One question needs a written answer.".to_owned(),
        n => format!(" {n} of the questions need a written answer."),
    };

    html! {
        <ol class="exam-rules">
            <li>
                <b>{ "Answer in any order." }</b>{ dynamic_text(kinds) }
                <span hidden={!has_own_numbers}>
                    { " Your calculations and problems have numbers of their own, so other students’ answers will differ." }
                </span>
            </li>
            <li><b>{ "Hand in. " }</b>{ dynamic_text(closing) }</li>
            <li hidden={n_written == 0}><b>{ "Mark your written answers" }</b>{ " against the points of a model answer." }</li>
            <li hidden={!config.is_homework()}>
                <b>{ "Send your report" }</b>{ " to your teacher. This page sends nothing by itself." }
            </li>
        </ol>
    }
}

fn for_teachers(setup: &ExamSetup) -> Html {
    html! {
        <details>
            <summary>{ "For teachers" }</summary>
            <div>{ for setup.questions().map(|_| client_only(|| exam_link(&setup.site, &setup.config))) }</div>
            <p>
                { "Students see the answers after handing in, and can also find them in the page’s code. Use it for \
                   practice or for a supervised exam, and not to grade work done at home. Set your own exam in " }
                <Link to={Route::OwnCourse}>{ "Your course" }</Link>{ "." }
            </p>
        </details>
    }
}

/// Says so if the exam has only `n` of the questions that its link asks for.
fn shortage(config: &ExamConfig, n: usize, is_drawn_here: bool) -> &'static str {
    match config.chosen.len() + config.written.len() {
        n_chosen if (1..n_chosen).contains(&n) => {
            " Some questions of this link are missing. Ask your teacher for the whole link."
        }
        // A lecturer may choose fewer questions than the link's `n`.
        n_chosen if n_chosen > 0 && !is_drawn_here => "",
        _ if (1..config.n.into()).contains(&n) => " No more questions are available.",
        _ => "",
    }
}

/// Renders the exam's shareable URL.
pub fn exam_link(site: &Site, config: &ExamConfig) -> Html {
    let query = config.to_query();
    let url = browser::absolute_url(&site.href(&Route::Exam, &query));
    let intro = if config.has_own_deck() {
        "In a browser that has your deck, this link asks the same questions: "
    } else {
        "This link asks the same questions: "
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
