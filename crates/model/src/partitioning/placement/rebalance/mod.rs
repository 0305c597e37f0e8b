//! Rebalancing: the data that seven partitioning schemes move when nodes join, leave or fail, or the data grows.
//!
//! A [`Scheme`] maps keys to nodes and a [`Change`] is an event in the cluster. [`plan()`] applies changes in order,
//! and reports for each which keys moved between which nodes, the balance before and after, and the duration. The keys
//! are `user-00000000`, `user-00000001` …, all of the same size. When the data shrinks, the newest keys are deleted
//! first. An [`Example`] has chosen hashes and tokens instead.
//!
//! Only each key's primary copy is tracked. During a move the old owner keeps serving it, until the new owner has all
//! the data. A failed node serves and sends nothing; each of its keys is then served and sent by a replica, chosen
//! uniformly among the remaining nodes. Replica placement itself is not modelled.
//!
//! Not modelled: the cost of requests or writes during a move, and concurrent changes.

mod change;
mod comparison;
mod dynamic;
mod example;
mod outcome;
mod per_node;
mod placement;
mod plan;
mod scheme;
mod tally;

pub use change::{CHANGES_MAX, Change, ChangeError, FACTOR_TENTHS_MAX, parse_changes, write_changes};
pub use comparison::{Comparison, compare};
pub use dynamic::Dynamic;
pub use example::{Example, ExampleError};
pub use outcome::{Balance, FLOWS_MAX, Flow, Load, MigrationSource, RebalanceOutcome, Stage, State, TrackedKey};
pub use placement::Placement;
pub use plan::{KEYS_MAX, Plan, PlanError, PlanErrorKind, Setup, nodes_after, plan};
pub use scheme::{Cost, SCHEMES, SHARDS_MAX, Scheme, SchemeError};
