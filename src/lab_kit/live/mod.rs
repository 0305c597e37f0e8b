//! Live mode: an open-ended run in which clients keep writing and reading, so that every injected fault has a visible
//! effect on them.
//!
//! It follows a lab's story. Ana writes 1, 2, 3 and so on, and Ben reads after each write, for as long as the page is
//! open.
//!
//! ```text
//! settings, actions, time ──simulate──▶ LiveViewModel ──at(t)──▶ cluster view, history chart, caption
//!                          per lab                               shared by all labs
//! ```
//!
//! A live run is an ordinary simulator run with closed-loop clients ([`faultline_model::closed_loop`]). They are part
//! of the simulation because their request times are not known in advance: each waits for a response before its next
//! request, and a changed setting applies from the next request on. An injected fault is a timed step, and a changed
//! setting is a timed change (`set=`). Both are in the URL, so a live run is as deterministic as any other and replays
//! from its URL. Each user action recomputes the run from the start; `run_cache` hides that latency.
//!
//! A lab implements [`LiveLab`], which supplies the [`LiveViewModel`], the [`ClusterLayout`] and the [`Goal`]s.
//!
//! Red is reserved for anomalies that clients see: a stale read or a lost acknowledged write. Faults are drawn in the
//! text colour.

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

/// Checks shared by the tests of every live lab.
#[cfg(test)]
pub mod testing {
    pub use super::goals::testing::check_goals;
    pub use super::run_cache::testing::check_what_is_kept;
}
