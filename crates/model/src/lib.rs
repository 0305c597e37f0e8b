//! Deterministic simulators, protocols, consistency checks and reliability maths for distributed systems.
//!
//! The crate uses no browser API, wall clock, entropy or hash order, so the same inputs give bit-identical results
//! natively and in WebAssembly. Floating point is confined to [`maths`]; every other number is an exact [`decimal`] or
//! an integer number of microseconds ([`tick`]).
#![doc = include_str!("../README.md")]

pub mod alerting;
pub mod bench_workload;
pub mod block_diagram;
pub mod caching;
pub mod calendar;
pub mod checks;
pub mod closed_loop;
pub mod cluster;
pub mod compat;
pub mod consistency;
mod controller;
pub mod counterexample;
pub mod csv;
pub mod decimal;
pub mod delivery_semantics;
pub mod error_codes;
mod event_queue;
pub mod explain;
pub mod explore;
pub mod fault_state;
pub mod history;
pub mod ids;
pub mod job;
pub mod kubernetes;
pub mod leadership;
pub mod logical_time;
mod lookup;
pub mod maths;
pub mod network;
pub mod placement;
pub mod prelude;
pub mod prng;
pub mod protocol;
pub mod protocols;
pub mod queueing;
pub mod quorum_system;
pub mod random_faults;
pub mod replication_log;
pub mod retry_storm;
pub mod run_file;
pub mod scenario;
pub mod storage;
pub mod store;
pub mod tick;
pub mod trace;
pub mod two_phase_commit;
pub mod version;
pub mod world;

pub use compat::{CHANGES, VERSION};
