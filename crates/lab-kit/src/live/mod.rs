//! Live mode: an open-ended run in which clients keep writing and reading, so that every injected fault has a visible
//! effect on them.
//!
//! A lab's story, its Play mode and its goals are all live runs. Ana writes 1, 2, 3 and so on, and Ben reads after each write, for as long as the page is
//! open.
//!
//! ```text
//! settings, actions, time ──simulate──▶ LiveViewModel ──at(t)──▶ cluster view, history chart, caption
//!                          per lab                               shared by all labs
//! ```
//!
//! A live run is an ordinary simulator run with closed-loop clients ([`faultline_model::sim::closed_loop`]). They are part
//! of the simulation because their request times are not known in advance: each waits for a response before its next
//! request, and a changed setting applies from the next request on. An injected fault is a timed step, and a changed
//! setting is a timed change (`set=`). Both are in the URL, so a live run is as deterministic as any other and replays
//! from its URL. A lab may instead have a change [start a new run](crate::settings::setting::Timing::NewRun). Each user action recomputes
//! the run from the start; `run_cache` hides that latency.
//!
//! A lab implements [`LiveRun`], [`LivePicture`] and [`LiveWords`], which together make it a [`LiveLab`].

pub mod counters;
mod counts;
mod explanations;
mod fingerprint;
mod picture;
mod replica_logs;
mod report;
mod run;
pub mod run_cache;
mod side_by_side;
mod standing_faults;
pub mod unaided;
mod words;

pub use counters::{Counter, GoalContext, GoalStep, streak};
pub use counts::{finite_counts, live_counts};
pub use explanations::{explain_from_facts, live_facts};
pub use faultline_viz::cluster::actions::{UserActionKind, server_list};
pub use faultline_viz::cluster::clients::{ClientHistory, CompletedOp, client_history, with_clients};
pub use faultline_viz::cluster::draw::participant_name;
pub use faultline_viz::cluster::hops::message_hops;
pub use faultline_viz::cluster::layout::{Bubble, ClientSlot, ClusterLayout};
pub use faultline_viz::cluster::notation::Notation;
pub use faultline_viz::cluster::responses::REFUSED;
pub use faultline_viz::cluster::view_model::{
    Band, ClientResult, Expression, Hops, LiveViewModel, MessageGlyph, MessageHop, OpStatus, Panel, Participant,
    ServerView, Speech, SpeechBuilder, TimeSeries, ValueCard, ValueStyle,
};
pub use faultline_viz::shapes::Rect;
pub use fingerprint::fingerprint;
pub use picture::{DrawPicture, LivePicture, PictureHost};
pub use replica_logs::{LogRecorder, LogState, leader_workload};
pub use report::{live_report, live_summary, static_picture};
pub use run::{LiveRun, Liveness};
pub use run_cache::{n_user_actions, use_live_run, user_actions};
pub use side_by_side::single_value_server;
pub use standing_faults::{standing_faults, with_standing_faults};
pub use unaided::unaided_counts;
pub use words::{Guarantee, LiveStrings, LiveWords, MONOTONIC_READS, READ_WRITE_GUARANTEES};

/// A lab with a live mode.
pub trait LiveLab: LiveRun + LivePicture + LiveWords {}

impl<C: LiveRun + LivePicture + LiveWords> LiveLab for C {}
