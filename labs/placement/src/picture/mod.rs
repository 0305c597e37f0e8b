//! The lab's picture: twelve keys on their axis, or the load of a large run.

pub mod caption;
pub mod example;
pub mod lanes;
pub mod load_bars;
mod parts;
pub mod server_load;
pub mod view_model;
