//! Counterexample search: finds the shortest scenario that violates a property, within a bounded scope.
//!
//! A [`SearchSpec`] fixes the protocol, its network and a property. Each candidate is a scenario in the
//! [`scenario`](crate::sim::scenario) notation. The simulator runs it under the lab's settings and the ordinary checks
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

use std::collections::{BTreeMap, VecDeque};
use std::fmt::Debug;
use std::ops::ControlFlow;

use crate::lookup::LookupSet;
pub use deep_search::DeepSearch;
pub(crate) use deep_search::DeepSearchJob;
pub use length::length;
pub use schedule::Scope;
use schedule::{Cost, Schedule, Successors, next_ms};

use crate::analysis::checks::Property;
use crate::job::Job;
use crate::sim::history::Operation;
use crate::sim::protocol::Protocol;
use crate::sim::scenario::{AT_MAX, Action, HoldTarget, Step};
use crate::sim::trace::{EventKind, Trace};
use crate::sim::world::{Run, Setup, Simulator, TIME_MAX, run};
use crate::units::ids::{CLIENTS_MAX, Endpoint};
use crate::units::tick::Tick;

/// The input of a counterexample search.
#[derive(Clone, Debug, PartialEq)]
pub struct SearchSpec<P: Protocol> {
    pub protocol: P,
    /// The network and client timeout. Its steps are ignored.
    pub setup: Setup,
    /// Number of replicas, counted from `r0`, that store every key.
    pub n_homes: u8,
    pub property: Property,
    pub scope: Scope,
    /// Enables the deep search, which runs after the short schedules.
    pub deep_search: Option<DeepSearch<P>>,
}

/// The result of a counterexample search.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct SearchResult {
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
    spec: SearchSpec<P>,
    visited: LookupSet<u64>,
    frontier: BTreeMap<Cost, VecDeque<Schedule>>,
    n_queued: u32,
    n_runs: u32,
    /// The deep search, once it has started.
    deep: Option<Box<dyn DeepSearchJob<P>>>,
}

/// Cost of one run in [`Job`] units.
const UNITS_PER_RUN: u32 = 60;
/// Maximum number of queued schedules, which take about 150 MB.
const SCHEDULES_MAX: u32 = 1_000_000;
/// Step limit of the short schedules when a deep search follows. At this scope they have one delayed message.
const N_STEPS_SHORT: u8 = 3;
/// Extra steps that the deep search gets beyond the requested scope: without reads, and with reads.
const N_STEPS_EXTRA: (u8, u8) = (5, 3);

impl<P: Protocol<Replica: Debug>> Search<P> {
    /// Creates a search that starts from the empty schedule.
    pub fn new(mut spec: SearchSpec<P>) -> Search<P> {
        let scope = &mut spec.scope;
        if spec.deep_search.is_some() && deep_search::supports(spec.property) && scope.n_steps >= N_STEPS_SHORT {
            let has_reads = spec.property != Property::NoAckedWriteLost;
            let n_more = if has_reads { N_STEPS_EXTRA.1 } else { N_STEPS_EXTRA.0 };
            scope.n_late = scope.n_steps - N_STEPS_SHORT + 1;
            scope.n_long = scope.n_steps + n_more;
            scope.n_steps = N_STEPS_SHORT;
        }

        let mut search = Search {
            spec,
            visited: LookupSet::default(),
            frontier: BTreeMap::new(),
            n_queued: 0,
            n_runs: 0,
            deep: None,
        };
        search.push(Schedule::new(search.spec.scope));
        search
    }

    fn result(&self, found: Option<Counterexample>, n_long: u8) -> SearchResult {
        SearchResult { found, scope: Scope { n_long, ..self.spec.scope }, n_runs: self.n_runs().0 }
    }

    /// Returns the number of schedules run and the number still queued.
    fn n_runs(&self) -> (u32, u32) {
        let (n_long, n_queued) = self.deep.as_ref().map_or((0, self.n_queued), |deep| deep.n_runs());
        (self.n_runs + n_long, n_queued)
    }

    fn push(&mut self, schedule: Schedule) {
        self.n_queued += 1;
        self.frontier.entry(schedule.cost()).or_default().push_back(schedule);
    }

