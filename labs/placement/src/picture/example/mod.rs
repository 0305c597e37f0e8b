//! The lab's main picture: twelve keys, each with a thread to its position on an axis, and the four servers that own
//! the axis's ranges.
//!
//! `settings` holds what the student can change, `view_model` and `strings` are pure, `svg` draws, and `stage` turns
//! presses, drags and keys into edits.

pub mod stage;
pub mod strings;
pub mod svg;
pub mod view_model;
