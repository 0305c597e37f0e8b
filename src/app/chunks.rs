//! Code splitting: the wasm chunks, and which route lazy-loads which.
//!
//! Release builds split the wasm bundle at the functions marked with [`wasm_split`]. The main module holds the app
//! shell and the code that all chunks share. Each lab and each group of pages is a chunk of its own, so adding a lab
//! makes no other page heavier. A chunk exports the function that renders its pages. A lab's chunk holds only its
//! visualisation and story; the rest is in further chunks (see `ui::lazy`).
//!
//! Without the `split` feature, the same code is one module and every chunk counts as loaded: natively, in tests, and
//! under `cargo xtask serve` and `trunk serve`.
//!
//! The splitter emits a module for every set of chunks that share code, some two thousand in all. xtask merges them
//! into a few files and compresses those itself, since many hosts would not. `wasm_split_helpers` calls itself a
//! prototype, so its version is pinned. If a new compiler breaks it, `cargo xtask build --in-one-piece` still builds
//! the whole site without compiling the splitter, at the cost of larger first loads.
//!
//! [`wasm_split`]: https://docs.rs/wasm_split_helpers

use yew::Html;

use crate::labs;
use crate::pages;
use crate::platform::route::Route;

/// The render function that a chunk exports.
#[derive(Clone, Copy)]
enum Code {
    /// Renders a page. Returns `None` if its text bundles are not loaded.
    Pages(fn(&Route) -> Option<Html>),
    /// Renders a lab's interactive view.
    Lab(fn() -> Html),
}

/// A lazily loaded chunk of the wasm bundle.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Part {
    /// The home page and its demo run.
    Opening,
    /// Topics, glossary, myths and search.
    Reading,
    /// Flashcards.
    Studying,
    /// Interview preparation, including its runs.
    Tonight,
    /// The progress page.
    Progress,
    /// Exams and numeric practice.
    Examining,
    /// The capacity calculator.
    Service,
    /// User decks, including the import parsers.
    OwnDecks,
    /// Pages for teachers.
    Teaching,
    /// The protocol editor and the player for recorded runs.
    Writing,
    /// The lab with this id.
    Lab(&'static str),
}

impl Part {
    /// Returns the chunk that renders a route.
    pub fn of(route: &Route) -> Part {
        match route {
            Route::Lab(lab) => Part::Lab(lab.id),
            Route::Study | Route::Cards | Route::TopicCards(_) => Part::Studying,
            Route::Tonight => Part::Tonight,
            Route::Progress => Part::Progress,
            Route::Exam | Route::Practice => Part::Examining,
            Route::Service => Part::Service,
            Route::Deck => Part::OwnDecks,
            Route::Write | Route::Play => Part::Writing,
            Route::Teachers | Route::Class | Route::Builder | Route::Embedding => Part::Teaching,
            Route::Home => Part::Opening,
            Route::Topic(_) | Route::Glossary | Route::Doubts | Route::Search | Route::NotFound(_) => Part::Reading,
        }
    }

    /// Returns the chunk's `#[wasm_split]` name, which the build uses to find its files.
    pub fn name(self) -> &'static str {
        match self {
            Part::Opening => "opening",
            Part::Reading => "reading",
            Part::Studying => "studying",
            Part::Tonight => "tonight",
            Part::Progress => "progress",
            Part::Examining => "examining",
            Part::Service => "service",
            Part::OwnDecks => "own_decks",
            Part::Teaching => "teaching",
            Part::Writing => "writing",
            Part::Lab(id) => id,
        }
    }

    pub fn is_here(self) -> bool {
        code::of(self).is_some()
    }

    /// Loads the chunk unless it is already loaded.
    ///
    /// # Errors
    /// Returns the reason as a clause to end an error message with.
    pub async fn fetch(self) -> Result<(), String> {
        if self.is_here() { Ok(()) } else { code::fetch(self).await }
    }
}

/// Renders the page for a route, or returns `None` if its chunk or text bundles are not loaded.
pub fn page(route: &Route) -> Option<Html> {
    match (code::of(Part::of(route))?, route) {
        (Code::Lab(view), Route::Lab(lab)) => Some(pages::lab_page(lab, view)),
        (Code::Pages(view), route) => view(route),
        _ => None,
    }
}

/// Unsplit build: every chunk is always available.
#[cfg(not(feature = "split"))]
mod code {
    use super::*;

