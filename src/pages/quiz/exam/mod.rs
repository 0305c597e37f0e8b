//! The exam page: a mock exam, or a lecturer's homework.
//!
//! The query string determines the questions, and `storage` persists the answers. The page shows the `landing`
//! page, the exam `in_progress`, the marking of its `written` answers, or the `report`, whose questions open in a `review`
//! (`review=3`). Each exam has its own attempt. `other_attempts` leads to the rest at this exam, and `earlier` to other exams.

mod earlier;
mod in_progress;
mod landing;
mod numbers;
mod other_attempts;
mod part_view;
pub mod problem_code;
mod report;
mod review;
mod scores;
mod sending;
mod size_fields;
mod storage;
mod written;

use std::rc::Rc;

use faultline_platform::attachment::is_attached;
use faultline_platform::content::TextBundle;
use faultline_platform::loader::{LoadState, use_text_bundles};
use faultline_platform::navigation::{Location, Site, current_location, use_site};
use faultline_platform::query::Query;
use faultline_platform::route::Route;
use faultline_platform::{browser, embed};
use faultline_study::decks::{DecksHandle, use_decks};
use faultline_study::exam::{AttemptId, ExamConfig, PracticeHistory, QuestionSet, Report, received_link};
use faultline_study::progress::activity::use_activity;
use faultline_study::progress::{self, use_progress};
use faultline_study::question::AnswerText;
use wasm_bindgen::JsValue;
use yew::prelude::*;

pub use self::landing::NO_EXAM_CARDS;
use self::landing::{ExamSetup, LENGTHS, landing_page};
use self::problem_code::{pose, use_problem_code};
pub use self::size_fields::size_fields;
use self::storage::{AttemptHandle, use_attempt};
use super::card_view::{top_bar, use_card_keys, use_glossary};
use super::due::use_study_scope_with;

/// An exam's landing page, its questions or its report, depending on how far the attempt is.
#[component]
pub fn ExamPage() -> Html {
    let site = use_site();
    let decks = use_decks();
    let scope = use_study_scope_with(&decks);

    let (query, reviewed_position) = review::split_query(&site.location.query);
    let (mut config, warnings) = ExamConfig::from_query(query, &scope.all_topics);
    if query.is_empty() {
        config.topics = scope.exam_topics();
        config.n = LENGTHS[0].n_questions;
    }
    let has_seed = ExamConfig::has_seed(&site.location.query);
    if let Some(seed) = use_random_seed(has_seed) {
        config.seed = seed;
    }

    let (is_ready, loading) = use_material(&config, scope.is_loaded);
    let (config, questions) = use_questions(config, &decks, is_ready, !has_seed);
    let attempt = use_attempt(&config, questions.clone());
    use_record_reviews(&attempt);
    use_post_answers(&attempt);
    use_focus(&attempt, reviewed_position);
    use_decks_in_address(&site);
    use_card_keys();
    let is_submitted = attempt.submitted_at().is_some();
    use_glossary(is_submitted);

    if let Some((sitting, report)) = attempt.sitting.as_deref().zip(attempt.report()) {
        let reviewed_position = reviewed_position.filter(|at| report.shows_key() && *at < sitting.n_positions());
        return match (written::first_unmarked(sitting), reviewed_position) {
            (Some(at), _) => html! { <written::Marking handle={attempt.clone()} {at} /> },
            (None, Some(at)) => review::review(&site, &report, &attempt, sitting, at),
            (None, None) => report::report(&site, &report, &attempt, sitting),
        };
    }
    if attempt.sitting.is_some() {
        return html! { <in_progress::ExamPaper handle={attempt.clone()} /> };
    }

    let heading = top_bar(config.name(), Html::default());
    let setup = ExamSetup { site, config, attempt, questions };
    let warnings = if scope.is_loaded { &*warnings } else { &[] };
    let body = landing_page(&setup, warnings, loading.view());
    html! { <div key="setup" class="page card-set exam">{ heading }{ body }</div> }
}

/// Loads an exam's cards and problems. Returns whether all have loaded, and the state of what is loading.
#[hook]
fn use_material(config: &ExamConfig, is_loaded: bool) -> (bool, LoadState) {
    let loading_cards = use_text_bundles(config.topics.iter().map(|topic| TextBundle::Cards(topic)).collect());
    let has_all_cards = is_loaded && config.topics.iter().all(|topic| TextBundle::Cards(topic).texts().is_some());
    let (has_problems, loading_problems) = use_problem_code(if is_loaded { config.problem_labs() } else { Vec::new() });

    let loading = if has_all_cards { loading_problems } else { loading_cards };
    (has_all_cards && has_problems, loading)
}

