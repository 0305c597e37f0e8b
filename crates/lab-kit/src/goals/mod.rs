//! The conditions that goals can set, and how a run is judged against them. Nothing here renders HTML.
//!
//! Each lab declares one [`Table`], with a row for each [`Measure`]:
//!
//! ```text
//! table.bound("load_min", "280", whole::<u32>, |settings, _, min| {
//!     Condition::new(strings::goal_load(&min.text), min.admits(settings.asked_per_s))
//! });
//! ```
//!
//! The table's [`Vocabulary`] needs no run. It gives an embed's warnings, and the lists in the manual and the embed
//! options. A table links in the code of all its rows, so only a lab's tabs and its descriptor may refer to it.

mod condition_text;
mod judge;
mod table;
pub mod values;
mod vocabulary;

pub use condition_text::ConditionText;
pub use judge::{Attempt, Condition, Judge, Judgement};
pub use table::Table;
pub use values::Bound;
pub use vocabulary::{Example, GoalError, Measure, Vocabulary};
