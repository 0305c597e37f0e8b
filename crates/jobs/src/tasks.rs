//! Task types for the model's jobs: a counterexample search, a range of Raft's thousand runs, a rebalancing scheme,
//! and the linearizability of a long history.
//!
//! The thousand runs are split by seed and rebalancing by scheme. A search is never split.

use std::fmt::Debug;
use std::ops::Range;
use std::rc::Rc;

use faultline_model::analysis::checks::Property;
use faultline_model::analysis::consistency::{Assessment, History, LongCheck};
use faultline_model::analysis::counterexample::{DeepSearch, Scope, Search, SearchResult, SearchSpec};
use faultline_model::job::Job;
use faultline_model::partitioning::placement::rebalance::{self, Plan, PlanError, RebalanceOutcome};
use faultline_model::protocols::caspaxos::CasPaxos;
use faultline_model::protocols::leaderless::Leaderless;
use faultline_model::protocols::multi_leader::MultiLeader;
use faultline_model::protocols::raft::Raft;
use faultline_model::protocols::raft::trials::{N_RUNS, Trials};
use faultline_model::protocols::single_leader::SingleLeader;
use faultline_model::sim::protocol::Protocol;
use faultline_model::sim::world::Setup;
use faultline_model::units::tick::Tick;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use crate::{Task, TaskKind};

/// The maximum number of tasks for the thousand runs. Smaller tasks would not repay a worker's start-up cost.
const RAFT_TASKS_MAX: u32 = 40;

/// A protocol for which workers can run a counterexample search.
pub trait Searchable: Protocol<Replica: Debug> + Serialize + DeserializeOwned + 'static {
    /// The type tag of its search tasks.
    const KIND: TaskKind;

    /// Returns the deep search over long schedules. Implemented only if the protocol's lab uses it, to keep the worker
    /// small.
    fn deep_search(_heartbeat: Tick) -> Option<DeepSearch<Self>> {
        None
    }
}

impl Searchable for CasPaxos {
    const KIND: TaskKind = TaskKind::ConsensusSearch;
}

impl Searchable for Leaderless {
    const KIND: TaskKind = TaskKind::LeaderlessSearch;
}

impl Searchable for MultiLeader {
    const KIND: TaskKind = TaskKind::MultiLeaderSearch;
}

impl Searchable for SingleLeader {
    const KIND: TaskKind = TaskKind::SingleLeaderSearch;
}

impl Searchable for Raft {
    const KIND: TaskKind = TaskKind::RaftSearch;

    // Inlined, so that the search is compiled in the worker crate, which is optimised for speed.
    #[inline]
    fn deep_search(heartbeat: Tick) -> Option<DeepSearch<Raft>> {
        Some(DeepSearch::new(heartbeat))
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
    heartbeat: Option<Tick>,
}

impl<P: Protocol> From<SearchSpec<P>> for SearchTask<P> {
    fn from(SearchSpec { protocol, setup, n_homes, property, scope, deep_search }: SearchSpec<P>) -> SearchTask<P> {
        SearchTask {
            protocol,
            setup,
            n_homes,
            property,
            scope,
            heartbeat: deep_search.map(|deep_search| deep_search.heartbeat()),
        }
    }
}

impl<P: Searchable> Task for SearchTask<P> {
    const KIND: TaskKind = P::KIND;
    type Output = SearchResult;

    fn into_job(self) -> Option<impl Job<Output = SearchResult> + 'static> {
        let SearchTask { protocol, setup, n_homes, property, scope, heartbeat } = self;
        let deep_search = match heartbeat {
            Some(heartbeat) => Some(P::deep_search(heartbeat)?),
            None => None,
        };
        Some(Search::new(SearchSpec { protocol, setup, n_homes, property, scope, deep_search }))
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
    pub fn split(protocol: &Raft, setup: &Setup, n_workers: u32) -> Vec<RaftRuns> {
        let n = n_workers.saturating_mul(2).clamp(1, RAFT_TASKS_MAX);
        let seeds = (0..n).map(|nth| nth * N_RUNS / n..(nth + 1) * N_RUNS / n);
        seeds.map(|seeds| RaftRuns { protocol: protocol.clone(), setup: setup.clone(), seeds }).collect()
    }
}

impl Task for RaftRuns {
    const KIND: TaskKind = TaskKind::RaftRuns;
    type Output = Vec<u32>;

    fn into_job(self) -> Option<impl Job<Output = Vec<u32>> + 'static> {
        Some(Trials::with_seeds(self.protocol, self.setup, self.seeds))
    }
}

impl Task for rebalance::Setup {
    const KIND: TaskKind = TaskKind::Rebalancing;
    type Output = Result<RebalanceOutcome, PlanError>;

    fn into_job(self) -> Option<impl Job<Output = Self::Output> + 'static> {
        Some(RebalanceJob(rebalance::plan(&self)))
    }
}

/// A rebalancing job, or the error with which the scheme rejects it, which is also a valid result.
struct RebalanceJob(Result<Plan, PlanError>);

impl Job for RebalanceJob {
    type Output = Result<RebalanceOutcome, PlanError>;

    fn advance(&mut self, units: u32) -> Option<Self::Output> {
        match &mut self.0 {
            Ok(plan) => plan.advance(units).map(Ok),
            Err(error) => Some(Err(*error)),
        }
    }

    fn done_permille(&self) -> u16 {
        self.0.as_ref().map_or(0, Plan::done_permille)
    }
}

/// The check of a long history for linearizability.
#[derive(Serialize, Deserialize)]
pub struct LinearizabilityTask(pub Rc<History>);

impl Task for LinearizabilityTask {
    const KIND: TaskKind = TaskKind::Linearizability;
    type Output = Assessment;

    fn into_job(self) -> Option<impl Job<Output = Assessment> + 'static> {
        Some(LongCheck::new(self.0))
    }
}
