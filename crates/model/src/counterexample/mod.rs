//! Counterexample search: finds the shortest scenario that violates a property, within a bounded scope.
//!
//! A [`SearchSpec`] fixes the protocol, its network and a property. Each candidate is a scenario in the
//! [`scenario`](crate::scenario) notation. The simulator runs it under the lab's settings and the ordinary checks
//! evaluate it, so a counterexample is a URL that replays with the same verdict. The search knows no protocol.
//!
//! # Search space
//!
//! A schedule is a sequence of phases. A phase begins with a step counted by the [`Scope`] (a request, crash, restart,
//! partition or heal) and lasts until all messages have arrived, except the delayed ones. A delayed message is held at
//! its destination until all delayed messages are released, or until the end. The next phase begins either immediately
//! or after all timeouts have fired. With enough delayed messages, this can express any message ordering.
//!
//! Only a minority of replicas is down at any time, because no protocol here guarantees anything beyond that.
//!
//! Schedules are explored in order of their number of steps, then their number of delayed messages, so the first
//! violation found is the shortest. [`length()`] measures a user's own run in the same way, so that a page can say
//! whether a shorter one exists.
//!
//! If the protocol supports it, a [`DeepSearch`] of much longer schedules without delayed messages follows. A schedule
//! that uses delayed messages might be shorter than its result, but is not tried.
//!
//! # Reductions
//!
//! None of these can hide a shorter counterexample:
//!
//! - *Partial-order reduction.* Messages that are not delayed arrive in one order only.
//! - *Replies.* A reply is never delayed by itself, since its request can be delayed instead.
//! - *Symmetry.* Untouched replicas are interchangeable, so only the first is used. Values are numbered in order.
//! - *Visited states* are recognised by a hash (`state_hash.rs`) and not expanded again.
//!
//! The tests compare the results with an exhaustive search without reductions on small scopes.

mod check;
mod deep_search;
mod length;
mod quiescent;
mod schedule;
mod state_hash;
mod symmetry;
mod visited;

use std::collections::{BTreeMap, VecDeque};
use std::fmt::Debug;
use std::ops::ControlFlow;

use deep_search::GoOn;
pub use deep_search::Long;
pub use length::length;
pub use schedule::Scope;
use schedule::{Cost, Next, Story, after};
use visited::Known;

use crate::checks::Property;
use crate::history::Operation;
use crate::ids::{CLIENTS_MAX, Endpoint};
use crate::job::Job;
use crate::protocol::Protocol;
use crate::scenario::{AT_MAX, Action, Step, Wait};
use crate::tick::Tick;
use crate::trace::{EventKind, Trace};
use crate::world::{Run, Setup, TIME_MAX, World, run};

/// The input of a counterexample search.
#[derive(Clone, Debug, PartialEq)]
pub struct Question<P: Protocol> {
    pub protocol: P,
    /// The network and client timeout. Its steps are ignored.
    pub setup: Setup,
    /// Number of replicas, counted from `r0`, that store every key.
    pub n_homes: u8,
    pub property: Property,
    pub scope: Scope,
    /// Enables the deep search, which runs after the short schedules.
    pub long: Option<Long<P>>,
}

/// The result of a counterexample search.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Answer {
    /// The shortest counterexample, or `None` if the scope contains none.
    pub found: Option<Counterexample>,
    /// The scope actually covered. It may be smaller than requested if the search found a violation or reached its
    /// memory limit.
    pub scope: Scope,
    /// Number of schedules run.
    pub n_runs: u32,
}

/// A scenario that violates the property.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Counterexample {
    pub steps: Vec<Step>,
    /// Number of requests and faults, as [`Scope`] counts them.
    pub n_steps: u8,
    /// Sender and receiver of each delayed message, in step order.
    pub late: Vec<(Endpoint, Endpoint)>,
    /// The client history, in step order.
    pub operations: Vec<Operation>,
}

/// An incremental counterexample search, driven as a [`Job`].
pub struct Search<P: Protocol> {
    question: Question<P>,
    known: Known,
    ahead: BTreeMap<Cost, VecDeque<Story>>,
    n_ahead: u32,
    n_runs: u32,
    /// The deep search, once it has started.
    long: Option<Box<dyn GoOn<P>>>,
}

