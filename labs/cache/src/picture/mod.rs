//! The lab's picture: the slots of a small cache, or the chart of a large run.

mod caption;
pub mod charts;
pub mod cold_start;
pub mod policies;
pub mod slots;
