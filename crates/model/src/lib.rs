//! Nothing here knows a browser, a clock, entropy or an unordered map, so the same inputs give the same results bit for
//! bit, natively and in WebAssembly. Floats live in [`maths`] only; everywhere else a number is an exact [`decimal`] or
//! an integer of microseconds ([`tick`]).
//!
#![doc = include_str!("../README.md")]

mod agenda;
pub mod alarm;
pub mod caching;
pub mod checks;
pub mod cluster;
pub mod codes;
pub mod commit;
pub mod counterexample;
pub mod decimal;
pub mod delivery;
pub mod diagram;
pub mod explore;
pub mod faults;
pub mod history;
pub mod ids;
pub mod job;
pub mod living;
pub mod maths;
pub mod network;
pub mod parity;
pub mod placement;
pub mod platform;
pub mod prelude;
pub mod prng;
pub mod protocol;
pub mod protocols;
pub mod queueing;
pub mod recorded;
pub mod reign;
pub mod requests;
pub mod statements;
pub mod step;
pub mod storage;
pub mod table;
pub mod tick;
pub mod trace;
pub mod version;
pub mod workload;
pub mod world;

pub use parity::{CHANGES, VERSION};
