//! The site's pages, one module each, and the components and helpers that only pages use.
//!
//! Each `*_page` function here is the entry point of a chunk. It renders the page for a route that the chunk covers.

mod byline;
mod capacity_calculator;
mod card_origin;
mod card_view;
mod cards;
mod class_results;
mod continue_bar;
mod course;
mod course_progress;
mod deck_topics;
mod decks;
mod door;
mod due;
mod due_today;
mod embed_builder;
pub mod embed_snippet;
mod embedding;
mod exam;
pub mod glossary;
mod home;
mod home_demo;
mod lab;
mod lab_gallery;
mod lab_tile;
mod lesson_end;
pub mod lesson_figure;
mod lesson_fold;
mod lesson_text;
mod metadata;
pub mod myths;
mod not_found;
#[cfg(not(lab = "all"))]
pub mod omitted;
pub mod own;
mod own_course;
mod own_work;
mod play;
mod practice;
mod progress;
mod progress_marks;
mod protocol_editor;
mod query_state;
mod quiz;
mod search;
pub mod share;
mod sketches;
mod story_editor;
mod study_settings;
mod teachers;
pub mod thumbnail;
mod topic;
mod topic_picker;
mod work_backup;

use yew::prelude::*;

use self::work_backup::WorkBackupReminder;
use crate::content::TextBundle;
use crate::platform::route::Route;
use crate::study::progress::{ProgressProvider, StorageBanner};
use crate::ui::storage_warning::storage_warnings;

pub use lab::lab_page;
pub use not_found::not_found;

/// Renders the home page.
pub fn home_page(route: &Route) -> Option<Html> {
    (*route == Route::Home).then(|| html! { <ProgressProvider><home::Home /></ProgressProvider> })
}

/// Renders the gallery of labs or the course page.
pub fn catalogue_page(route: &Route) -> Option<Html> {
    let page = match route {
        Route::Labs => html! { <lab_gallery::LabGallery /> },
        Route::Course => html! { <course::CoursePage /> },
        _ => return None,
    };
    Some(html! { <ProgressProvider>{ page }</ProgressProvider> })
}

/// Renders a lesson, the glossary, the myths page, search or the 404 page.
pub fn reading_page(route: &Route) -> Option<Html> {
    let page = match route {
        Route::Topic(topic) => topic::topic_page(topic, TextBundle::Concept(topic).texts()?),
        Route::Glossary => html! { <glossary::Glossary /> },
        Route::Myths => html! { <myths::MythsPage texts={TextBundle::Myths.texts()?} /> },
        Route::Search => html! { <search::Search /> },
        _ => not_found(&route.path()),
    };
    Some(html! { <ProgressProvider>{ page }</ProgressProvider> })
}

/// Renders a round of cards from the student's schedule.
pub fn daily_page(_: &Route) -> Option<Html> {
    Some(html! { <ProgressProvider banner={StorageBanner(storage_warnings)}><cards::DailyCards /></ProgressProvider> })
}

/// Renders a round of cards from a list.
pub fn card_list_page(route: &Route) -> Option<Html> {
    let list = |texts| html! { <cards::CardList route={route.clone()} {texts} /> };
    let page = match route {
        Route::Cards => list(None),
        Route::TopicCards(topic) => list(Some(TextBundle::Cards(topic).texts()?)),
        Route::InterviewPrep => list(Some(TextBundle::InterviewPrep.texts()?)),
        _ => return None,
    };
    Some(html! { <ProgressProvider banner={StorageBanner(storage_warnings)}>{ page }</ProgressProvider> })
}

/// Renders the Quiz page, or the progress and backup page.
pub fn progress_page(route: &Route) -> Option<Html> {
    let page = match route {
        Route::Quiz => html! { <quiz::QuizPage /> },
        Route::Progress => html! { <progress::ProgressPage /> },
        _ => return None,
    };
    Some(html! { <ProgressProvider banner={StorageBanner(storage_warnings)}>{ page }</ProgressProvider> })
}

/// Renders the exam or a round of problems.
pub fn assessment_page(route: &Route) -> Option<Html> {
    let page = match route {
        Route::Exam => html! { <exam::ExamPage /> },
        Route::Practice => html! { <practice::PracticePage /> },
        _ => return None,
    };
    Some(html! { <ProgressProvider banner={StorageBanner(storage_warnings)}>{ page }</ProgressProvider> })
}

/// Renders the capacity calculator.
pub fn capacity_calculator_page(route: &Route) -> Option<Html> {
    (*route == Route::CapacityCalculator).then(|| html! { <capacity_calculator::CapacityCalculator /> })
}

/// Renders the page for user-created decks.
pub fn user_decks_page(route: &Route) -> Option<Html> {
    match route {
        Route::Deck => Some(
            html! { <ProgressProvider banner={StorageBanner(storage_warnings)}><WorkBackupReminder /><decks::DecksPage /></ProgressProvider> },
        ),
        _ => None,
    }
}

/// Renders one of the pages for teachers.
pub fn teaching_page(route: &Route) -> Option<Html> {
    let page = match route {
        Route::Teachers => {
            html! { <ProgressProvider><WorkBackupReminder /><teachers::TeachersPage /></ProgressProvider> }
        }
        Route::OwnCourse | Route::CardExport => {
            html! { <ProgressProvider><WorkBackupReminder /><own_course::OwnCoursePage /></ProgressProvider> }
        }
        Route::ClassResults => html! { <class_results::ClassResultsPage /> },
        Route::EmbedBuilder => html! { <embed_builder::EmbedBuilder /> },
        Route::Embedding => html! { <embedding::EmbeddingPage /> },
        _ => return None,
    };
    Some(page)
}

/// Renders the protocol editor or the run file player.
pub fn protocol_editor_page(route: &Route) -> Option<Html> {
    match route {
        Route::ProtocolEditor => Some(html! { <protocol_editor::ProtocolEditorPage /> }),
        Route::Play => Some(html! { <play::PlayPage /> }),
        _ => None,
    }
}
