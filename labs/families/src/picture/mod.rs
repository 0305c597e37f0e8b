//! The lab's picture: a lane for each design, and the scorecard.

pub mod caption;
mod geometry;
mod lane_svg;
pub mod scorecard;
pub mod static_view;
pub mod svg;
pub mod view_model;
pub mod words;
