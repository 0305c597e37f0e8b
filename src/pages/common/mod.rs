//! Views and hooks that several parts of the site share.

pub mod fold;
pub mod lab_tile;
pub mod progress_marks;
pub mod query_state;
pub mod sketches;
pub mod storage_warning;
pub mod thumbnail;
