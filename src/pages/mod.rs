//! The site's pages, one module each.
//!
//! Each `*_page` function here is the entry point of a chunk. It renders the page for a route that the chunk covers.

mod capacity_calculator;
mod cards;
mod class_results;
mod decks;
mod downloads;
mod due;
mod embed_builder;
pub mod embed_snippet;
mod embedding;
mod exam;
pub mod glossary;
mod home;
mod home_demo;
mod interview_prep;
mod lab;
pub mod lesson_figure;
mod lesson_text;
mod metadata;
pub mod myths;
mod not_found;
mod play;
mod practice;
mod progress;
mod protocol_editor;
mod query_state;
mod search;
mod study;
mod study_settings;
mod teachers;
mod topic;
mod topic_checkboxes;
mod welcome_back;

use yew::prelude::*;

use crate::content::Pack;
use crate::platform::route::Route;
use crate::study::progress::{Above, Keeper};
use crate::ui::storage_warning::keeping;

pub use lab::lab_page;
pub use not_found::not_found;

/// Renders the home page.
pub fn opening_page(route: &Route) -> Option<Html> {
    (*route == Route::Home).then(|| html! { <Keeper><home::Home /></Keeper> })
}

/// Renders a lesson, the glossary, the myths page, search or the 404 page.
pub fn reading_page(route: &Route) -> Option<Html> {
    let page = match route {
        Route::Topic(topic) => topic::topic_page(topic, Pack::Concept(topic).texts()?),
        Route::Glossary => html! { <glossary::Glossary /> },
        Route::Doubts => html! { <myths::Doubts texts={Pack::Doubts.texts()?} /> },
        Route::Search => html! { <search::Search /> },
        _ => not_found(&route.path()),
    };
    Some(html! { <Keeper>{ page }</Keeper> })
}

/// Renders the quiz or the card browser.
pub fn studying_page(route: &Route) -> Option<Html> {
    let page = match route {
        Route::Study => html! { <study::Study /> },
        Route::Cards => cards::all_cards(),
        Route::TopicCards(topic) => cards::topic_cards(topic, Pack::Cards(topic).texts()?),
        _ => return None,
    };
    Some(html! { <Keeper above={Above(keeping)}>{ page }</Keeper> })
}

/// Renders the interview preparation page.
pub fn tonight_page(route: &Route) -> Option<Html> {
    let texts = if *route == Route::Tonight { Pack::Tonight.texts()? } else { return None };
    Some(html! { <Keeper above={Above(keeping)}><interview_prep::Tonight {texts} /></Keeper> })
}

/// Renders the progress and backup page.
pub fn progress_page(route: &Route) -> Option<Html> {
    let is_here = *route == Route::Progress;
    is_here.then(|| html! { <Keeper above={Above(keeping)}><progress::ProgressPage /></Keeper> })
}

/// Renders the exam or the numeric practice page.
pub fn examining_page(route: &Route) -> Option<Html> {
    let page = match route {
        Route::Exam => html! { <exam::ExamPage /> },
        Route::Practice => html! { <practice::PracticePage /> },
        _ => return None,
    };
    Some(html! { <Keeper above={Above(keeping)}>{ page }</Keeper> })
}

/// Renders the capacity calculator.
pub fn service_page(route: &Route) -> Option<Html> {
    (*route == Route::Service).then(|| html! { <capacity_calculator::ServicePage /> })
}

/// Renders the page for user-created decks.
pub fn own_decks_page(route: &Route) -> Option<Html> {
    match route {
        Route::Deck => Some(html! { <Keeper above={Above(keeping)}><decks::DecksPage /></Keeper> }),
        _ => None,
    }
}

/// Renders one of the pages for teachers.
pub fn teaching_page(route: &Route) -> Option<Html> {
    let page = match route {
        Route::Teachers => html! { <teachers::TeachersPage /> },
        Route::Class => html! { <class_results::ClassPage /> },
        Route::Builder => html! { <embed_builder::EmbedBuilder /> },
        Route::Embedding => html! { <embedding::EmbeddingPage /> },
        _ => return None,
    };
    Some(page)
}

/// Renders the protocol editor or the run file player.
pub fn writing_page(route: &Route) -> Option<Html> {
    match route {
        Route::Write => Some(html! { <protocol_editor::WritePage /> }),
        Route::Play => Some(html! { <play::PlayPage /> }),
        _ => None,
    }
}
