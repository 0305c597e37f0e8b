//! The parts of the program: code that is fetched when a page first needs it.
//!
//! The released program is cut at the functions that [`wasm_split`] marks. The main module has the frame around the
//! pages and what all parts use; each lab and each kind of page is a part of its own, so that a new lab makes no other
//! page heavier. A part gives the function that draws its pages.
//!
//! Without the feature `split` nothing is cut and every part is there at once: natively, in tests, and under
//! `trunk serve`.
//!
//! [`wasm_split`]: https://docs.rs/wasm_split_helpers

use yew::Html;

use crate::labs;
use crate::pages;
use crate::platform::route::Route;

/// The code of a part: what draws its pages.
#[derive(Clone, Copy)]
enum Code {
    /// Draws a page; none where its texts are not there.
    Pages(fn(&Route) -> Option<Html>),
    /// Draws the interactive part of a lab.
    Lab(fn() -> Html),
}

/// A part of the program.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Part {
    /// The home page, with the run that it begins with.
    Opening,
    /// Topics, glossary, corrections and search.
    Reading,
    /// The cards, each time that they are asked.
    Studying,
    /// The evening before an interview, with its runs.
    Tonight,
    /// What is kept of the answers.
    Progress,
    /// Exams, and practice with numbers.
    Examining,
    /// A service by numbers of the reader's own.
    Service,
    /// Decks of the reader's own, with the parser of their files.
    OwnDecks,
    /// What teachers take along.
    Teaching,
    /// Where readers write what a server does, and play runs of their own.
    Writing,
    /// The lab of that id.
    Lab(&'static str),
}

impl Part {
    /// The part that draws a page.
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

    /// The name of the part in the released program: the build finds its files by it.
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

    /// Whether the part is there.
    pub fn is_here(self) -> bool {
        code::of(self).is_some()
    }

    /// Fetches the part, unless it is there.
    ///
    /// # Errors
    /// Why it did not come, as the end of a sentence.
    pub async fn fetch(self) -> Result<(), String> {
        if self.is_here() { Ok(()) } else { code::fetch(self).await }
    }
}

/// The page at a route, if its part of the program and its texts are there.
pub fn page(route: &Route) -> Option<Html> {
    match (code::of(Part::of(route))?, route) {
        (Code::Lab(view), Route::Lab(lab)) => Some(pages::lab_page(lab, view)),
        (Code::Pages(view), route) => view(route),
        _ => None,
    }
}

/// The parts as they are without cuts.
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

/// The parts that are cut off the main module, and which of them have come.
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
        // Boxed, so that waiting for one part is not as large as waiting for all.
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
