//! Long stories, in which all messages are on time.
//!
//! The bugs that make a protocol's last rules necessary take eight steps and more, as in figure 8 of the Raft paper. So
//! many steps leave no room for messages that are late as well. Here each step begins once the [`Cluster`] is at rest,
//! and only then is what was found played in the simulator.
//!
//! Stories are tried by the number of their steps. A state that was reached before is left. Only the way to each state
//! is kept, in a dozen bytes. The states are made again, since those behind each other share most of their way.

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

/// How many states are kept at most: some 150 MB.
const STATES_MAX: usize = 5_000_000;
/// How many runs are tried to find the times at which a story breaks the promise in the simulator, too.
const TIMINGS_MAX: u32 = 100;
/// How many stories may have no such times before the search ends.
const UNPLAYED_MAX: u32 = 30;

/// Says that long stories may be tried of a protocol: what its time-outs do, a step can do instead, it keeps a log
/// whose [`origins`](Protocol::origins) it tells, and no message depends on luck.
pub struct Long<P: Protocol> {
    beat: Tick,
    begin: fn(&Question<P>, Tick) -> Box<dyn GoOn<P>>,
}

/// A search that is begun only where it is wanted, so that no other lab's program has its code.
pub trait GoOn<P: Protocol> {
    /// Goes on from one more state. Ends with a story that breaks the promise, or with the number of steps up to which
    /// none does.
    fn go_on(&mut self, question: &Question<P>) -> ControlFlow<Result<Counterexample, u8>>;

    /// How many stories were tried, and how many of them are still to be gone on from.
    fn n_runs(&self) -> (u32, u32);
}

impl<P: Protocol> Long<P> {
    /// `beat` is as long as the pause of what is said regularly, and shorter than any time-out.
    pub fn new(beat: Tick) -> Long<P>
    where
        P: Protocol<Replica: Debug, Timer: Clone> + 'static,
    {
        Long { beat, begin: |question, beat| Box::new(LongSearch::new(question, beat)) }
    }

    /// What it was made with.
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
    /// The search through long stories, if there are to be any.
    pub fn long_search(&self) -> Option<Box<dyn GoOn<P>>> {
        self.long.as_ref().filter(|_| self.scope.n_long > 0).map(|long| (long.begin)(self, long.beat))
    }
}

/// Whether long stories can be tried of a promise: one that is not about who asks, nor about who leads.
pub fn is_suited(property: Property) -> bool {
    matches!(property, Property::NoAckedWriteLost | Property::NoStaleRead | Property::Linearizable)
}

/// A search through long stories.
struct LongSearch<P: Protocol> {
    beat: Tick,
    known: Known,
    scratch: Scratch<P>,
    /// How each state was first reached: from which one, and by what. The first one is the beginning.
    ways: Vec<(u32, Move)>,
    /// The state that is gone on from next, and the end of those that were reached in as many steps.
    next: usize,
    end: usize,
    /// The states on the way to the last one, each with its number.
    path: Vec<(u32, Box<Rest<P>>)>,
    /// How many steps the stories have that are tried now.
    n_steps: u8,
    n_unplayed: u32,
    n_runs: u32,
}

impl<P: Protocol<Replica: Debug, Timer: Clone>> LongSearch<P> {
    /// Begins with the cluster before the first step.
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

    /// Makes the path lead to a state.
    fn walk(&mut self, cluster: &Cluster<'_, P>, to: u32) {
        if let Some(at) = self.path.iter().position(|(state, _)| *state == to) {
            return self.path.drain(at + 1..).for_each(|(_, rest)| cluster.recycle(rest));
        }
        let (from, happens) = self.ways[to as usize];
        self.walk(cluster, from);
        self.path.push((to, cluster.after(self.last(), happens)));
    }

    /// The state that the path leads to.
    fn last(&self) -> &Rest<P> {
        &self.path[self.path.len() - 1].1
    }

    /// The story of the path and one more step in the simulator.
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
    /// The story with these steps behind it, at times at which the promise is broken.
    fn timed(&self, story: &Story, moves: &[Move], beat: Tick, n_left: &mut u32) -> Option<Counterexample> {
        *n_left = n_left.checked_sub(1)?;
        let setup = self.setup_with(story.steps(self.setup.n_replicas));
        let mut world = World::new(&self.protocol, &setup);
        world.advance_until_calm();
        let calm = world.trace().events.last().map_or(Tick::ZERO, |event| event.at);
        // Once everybody has said what they say regularly, and the answers have arrived.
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
