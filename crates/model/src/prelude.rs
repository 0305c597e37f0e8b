//! Common imports for simulating a cluster: `use faultline_model::prelude::*;`

pub use std::convert::Infallible as Nothing;

pub use crate::analysis::checks::{Property, Verdict};
pub use crate::analysis::explore::{Scope, explore};
pub use crate::protocols::version::VersionVector;
pub use crate::protocols::{
    leaderless::Leaderless, multi_leader::MultiLeader, raft::Raft, single_leader::SingleLeader,
};
pub use crate::sim::cluster::{Cluster, SetupError};
pub use crate::sim::history::{Command, Outcome, ReadValue, Value};
pub use crate::sim::latency::{Latency, Leg};
pub use crate::sim::protocol::{Answer, Outbox, Protocol, Request, StoredValue};
pub use crate::sim::random_faults::faults;
pub use crate::sim::run_file::RecordedRun;
pub use crate::sim::scenario::{Step, parse_steps, write_steps};
pub use crate::sim::trace::Recording;
pub use crate::sim::world::{Run, Setup, run};
pub use crate::units::ids::{OpId, ShortStr};
pub use crate::units::tick::Tick;
