//! Code splitting: the wasm chunks, and which route lazy-loads which.
//!
//! Release builds split the wasm bundle at the functions marked with [`wasm_split`]. The main module holds the app
//! shell and the code that all chunks share. Each lab and each group of pages is a chunk of its own, so adding a lab
//! makes no other page heavier. A chunk exports the function that renders its pages. A lab's chunk holds only its
//! visualisation and story; the rest is in a second one (see `faultline_lab_kit::rest`). `chunks/table.rs` lists the chunks.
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

use faultline_platform::content::Texts;
use faultline_platform::loader::{DecodeTexts, PAGE_STYLES};
use faultline_platform::route::Route;
#[cfg(feature = "split")]
use wasm_split_helpers::SplitLoaderError;
use yew::Html;

use crate::{labs, pages};

/// Renders a page. Returns `None` if its text bundles are not loaded.
type PageView = fn(&Route) -> Option<Html>;

/// The functions that a chunk exports.
#[derive(Clone, Copy)]
enum EntryPoint {
    Pages(PageView, DecodeTexts),
    /// Renders a lab's interactive view.
    Lab(fn() -> Html),
}

/// Declares [`Chunk`] and the split point of each group of pages.
macro_rules! chunk_table {
    (
        pages { $($(#[$doc:meta])* $variant:ident: $name:ident, $view:path, precached: $_page:literal;)* }
        shared { $($shared:ident: $users:pat, precached: $_shared:literal;)* }
    ) => {
        /// A lazily loaded chunk of the wasm bundle.
        #[derive(Debug, Clone, Copy, PartialEq, Eq)]
        pub enum Chunk {
            $($(#[$doc])* $variant,)*
            /// The lab with this id.
            Lab(&'static str),
        }

        impl Chunk {
            /// Returns the chunk's `#[wasm_split]` name, which the build uses to find its files.
            pub fn name(self) -> &'static str {
                match self {
                    $(Chunk::$variant => stringify!($name),)*
                    Chunk::Lab(id) => id,
                }
            }

            /// Returns the names of the shared chunks that this chunk's pages may load.
            #[cfg(not(target_arch = "wasm32"))]
            pub fn shared_chunks(self) -> impl Iterator<Item = &'static str> {
                [$(matches!(self, $users).then_some(stringify!($shared))),*].into_iter().flatten()
            }

            #[cfg(not(feature = "split"))]
            fn linked_code(self) -> Option<EntryPoint> {
                Some(match self {
                    $(Chunk::$variant => EntryPoint::Pages($view, Texts::decode),)*
                    Chunk::Lab(id) => EntryPoint::Lab(labs::page(id)?),
                })
            }

            #[cfg(feature = "split")]
            async fn fetch_code(self) -> Result<EntryPoint, SplitLoaderError> {
                // Boxed, so that this future does not embed the futures of all chunks.
                let entry_point: faultline_lab_kit::entry::ChunkFuture<EntryPoint> = match self {
                    $(Chunk::$variant => Box::pin($name()),)*
                    Chunk::Lab(id) => return labs::page(id).expect("routes refer to existing labs")().await.map(EntryPoint::Lab),
                };
                entry_point.await
            }
        }

        $(
            #[cfg(feature = "split")]
            #[wasm_split_helpers::wasm_split($name, fallible)]
            fn $name() -> Result<EntryPoint, SplitLoaderError> {
                Ok(EntryPoint::Pages($view, Texts::decode))
            }
        )*
    };
}

include!("chunks/table.rs");

impl Chunk {
    /// Returns the chunk that renders a route.
    pub fn for_route(route: &Route) -> Chunk {
        match route {
            Route::Lab(lab) => Chunk::Lab(lab.id),
            Route::Study => Chunk::Daily,
            Route::Cards | Route::TopicCards(_) | Route::InterviewPrep => Chunk::Studying,
            Route::Sheet(sheet) if sheet.lab == "availability" => Chunk::DiagramSheets,
            Route::Sheet(sheet) if matches!(sheet.lab, "history" | "clocks") => Chunk::TimelineSheets,
            Route::Solve | Route::Sheet(_) => Chunk::Solve,
            Route::Quiz => Chunk::Quiz,
            Route::Exam | Route::Practice => Chunk::Assessment,
            Route::CapacityCalculator => Chunk::CapacityCalculator,
            Route::Deck => Chunk::UserDecks,
            Route::ProtocolEditor | Route::Play => Chunk::ProtocolEditor,
            Route::Teachers | Route::OwnCourse | Route::CardExport | Route::ClassResults => Chunk::Teaching,
            Route::EmbedBuilder | Route::Embedding | Route::Accessibility => Chunk::Teaching,
            Route::Home => Chunk::Home,
            Route::Labs | Route::Course | Route::Progress => Chunk::Catalogue,
            Route::Topic(_) | Route::Glossary | Route::Myths | Route::Search => Chunk::Reading,
            Route::About | Route::NotFound(_) => Chunk::Reading,
        }
    }

    /// Returns the names of the style sheets that load with the chunk, in cascade order. A lab's id stands for its
    /// `style.css`, and the others are in `static/css/chunks/`.
    pub fn stylesheets(self) -> Vec<&'static str> {
        match self {
            Chunk::Lab(id) => vec![id],
            Chunk::Home => vec![PAGE_STYLES, "home"],
            Chunk::Studying | Chunk::Daily | Chunk::Assessment => vec![PAGE_STYLES, "studying"],
            Chunk::Catalogue | Chunk::Quiz | Chunk::UserDecks | Chunk::Teaching => vec![PAGE_STYLES, self.name()],
            Chunk::Solve => vec![PAGE_STYLES, "solving"],
            Chunk::DiagramSheets => vec![PAGE_STYLES, "availability", "solving"],
            Chunk::TimelineSheets => vec![PAGE_STYLES, "history", "clocks", "solving"],
            _ => vec![PAGE_STYLES],
        }
    }

    pub fn is_loaded(self) -> bool {
        registry::entry_point(self).is_some()
    }

    /// Returns the decoder of text bundles, if this is a loaded chunk of pages. A lab's first render needs no bundle.
    pub fn text_decoder(self) -> Option<DecodeTexts> {
        match registry::entry_point(self)? {
            EntryPoint::Pages(_, decode) => Some(decode),
            EntryPoint::Lab(_) => None,
        }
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
        (EntryPoint::Pages(view, _), route) => view(route),
        _ => None,
    }
}

/// Returns the view of a route's lab, if it is one and its chunk has loaded.
pub fn lab_view(route: &Route) -> Option<fn() -> Html> {
    if let EntryPoint::Lab(view) = registry::entry_point(Chunk::for_route(route))? { Some(view) } else { None }
}

/// Unsplit build: every chunk is always available.
#[cfg(not(feature = "split"))]
mod registry {
    use super::*;

    pub fn entry_point(chunk: Chunk) -> Option<EntryPoint> {
        chunk.linked_code()
    }

    pub async fn fetch(_: Chunk) -> Result<(), String> {
        Ok(())
    }
}

/// Split build: loads chunks on demand and records which are loaded.
#[cfg(feature = "split")]
mod registry {
    use std::cell::RefCell;

    use faultline_platform::loader;

    use super::*;

    thread_local! {
        static LOADED: RefCell<Vec<(Chunk, EntryPoint)>> = const { RefCell::new(Vec::new()) };
    }

    pub fn entry_point(chunk: Chunk) -> Option<EntryPoint> {
        LOADED.with_borrow(|chunks| chunks.iter().find(|(loaded, _)| *loaded == chunk).map(|(_, entry)| *entry))
    }

    pub async fn fetch(chunk: Chunk) -> Result<(), String> {
        let stylesheets: Vec<_> = chunk.stylesheets().into_iter().filter_map(loader::load_stylesheet).collect();
        let entry = chunk.fetch_code().await.map_err(error_message)?;
        for stylesheet in stylesheets {
            let _ = stylesheet.await;
        }
        register(chunk, entry);
        Ok(())
    }

    fn register(chunk: Chunk, entry: EntryPoint) {
        LOADED.with_borrow_mut(|chunks| chunks.push((chunk, entry)));
    }

    fn error_message(_: SplitLoaderError) -> String {
        "a part of the program did not arrive".to_owned()
    }
}
