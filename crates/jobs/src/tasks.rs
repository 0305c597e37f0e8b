//! The model's jobs as tasks: a search, some of Raft's thousand runs, a scheme of rebalancing.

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

/// The most tasks that the thousand runs are cut into: a worker for fewer runs is not worth its start.
const RAFT_TASKS_MAX: u32 = 40;

/// A protocol whose runs workers can search.
pub trait Searched: Protocol<Replica: Debug> + Serialize + DeserializeOwned + 'static {
    /// The type of its searches.
    const KIND: Kind;

    /// What tries long stories. Only a protocol whose lab tries them has it, which keeps the worker small.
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

    // Inlined, so that the search is compiled where it is used: in the worker, for speed.
    #[inline]
    fn long(beat: Tick) -> Option<Long<Raft>> {
        Some(Long::new(beat))
    }
}

/// A [`Question`]. A search is one task: which runs it leaves out depends on all that it has tried before.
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

/// Some of Raft's thousand runs.
#[derive(Serialize, Deserialize)]
pub struct RaftRuns {
    protocol: Raft,
    setup: Setup,
    seeds: Range<u32>,
}

impl RaftRuns {
    /// All runs, for so many workers. Each worker has two tasks, so that a quick core can take one from a slow core.
    /// Their results, one after the other, are the result of [`Trials`].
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

/// A plan, or why the scheme refuses it, which is a result as well.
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