    fn pop(&mut self) -> Option<Schedule> {
        let mut cheapest = self.frontier.first_entry()?;
        let schedule = cheapest.get_mut().pop_front();
        if cheapest.get().is_empty() {
            cheapest.remove();
        }
        self.n_queued -= 1;
        schedule
    }

    /// Runs a schedule. Returns a counterexample if it violates the property, and queues its successors otherwise.
    fn try_schedule(&mut self, schedule: &Schedule) -> Option<Counterexample> {
        self.n_runs += 1;
        let spec = &self.spec;
        let setup = spec.setup_with(schedule.steps(spec.setup.n_replicas));
        let mut simulator = Simulator::new(&spec.protocol, &setup);
        simulator.advance_until_quiescent();

        let is_prefix_checkable = check::is_prefix_checkable(spec.property);
        let may_violate = if is_prefix_checkable {
            check::is_violated_so_far(spec.property, simulator.trace())
        } else {
            schedule.has_enough_requests(spec.property)
        };
        let mut successors = Successors { spec, schedule, schedules: Vec::new() };
        // The delays come from the trace so far, before the simulator runs on below.
        successors.add_delays(simulator.trace());

        // After the last step, only delaying a message can change a property that is checked on prefixes.
        let is_last_step = is_prefix_checkable && schedule.n_steps == spec.scope.n_steps;
        let is_repeat =
            !is_last_step && !self.visited.insert(state_hash::fingerprint(&simulator, schedule.state_key()));
        // A state that was visited before has no branch points, so it is neither checked nor extended again.
        let points = if is_repeat {
            Vec::new()
        } else {
            advance_to_branch_points(&mut simulator, schedule.has_faults(), is_last_step)
        };

        if may_violate && !points.is_empty() {
            let found = if schedule.is_healed() {
                // With nothing to heal or release, this run is already the complete one.
                spec.check_run(schedule, simulator.run_to_end())
            } else {
                points.iter().find_map(|(at, _)| spec.check_healed(schedule, *at))
            };
            if found.is_some() {
                return found;
            }
        }

        successors.add_phases(&points);
        successors.schedules.into_iter().for_each(|schedule| self.push(schedule));
        None
    }

    /// Advances the search over schedules by one run. Returns the result if that run is a counterexample.
    fn advance_with(&mut self, schedule: &Schedule) -> Option<SearchResult> {
        if let Some(found) = self.try_schedule(schedule) {
            return Some(self.result(Some(found), 0));
        }
        if self.n_queued > SCHEDULES_MAX {
            // More would not fit in a phone's memory. Only the shorter schedules have then been fully covered.
            self.spec.scope.n_steps = schedule.n_steps.saturating_sub(1);
            self.frontier = BTreeMap::new();
            self.n_queued = 0;
        }
        None
    }

    /// Starts or continues the deep search. Returns the result once it has ended, or if there is no deep search.
    fn advance_deep(&mut self) -> Option<SearchResult> {
        if self.deep.is_none() {
            self.visited = LookupSet::default();
            self.deep = self.spec.deep_search();
        }
        let Some(deep) = &mut self.deep else { return Some(self.result(None, 0)) };

        match deep.resume(&self.spec) {
            ControlFlow::Continue(()) => None,
            ControlFlow::Break(Ok(found)) => {
                let n_long = found.n_steps;
                Some(self.result(Some(found), n_long))
            }
            ControlFlow::Break(Err(n_long)) => Some(self.result(None, n_long)),
        }
    }
}

impl<P: Protocol> SearchSpec<P> {
    /// Creates a specification with a scope that is quick to search, assuming that all replicas start out symmetric.
    pub fn new(protocol: P, setup: Setup, n_homes: u8, property: Property) -> SearchSpec<P> {
        let setup = Setup { steps: Vec::new(), n_clients: CLIENTS_MAX, ..setup };
        // A prefix violation needs two writes and two reads, which leaves no budget for delayed messages.
        let (n_steps, n_late) = if property == Property::ConsistentPrefix { (4, 0) } else { (2, 3) };
        let scope = Scope { n_steps, n_late, n_long: 0, special: 0, can_stand: false };
        SearchSpec { protocol, setup, n_homes, property, scope, deep_search: None }
    }

