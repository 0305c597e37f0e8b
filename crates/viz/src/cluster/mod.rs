//! The cluster renderer: clients, servers, links and messages at any instant of a run.
//!
//! ```text
//! trace ──lab──▶ LiveViewModel + ClusterLayout ──at(t)──▶ Instant ──▶ Canvas, caption, counters
//! ```
//!
//! A lab that uses this renderer supplies a [`view_model`] and a [`layout`], and may add an overlay.
//! For a finished run of any protocol, [`recorded`] supplies both.
//!
//! Red is reserved for anomalies that clients see: a stale read or a lost acknowledged write. Faults are drawn in the
//! text colour.

mod action_markers;
pub mod actions;
pub mod canvas;
pub mod caption;
pub mod cast;
pub mod clients;
pub mod description;
pub mod draw;
pub mod history_chart;
pub mod hit_targets;
pub mod hops;
pub mod instant;
pub mod labels;
pub mod layout;
pub mod recorded;
pub mod requests;
pub mod rift;
mod row;
pub mod seats;
pub mod snapshot;
pub mod spotlight;
pub mod view_model;
mod viewpoint;
