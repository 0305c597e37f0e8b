//! The lab's picture: the block diagram with its working, and the simulated year.

mod calculation;
pub mod clip;
pub mod curve;
pub mod description;
pub mod diagram;
pub mod draw;
pub mod highlight;
pub mod nines_scale;
pub mod scene;
pub mod sheet;
pub mod static_view;
pub mod view_model;
pub mod year_playback;
pub mod year_strip;
