//! Probability, statistics and closed-form models. This is the only module of the crate that uses floats.
//!
//! It uses only the four basic operations and `sqrt`, which are correctly rounded on every platform, and `libm` for the
//! rest, so native code and WebAssembly give bit-identical results.

pub mod availability;
pub mod bdd;
pub mod binomial;
pub mod caching;
pub mod capacity;
pub mod codes;
pub mod commit;
pub mod confidence;
pub mod delivery;
pub mod derivation;
pub mod durability;
pub mod election;
pub mod estimates;
mod failure_processes;
pub mod latency;
pub mod load_skew;
pub mod membership;
pub mod mission;
pub mod mtbf;
pub mod outages;
pub mod placement;
pub mod probability;
pub mod queueing;
pub mod quorum;
pub mod quorum_round;
pub mod requirement;
pub mod routing;
pub mod service_time;
pub mod staleness;
pub mod standby;
pub mod store;
pub mod storm;
pub mod throughput;
pub mod wars;
pub mod zipf;
