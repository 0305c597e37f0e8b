//! The living picture: people who go on writing and reading for as long as the page is open, so that whatever a reader
//! breaks is felt by somebody.
//!
//! ```text
//! settings, deeds, time ──play──▶ Record ──at(t)──▶ picture, strip of what people felt, sentence that says why
//!                       a lab's own                                 the same for all labs
//! ```
//!
//! It is an ordinary run of the simulator ([`faultline_model::living`]): deeds are steps with their times, settings
//! that move are changes with theirs, and both stand in the link. Each deed computes the run anew. A lab says how
//! its run becomes a [`Record`], where things stand ([`Board`]), and what there is to try ([`Goal`]): see [`Living`].
//!
//! Red belongs to people: to whoever got an old value, or whose saved write is gone. What is broken is drawn in ink.

mod actions;
mod canvas;
mod clients;
mod clock;
mod dispatch;
mod draw;
mod goal_panel;
mod goals;
mod history_chart;
mod hit_targets;
mod lab;
mod layout;
mod main_panel;
mod messages;
mod page;
mod replica_logs;
mod report;
mod run_cache;
mod side_by_side;
mod snapshot;
mod ui_state;
mod view_model;

pub use actions::{What, list};
pub use clients::{Heard, People, listen, with_people};
pub use draw::name;
pub use goals::{Goal, Tried, in_a_row};
pub use hit_targets::Target;
pub use lab::{Living, Words};
pub use layout::{Board, Bubble, Frame, Seat};
pub use messages::{hops, labelled_hops, lost_at};
pub use page::page;
pub use replica_logs::{Asked, Log, Logs, ask_leader};
pub use report::{report_on, still};
pub use side_by_side::{holds, named_together};
pub use view_model::{
    Band, Card, Draft, End, Feeling, Felt, Hop, Look, Mood, Panel, Record, Server, Sign, Speech, Track,
};

/// What the tests of every lab ask.
#[cfg(test)]
pub mod testing {
    pub use super::goals::testing::check_goals;
    pub use super::run_cache::testing::check_what_is_kept;
}
