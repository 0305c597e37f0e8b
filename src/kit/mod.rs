//! What every lab's page has. The kit knows no lab.
//!
//! - [`exhibit`]: what a lab gives to the rest of the playground
//! - [`setting`], [`fields`], [`numbers`], [`session`]: settings as rows, their controls, and a visit with undo
//! - [`frame`], [`drawers`], [`later`]: the page, what it offers below the picture, and how that is fetched
//! - [`story`], [`hall`]: what the page opens with, and the same before a lecture hall
//! - [`film_stage`], [`queue_stage`]: what several labs put into the frame alike

pub mod drawers;
pub mod exhibit;
pub mod fields;
pub mod film_stage;
pub mod frame;
pub mod hall;
pub mod later;
pub mod newest;
pub mod numbers;
pub mod queue_stage;
pub mod session;
pub mod setting;
pub mod story;
