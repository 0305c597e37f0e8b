//! What leads the student through a lab: its story, its challenges and its slides.

pub mod challenges;
pub mod choices;
pub mod presenter;
mod step_text;
pub mod story;
