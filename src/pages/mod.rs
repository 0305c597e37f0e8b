//! The site's pages, in one folder for each part of the site.
//!
//! Each `*_page` function here is the entry point of a chunk. It renders the page for a route that the chunk covers.

mod about;
mod accessibility;
pub mod common;
mod course;
mod home;
mod labs;
pub mod metadata;
mod not_found;
mod quiz;
mod search;
pub mod solve;
pub mod teach;
mod write;

use faultline_platform::content::TextBundle;
use faultline_platform::route::Route;
use faultline_study::progress::{ProgressProvider, StorageBanner};
pub use labs::lab::lab_page;
pub use not_found::not_found;
use yew::prelude::*;

use self::solve::exercises;
use self::teach::work_backup::WorkBackupReminder;
use crate::pages::common::storage_warning::{program_warnings, storage_warnings};

/// Renders the home page.
pub fn home_page(route: &Route) -> Option<Html> {
    (*route == Route::Home).then(|| html! { <ProgressProvider><home::Home /></ProgressProvider> })
}

/// Renders the gallery of labs or the course page.
pub fn catalogue_page(route: &Route) -> Option<Html> {
    match route {
        Route::Labs => Some(html! { <ProgressProvider><labs::gallery::LabGallery /></ProgressProvider> }),
        Route::Course | Route::Progress => Some(
            html! { <ProgressProvider banner={StorageBanner(storage_warnings)}><course::CoursePage /></ProgressProvider> },
        ),
        _ => None,
    }
}

/// Renders a lesson, the myths page, search, About or the 404 page.
pub fn reading_page(route: &Route) -> Option<Html> {
    let page = match route {
        Route::Topic(topic) => course::topic::topic_page(topic, TextBundle::Concept(topic).texts()?),
        Route::Myths => html! { <course::myths::MythsPage texts={TextBundle::Myths.texts()?} /> },
        Route::Search | Route::Glossary => html! { <search::Search /> },
        Route::About => html! { <about::AboutPage /> },
        _ => not_found(&route.path()),
    };
    Some(html! { <ProgressProvider>{ page }</ProgressProvider> })
}

/// Renders a round of cards from the student's schedule.
pub fn daily_page(_: &Route) -> Option<Html> {
    Some(
        html! { <ProgressProvider banner={StorageBanner(storage_warnings)}><quiz::cards::DailyCards /></ProgressProvider> },
    )
}

/// Renders a round of cards from a list.
pub fn card_list_page(route: &Route) -> Option<Html> {
    let list = |texts| html! { <quiz::cards::CardList route={route.clone()} {texts} /> };
    let page = match route {
        Route::Cards => html! { <quiz::cards::AllCards /> },
        Route::TopicCards(topic) => list(Some(TextBundle::Cards(topic).texts()?)),
        Route::InterviewPrep => list(Some(TextBundle::InterviewPrep.texts()?)),
        _ => return None,
    };
    Some(html! { <ProgressProvider banner={StorageBanner(storage_warnings)}>{ page }</ProgressProvider> })
}

/// Renders the Quiz page.
pub fn quiz_page(_: &Route) -> Option<Html> {
    Some(html! { <ProgressProvider banner={StorageBanner(storage_warnings)}><quiz::QuizPage /></ProgressProvider> })
}

/// Renders the exam or a round of problems.
pub fn assessment_page(route: &Route) -> Option<Html> {
    let page = match route {
        Route::Exam => html! { <quiz::exam::ExamPage /> },
        Route::Practice => html! { <quiz::practice::PracticePage /> },
        _ => return None,
    };
    Some(html! { <ProgressProvider banner={StorageBanner(storage_warnings)}>{ page }</ProgressProvider> })
}

/// Renders the list of Solve, or one of the sheets that draw their own pictures.
pub fn solve_page(route: &Route) -> Option<Html> {
    match route {
        Route::Solve => Some(html! { <solve::SolvePage /> }),
        _ => solve::sheet_page(route, exercises::OTHERS),
    }
}

/// Renders a sheet about availability or reliability.
pub fn diagram_sheet_page(route: &Route) -> Option<Html> {
    solve::sheet_page(route, exercises::OF_DIAGRAMS)
}

/// Renders the sheet about a history, or the one about clocks.
pub fn timeline_sheet_page(route: &Route) -> Option<Html> {
    solve::sheet_page(route, exercises::OF_TIMELINES)
}

/// Renders the capacity calculator.
pub fn capacity_calculator_page(route: &Route) -> Option<Html> {
    (*route == Route::CapacityCalculator).then(|| html! { <course::capacity_calculator::CapacityCalculator /> })
}

/// Renders the page for user-created decks.
pub fn user_decks_page(route: &Route) -> Option<Html> {
    match route {
        Route::Deck => Some(
            html! { <ProgressProvider banner={StorageBanner(storage_warnings)}><WorkBackupReminder /><teach::decks::DecksPage /></ProgressProvider> },
        ),
        _ => None,
    }
}

/// Renders one of the pages for teachers, or the accessibility statement.
pub fn teaching_page(route: &Route) -> Option<Html> {
    let page = match route {
        Route::Teachers => {
            html! { <ProgressProvider><WorkBackupReminder /><teach::TeachersPage /></ProgressProvider> }
        }
        Route::OwnCourse | Route::CardExport => {
            html! { <ProgressProvider><WorkBackupReminder /><teach::own_course::OwnCoursePage /></ProgressProvider> }
        }
        Route::ClassResults => html! { <teach::class_results::ClassResultsPage /> },
        Route::EmbedBuilder => html! { <teach::embed_builder::EmbedBuilder /> },
        Route::Embedding => html! { <teach::embedding::EmbeddingPage /> },
        Route::Accessibility => accessibility::statement_page(),
        _ => return None,
    };
    Some(page)
}

/// Renders the protocol editor or the run file player.
pub fn protocol_editor_page(route: &Route) -> Option<Html> {
    match route {
        Route::ProtocolEditor => Some(
            html! { <ProgressProvider banner={StorageBanner(program_warnings)}><write::ProtocolEditorPage /></ProgressProvider> },
        ),
        Route::Play => Some(html! { <write::play::PlayPage /> }),
        _ => None,
    }
}
