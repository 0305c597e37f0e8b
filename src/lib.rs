//! Faultline: an interactive, in-browser playground for learning about reliable distributed systems.
//!
//! ```text
//! URL query ⇄ config ──run──▶ trace ──▶ view model ──▶ SVG and text
//! ```
//!
//! The URL is the state: its query string holds every input that a result depends on. The simulator and maths live in
//! `faultline-model` and the course text in `content/`. This crate has the pages, the labs and their shared components.
//! See ARCHITECTURE.md for a code map.

// A build of one lab leaves out the callers of much shared code.
#![cfg_attr(feature = "one-lab", allow(dead_code, unused_imports, unused_macros))]

pub mod app;
#[macro_use]
pub mod content;
pub mod lab_kit;
pub mod labs;
pub mod pages;
pub mod platform;
#[cfg(not(target_arch = "wasm32"))]
pub mod ssg;
pub mod study;
pub mod ui;
pub mod viz;

#[cfg(target_arch = "wasm32")]
pub use app::start::start;
