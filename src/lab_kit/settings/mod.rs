//! A lab's table of settings, and the controls that edit them.

pub mod advanced;
pub mod arrivals;
pub mod controls;
mod key_cleanup;
pub mod key_import_field;
pub mod lockable;
pub mod press_list;
pub mod queue_settings;
pub mod service_inputs;
pub mod setting;
pub mod switch_field;
