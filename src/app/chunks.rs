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
//! prototype, so its version is pinned. If a new compiler breaks it, `cargo xtask build --unsplit` still builds
//! the whole site without compiling the splitter, at the cost of larger first loads.
//!
//! [`wasm_split`]: https://docs.rs/wasm_split_helpers

use yew::Html;

use crate::labs;
use crate::pages;
use crate::platform::loader::PAGE_STYLES;
use crate::platform::route::Route;

/// The render function that a chunk exports.
#[derive(Clone, Copy)]
enum EntryPoint {
    /// Renders a page. Returns `None` if its text bundles are not loaded.
    Pages(fn(&Route) -> Option<Html>),
    /// Renders a lab's interactive view.
    Lab(fn() -> Html),
}

/// A lazily loaded chunk of the wasm bundle.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Chunk {
    /// The home page and its demo run.
    Home,
    /// The gallery of labs and the course page.
    Catalogue,
    /// Topics, glossary, myths and search.
    Reading,
    /// Flashcards.
    Studying,
    /// Interview preparation, including its runs.
    InterviewPrep,
    /// The Quiz page and the progress page.
    Progress,
    /// Exams and numeric practice.
    Assessment,
    /// The capacity calculator.
    CapacityCalculator,
    /// User decks, including the import parsers.
    UserDecks,
    /// Pages for teachers.
    Teaching,
    /// The protocol editor and the player for recorded runs.
    ProtocolEditor,
    /// The lab with this id.
    Lab(&'static str),
}

impl Chunk {
    /// Returns the chunk that renders a route.
    pub fn for_route(route: &Route) -> Chunk {
        match route {
            Route::Lab(lab) => Chunk::Lab(lab.id),
            Route::Study | Route::Cards | Route::TopicCards(_) => Chunk::Studying,
            Route::InterviewPrep => Chunk::InterviewPrep,
            Route::Quiz | Route::Progress => Chunk::Progress,
            Route::Exam | Route::Practice => Chunk::Assessment,
            Route::CapacityCalculator => Chunk::CapacityCalculator,
            Route::Deck => Chunk::UserDecks,
            Route::ProtocolEditor | Route::Play => Chunk::ProtocolEditor,
            Route::Teachers | Route::CardExport | Route::ClassResults => Chunk::Teaching,
            Route::EmbedBuilder | Route::Embedding => Chunk::Teaching,
            Route::Home => Chunk::Home,
            Route::Labs | Route::Course => Chunk::Catalogue,
            Route::Topic(_) | Route::Glossary | Route::Myths | Route::Search | Route::NotFound(_) => Chunk::Reading,
        }
    }

    /// Returns the chunk's `#[wasm_split]` name, which the build uses to find its files.
    pub fn name(self) -> &'static str {
        match self {
            Chunk::Home => "opening",
            Chunk::Catalogue => "catalogue",
            Chunk::Reading => "reading",
            Chunk::Studying => "studying",
            Chunk::InterviewPrep => "tonight",
            Chunk::Progress => "progress",
            Chunk::Assessment => "examining",
            Chunk::CapacityCalculator => "service",
            Chunk::UserDecks => "own_decks",
            Chunk::Teaching => "teaching",
            Chunk::ProtocolEditor => "writing",
            Chunk::Lab(id) => id,
        }
    }

    /// Returns the names of the style sheets in `static/css/labs/` that load with the chunk, in cascade order.
    pub fn stylesheets(self) -> Vec<&'static str> {
        match self {
            Chunk::Lab(id) => vec![id],
            Chunk::Home => vec![PAGE_STYLES, "home"],
            Chunk::Studying | Chunk::InterviewPrep | Chunk::Assessment => vec![PAGE_STYLES, "studying"],
            Chunk::Catalogue | Chunk::Progress | Chunk::Teaching => vec![PAGE_STYLES, self.name()],
            _ => vec![PAGE_STYLES],
        }
    }

    pub fn is_loaded(self) -> bool {
        registry::entry_point(self).is_some()
    }

    /// Loads the chunk unless it is already loaded.
    ///
    /// # Errors
    /// Returns the reason as a clause to end an error message with.
    pub async fn fetch(self) -> Result<(), String> {
        if self.is_loaded() { Ok(()) } else { registry::fetch(self).await }
    }
}

/// Renders the page for a route, or returns `None` if its chunk or text bundles are not loaded.
pub fn page(route: &Route) -> Option<Html> {
    match (registry::entry_point(Chunk::for_route(route))?, route) {
        (EntryPoint::Lab(view), Route::Lab(lab)) => Some(pages::lab_page(lab, view)),
        (EntryPoint::Pages(view), route) => view(route),
        _ => None,
    }
}

/// Unsplit build: every chunk is always available.
#[cfg(not(feature = "split"))]
mod registry {
    use super::*;

