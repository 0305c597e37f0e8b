//! Long jobs that a page gives to workers: what they are ([`tasks`], [`placing`]), what page and worker say to each
//! other ([`message`]), and which worker does what ([`pool`]).
//!
//! Nothing here knows a browser. The page's side is the module `work::workers` of the app, and the worker's side is
//! `crates/jobs-worker`, where the tests play both.

pub mod message;
pub mod placement_job;
pub mod pool;
pub mod tasks;

use faultline_model::job::Job;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

/// All that a job depends on, so that it can be begun in another thread.
pub trait Task: Serialize + DeserializeOwned {
    /// Tells a worker which type to read.
    const KIND: Kind;
    /// What the job finds.
    type Output: Serialize + DeserializeOwned;

    /// Begins the job; none if a worker cannot do it as the page would.
    fn job(self) -> Option<impl Job<Output = Self::Output> + 'static>;
}

/// The types of tasks.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub enum Kind {
    ConsensusSearch,
    LeaderlessSearch,
    MultiLeaderSearch,
    RaftSearch,
    SingleLeaderSearch,
    RaftRuns,
    Rebalancing,
    Placing,
}
