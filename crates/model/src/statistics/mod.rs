//! The probabilities, distributions and confidence intervals that several subjects share.

pub mod binomial;
pub mod confidence;
pub mod probability;
pub mod service_time;
pub mod zipf;
