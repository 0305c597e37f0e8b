//! Common imports for simulating a cluster: `use faultline_model::prelude::*;`

pub use std::convert::Infallible as Nothing;

pub use crate::checks::{Property, Verdict};
pub use crate::cluster::{Cluster, SetupError};
pub use crate::explore::{Scope, explore};
pub use crate::history::{Command, Outcome, ReadValue, Value};
pub use crate::ids::{OpId, ShortStr};
pub use crate::maths::latency::{Latency, Leg};
pub use crate::protocol::{Answer, Outbox, Protocol, Request, StoredValue};
pub use crate::protocols::{
    leaderless::Leaderless, multi_leader::MultiLeader, raft::Raft, single_leader::SingleLeader,
};
pub use crate::random_faults::faults;
pub use crate::run_file::RecordedRun;
pub use crate::scenario::{Step, parse_steps, write_steps};
pub use crate::tick::Tick;
pub use crate::trace::Recording;
pub use crate::version::VersionVector;
pub use crate::world::{Run, Setup, run};
