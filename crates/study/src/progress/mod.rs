//! The student's review log: which card was answered, when and how well. It is stored as one line-based text in
//! localStorage, and backups are files in the same format.
//!
//! ```text
//! faultline-progress,2
//! settings,1764000000000,retention=90,new=10
//! card,at,rating,how,misconception,zone
//! nines-four-a-week,1764000000000,good,choice,,60
//! ```
//!
//! The format is plain CSV, so a spreadsheet can open a backup and each error has a line number. Nothing derived is
//! stored: due dates are computed from the reviews, as a run is computed from its scenario. Reviews of cards that no
//! longer exist are kept.
//!
//! Merging is commutative, associative and idempotent, and each tab reads storage before it writes. So two tabs, a
//! backup and a browser that cleared its data all converge on the same reviews.
//!
//! `review` defines one log entry, and `review_log` the text format and the merge. `settings` and `selected_topics`
//! hold the study preferences, and `plan` guards them during an import.
//! `storage` has the keys, and `synced` the read-merge-write loop that activity, decks and exams share. `storage_events`
//! notices other tabs' writes, `tab_sync` adds the rules for reviews, `provider` shares the result with components, and
//! `backup_reminder` guards against eviction. `fault_tests` simulates a month of storage failures. `tests/saved/` has a
//! file in every released format, and all of them must keep loading.
//!
//! Progress in labs and lessons is a separate document: see [`activity`].

pub mod activity;
pub mod backup_reminder;
#[cfg(test)]
mod fault_tests;
pub(crate) mod plan;
mod provider;
mod review;
mod review_log;
pub(crate) mod selected_topics;
mod settings;
pub mod storage;
pub mod storage_events;
pub(crate) mod synced;
pub(crate) mod tab_sync;

pub use plan::Plan;
pub use provider::{BACKUP_FILE_NAME, ProgressHandle, ProgressProvider, StorageBanner, use_progress};
pub use review::{AnswerMode, Rating, Review};
pub(crate) use review_log::FORMAT as BACKUP_FORMAT;
pub use review_log::{CardCounts, Mastery, Progress, sorted_indices};
pub use settings::StudySettings;
pub use storage::StorageStatus;
