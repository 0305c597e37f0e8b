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

use super::quiescent::{Cluster, Rest, Scratch};
use super::schedule::{Move, Story, after};
use super::visited::Known;
use super::{Counterexample, Question};
use crate::checks::Property;
use crate::protocol::Protocol;
use crate::tick::Tick;
use crate::trace::Fate;
use crate::world::World;

/// Maximum number of visited states, which take about 150 MB.
const STATES_MAX: usize = 5_000_000;
/// Maximum number of simulator runs spent on finding step times that reproduce a violation.
const TIMINGS_MAX: u32 = 100;
/// Maximum number of violations that cannot be reproduced before the search gives up.
const UNPLAYED_MAX: u32 = 30;

/// Enables the deep search for a protocol. It requires that a step can stand in for every timeout, that the protocol
/// keeps a log and reports its [`origins`](Protocol::origins), and that no message depends on randomness.
pub struct Long<P: Protocol> {
    beat: Tick,
    begin: fn(&Question<P>, Tick) -> Box<dyn GoOn<P>>,
}

/// A running deep search. It is a trait object so that the chunks of labs without a deep search do not contain its
/// code.
pub trait GoOn<P: Protocol> {
    /// Expands one more state. Breaks with a counterexample, or with the number of steps up to which there is none.
    fn go_on(&mut self, question: &Question<P>) -> ControlFlow<Result<Counterexample, u8>>;

    /// Returns the number of schedules tried and the number of states still to be expanded.
    fn n_runs(&self) -> (u32, u32);
}

impl<P: Protocol> Long<P> {
    /// Creates the configuration. `heartbeat` must be the interval of the protocol's periodic messages, and shorter
    /// than any timeout.
    pub fn new(beat: Tick) -> Long<P>
    where
        P: Protocol<Replica: Debug, Timer: Clone> + 'static,
    {
        Long { beat, begin: |question, beat| Box::new(LongSearch::new(question, beat)) }
    }

    /// Returns the heartbeat interval.
    pub fn beat(&self) -> Tick {
        self.beat
    }
}

impl<P: Protocol> Clone for Long<P> {
    fn clone(&self) -> Long<P> {
        Long { ..*self }
    }
}

impl<P: Protocol> PartialEq for Long<P> {
    fn eq(&self, other: &Long<P>) -> bool {
        self.beat == other.beat
    }
}

impl<P: Protocol> Debug for Long<P> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        self.beat.fmt(f)
    }
}

impl<P: Protocol> Question<P> {
    /// Starts the deep search, if it is enabled and in scope.
    pub fn long_search(&self) -> Option<Box<dyn GoOn<P>>> {
        self.long.as_ref().filter(|_| self.scope.n_long > 0).map(|long| (long.begin)(self, long.beat))
    }
}

/// Returns whether the deep search supports a property. It must not depend on which client asks or which replica leads.
pub fn is_suited(property: Property) -> bool {
    matches!(property, Property::NoAckedWriteLost | Property::NoStaleRead | Property::Linearizable)
}

/// State of a deep search.
struct LongSearch<P: Protocol> {
    beat: Tick,
    known: Known,
    scratch: Scratch<P>,
    /// For each state, its parent and the move that first reached it. Index 0 is the initial state.
    ways: Vec<(u32, Move)>,
    /// Index of the next state to expand. `end` is the end of its breadth-first level.
    next: usize,
    end: usize,
    /// The states on the path to the one last expanded, each with its index.
    path: Vec<(u32, Box<Rest<P>>)>,
    /// Length of the schedules now being tried.
    n_steps: u8,
    n_unplayed: u32,
    n_runs: u32,
}

impl<P: Protocol<Replica: Debug, Timer: Clone>> LongSearch<P> {
    /// Starts from the cluster's initial state.
    fn new(question: &Question<P>, beat: Tick) -> LongSearch<P> {
        let cluster = Cluster::new(question, beat);
        let start = Box::new(cluster.start());
        let mut known = Known::default();
        known.insert(start.fingerprint());
        LongSearch {
            beat,
            known,
            scratch: cluster.scratch,
            ways: vec![(0, Move::Heal)],
            next: 0,
            end: 1,
            path: vec![(0, start)],
            n_steps: 1,
            n_unplayed: 0,
            n_runs: 0,
        }
    }

