//! The words of Faultline, from the files an author edits to typed data.
//!
//! ```text
//! content/*.toml, content/<topic>/{concept.md, cards.toml, presets.toml, stories.toml}
//!     ──load──▶ Content ──check──▶ Vec<Problem>          (file, line, fault, fix)
//!                  │
//!                  ├──index──▶ Rust source: the map, the presets, the ids of the cards    (in the app)
//!                  └──words──▶ Words ──parts──▶ Texts: files of texts, packed by postcard    (fetched when needed)
//! ```
//!
//! All parsing happens here, at build time, so that no Markdown or TOML parser travels to the browser. The checks see
//! what a file alone can tell: ids, references, shapes. Whether an answer is *true* is not their business: the tests
//! run each card's evidence and each preset.
//!
//! Left out: translations. One language stands in `content/`, and an id never changes, so that another can be laid
//! beside it.

#![warn(missing_docs)]

pub mod types;

#[cfg(feature = "compile")]
mod bundles;
#[cfg(feature = "compile")]
mod card_kinds;
#[cfg(feature = "compile")]
mod check;
#[cfg(feature = "compile")]
mod codegen;
#[cfg(feature = "compile")]
mod diagnostic;
#[cfg(feature = "compile")]
mod exercises;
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
pub mod schema;

#[cfg(feature = "compile")]
pub use bundles::parts;
#[cfg(feature = "compile")]
pub use codegen::index;
#[cfg(feature = "compile")]
pub use diagnostic::{Problem, Problems};
#[cfg(feature = "compile")]
pub use exercises::{lessons, stories};
#[cfg(feature = "compile")]
pub use load::{Content, TopicContent, load};
#[cfg(feature = "compile")]
pub use markdown::{parse_blocks, parse_inline};
#[cfg(feature = "compile")]
pub use output::write;
