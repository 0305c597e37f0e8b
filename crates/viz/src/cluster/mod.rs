//! The cluster renderer: clients, servers, links and messages at any instant of a run.
//!
//! ```text
//! trace ──▶ RunViewModel + ClusterLayout ──at(t)──▶ Instant ──▶ Canvas, caption, counters
//! ```
//!
//! Every run, live or finite, becomes a [`view_model`]: its messages through [`hops`], and its clients through
//! [`responses`]. A lab supplies a [`layout`], or takes the [`general_layout`], and may add an overlay.
//!
//! Red is reserved for anomalies that clients see: a stale read or a lost acknowledged write. Faults are drawn in the
//! text colour.

mod action_markers;
pub mod actions;
pub mod canvas;
pub mod caption;
pub mod cast;
pub mod clients;
mod coordinated_row;
pub mod description;
pub mod draw;
pub mod finite;
pub mod general_layout;
pub mod history_chart;
pub mod hit_targets;
pub mod holdings;
pub mod hops;
pub mod instant;
pub mod labels;
pub mod layout;
pub mod notation;
pub mod requests;
pub mod responses;
pub mod rift;
pub mod routing;
mod row;
pub mod seats;
pub mod sides;
pub mod snapshot;
pub mod spotlight;
pub mod view_model;
mod viewpoint;
