//! The reviews of a student: which card, when, how well it was known. They stay in the browser, as one text in its
//! storage, and travel as a file of the same form.
//!
//! ```text
//! faultline-progress,2
//! settings,1764000000000,retention=90,new=10
//! card,at,rating,how,misconception,zone
//! nines-four-a-week,1764000000000,good,choice,,60
//! ```
//!
//! Lines of plain values, so that a spreadsheet opens an exported file and a fault has a line number. Nothing that
//! follows from the reviews is kept: when a card is due is computed from them, as a run is from its scenario.
//!
//! `progress` knows the form of the text. `text` knows the keys of all that is kept: what cannot be read is set aside
//! until somebody has dealt with it, and never overwritten. `kept` joins what a tab knows with what is there, and
//! `keeper` shares it with the page. Reviews of cards that no longer exist are kept.

mod backup_reminder;
#[cfg(test)]
pub mod fault_tests;
mod provider;
mod review;
mod review_log;
mod selected_topics;
mod settings;
pub mod storage;
mod tab_sync;

pub use provider::{Above, FILE_NAME, Keeper, ProgressHandle, use_progress};
pub use review::{How, Rating, Review};
pub use review_log::{Counts, Progress, Standing, by_id};
pub use selected_topics::Aim;
pub use settings::Pace;
pub use storage::Status;