    /// Rebuilds `path` so that it ends at state `to`.
    fn walk(&mut self, cluster: &Cluster<'_, P>, to: u32) {
        if let Some(at) = self.path.iter().position(|(state, _)| *state == to) {
            return self.path.drain(at + 1..).for_each(|(_, rest)| cluster.recycle(rest));
        }
        let (from, happens) = self.ways[to as usize];
        self.walk(cluster, from);
        self.path.push((to, cluster.after(self.last(), happens)));
    }

    /// Returns the state at the end of `path`.
    fn last(&self) -> &Rest<P> {
        &self.path[self.path.len() - 1].1
    }

    /// Replays the current path plus `last` in the simulator.
    fn play(&self, question: &Question<P>, last: Move) -> Option<Counterexample> {
        let way = self.path[1..].iter().map(|(state, _)| self.ways[*state as usize].1);
        let moves: Vec<Move> = way.chain([last]).collect();
        let mut n_left = TIMINGS_MAX;
        question.timed(&Story::of(question.scope), &moves, self.beat, &mut n_left)
    }
}

impl<P: Protocol<Replica: Debug, Timer: Clone>> GoOn<P> for LongSearch<P> {
    fn go_on(&mut self, question: &Question<P>) -> ControlFlow<Result<Counterexample, u8>> {
        let n_steps_max = question.scope.n_long;
        if self.next == self.end {
            let is_last = self.n_steps == n_steps_max || self.end == self.ways.len();
            if is_last || self.n_unplayed > 0 {
                return ControlFlow::Break(Err(self.n_steps - u8::from(self.n_unplayed > 0)));
            }
            (self.end, self.n_steps) = (self.ways.len(), self.n_steps + 1);
        }
        if self.known.len() > STATES_MAX || self.n_unplayed > UNPLAYED_MAX {
            return ControlFlow::Break(Err(self.n_steps - 1));
        }
        let cluster = Cluster { question, beat: self.beat, scratch: std::mem::take(&mut self.scratch) };
        let from = self.next as u32;
        self.next += 1;
        self.walk(&cluster, from);
        let mut found = None;
        for happens in cluster.moves(self.last()) {
            self.n_runs += 1;
            let reached = cluster.after(self.last(), happens);
            let is_new = self.known.insert(reached.fingerprint());
            let is_broken = is_new && cluster.is_broken(&reached);
            cluster.recycle(reached);
            if is_broken {
                found = self.play(question, happens);
                if found.is_some() {
                    break;
                }
                self.n_unplayed += 1;
            }
            if is_new && self.n_steps < n_steps_max {
                self.ways.push((from, happens));
            }
        }
        self.scratch = cluster.scratch;
        found.map_or(ControlFlow::Continue(()), |found| ControlFlow::Break(Ok(found)))
    }

    fn n_runs(&self) -> (u32, u32) {
        (self.n_runs, (self.ways.len() - self.next) as u32)
    }
}

impl<P: Protocol> Question<P> {
    /// Appends `moves` to the schedule, searching for step times at which the simulator reproduces the violation.
    fn timed(&self, story: &Story, moves: &[Move], beat: Tick, n_left: &mut u32) -> Option<Counterexample> {
        *n_left = n_left.checked_sub(1)?;
        let setup = self.setup_with(story.steps(self.setup.n_replicas));
        let mut world = World::new(&self.protocol, &setup);
        world.advance_until_calm();
        let calm = world.trace().events.last().map_or(Tick::ZERO, |event| event.at);
        // Wait for one round of heartbeats and their replies.
        let mut later = calm + beat;
        for _ in 0..2 {
            world.advance(later);
            let underway = world.trace().journeys.iter().filter(|it| it.fate == Fate::Underway);
            later = underway.map(|it| it.due).max().unwrap_or(later);
        }
        [later, calm].into_iter().find_map(|at| match moves {
            [] => self.ended(story, at),
            [first, others @ ..] => self.timed(&story.then(after(at), *first, 0), others, beat, n_left),
        })
    }
}
