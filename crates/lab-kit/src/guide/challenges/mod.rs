//! Challenges mode: the list of a lab's goals and predictions, and the one that is open.
//!
//! All of it loads with the tabs, and `panel` renders it into the sidebar. A `prediction` needs nothing from the lab. A
//! `goal` is judged on the lab's run by a [`Judge`](crate::goals::Judge), and so is
//! the goal of a `story_step`.

mod goal;
mod host_goal;
mod list;
mod panel;
mod prediction;
mod story_step;

pub use goal::{HINT, SHOW};
pub use list::{heading, onward};
pub use panel::{RunStatus, challenge_panel};

/// The name of the mode, and of its goals in the embed builder.
pub const CHALLENGES: &str = "Challenges";
/// The name of the predictions.
pub const PREDICT_FIRST: &str = "Predict first";
