//! A run of the store, and what is worked out from it: its instants, its drills and its report.

pub mod brief;
pub mod frame;
mod level_words;
pub mod playable;
pub mod report;
mod why;
