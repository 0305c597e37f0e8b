//! The only home of floats: probabilities, availability in closed form, and the seeded simulation of outages.
//!
//! Everything is computed with the four operations and `sqrt`, which are exactly rounded everywhere, and with `libm`
//! for the rest, so that native code and WebAssembly agree in every bit.

pub mod availability;
pub mod bdd;
pub mod binomial;
pub mod caching;
pub mod capacity;
pub mod codes;
pub mod commit;
pub mod confidence;
pub mod delivery;
mod digits;
pub mod durability;
pub mod election;
pub mod estimates;
mod failure_processes;
pub mod latency;
pub mod load_skew;
pub mod membership;
mod memo;
pub mod mtbf;
pub mod outages;
pub mod placement;
pub mod probability;
pub mod queueing;
pub mod quorum;
pub mod routing;
pub mod service_time;
pub mod staleness;
pub mod storm;
pub mod throughput;
pub mod wars;
pub mod zipf;

pub use crate::deprecated::in_maths::*;
