//! Input and buttons for the pictures that are edited by hand.

pub mod crash_drag;
pub mod drag_surface;
pub mod editor_controls;
pub mod presses;