/// Cost of one run in [`Job`] units.
const UNITS_A_RUN: u32 = 60;
/// Maximum number of queued schedules, which take about 150 MB.
const STORIES_MAX: u32 = 1_000_000;
/// Step limit of the short schedules when a deep search follows. At this scope they have one delayed message.
const N_STEPS_SHORT: u8 = 3;
/// Extra steps that the deep search gets beyond the requested scope: without reads, and with reads.
const N_STEPS_MORE: (u8, u8) = (5, 3);

impl<P: Protocol<Replica: Debug>> Search<P> {
    /// Creates a search that starts from the empty schedule.
    pub fn new(mut question: Question<P>) -> Search<P> {
        let scope = &mut question.scope;
        if question.long.is_some() && deep_search::is_suited(question.property) && scope.n_steps >= N_STEPS_SHORT {
            let has_reads = question.property != Property::NoAckedWriteLost;
            let n_more = if has_reads { N_STEPS_MORE.1 } else { N_STEPS_MORE.0 };
            (scope.n_late, scope.n_long) = (scope.n_steps - N_STEPS_SHORT + 1, scope.n_steps + n_more);
            scope.n_steps = N_STEPS_SHORT;
        }
        let (known, ahead) = (Known::default(), BTreeMap::new());
        let mut search = Search { question, known, ahead, n_ahead: 0, n_runs: 0, long: None };
        search.push(Story::of(search.question.scope));
        search
    }

    fn answer(&self, found: Option<Counterexample>, n_long: u8) -> Answer {
        Answer { found, scope: Scope { n_long, ..self.question.scope }, n_runs: self.n_runs().0 }
    }

    /// Returns the number of schedules run and the number still queued.
    fn n_runs(&self) -> (u32, u32) {
        let (n_long, n_ahead) = self.long.as_ref().map_or((0, self.n_ahead), |long| long.n_runs());
        (self.n_runs + n_long, n_ahead)
    }

    fn push(&mut self, story: Story) {
        self.n_ahead += 1;
        self.ahead.entry(story.cost()).or_default().push_back(story);
    }

    fn pop(&mut self) -> Option<Story> {
        let mut cheapest = self.ahead.first_entry()?;
        let story = cheapest.get_mut().pop_front();
        if cheapest.get().is_empty() {
            cheapest.remove();
        }
        self.n_ahead -= 1;
        story
    }

    /// Runs a schedule. Returns a counterexample if it violates the property, and queues its successors otherwise.
    fn try_story(&mut self, story: &Story) -> Option<Counterexample> {
        self.n_runs += 1;
        let (question, is_early) = (&self.question, check::is_early(self.question.property));
        let setup = question.setup_with(story.steps(question.setup.n_replicas));
        let mut world = World::new(&question.protocol, &setup);
        world.advance_until_calm();
        let is_broken = is_early && check::is_broken(question.property, world.trace());
        let mut next = Next { question, story, stories: Vec::new() };
        next.with_late(world.trace());
        // After the last step, only delaying a message can change a property that is checked on prefixes.
        let is_over = is_early && story.n_steps == question.scope.n_steps;
        let is_new = is_over || self.known.insert(state_hash::fingerprint(&world, story.standing()));
        let moments = if is_new { moments(&mut world, story.is_troubled(), is_over) } else { Vec::new() };
        if is_broken || !is_early && story.has_asked_enough(question.property) {
            let found = match story.is_mended() {
                // With nothing to heal or release, this run is already the complete one.
                true => moments.first().and_then(|_| question.judged(story, world.run_out())),
                false => moments.iter().find_map(|(at, _)| question.ended(story, *at)),
            };
            if found.is_some() {
                return found;
            }
        }
        next.with_scene(&moments);
        next.stories.into_iter().for_each(|story| self.push(story));
        None
    }
}

impl<P: Protocol> Question<P> {
    /// Creates a specification with a scope that is quick to search, assuming that all replicas start out symmetric.
    pub fn new(protocol: P, setup: Setup, n_homes: u8, property: Property) -> Question<P> {
        let setup = Setup { steps: Vec::new(), n_clients: CLIENTS_MAX, ..setup };
        // A prefix violation needs two writes and two reads, which leaves no budget for delayed messages.
        let (n_steps, n_late) = if property == Property::ConsistentPrefix { (4, 0) } else { (2, 3) };
        let scope = Scope { n_steps, n_late, n_long: 0, special: 0, can_stand: false };
        Question { protocol, setup, n_homes, property, scope, long: None }
    }

    fn setup_with(&self, steps: Vec<Step>) -> Setup {
        Setup { steps, ..self.setup.clone() }
    }

