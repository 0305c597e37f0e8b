//! Deep counterexample search: breadth-first over long schedules in which no message is delayed.
//!
//! The bugs that justify a protocol's subtlest rules need eight steps or more, as in Figure 8 of the Raft paper. That
//! depth leaves no budget for delayed messages. Each step therefore begins when the [`QuiescentCluster`] has no message
//! in flight, which needs no simulator. A violation found there is then replayed in the simulator, at times that
//! reproduce it.
//!
//! Visited states are not expanded again. Only the path to each state is stored, in 12 bytes. States are recomputed on
//! demand, which is cheap because consecutive ones share most of their path.

use std::fmt::Debug;
use std::ops::ControlFlow;

use super::quiescent::{QuiescentCluster, QuiescentState, Scratch};
use super::schedule::{Move, Schedule, next_ms};
use super::{Counterexample, SearchSpec};
use crate::analysis::checks::Property;
use crate::lookup::LookupSet;
use crate::sim::protocol::Protocol;
use crate::sim::trace::DeliveryStatus;
use crate::sim::world::Simulator;
use crate::units::tick::Tick;

/// Maximum number of visited states, which take about 150 MB.
const STATES_MAX: usize = 5_000_000;
/// Maximum number of simulator runs spent on finding step times that reproduce a violation.
const TIMINGS_MAX: u32 = 100;
/// Maximum number of violations that cannot be reproduced before the search gives up.
const UNREPRODUCED_MAX: u32 = 30;

/// Enables the deep search for a protocol. It requires that a step can stand in for every timeout, that the protocol
/// keeps a log and reports its [`origins`](Protocol::origins), and that no message depends on randomness.
pub struct DeepSearch<P: Protocol> {
    heartbeat: Tick,
    start: fn(&SearchSpec<P>, Tick) -> Box<dyn DeepSearchJob<P>>,
}

/// A running deep search. It is a trait object so that the chunks of labs without a deep search do not contain its
/// code.
pub trait DeepSearchJob<P: Protocol> {
    /// Expands one more state. Breaks with a counterexample, or with the number of steps up to which there is none.
    fn resume(&mut self, spec: &SearchSpec<P>) -> ControlFlow<Result<Counterexample, u8>>;

    /// Returns the number of schedules tried and the number of states still to be expanded.
    fn n_runs(&self) -> (u32, u32);
}

impl<P: Protocol> DeepSearch<P> {
    /// Creates the configuration. `heartbeat` must be the interval of the protocol's periodic messages, and shorter
    /// than any timeout.
    pub fn new(heartbeat: Tick) -> DeepSearch<P>
    where
        P: Protocol<Replica: Debug, Timer: Clone> + 'static,
    {
        DeepSearch { heartbeat, start: |spec, heartbeat| Box::new(DeepSearchState::new(spec, heartbeat)) }
    }

    /// Returns the heartbeat interval.
    pub fn heartbeat(&self) -> Tick {
        self.heartbeat
    }
}

impl<P: Protocol> Clone for DeepSearch<P> {
    fn clone(&self) -> DeepSearch<P> {
        DeepSearch { ..*self }
    }
}

impl<P: Protocol> PartialEq for DeepSearch<P> {
    fn eq(&self, other: &DeepSearch<P>) -> bool {
        self.heartbeat == other.heartbeat
    }
}

impl<P: Protocol> Debug for DeepSearch<P> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        self.heartbeat.fmt(f)
    }
}

impl<P: Protocol> SearchSpec<P> {
    /// Starts the deep search, if it is enabled and in scope.
    pub fn deep_search(&self) -> Option<Box<dyn DeepSearchJob<P>>> {
        if self.scope.n_long == 0 {
            return None;
        }
        let deep = self.deep_search.as_ref()?;
        Some((deep.start)(self, deep.heartbeat))
    }
}

/// Returns whether the deep search supports a property. It must not depend on which client asks or which replica leads.
pub fn supports(property: Property) -> bool {
    matches!(property, Property::NoAckedWriteLost | Property::NoStaleRead | Property::Linearizable)
}

/// State of a deep search.
struct DeepSearchState<P: Protocol> {
    heartbeat: Tick,
    visited: LookupSet<u64>,
    scratch: Scratch<P>,
    /// For each state, its parent and the move that first reached it. Index 0 is the initial state.
    parents: Vec<(u32, Move)>,
    /// Index of the next state to expand. `end` is the end of its breadth-first level.
    next: usize,
    end: usize,
    /// The states on the path to the one last expanded, each with its index.
    path: Vec<(u32, Box<QuiescentState<P>>)>,
    /// Length of the schedules now being tried.
    n_steps: u8,
    n_unreproduced: u32,
    n_runs: u32,
}

