//! Deterministic simulators, protocols, consistency checks and reliability maths for distributed systems.
//!
//! The crate uses no browser API, wall clock, entropy or hash order, so the same inputs give bit-identical results
//! natively and in WebAssembly. Simulations count in exact [`decimal`](units::decimal) numbers and whole microseconds
//! ([`tick`](units::tick)). Formulas use floats, but only the four basic operations and `sqrt`, which are correctly
//! rounded on every platform, and `libm` for the rest.
#![doc = include_str!("../README.md")]

pub mod analysis;
pub mod compat;
pub mod csv;
pub mod job;
mod lookup;
pub mod partitioning;
pub mod prelude;
pub mod protocols;
pub mod reliability;
pub mod sim;
pub mod statistics;
pub mod topics;
pub mod units;

// The short paths that the README shows.
pub use analysis::{counterexample, explore};
pub use compat::{CHANGES, VERSION};
pub use reliability::block_diagram;
pub use sim::{cluster, world};

/// The path of [`reliability::availability`] that the README shows.
pub mod maths {
    pub use crate::reliability::availability;
}
