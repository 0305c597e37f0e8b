//! The pages, one file each.

mod back;
mod cards;
mod class;
mod decks;
pub mod doubts;
mod due;
mod embed_builder;
mod embedding;
mod exam;
mod first_break;
pub mod glossary;
mod head;
mod home;
mod lab;
pub mod lesson_figure;
mod lesson_text;
mod linked;
mod not_found;
mod pace;
mod packages;
mod play;
mod practice;
mod progress;
mod search;
mod service;
mod study;
mod teachers;
mod tonight;
mod topic;
mod topic_boxes;
mod write;

use yew::prelude::*;

use crate::content::Pack;
use crate::route::Route;
use crate::store::{Above, Keeper};
use crate::ui::keeping::keeping;

pub use lab::lab_page;
pub use not_found::not_found;

/// The home page.
pub fn opening_page(route: &Route) -> Option<Html> {
    (*route == Route::Home).then(|| html! { <Keeper><home::Home /></Keeper> })
}

/// The pages that are read.
pub fn reading_page(route: &Route) -> Option<Html> {
    let page = match route {
        Route::Topic(topic) => topic::topic_page(topic, Pack::Concept(topic).texts()?),
        Route::Glossary => html! { <glossary::Glossary /> },
        Route::Doubts => html! { <doubts::Doubts texts={Pack::Doubts.texts()?} /> },
        Route::Search => html! { <search::Search /> },
        _ => not_found(&route.path()),
    };
    Some(html! { <Keeper>{ page }</Keeper> })
}

/// The pages that ask cards.
pub fn studying_page(route: &Route) -> Option<Html> {
    let page = match route {
        Route::Study => html! { <study::Study /> },
        Route::Cards => cards::all_cards(),
        Route::TopicCards(topic) => cards::topic_cards(topic, Pack::Cards(topic).texts()?),
        _ => return None,
    };
    Some(html! { <Keeper above={Above(keeping)}>{ page }</Keeper> })
}

/// The evening before an interview.
pub fn tonight_page(route: &Route) -> Option<Html> {
    let texts = if *route == Route::Tonight { Pack::Tonight.texts()? } else { return None };
    Some(html! { <Keeper above={Above(keeping)}><tonight::Tonight {texts} /></Keeper> })
}

/// The page with what is kept of the answers.
pub fn progress_page(route: &Route) -> Option<Html> {
    let is_here = *route == Route::Progress;
    is_here.then(|| html! { <Keeper above={Above(keeping)}><progress::ProgressPage /></Keeper> })
}

/// The pages that test.
pub fn examining_page(route: &Route) -> Option<Html> {
    let page = match route {
        Route::Exam => html! { <exam::ExamPage /> },
        Route::Practice => html! { <practice::PracticePage /> },
        _ => return None,
    };
    Some(html! { <Keeper above={Above(keeping)}>{ page }</Keeper> })
}

/// The page for a service of the reader's own.
pub fn service_page(route: &Route) -> Option<Html> {
    (*route == Route::Service).then(|| html! { <service::ServicePage /> })
}

/// The page for decks of the reader's own.
pub fn own_decks_page(route: &Route) -> Option<Html> {
    match route {
        Route::Deck => Some(html! { <Keeper above={Above(keeping)}><decks::DecksPage /></Keeper> }),
        _ => None,
    }
}

/// The pages for teachers.
pub fn teaching_page(route: &Route) -> Option<Html> {
    let page = match route {
        Route::Teachers => html! { <teachers::TeachersPage /> },
        Route::Class => html! { <class::ClassPage /> },
        Route::Builder => html! { <embed_builder::EmbedBuilder /> },
        Route::Embedding => html! { <embedding::EmbeddingPage /> },
        _ => return None,
    };
    Some(page)
}

/// The pages for servers that readers have written.
pub fn writing_page(route: &Route) -> Option<Html> {
    match route {
        Route::Write => Some(html! { <write::WritePage /> }),
        Route::Play => Some(html! { <play::PlayPage /> }),
        _ => None,
    }
}
