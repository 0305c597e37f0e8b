//! The labs that run a cluster on the simulator.
//!
//! A [scenario](crate::scenario) is either a [`live`] run, whose clients go on for as long as the page is open, or a
//! [`finite`] one, which ends. Both become the same view model, which [`page`] plays and [`tabs`] analyse.
//!
//! A lab implements [`ClusterLab`] and [`ClusterPicture`], and gives its page a [`page::ClusterSpec`].

pub mod finite;
mod lab;
pub mod live;
pub mod page;
mod picture;
mod rerun;
pub mod tabs;

pub use faultline_viz::cluster::actions::{UserActionKind, server_list};
pub use faultline_viz::cluster::clients::{ClientHistory, CompletedOp, client_history, with_clients};
pub use faultline_viz::cluster::draw::participant_name;
pub use faultline_viz::cluster::hops::trace_hops;
pub use faultline_viz::cluster::layout::{Bubble, ClientSlot, ClusterLayout};
pub use faultline_viz::cluster::notation::Notation;
pub use faultline_viz::cluster::responses::REFUSED;
pub use faultline_viz::cluster::view_model::{
    Band, ClientResult, Expression, Hops, MessageGlyph, MessageHop, OpStatus, Panel, Participant, RunViewModel,
    ServerView, Speech, SpeechBuilder, TimeSeries, ValueCard, ValueStyle,
};
pub use faultline_viz::shapes::Rect;
pub use lab::{ClusterLab, Guarantee, LiveStrings, Liveness, MONOTONIC_READS, READ_WRITE_GUARANTEES};
pub use live::counters::{Counter, GoalContext, GoalStep, streak};
pub use live::counts::{finite_counts, live_counts};
pub use live::explanations::{explain_from_facts, live_facts};
pub use live::fingerprint::fingerprint;
pub use live::replica_logs::{LogRecorder, LogState, leader_workload};
pub use live::report::{live_report, live_summary, static_picture};
pub use live::run_cache::use_live_run;
pub use live::side_by_side::single_value_server;
pub use live::unaided::unaided_counts;
pub use picture::{ClusterPicture, DrawPicture, PictureHost};