    /// Heals the network and releases delayed messages after `at`, runs to the end, and returns any violation.
    fn ended(&self, story: &Story, at: Tick) -> Option<Counterexample> {
        let steps = story.mended(at, self.setup.n_replicas);
        self.judged(story, run(&self.protocol, &self.setup_with(steps)))
    }

    /// Returns a counterexample if the finished run violates the property.
    fn judged(&self, story: &Story, done: Run<P>) -> Option<Counterexample> {
        if !check::is_violated(self.property, &self.protocol, &done, self.n_homes) {
            return None;
        }
        let Trace { steps, journeys, operations, .. } = done.trace;
        let late = steps.iter().filter_map(|step| match step.deed {
            Action::Hold(Wait::Message(message)) => journeys.get(message.0 as usize),
            _ => None,
        });
        let late = late.map(|journey| (journey.from, journey.to)).collect();
        Some(Counterexample { steps, n_steps: story.n_steps, late, operations })
    }
}

impl<P: Protocol<Replica: Debug>> Job for Search<P> {
    type Output = Answer;

    fn advance(&mut self, units: u32) -> Option<Answer> {
        for _ in 0..(units / UNITS_A_RUN).max(1) {
            if let Some(story) = self.pop() {
                let found = self.try_story(&story);
                if found.is_some() {
                    return Some(self.answer(found, 0));
                }
                if self.n_ahead > STORIES_MAX {
                    // More would not fit in a phone's memory. Only the shorter schedules have then been fully covered.
                    self.question.scope.n_steps = story.n_steps.saturating_sub(1);
                    (self.ahead, self.n_ahead) = (BTreeMap::new(), 0);
                }
                continue;
            }
            if self.long.is_none() {
                self.known = Known::default();
                self.long = self.question.long_search();
            }
            match self.long.as_mut().map(|long| long.go_on(&self.question)) {
                None => return Some(self.answer(None, 0)),
                Some(ControlFlow::Continue(())) => {}
                Some(ControlFlow::Break(Ok(found))) => {
                    let n_long = found.n_steps;
                    return Some(self.answer(Some(found), n_long));
                }
                Some(ControlFlow::Break(Err(n_long))) => return Some(self.answer(None, n_long)),
            }
        }
        None
    }

    fn done_permille(&self) -> u16 {
        let (n_runs, n_ahead) = self.n_runs();
        (u64::from(n_runs) * 1_000 / u64::from(n_runs + n_ahead).max(1)) as u16
    }
}

/// Returns the times at which the next phase may begin, each with the number of messages sent by then. They are: when
/// all clients have responses but messages are still in flight; when all messages have arrived; and when all timeouts
/// have fired and background activity has settled.
fn moments<P: Protocol>(world: &mut World<'_, P>, is_troubled: bool, is_over: bool) -> Vec<(Tick, u32)> {
    let sent_by = |trace: &Trace<P>, at: Tick| trace.journeys.partition_point(|it| it.sent < after(at)) as u32;
    let answered = |trace: &Trace<P>| trace.operations.iter().filter_map(|operation| operation.returned).max();
    let trace = world.trace();
    let calm = trace.events.last().map_or(Tick::ZERO, |event| event.at);
    let last = trace.events.iter().rfind(|event| matches!(event.what, EventKind::Step(_))).map_or(calm, |step| step.at);
    let is_underway = |at: Tick| {
        let news = schedule::sent(trace, 0).into_iter().filter(|(_, is_reply)| !is_reply);
        news.map(|(message, _)| trace.journeys[message.0 as usize]).any(|it| it.sent <= at && it.due > after(at))
    };
    let mut moments = Vec::new();
    let is_awaited = world.is_awaited();
    if !is_over && !is_awaited {
        moments.extend(answered(trace).filter(|at| is_underway(*at)).map(|at| (at, sent_by(trace, at))));
    }
    moments.push((calm, sent_by(trace, calm)));
    if !is_over && (is_troubled || is_awaited) {
        world.advance(TIME_MAX);
        let done = world.trace();
        let later = answered(done).filter(|_| is_awaited).into_iter().chain([world.end()]);
        moments.extend(later.map(|at| (at, sent_by(done, at))));
    }
    // The next step cannot precede the last one, and a time beyond `AT_MAX` cannot be written in a URL.
    moments.retain(|(at, _)| *at >= last && after(*at) <= AT_MAX);
    moments
}

#[cfg(test)]
mod tests;
