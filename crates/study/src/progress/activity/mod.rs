//! The student's activity in labs and lessons: story steps opened, stories finished, goals reached, lessons read, and
//! the results of problems.
//!
//! It is a document of its own, so that releases which only know the review log leave it alone. `docs/saved-data.md`
//! describes the format.
//!
//! Every lab loads the `recorder`, so that only appends lines to a journal. Pages that show progress parse the journal
//! and merge it into the main document (`sync`, `store`). `log` has the format and the merge, and `summary` derives
//! the progress in each lab and topic.

mod log;
mod recorder;
mod store;
mod summary;
mod sync;

pub use log::{Activity, Kind, is_in_backup};
pub use recorder::{has_finished_story, record, record_result};
pub(super) use store::{delete_all, import, to_backup};
pub use store::{storage_status, use_activity};
pub use summary::LabProgress;