    pub fn entry_point(chunk: Chunk) -> Option<EntryPoint> {
        Some(match chunk {
            Chunk::Home => EntryPoint::Pages(pages::home_page),
            Chunk::Catalogue => EntryPoint::Pages(pages::catalogue_page),
            Chunk::Reading => EntryPoint::Pages(pages::reading_page),
            Chunk::Studying => EntryPoint::Pages(pages::study_page),
            Chunk::InterviewPrep => EntryPoint::Pages(pages::interview_prep_page),
            Chunk::Progress => EntryPoint::Pages(pages::progress_page),
            Chunk::Assessment => EntryPoint::Pages(pages::assessment_page),
            Chunk::CapacityCalculator => EntryPoint::Pages(pages::capacity_calculator_page),
            Chunk::UserDecks => EntryPoint::Pages(pages::user_decks_page),
            Chunk::Teaching => EntryPoint::Pages(pages::teaching_page),
            Chunk::ProtocolEditor => EntryPoint::Pages(pages::protocol_editor_page),
            Chunk::Lab(id) => EntryPoint::Lab(labs::descriptor(id)?.view),
        })
    }

    pub async fn fetch(_: Chunk) -> Result<(), String> {
        Ok(())
    }
}

/// Split build: loads chunks on demand and records which are loaded.
#[cfg(feature = "split")]
mod registry {
    use std::cell::RefCell;

    use wasm_split_helpers::{SplitLoaderError, wasm_split};

    use super::*;
    use crate::labs::ChunkFuture;
    use crate::platform::loader;

    type View = fn(&Route) -> Option<Html>;

    thread_local! {
        static LOADED: RefCell<Vec<(Chunk, EntryPoint)>> = const { RefCell::new(Vec::new()) };
    }

    pub fn entry_point(chunk: Chunk) -> Option<EntryPoint> {
        LOADED.with_borrow(|chunks| chunks.iter().find(|(loaded, _)| *loaded == chunk).map(|(_, entry)| *entry))
    }

    pub async fn fetch(chunk: Chunk) -> Result<(), String> {
        let stylesheets: Vec<_> = chunk.stylesheets().into_iter().filter_map(loader::load_stylesheet).collect();
        let entry = fetch_code(chunk).await.map_err(error_message)?;
        for stylesheet in stylesheets {
            let _ = stylesheet.await;
        }
        register(chunk, entry);
        Ok(())
    }

    async fn fetch_code(chunk: Chunk) -> Result<EntryPoint, SplitLoaderError> {
        // Boxed, so that this future does not embed the futures of all chunks.
        let view: ChunkFuture<View> = match chunk {
            Chunk::Home => Box::pin(opening()),
            Chunk::Catalogue => Box::pin(catalogue()),
            Chunk::Reading => Box::pin(reading()),
            Chunk::Studying => Box::pin(studying()),
            Chunk::InterviewPrep => Box::pin(tonight()),
            Chunk::Progress => Box::pin(progress()),
            Chunk::Assessment => Box::pin(examining()),
            Chunk::CapacityCalculator => Box::pin(service()),
            Chunk::UserDecks => Box::pin(own_decks()),
            Chunk::Teaching => Box::pin(teaching()),
            Chunk::ProtocolEditor => Box::pin(writing()),
            Chunk::Lab(id) => return labs::fetch(id).await.map(EntryPoint::Lab),
        };
        view.await.map(EntryPoint::Pages)
    }

    fn register(chunk: Chunk, entry: EntryPoint) {
        LOADED.with_borrow_mut(|chunks| chunks.push((chunk, entry)));
    }

    fn error_message(_: SplitLoaderError) -> String {
        "a part of the program did not arrive".to_owned()
    }

    #[wasm_split(opening, fallible)]
    fn opening() -> Result<View, SplitLoaderError> {
        Ok(pages::home_page)
    }

    #[wasm_split(catalogue, fallible)]
    fn catalogue() -> Result<View, SplitLoaderError> {
        Ok(pages::catalogue_page)
    }

    #[wasm_split(reading, fallible)]
    fn reading() -> Result<View, SplitLoaderError> {
        Ok(pages::reading_page)
    }

    #[wasm_split(studying, fallible)]
    fn studying() -> Result<View, SplitLoaderError> {
        Ok(pages::study_page)
    }

    #[wasm_split(tonight, fallible)]
    fn tonight() -> Result<View, SplitLoaderError> {
        Ok(pages::interview_prep_page)
    }

    #[wasm_split(progress, fallible)]
    fn progress() -> Result<View, SplitLoaderError> {
        Ok(pages::progress_page)
    }

    #[wasm_split(examining, fallible)]
    fn examining() -> Result<View, SplitLoaderError> {
        Ok(pages::assessment_page)
    }

    #[wasm_split(service, fallible)]
    fn service() -> Result<View, SplitLoaderError> {
        Ok(pages::capacity_calculator_page)
    }

    #[wasm_split(own_decks, fallible)]
    fn own_decks() -> Result<View, SplitLoaderError> {
        Ok(pages::user_decks_page)
    }

    #[wasm_split(teaching, fallible)]
    fn teaching() -> Result<View, SplitLoaderError> {
        Ok(pages::teaching_page)
    }

    #[wasm_split(writing, fallible)]
    fn writing() -> Result<View, SplitLoaderError> {
        Ok(pages::protocol_editor_page)
    }
}
