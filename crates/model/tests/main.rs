//! The tests of the model from outside, as one program: the simulator is generic, and each program of its own would
//! compile it again for every protocol. `cargo test -p faultline-model --test model raft` runs those of one file.

mod availability;
mod checks;
mod common;
mod determinism;
mod edits;
mod membership;
mod multi_leader;
mod notation;
mod old_names;
mod placement;
mod properties;
mod raft;
mod rebalance;
mod simulation;
mod single_leader;
mod small_scope;
mod statements;
mod support;
mod traces;
mod world;
