//! SVG visualisations shared by several labs, and their playback. Nothing here knows a lab.
//!
//! Each visualisation is a function of a trace and a playhead, and has a text alternative. Geometry is kept in `layout`
//! modules, apart from the markup, so that it can be tested without rendering.

pub mod avatar;
pub mod captions;
pub mod chart;
pub mod cluster;
pub mod crash_points;
pub mod description;
pub mod event_log;
pub mod fault_menu;
pub mod fault_state;
pub mod goods;
pub mod hash_ring;
pub mod names;
pub mod narrated;
pub mod narration;
pub mod playback;
pub mod replica_table;
pub mod shapes;
pub mod space_time;
pub mod strings;
#[cfg(test)]
pub mod test_trace;
pub mod verdicts;
pub mod wording;
