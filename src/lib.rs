//! Faultline: a playground for reliable distributed systems that runs in the browser.
//!
//! ```text
//! link ⇄ Scenario ──run──▶ Run ──▶ view-model ──▶ SVG and sentences
//! ```
//!
//! Inputs are the state: what a link says is all that a result depends on. The knowledge lives in `faultline-model`,
//! the words in `content/`; here are the pages, the labs and the parts they share. ARCHITECTURE.md is the map.

pub mod app;
mod browser;
pub mod content;
#[cfg(not(target_arch = "wasm32"))]
pub mod courses;
pub mod day;
pub mod embed;
pub mod exam;
mod experiment;
pub mod export;
mod figure;
mod files;
pub mod kit;
pub mod labs;
pub mod link;
mod living;
mod loading;
mod needs;
pub mod own_decks;
mod pages;
pub mod parts;
pub mod practice;
#[cfg(not(target_arch = "wasm32"))]
pub mod prerender;
pub mod promise;
#[cfg(not(target_arch = "wasm32"))]
mod render;
pub mod route;
pub mod site;
pub mod snippet;
pub mod store;
pub mod study;
pub mod ui;
#[cfg(not(target_arch = "wasm32"))]
pub mod unfold;
mod values;
pub mod work;

#[cfg(target_arch = "wasm32")]
mod start;
#[cfg(target_arch = "wasm32")]
pub use start::start;
