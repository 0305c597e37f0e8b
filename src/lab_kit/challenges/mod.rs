//! Challenges mode: the list of a lab's goals and predictions, and the one that is open.
//!
//! A `prediction` needs nothing from the lab. A `goal` is judged on the lab's run by a [`Judge`], whose code loads with
//! the tabs, as does the `list` with its saved ticks. `panel` renders those two into the sidebar.

mod goal;
mod judge;
mod list;
mod panel;
mod prediction;

pub use goal::{HINT, SHOW};
pub use judge::{Condition, Judge};
pub use list::{heading, onward};
pub use panel::{OwnGoal, RunStatus, challenge_panel};
pub use prediction::prediction_panel;

/// The name of the mode, and of its goals in the embed builder.
pub const CHALLENGES: &str = "Challenges";
/// The name of the predictions.
pub const PREDICT_FIRST: &str = "Predict first";
