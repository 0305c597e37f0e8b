//! Faultline: a playground for reliable distributed systems that runs in the browser.
//!
//! ```text
//! link ⇄ Scenario ──run──▶ Run ──▶ view-model ──▶ SVG and sentences
//! ```
//!
//! Inputs are the state: what a link says is all that a result depends on. The knowledge lives in `faultline-model`,
//! the words in `content/`; here are the pages, the labs and the parts they share. ARCHITECTURE.md is the map.

pub mod app;
pub mod content;
pub mod lab_kit;
pub mod labs;
mod pages;
pub mod platform;
#[cfg(not(target_arch = "wasm32"))]
pub mod ssg;
pub mod study;
pub mod ui;
pub mod viz;

#[cfg(target_arch = "wasm32")]
pub use app::start::start;
