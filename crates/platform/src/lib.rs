//! What every page stands on: the browser, URLs, files, numbers and the index of the course.
//!
//! - [`content`]: the generated index of the course, and its text bundles
//! - [`query`], `query_values`, [`permalink`]: the query string, which holds a page's state
//! - [`route`], [`navigation`], [`embed`]: paths, client-side navigation, and running inside an iframe
//! - [`attachment`], [`share_request`]: a lecturer's own material in a link, and what a page hands to the Share dialogue
//! - [`link_repair`]: links that were damaged on their way
//! - `browser`: fallible wrappers around web-sys
//! - `loader`: lazy loading of chunks, text bundles and style sheets
//! - [`jobs`]: long computations, time-sliced on the main thread or run in Web Workers
//! - `file_import`: decoding and parsing the files that users open
//! - [`number`], [`mod@format`], [`digits`]: numbers as people type and read them
//! - [`build_info`]: the version and the host's details
//! - [`local_date`]: calendar days in the user's time zone

pub mod attachment;
pub mod browser;
pub mod build_info;
pub mod content;
pub mod course_path;
pub mod digits;
pub mod embed;
pub mod file_import;
pub mod format;
pub mod jobs;
pub mod link_repair;
pub mod loader;
pub mod local_date;
pub mod navigation;
pub mod number;
mod page_titles;
pub mod permalink;
pub mod query;
pub mod query_values;
pub mod route;
pub mod script_flags;
pub mod share_request;

pub use file_import::{DecodeError, decode as decode_file, history as history_file};
