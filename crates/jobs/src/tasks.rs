//! Task types for the model's jobs: a counterexample search, a range of Raft's thousand runs, and a rebalancing scheme.
//!
//! The thousand runs are split by seed and rebalancing by scheme. A search is never split.

use std::fmt::Debug;
use std::ops::Range;

use faultline_model::checks::Property;
use faultline_model::counterexample::{Answer, Long, Question, Scope, Search};
use faultline_model::job::Job;
use faultline_model::placement::rebalance::{self, Fault, Plan, RebalanceOutcome};
use faultline_model::protocol::Protocol;
use faultline_model::protocols::caspaxos::Consensus;
use faultline_model::protocols::leaderless::Leaderless;
use faultline_model::protocols::multi_leader::MultiLeader;
use faultline_model::protocols::raft::Raft;
use faultline_model::protocols::raft::trials::{N_RUNS, Trials};
use faultline_model::protocols::single_leader::SingleLeader;
use faultline_model::tick::Tick;
use faultline_model::world::Setup;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use crate::{Kind, Task};

/// The maximum number of tasks for the thousand runs. Smaller tasks would not repay a worker's start-up cost.
const RAFT_TASKS_MAX: u32 = 40;

/// A protocol for which workers can run a counterexample search.
pub trait Searched: Protocol<Replica: Debug> + Serialize + DeserializeOwned + 'static {
    /// The type tag of its search tasks.
    const KIND: Kind;

    /// Returns the deep search over long schedules. Implemented only if the protocol's lab uses it, to keep the worker
    /// small.
    fn long(_beat: Tick) -> Option<Long<Self>> {
        None
    }
}

impl Searched for Consensus {
    const KIND: Kind = Kind::ConsensusSearch;
}

impl Searched for Leaderless {
    const KIND: Kind = Kind::LeaderlessSearch;
}

impl Searched for MultiLeader {
    const KIND: Kind = Kind::MultiLeaderSearch;
}

impl Searched for SingleLeader {
    const KIND: Kind = Kind::SingleLeaderSearch;
}

impl Searched for Raft {
    const KIND: Kind = Kind::RaftSearch;

    // Inlined, so that the search is compiled in the worker crate, which is optimised for speed.
    #[inline]
    fn long(beat: Tick) -> Option<Long<Raft>> {
        Some(Long::new(beat))
    }
}

/// A serialisable [`SearchSpec`]. A search is a single task, because its pruning depends on all states visited so far.
#[derive(Serialize, Deserialize)]
pub struct SearchTask<P> {
    protocol: P,
    setup: Setup,
    n_homes: u8,
    property: Property,
    scope: Scope,
    beat: Option<Tick>,
}

impl<P: Protocol> From<Question<P>> for SearchTask<P> {
    fn from(Question { protocol, setup, n_homes, property, scope, long }: Question<P>) -> SearchTask<P> {
        SearchTask { protocol, setup, n_homes, property, scope, beat: long.map(|long| long.beat()) }
    }
}

impl<P: Searched> Task for SearchTask<P> {
    const KIND: Kind = P::KIND;
    type Output = Answer;

    fn job(self) -> Option<impl Job<Output = Answer> + 'static> {
        let SearchTask { protocol, setup, n_homes, property, scope, beat } = self;
        let long = match beat {
            Some(beat) => Some(P::long(beat)?),
            None => None,
        };
        Some(Search::new(Question { protocol, setup, n_homes, property, scope, long }))
    }
}

/// A range of Raft's thousand runs.
#[derive(Serialize, Deserialize)]
pub struct RaftRuns {
    protocol: Raft,
    setup: Setup,
    seeds: Range<u32>,
}

impl RaftRuns {
    /// Splits all runs into two tasks per worker, so that a fast core can take work from a slow one. Their results,
    /// concatenated, equal the result of [`Trials`].
    pub fn shared(protocol: Raft, setup: &Setup, n_workers: u32) -> Vec<RaftRuns> {
        let n = n_workers.saturating_mul(2).clamp(1, RAFT_TASKS_MAX);
        let seeds = (0..n).map(|nth| nth * N_RUNS / n..(nth + 1) * N_RUNS / n);
        seeds.map(|seeds| RaftRuns { protocol, setup: setup.clone(), seeds }).collect()
    }
}

impl Task for RaftRuns {
    const KIND: Kind = Kind::RaftRuns;
    type Output = Vec<u32>;

    fn job(self) -> Option<impl Job<Output = Vec<u32>> + 'static> {
        Some(Trials::of_seeds(self.protocol, self.setup, self.seeds))
    }
}

impl Task for rebalance::Setup {
    const KIND: Kind = Kind::Rebalancing;
    type Output = Result<RebalanceOutcome, Fault>;

    fn job(self) -> Option<impl Job<Output = Self::Output> + 'static> {
        Some(Planning(rebalance::plan(&self)))
    }
}

/// A rebalancing job, or the error with which the scheme rejects it, which is also a valid result.
struct Planning(Result<Plan, Fault>);

impl Job for Planning {
    type Output = Result<RebalanceOutcome, Fault>;

    fn advance(&mut self, units: u32) -> Option<Self::Output> {
        match &mut self.0 {
            Ok(plan) => plan.advance(units).map(Ok),
            Err(fault) => Some(Err(*fault)),
        }
    }

    fn done_permille(&self) -> u16 {
        self.0.as_ref().map_or(0, Plan::done_permille)
    }
}
