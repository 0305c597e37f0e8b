//! Building blocks shared by all lab pages. Nothing here depends on a specific lab.
//!
//! Modules:
//!
//! - [`descriptor`], [`clip`]: a lab's interface to the rest of the app, and its runs as cards play them
//! - [`page_state`]: what the page shows, and its reducer. [`session`] is the views' handle to it, [`address_bar`] keeps
//!   the URL in step with it, and [`autoplay`] the playhead
//! - [`setting`], [`controls`], [`service_inputs`]: declarative settings and their controls
//! - [`advanced`], [`side_topic`]: the folded settings, and the sections that only a link opens
//! - [`layout`], [`tabs`], [`theory`]: the page layout, the tabs below the visualisation, and the Theory tab's chapters
//! - [`challenges`], [`share`]: Challenges mode and the Share button, which every lab has
//! - [`guest`]: how a lab hosts a lecturer's own story, or its editor
//! - `story`, `step_text`, [`presenter`], `choices`: the guided opening, presenter mode, and the questions of both
//! - `sim`, `live`, `cluster_page`: finite scenarios, live runs and their page, for the labs that run the simulator
//! - [`real_system`]: recordings of real databases, and the settings that imitate them
//! - [`drag_surface`], [`editor_controls`], [`exam_question`]: for labs whose picture is an editor
//! - [`problem`], [`equation`]: exam problems in several parts, and the lines of their working
//! - [`history_link`]: opens a run in the consistency models lab
//! - [`timeline_page`], [`queue_page`]: page hosts shared by several labs
//! - [`queue_settings`]: the rows that the queueing labs share
//! - [`key_import_field`], [`prometheus_rules`], [`last_result`]: key import, alert rule export and a memoisation cache

pub mod address_bar;
pub mod advanced;
pub mod arrivals;
pub mod autoplay;
pub mod challenges;
pub mod choices;
pub mod clip;
pub mod cluster_page;
pub mod controls;
pub mod crash_drag;
pub mod descriptor;
pub mod drag_surface;
pub mod editor_controls;
pub mod equation;
pub mod exam_question;
pub mod frame;
pub mod guest;
pub mod history_link;
mod key_cleanup;
pub mod key_import_field;
pub mod last_result;
pub mod layout;
pub mod live;
pub mod lockable;
pub mod page_state;
pub mod presenter;
pub mod problem;
pub mod prometheus_rules;
pub mod queue_page;
pub mod queue_settings;
pub mod real_system;
pub mod sequence_figure;
pub mod service_inputs;
pub mod session;
pub mod setting;
pub mod share;
pub mod side_topic;
pub mod sim;
mod step_text;
mod story;
pub mod switch_field;
pub mod tabs;
pub mod theory;
pub mod timeline_page;
