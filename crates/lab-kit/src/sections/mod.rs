//! Parts from which labs build their tabs.

pub mod history_link;
pub mod last_result;
pub mod prometheus_rules;
pub mod sequence_figure;
pub mod side_topic;
pub mod theory;
