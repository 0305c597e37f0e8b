//! The model's integration tests, built as one binary because each separate binary would monomorphise the simulator
//! again for every protocol. `cargo test -p faultline-model --test model raft` runs one file's tests.

mod availability;
mod checks;
mod common;
mod consistency;
mod determinism;
mod edits;
mod in_sync;
mod logical_time;
mod membership;
mod multi_leader;
mod notation;
mod placement;
mod properties;
mod raft;
mod rebalance;
mod reliability;
mod simulation;
mod single_leader;
mod small_scope;
mod statements;
mod support;
mod traces;
mod world;
