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

pub use actions::{UserActionKind, server_list};
pub use clients::{ClientHistory, CompletedOp, client_history, with_clients};
pub use draw::participant_name;
pub use goals::{Goal, GoalContext, streak};
pub use hit_targets::TargetId;
pub use lab::{LiveLab, LiveStrings};
pub use layout::{Bubble, ClientSlot, ClusterLayout, Rect};
pub use messages::{labelled_hops, lost_at, message_hops};
pub use page::page;
pub use replica_logs::{LogRecorder, LogState, OpToExplain, leader_workload};
pub use report::{live_report, render_static};
pub use side_by_side::{combined_fingerprint, single_value_server};
pub use view_model::{
    Band, ClientResult, Expression, LiveViewModel, MessageGlyph, MessageHop, OpStatus, Panel, Participant, ServerView,
    Speech, SpeechBuilder, TimeSeries, ValueCard, ValueStyle,
};

/// Checks shared by the tests of every live lab.
#[cfg(test)]
pub mod testing {
    pub use super::goals::testing::check_goals;
    pub use super::run_cache::testing::check_run_cache;
}
