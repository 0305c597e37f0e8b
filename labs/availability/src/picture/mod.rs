//! The lab's one picture: the block diagram with its ledger, and the simulated year.
//!
//! `tree` says what is drawn, `layout` where, and `draw` how. The [`builder`](crate::view::builder) lays its controls over it.

pub mod clip;
pub mod curve;
pub mod description;
pub mod draw;
pub mod highlight;
pub mod layout;
pub mod ledger;
pub mod metrics;
pub mod static_view;
pub mod text_fit;
pub mod tree;
pub mod year_playback;
pub mod year_strip;
