//! The content compiler: parses and validates the authors' files in `content/`, and produces typed data for the app.
//!
//! ```text
//! content/*.toml, content/<topic>/{concept.md, cards.toml, presets.toml, stories.toml}
//!     ──load──▶ Content ──check──▶ Vec<Diagnostic>   (file, line, problem, fix)
//!                  │
//!                  ├──codegen──▶ Rust source: topics, labs and card ids            (compiled into the app)
//!                  ├──compile_exercises──▶ LabExercises, encoded with postcard     (fetched with the lab)
//!                  └──catalog──▶ Catalog ──bundles──▶ Texts, encoded with postcard  (fetched on demand)
//! ```
//!
//! The course is parsed at build time, so the browser parses only the stories that lecturers write. The checks
//! are static: ids, references and structure. Whether an answer is *true* is left to the tests, which run each card's
//! evidence and each preset.
//!
//! There are no translations yet. `content/` holds one language, and ids never change, so that another can be added
//! beside it.

#![warn(missing_docs)]

pub mod compile_story;
pub mod exercise;
pub mod lesson;
pub mod outcomes;
pub mod story;
pub mod term_links;
pub mod types;
pub mod view_option;

#[cfg(feature = "compile")]
mod bundles;
#[cfg(feature = "compile")]
mod card_kinds;
#[cfg(feature = "compile")]
mod check;
#[cfg(feature = "compile")]
mod codegen;
#[cfg(feature = "compile")]
mod compile_exercises;
#[cfg(feature = "compile")]
mod diagnostic;
#[cfg(feature = "compile")]
pub mod editions;
#[cfg(feature = "compile")]
mod figures;
#[cfg(feature = "compile")]
pub mod formulas;
#[cfg(feature = "compile")]
mod load;
#[cfg(feature = "compile")]
mod markdown;
#[cfg(feature = "compile")]
mod output;
#[cfg(feature = "compile")]
mod passages;
#[cfg(feature = "compile")]
pub mod schema;

#[cfg(feature = "compile")]
pub use bundles::bundles;
#[cfg(feature = "compile")]
pub use codegen::generate_index;
#[cfg(feature = "compile")]
pub use diagnostic::{Diagnostic, Diagnostics, error_lines};
#[cfg(feature = "compile")]
pub use load::{Content, TopicContent, load};
#[cfg(feature = "compile")]
pub use markdown::{parse_blocks, parse_inline};
#[cfg(feature = "compile")]
pub use output::{text_files, write};