impl<P: Protocol<Replica: Debug, Timer: Clone>> DeepSearchState<P> {
    /// Starts from the cluster's initial state.
    fn new(spec: &SearchSpec<P>, heartbeat: Tick) -> DeepSearchState<P> {
        let cluster = QuiescentCluster::new(spec, heartbeat);
        let start = Box::new(cluster.start());
        let mut visited = LookupSet::default();
        visited.insert(start.fingerprint());
        DeepSearchState {
            heartbeat,
            visited,
            scratch: cluster.scratch,
            parents: vec![(0, Move::Heal)],
            next: 0,
            end: 1,
            path: vec![(0, start)],
            n_steps: 1,
            n_unreproduced: 0,
            n_runs: 0,
        }
    }

    /// Rebuilds `path` so that it ends at state `to`.
    fn walk(&mut self, cluster: &QuiescentCluster<'_, P>, to: u32) {
        if let Some(at) = self.path.iter().position(|(state, _)| *state == to) {
            return self.path.drain(at + 1..).for_each(|(_, state)| cluster.recycle(state));
        }
        let (from, next_move) = self.parents[to as usize];
        self.walk(cluster, from);
        self.path.push((to, cluster.successor(self.last(), next_move)));
    }

    /// Returns the state at the end of `path`.
    fn last(&self) -> &QuiescentState<P> {
        &self.path[self.path.len() - 1].1
    }

    /// Replays the current path plus `last` in the simulator.
    fn replay(&self, spec: &SearchSpec<P>, last: Move) -> Option<Counterexample> {
        let path_moves = self.path[1..].iter().map(|(state, _)| self.parents[*state as usize].1);
        let moves: Vec<Move> = path_moves.chain([last]).collect();
        let mut n_left = TIMINGS_MAX;
        spec.find_timing(&Schedule::new(spec.scope), &moves, self.heartbeat, &mut n_left)
    }

    /// Tries every move from the next queued state, and queues the new states. Stops at a counterexample.
    fn expand_next(&mut self, spec: &SearchSpec<P>) -> Option<Counterexample> {
        let cluster = QuiescentCluster { spec, heartbeat: self.heartbeat, scratch: std::mem::take(&mut self.scratch) };
        let from = self.next as u32;
        self.next += 1;
        self.walk(&cluster, from);

        let mut found = None;
        for next_move in cluster.moves(self.last()) {
            self.n_runs += 1;
            let reached = cluster.successor(self.last(), next_move);
            let is_new = self.visited.insert(reached.fingerprint());
            let is_violated = is_new && cluster.is_violated(&reached);
            cluster.recycle(reached);

            if is_violated {
                found = self.replay(spec, next_move);
                if found.is_some() {
                    break;
                }
                self.n_unreproduced += 1;
            }
            if is_new && self.n_steps < spec.scope.n_long {
                self.parents.push((from, next_move));
            }
        }

        self.scratch = cluster.scratch;
        found
    }
}

impl<P: Protocol<Replica: Debug, Timer: Clone>> DeepSearchJob<P> for DeepSearchState<P> {
    fn resume(&mut self, spec: &SearchSpec<P>) -> ControlFlow<Result<Counterexample, u8>> {
        let is_level_done = self.next == self.end;
        if is_level_done {
            // A level with a violation that could not be reproduced does not count as covered.
            if self.n_unreproduced > 0 {
                return ControlFlow::Break(Err(self.n_steps - 1));
            }
            if self.n_steps == spec.scope.n_long || self.end == self.parents.len() {
                return ControlFlow::Break(Err(self.n_steps));
            }
            self.end = self.parents.len();
            self.n_steps += 1;
        }
        if self.visited.len() > STATES_MAX || self.n_unreproduced > UNREPRODUCED_MAX {
            return ControlFlow::Break(Err(self.n_steps - 1));
        }

        match self.expand_next(spec) {
            Some(found) => ControlFlow::Break(Ok(found)),
            None => ControlFlow::Continue(()),
        }
    }

    fn n_runs(&self) -> (u32, u32) {
        (self.n_runs, (self.parents.len() - self.next) as u32)
    }
}

impl<P: Protocol> SearchSpec<P> {
    /// Appends `moves` to the schedule, searching for step times at which the simulator reproduces the violation.
    fn find_timing(
        &self,
        schedule: &Schedule,
        moves: &[Move],
        heartbeat: Tick,
        n_left: &mut u32,
    ) -> Option<Counterexample> {
        *n_left = n_left.checked_sub(1)?;
        let setup = self.setup_with(schedule.steps(self.setup.n_replicas));
        let mut simulator = Simulator::new(&self.protocol, &setup);
        simulator.advance_until_quiescent();
        let quiescent_at = simulator.trace().events.last().map_or(Tick::ZERO, |event| event.at);
        // Wait for one round of heartbeats and their replies.
        let mut later = quiescent_at + heartbeat;
        for _ in 0..2 {
            simulator.advance(later);
            let in_flight = simulator.trace().messages.iter().filter(|it| it.status == DeliveryStatus::InFlight);
            later = in_flight.map(|it| it.due).max().unwrap_or(later);
        }
        [later, quiescent_at].into_iter().find_map(|at| match moves {
            [] => self.check_healed(schedule, at),
            [first, others @ ..] => self.find_timing(&schedule.then(next_ms(at), *first, 0), others, heartbeat, n_left),
        })
    }
}
