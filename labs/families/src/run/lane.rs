//! One design's run, reduced to what its lane of the picture needs.

use faultline_model::analysis::checks::{WriteOrder, acked_write_lost, stale_read};
use faultline_model::analysis::leadership::{LeadershipInterval, leadership_intervals_in};
use faultline_model::protocols::versions::Conflicts;
use faultline_model::sim::history::{Command, Operation, Value};
use faultline_model::sim::protocol::{Protocol, StoredValue};
use faultline_model::sim::trace::Trace;
use faultline_model::sim::world::{Simulator, run};
use faultline_model::units::ids::OpId;
use faultline_model::units::tick::Tick;
use faultline_viz::cluster::view_model::TimeSeries;

use super::Family;
use super::arrows::{Arrow, Purposeful, arrows};
use super::faults::Faults;
use crate::settings::FamiliesConfig;

/// The run of one design.
pub struct Lane {
    pub family: Family,
    pub conflicts: Conflicts,
    /// Indexed by operation.
    pub requests: Vec<Request>,
    pub stores: Stores,
    pub leaderships: Vec<LeadershipInterval>,
    pub faults: TimeSeries<Faults>,
}

/// What each server serves over time.
#[derive(Default)]
pub struct Stores(pub [TimeSeries<Vec<StoredValue>>; 3]);

/// A client's request, with what became of it.
pub struct Request {
    pub operation: Operation,
    pub arrows: Vec<Arrow>,
    pub is_stale_read: bool,
    pub loss: Option<Loss>,
}

/// The loss of an acknowledged write.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Loss {
    /// When the last running server gave it up.
    pub at: Tick,
    pub cause: LossCause,
    /// Which servers had stored or received it.
    pub had_it: [bool; 3],
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LossCause {
    Failover,
    LastWriteWins,
    /// It is left on a crashed server, or a later write was built on its sibling.
    Other,
}

impl Stores {
    pub fn record<P: Protocol>(&mut self, protocol: &P, at: Tick, server: u8, state: &P::Replica) {
        let mut served = protocol.holdings(state);
        served.retain(|value| !value.is_hint);
        self.0[usize::from(server)].push(at, served);
    }

    pub fn at(&self, server: u8, at: Tick) -> &[StoredValue] {
        self.0[usize::from(server)].at(at).map_or(&[], Vec::as_slice)
    }

    /// Returns whether a server has a write's effect: the item that it added, or else its own value.
    pub fn has(&self, server: u8, at: Tick, write: &Operation) -> bool {
        self.at(server, at).iter().any(|stored| match (&write.command, &stored.value) {
            (Command::Add(item), Value::Set(items)) => stored.key == write.key && items.contains(item),
            _ => stored.write == write.id,
        })
    }
}

impl Lane {
    /// Runs a finite scenario. Its lost writes are those that the model's checker finds.
    pub fn finite<P: Protocol<Message: Purposeful>>(family: Family, protocol: &P, config: &FamiliesConfig) -> Lane {
        let setup = config.setup();
        let finished = run(protocol, &setup);

        // A trace has no states, so a second run stops at each of its events.
        let mut simulator = Simulator::new(protocol, &setup);
        let mut stores = Stores::default();
        for events in finished.trace.events.chunk_by(|one, other| one.at == other.at) {
            simulator.advance(events[0].at);
            for (server, (state, _)) in (0..).zip(simulator.replicas()) {
                stores.record(protocol, events[0].at, server, state);
            }
        }

        let verdict = acked_write_lost::check_with_awaited(
            &WriteOrder::new(&finished.trace.operations),
            &finished.origins(protocol),
            &finished.stored_values(protocol),
            &protocol.awaited(&finished.replicas),
            finished.trace.end,
        );
        let lost: Vec<OpId> = verdict.violations.iter().map(|violation| violation.operations[0]).collect();
        Lane::new(family, config.conflicts, &finished.trace, stores, &lost)
    }

