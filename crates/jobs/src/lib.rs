//! Long jobs that can be offloaded to Web Workers: the task types ([`tasks`], [`placement_job`]), the wire protocol
//! ([`message`]) and the scheduler ([`pool`]).
//!
//! This crate has no browser dependencies. The main thread's side is `faultline_platform::jobs::pool`. The worker's
//! side is `crates/jobs-worker`, whose tests exercise both.

pub mod message;
pub mod placement_job;
pub mod pool;
pub mod tasks;

use faultline_model::job::Job;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

/// A serialisable description of a job, from which a worker can start it.
pub trait Task: Serialize + DeserializeOwned {
    /// The tag that tells a worker which type to deserialise.
    const KIND: TaskKind;
    /// The job's result.
    type Output: Serialize + DeserializeOwned;

    /// Creates the job. Returns `None` if a worker could not reproduce the main thread's result.
    fn into_job(self) -> Option<impl Job<Output = Self::Output> + 'static>;
}

/// The type tag of a [`Task`].
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub enum TaskKind {
    ConsensusSearch,
    LeaderlessSearch,
    MultiLeaderSearch,
    RaftSearch,
    SingleLeaderSearch,
    RaftRuns,
    Rebalancing,
    Placement,
    Linearizability,
}
