//! Faultline: an interactive, in-browser playground for learning about reliable distributed systems.
//!
//! ```text
//! URL query ⇄ config ──run──▶ trace ──▶ view model ──▶ SVG and text
//! ```
//!
//! The URL is the state: its query string holds every input that a result depends on. This crate has the shell, the
//! router, the pages and the prerenderer. The labs are in `labs/`, what they share in `crates/`, and the text in `content/`.
//! See ARCHITECTURE.md for a code map.

pub mod app;
pub mod labs;
pub mod pages;
#[cfg(not(target_arch = "wasm32"))]
pub mod ssg;

#[cfg(target_arch = "wasm32")]
pub use app::start::start;
