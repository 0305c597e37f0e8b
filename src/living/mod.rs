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

mod acting;
mod beside;
mod board;
mod clock;
mod deeds;
mod draw;
mod glance;
mod goals;
mod hands;
mod lab;
mod logs;
mod messages;
mod page;
mod people;
mod played;
mod record;
mod report;
mod scene;
mod sheet;
mod standing;
mod strip;
mod task;

pub use beside::{holds, named_together};
pub use board::{Board, Bubble, Frame, Seat};
pub use deeds::{What, list};
pub use draw::name;
pub use goals::{Goal, Tried, in_a_row};
pub use hands::Target;
pub use lab::{Living, Words};
pub use logs::{Asked, Log, Logs, ask_leader};
pub use messages::{hops, labelled_hops, lost_at};
pub use page::page;
pub use people::{Heard, People, listen, with_people};
pub use record::{Band, Card, Draft, End, Feeling, Felt, Hop, Look, Mood, Panel, Record, Server, Sign, Speech, Track};
pub use report::{report_on, still};

/// What the tests of every lab ask.
#[cfg(test)]
pub mod testing {
    pub use super::goals::testing::check_goals;
    pub use super::played::testing::check_what_is_kept;
}
