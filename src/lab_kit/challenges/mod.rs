//! Challenges mode: one menu with a lab's goals and predictions, beside the picture.
//!
//! There are three kinds of task. A [`Goal`] is reached in a live run. A challenge from `presets.toml` has conditions
//! on the settings and the run, which the lab evaluates (`checklist`). A preset asks for a `prediction`.

mod checklist;
mod goal;
mod panel;
mod prediction;

pub use checklist::{Condition, challenges, challenges_with};
pub use goal::{Goal, GoalContext, LiveGoals, live_query, streak};
pub use panel::challenge_panel;

/// The name of the mode, and of its goals in the embed builder.
pub const CHALLENGES: &str = "Challenges";
/// The name of the predictions.
pub const PREDICT_FIRST: &str = "Predict first";
