//! A lab's table of settings, which reads and writes its URL. Nothing here renders HTML.

pub mod arrivals;
pub mod press_list;
pub mod queue_settings;
pub mod service_inputs;
pub mod setting;