    fn setup_with(&self, steps: Vec<Step>) -> Setup {
        Setup { steps, ..self.setup.clone() }
    }

    /// Heals the network and releases delayed messages after `at`, runs to the end, and returns any violation.
    fn check_healed(&self, schedule: &Schedule, at: Tick) -> Option<Counterexample> {
        let steps = schedule.healed_steps(at, self.setup.n_replicas);
        self.check_run(schedule, run(&self.protocol, &self.setup_with(steps)))
    }

    /// Returns a counterexample if the finished run violates the property.
    fn check_run(&self, schedule: &Schedule, finished: Run<P>) -> Option<Counterexample> {
        if !check::is_violated(self.property, &self.protocol, &finished, self.n_homes) {
            return None;
        }
        let Trace { steps, messages, operations, .. } = finished.trace;
        let late = steps.iter().filter_map(|step| match step.action {
            Action::Hold(HoldTarget::Message(message)) => messages.get(message.0 as usize),
            _ => None,
        });
        let late = late.map(|record| (record.from, record.to)).collect();
        Some(Counterexample { steps, n_steps: schedule.n_steps, late, operations })
    }
}

impl<P: Protocol<Replica: Debug>> Job for Search<P> {
    type Output = SearchResult;

    fn advance(&mut self, units: u32) -> Option<SearchResult> {
        for _ in 0..(units / UNITS_PER_RUN).max(1) {
            let result = match self.pop() {
                Some(schedule) => self.advance_with(&schedule),
                None => self.advance_deep(),
            };
            if result.is_some() {
                return result;
            }
        }
        None
    }

    fn done_permille(&self) -> u16 {
        let (n_runs, n_queued) = self.n_runs();
        (u64::from(n_runs) * 1_000 / u64::from(n_runs + n_queued).max(1)) as u16
    }
}

/// Returns the times at which the next phase may begin, each with the number of messages sent by then. They are: when
/// all clients have responses but messages are still in flight; when all messages have arrived; and when all timeouts
/// have fired and background activity has settled.
fn advance_to_branch_points<P: Protocol>(
    simulator: &mut Simulator<'_, P>,
    has_faults: bool,
    is_last_step: bool,
) -> Vec<(Tick, u32)> {
    let has_pending_ops = simulator.has_pending_ops();
    let trace = simulator.trace();
    let quiescent_at = trace.events.last().map_or(Tick::ZERO, |event| event.at);
    let last_step = trace.events.iter().rfind(|event| matches!(event.kind, EventKind::Step(_)));
    let last_step_at = last_step.map_or(quiescent_at, |step| step.at);

    let mut points = Vec::new();
    if !is_last_step
        && !has_pending_ops
        && let Some(at) = last_response(&trace.operations)
        && has_request_in_flight(trace, at)
    {
        points.push(branch_point(trace, at));
    }
    points.push(branch_point(trace, quiescent_at));

    if !is_last_step && (has_faults || has_pending_ops) {
        simulator.advance(TIME_MAX);
        let trace = simulator.trace();
        if has_pending_ops && let Some(at) = last_response(&trace.operations) {
            points.push(branch_point(trace, at));
        }
        points.push(branch_point(trace, simulator.end()));
    }

    // The next step cannot precede the last one, and a time beyond `AT_MAX` cannot be written in a URL.
    points.retain(|(at, _)| *at >= last_step_at && next_ms(*at) <= AT_MAX);
    points
}

/// Returns `at` with the number of messages sent before the next whole millisecond.
fn branch_point<P: Protocol>(trace: &Trace<P>, at: Tick) -> (Tick, u32) {
    (at, trace.messages.partition_point(|record| record.sent < next_ms(at)) as u32)
}

fn last_response(operations: &[Operation]) -> Option<Tick> {
    operations.iter().filter_map(|operation| operation.returned).max()
}

fn has_request_in_flight<P: Protocol>(trace: &Trace<P>, at: Tick) -> bool {
    let requests = schedule::sent_messages(trace, 0).into_iter().filter(|(_, is_reply)| !is_reply);
    let mut records = requests.map(|(message, _)| trace.messages[message.0 as usize]);
    records.any(|record| record.sent <= at && record.due > next_ms(at))
}

#[cfg(test)]
mod tests;
