//! What every lab's page has. The kit knows no lab.
//!
//! - [`exhibit`]: what a lab gives to the rest of the playground
//! - [`setting`], [`fields`], [`numbers`], [`session`]: settings as rows, their controls, and a visit with undo
//! - [`frame`], [`drawers`], [`later`]: the page, what it offers below the picture, and how that is fetched
//! - [`story`], [`hall`]: what the page opens with, and the same before a lecture hall
//! - [`film_stage`], [`queue_stage`]: what several labs put into the frame alike

pub mod challenges;
pub mod controls;
pub mod descriptor;
pub mod key_import_field;
pub mod last_result;
pub mod layout;
pub(crate) mod live;
pub mod predictions;
pub mod presenter;
pub mod prometheus_rules;
pub mod queue_page;
pub mod service_inputs;
pub mod session;
pub mod setting;
pub mod share;
pub(crate) mod sim;
pub mod story;
pub mod tabs;
pub mod timeline_page;
