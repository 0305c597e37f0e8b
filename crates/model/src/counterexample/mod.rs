//! The shortest run that breaks a promise, or what was tried in vain.
//!
//! A [`Question`] fixes the protocol, its network and a promise. The answer is a scenario in the notation of
//! [`step`](crate::step), so whoever replays it sees the same run and the same verdict. The search runs each candidate
//! in the simulator and judges it by the checks that judge every run; it knows no protocol.
//!
//! # What is tried
//!
//! A story is a row of scenes. A scene begins with a step of the [`Scope`] (a request, a crash, a restart, a cut, its
//! healing) and lasts until all messages have arrived, except for those that are late. A late message waits at its
//! destination's door. It arrives when all late ones are released, or at the end. The next scene begins at once, or
//! once all time-outs have passed. Any order of messages is such a story, if enough of them may be late.
//!
//! Fewer than half of the servers are down at a time: no protocol here promises anything beyond that.
//!
//! Stories are tried by the number of their steps, then by how many messages are late ([`Cost`]), so the first one that
//! breaks the promise is the shortest.
//!
//! Where a protocol allows it, much longer stories follow, in which all messages are on time ([`long`]). A story of as
//! many steps with late messages may be shorter, and is not tried.
//!
//! # What is left out, since it finds nothing shorter
//!
//! - *Messages that commute.* Those that nobody holds up arrive in one order only.
//! - *Replies.* A reply is not late by itself: then the message that it answers can be late instead.
//! - *Symmetry.* Servers that nothing has happened to are alike: only the first one is named. Values are numbered.
//! - *States that were reached before*, told apart by a fingerprint ([`print`]).
//!
//! The tests try all stories of small scopes without leaving anything out, and compare.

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

/// What is to be broken.
#[derive(Clone, Debug, PartialEq)]
pub struct Question<P: Protocol> {
    pub protocol: P,
    /// The network and the clients' patience. Its steps are not used.
    pub setup: Setup,
    /// The first so many servers hold every key.
    pub n_homes: u8,
    pub property: Property,
    pub scope: Scope,
    /// Whether long stories are tried once the short ones are.
    pub long: Option<Long<P>>,
}

/// What came of a search.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Answer {
    /// The shortest run that breaks the promise; none if there is none within the scope.
    pub found: Option<Counterexample>,
    /// What was tried. It may be less than was asked for: a search ends with what it finds, or for want of room.
    pub scope: Scope,
    /// How many runs were tried.
    pub n_runs: u32,
}

/// A run that breaks the promise.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Counterexample {
    pub steps: Vec<Step>,
    /// Requests and faults, as the [`Scope`] counts them.
    pub n_steps: u8,
    /// From whom to whom each message goes that is late, in the order of the steps.
    pub late: Vec<(Endpoint, Endpoint)>,
    /// What clients asked and were told, in the order of the steps.
    pub operations: Vec<Operation>,
}

/// A search that can be interrupted anywhere.
pub struct Search<P: Protocol> {
    question: Question<P>,
    known: Known,
    ahead: BTreeMap<Cost, VecDeque<Story>>,
    n_ahead: u32,
    n_runs: u32,
    /// The search through long stories, once it has begun.
    long: Option<Box<dyn GoOn<P>>>,
}

/// The units of [`Job`] that a run counts for.
const UNITS_A_RUN: u32 = 60;
/// How many stories are kept at most: some 150 MB.
const STORIES_MAX: u32 = 1_000_000;
/// Where long stories can be tried, the others have up to so many steps, and at first one late message.
const N_STEPS_SHORT: u8 = 3;
/// How many more steps the long ones have than were asked for, and how many if they have reads, too.
const N_STEPS_MORE: (u8, u8) = (5, 3);

impl<P: Protocol<Replica: Debug>> Search<P> {
    /// Begins with nothing.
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

    /// How many stories were tried, and how many are known that are still to be.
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

    /// Runs a story, and puts those that go on from it behind the others. Gives it if it breaks the promise.
    fn try_story(&mut self, story: &Story) -> Option<Counterexample> {
        self.n_runs += 1;
        let (question, is_early) = (&self.question, check::is_early(self.question.property));
        let setup = question.setup_with(story.steps(question.setup.n_replicas));
        let mut world = World::new(&question.protocol, &setup);
        world.advance_until_calm();
        let is_broken = is_early && check::is_broken(question.property, world.trace());
        let mut next = Next { question, story, stories: Vec::new() };
        next.with_late(world.trace());
        // After the last step only what is late can change anything that is seen early.
        let is_over = is_early && story.n_steps == question.scope.n_steps;
        let is_new = is_over || self.known.insert(state_hash::fingerprint(&world, story.standing()));
        let moments = if is_new { moments(&mut world, story.is_troubled(), is_over) } else { Vec::new() };
        if is_broken || !is_early && story.has_asked_enough(question.property) {
            let found = match story.is_mended() {
                // Where nothing has to be mended, it does not matter when: this run is the one to be judged.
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
    /// With a scope that takes a moment, for servers that are all alike at first.
    pub fn new(protocol: P, setup: Setup, n_homes: u8, property: Property) -> Question<P> {
        let setup = Setup { steps: Vec::new(), n_clients: CLIENTS_MAX, ..setup };
        // A prefix takes two writes and two reads, which leaves no room for late messages.
        let (n_steps, n_late) = if property == Property::ConsistentPrefix { (4, 0) } else { (2, 3) };
        let scope = Scope { n_steps, n_late, n_long: 0, special: 0, can_stand: false };
        Question { protocol, setup, n_homes, property, scope, long: None }
    }

    fn setup_with(&self, steps: Vec<Step>) -> Setup {
        Setup { steps, ..self.setup.clone() }
    }

    /// The story with its end, in which late messages arrive and the network heals, if the promise is broken then.
    fn ended(&self, story: &Story, at: Tick) -> Option<Counterexample> {
        let steps = story.mended(at, self.setup.n_replicas);
        self.judged(story, run(&self.protocol, &self.setup_with(steps)))
    }

    /// The story of a run that is over, if the promise is broken in it.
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
                    // So many do not fit into a telephone. Then only the shorter ones were all tried.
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

/// When the story may go on, each with the number of messages that were sent by then: once all clients have their
/// answers, although something is still on its way, once all messages have arrived, and once all time-outs have passed
/// and the background has had its time.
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
    // Nothing comes before the last step, and what is later has no place in a link.
    moments.retain(|(at, _)| *at >= last && after(*at) <= AT_MAX);
    moments
}

#[cfg(test)]
mod tests;