    pub fn of(part: Part) -> Option<Code> {
        Some(match part {
            Part::Opening => Code::Pages(pages::opening_page),
            Part::Reading => Code::Pages(pages::reading_page),
            Part::Studying => Code::Pages(pages::studying_page),
            Part::Tonight => Code::Pages(pages::tonight_page),
            Part::Progress => Code::Pages(pages::progress_page),
            Part::Examining => Code::Pages(pages::examining_page),
            Part::Service => Code::Pages(pages::service_page),
            Part::OwnDecks => Code::Pages(pages::own_decks_page),
            Part::Teaching => Code::Pages(pages::teaching_page),
            Part::Writing => Code::Pages(pages::writing_page),
            Part::Lab(id) => Code::Lab(labs::exhibit(id)?.view),
        })
    }

    pub async fn fetch(_: Part) -> Result<(), String> {
        Ok(())
    }
}

/// Split build: loads chunks on demand and records which are loaded.
#[cfg(feature = "split")]
mod code {
    use std::cell::RefCell;

    use wasm_split_helpers::{SplitLoaderError, wasm_split};

    use super::*;
    use crate::labs::Fetched;
    use crate::platform::loader;

    type View = fn(&Route) -> Option<Html>;

    thread_local! {
        static HERE: RefCell<Vec<(Part, Code)>> = const { RefCell::new(Vec::new()) };
    }

    pub fn of(part: Part) -> Option<Code> {
        HERE.with_borrow(|parts| parts.iter().find(|(here, _)| *here == part).map(|(_, code)| *code))
    }

    pub async fn fetch(part: Part) -> Result<(), String> {
        // Boxed, so that this future does not embed the futures of all chunks.
        let view: Fetched<View> = match part {
            Part::Opening => Box::pin(opening()),
            Part::Reading => Box::pin(reading()),
            Part::Studying => Box::pin(studying()),
            Part::Tonight => Box::pin(tonight()),
            Part::Progress => Box::pin(progress()),
            Part::Examining => Box::pin(examining()),
            Part::Service => Box::pin(service()),
            Part::OwnDecks => Box::pin(own_decks()),
            Part::Teaching => Box::pin(teaching()),
            Part::Writing => Box::pin(writing()),
            Part::Lab(id) => {
                let looks = loader::looks(id);
                let view = labs::fetch(id).await.map_err(failure_text)?;
                if let Some(looks) = looks {
                    let _ = looks.await;
                }
                add(part, Code::Lab(view));
                return Ok(());
            }
        };
        let view = view.await.map_err(failure_text)?;
        add(part, Code::Pages(view));
        Ok(())
    }

    fn add(part: Part, code: Code) {
        HERE.with_borrow_mut(|parts| parts.push((part, code)));
    }

    fn failure_text(_: SplitLoaderError) -> String {
        "a part of the program did not arrive".to_owned()
    }

    #[wasm_split(opening, fallible)]
    fn opening() -> Result<View, SplitLoaderError> {
        Ok(pages::opening_page)
    }

    #[wasm_split(reading, fallible)]
    fn reading() -> Result<View, SplitLoaderError> {
        Ok(pages::reading_page)
    }

    #[wasm_split(studying, fallible)]
    fn studying() -> Result<View, SplitLoaderError> {
        Ok(pages::studying_page)
    }

    #[wasm_split(tonight, fallible)]
    fn tonight() -> Result<View, SplitLoaderError> {
        Ok(pages::tonight_page)
    }

    #[wasm_split(progress, fallible)]
    fn progress() -> Result<View, SplitLoaderError> {
        Ok(pages::progress_page)
    }

    #[wasm_split(examining, fallible)]
    fn examining() -> Result<View, SplitLoaderError> {
        Ok(pages::examining_page)
    }

    #[wasm_split(service, fallible)]
    fn service() -> Result<View, SplitLoaderError> {
        Ok(pages::service_page)
    }

    #[wasm_split(own_decks, fallible)]
    fn own_decks() -> Result<View, SplitLoaderError> {
        Ok(pages::own_decks_page)
    }

    #[wasm_split(teaching, fallible)]
    fn teaching() -> Result<View, SplitLoaderError> {
        Ok(pages::teaching_page)
    }

    #[wasm_split(writing, fallible)]
    fn writing() -> Result<View, SplitLoaderError> {
        Ok(pages::writing_page)
    }
}