/// Draws the questions once their material `is_ready`, and lists them in the config. Only an exam that `is_new` depends
/// on what the student has practised.
#[hook]
fn use_questions(
    config: ExamConfig,
    decks: &DecksHandle,
    is_ready: bool,
    is_new: bool,
) -> (ExamConfig, Rc<Option<QuestionSet>>) {
    let progress = use_progress().progress;
    let activity = use_activity();

    // User decks can change while the page is open, so they are a dependency.
    let drawn = use_memo((config, is_ready, decks.collection.clone()), |(config, is_ready, _)| {
        if !is_ready {
            return (config.clone(), Rc::new(None));
        }

        let is_personal = is_new && browser::IS_BROWSER;
        let history = is_personal.then(|| PracticeHistory {
            progress: &progress,
            activity: &activity,
            now: browser::now_ms() as u64,
        });
        let config = config.with_listed_questions(history);
        let questions = QuestionSet::new(&config, pose);
        (config, Rc::new(Some(questions)))
    });
    (*drawn).clone()
}

/// Returns the absolute URL of an exam, with the decks that came in its link.
fn exam_url(site: &Site, config: &ExamConfig) -> String {
    let query = config.to_query();
    browser::absolute_url(&site.href(&Route::Exam, &received_link::with_decks(&query).unwrap_or(query)))
}

/// Keeps those decks in the address bar. The router does not learn of them, because it would take them in again.
#[hook]
fn use_decks_in_address(site: &Site) {
    let root = site.root.clone();
    // After every render, since the router may rewrite the address without changing the query.
    use_effect(move || {
        let lacks_decks =
            |shown: &Location| shown.route == Route::Exam && !Query::new(&shown.query).pairs().any(is_attached);
        let shown = current_location(&root).filter(lacks_decks);
        if let Some(query) = shown.and_then(|shown| received_link::with_decks(&shown.query)) {
            browser::replace_url(&embed::with_options(root.url(&Route::Exam, &query)));
        }
    });
}

/// Generates a random seed if the URL has none: a new one on each visit and after each exam.
#[hook]
fn use_random_seed(has_exam: bool) -> Option<u64> {
    // Prerendering must be deterministic.
    let needs_seed = !has_exam && browser::IS_BROWSER;
    *use_memo(needs_seed, |needs_seed| needs_seed.then(browser::new_seed).flatten())
}

/// Records the answers as reviews and results once the exam is submitted, and not before. Recording them again has no effect.
#[hook]
fn use_record_reviews(attempt: &AttemptHandle) {
    let handle = use_progress();
    let is_loaded = handle.status != progress::StorageStatus::NotLoaded;
    let attempt = attempt.clone();

    use_effect_with((attempt.submitted_at(), is_loaded), move |_| {
        if is_loaded && let Some(report) = attempt.report() {
            report.record_problems();
            handle.record_all(&report.reviews(browser::local_time().utc_offset_min));
        }
    });
}

/// Posts the answers to the host page when the attempt on screen ends, and not when its result is opened again.
#[hook]
fn use_post_answers(attempt: &AttemptHandle) {
    let in_progress = use_mut_ref(|| None::<AttemptId>);
    if let Some(sitting) = attempt.sitting.as_deref().filter(|sitting| sitting.attempt.submitted_at.is_none()) {
        *in_progress.borrow_mut() = Some(sitting.attempt.id());
    }

    let attempt = attempt.clone();
    use_effect_with(attempt.submitted_at(), move |_| {
        let Some(report) = attempt.report() else { return };
        let has_just_ended = in_progress.borrow_mut().take().is_some_and(|id| report.attempt.has_id(&id));
        if has_just_ended {
            post_answers(&report);
        }
    });
}

/// Moves the focus to each question, and to the score, after it renders.
#[hook]
fn use_focus(attempt: &AttemptHandle, reviewed: Option<usize>) {
    let sitting = attempt.sitting.as_deref();
    let position = sitting
        .map(|it| (it.attempt.id(), it.attempt.submitted_at.map(|_| written::first_unmarked(it)), it.at(), reviewed));
    use_effect_with(position, move |position| {
        if position.is_some() {
            browser::scroll_up_to(".set-header");
            // Orca ignores a move of the focus in the task that removes "Begin".
            browser::focus_after_render(".prompt".to_owned(), browser::focus);
            numbers::scroll_to_current();
        }
    });
}

/// Posts each answer of a submitted exam to the host page.
fn post_answers(report: &Report) {
    let shows_key = report.shows_key();
    for (item, grade) in report.items() {
        let given = grade.given.as_ref().map(AnswerText::plain);
        let texts = [
            ("card", Some(item.id())),
            ("kind", Some(item.card().map_or("problem", |question| question.kind.name()).to_owned())),
            ("topic", Some(item.topic().id.to_owned())),
            ("rating", given.is_some().then(|| if grade.is_right { "good" } else { "again" }.to_owned())),
            ("given", given),
            ("expected", shows_key.then(|| grade.right.plain())),
        ];
        let texts = texts.map(|(name, text)| (name, text.map_or(JsValue::NULL, JsValue::from)));
        let values: Vec<(&str, JsValue)> = texts.into_iter().chain([("correct", grade.is_right.into())]).collect();
        embed::post_to_host("answer", &values);
    }
}