    /// Creates the lane of a trace in which the writes `lost` are lost.
    pub fn new<P: Protocol<Message: Purposeful>>(
        family: Family,
        conflicts: Conflicts,
        trace: &Trace<P>,
        stores: Stores,
        lost: &[OpId],
    ) -> Lane {
        let leaderships = leadership_intervals_in(trace);
        let faults = Faults::over_time(&trace.events, &trace.steps);
        let mut lane = Lane { family, conflicts, requests: Vec::new(), stores, leaderships, faults };
        lane.add_requests(&trace.operations, arrows(trace), lost);
        lane
    }

    pub fn faults_at(&self, at: Tick) -> Faults {
        self.faults.at(at).copied().unwrap_or_default()
    }

    fn add_requests(&mut self, operations: &[Operation], arrows: Vec<Vec<Arrow>>, lost: &[OpId]) {
        let stale = stale_read::check(&WriteOrder::new(operations)).violations;
        for (operation, arrows) in operations.iter().zip(arrows) {
            let is_stale_read =
                !operation.command.is_write() && stale.iter().any(|read| read.operations[0] == operation.id);
            let loss = lost.contains(&operation.id).then(|| self.loss(operation, &arrows)).flatten();
            self.requests.push(Request { operation: operation.clone(), arrows, is_stale_read, loss });
        }
    }

    /// Dates and explains a loss. Returns `None` if the run ends before the write has gone.
    fn loss(&self, write: &Operation, arrows: &[Arrow]) -> Option<Loss> {
        let mut at = write.returned?;
        if self.family == Family::SingleLeader {
            at = at.max(self.end_of_failover(at)?);
        }

        let mut had_it = [false; 3];
        let mut is_stranded = false;
        for (server, series) in (0..).zip(&self.stores.0) {
            let last_held = series.times().filter(|at| self.stores.has(server, *at, write)).last();
            let has_arrived = |arrow: &Arrow| arrow.trips.iter().any(|trip| !trip.is_lost && !trip.is_fetch);
            had_it[usize::from(server)] =
                last_held.is_some() || arrows.iter().any(|arrow| arrow.to == server && has_arrived(arrow));

            let Some(last_held) = last_held else { continue };
            let dropped = series.times().find(|at| *at > last_held);
            is_stranded |= dropped.is_none();
            at = at.max(dropped.or_else(|| self.final_crash(server))?);
        }

        let cause = match self.family {
            Family::SingleLeader => LossCause::Failover,
            _ if self.conflicts == Conflicts::LastWriteWins && !is_stranded => LossCause::LastWriteWins,
            _ => LossCause::Other,
        };
        Some(Loss { at, cause, had_it })
    }

    /// Returns when the oldest leader at `acknowledged` has stepped down and has a successor.
    fn end_of_failover(&self, acknowledged: Tick) -> Option<Tick> {
        let leading = self.leaderships.iter().filter(|leader| leader.is_at(acknowledged));
        let latest = || self.leaderships.iter().rfind(|leader| leader.from <= acknowledged);
        let old = leading.min_by_key(|leader| leader.term).or_else(latest)?;
        let successor = self.leaderships.iter().find(|leader| leader.term > old.term);
        Some(old.to?.max(successor.map_or(Tick::ZERO, |leader| leader.from)))
    }

    /// Returns when a server crashed, if it stays down until the end.
    fn final_crash(&self, server: u8) -> Option<Tick> {
        let mut down_since = None;
        for at in self.faults.times() {
            down_since = if self.faults_at(at).is_down(server) { down_since.or(Some(at)) } else { None };
        }
        down_since
    }
}

impl Request {
    /// Returns whether its answer depends on a message to another data centre that was sent by `at`.
    pub fn waits_for_peer(&self, at: Tick) -> bool {
        self.arrows.iter().flat_map(|arrow| &arrow.trips).any(|trip| trip.is_awaited && trip.sent <= at)
    }

    /// Returns the times at which its part of the picture changes.
    pub fn times(&self) -> Vec<Tick> {
        let mut times = vec![self.operation.invoked];
        times.extend(self.operation.returned.into_iter().chain(self.loss.map(|loss| loss.at)));
        for trip in self.arrows.iter().flat_map(|arrow| &arrow.trips) {
            times.extend([trip.sent, trip.ended, trip.replied.unwrap_or(trip.ended)]);
        }
        times
    }
}
