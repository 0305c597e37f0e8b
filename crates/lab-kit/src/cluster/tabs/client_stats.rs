//! Client-side statistics of a run, for comparing systems: availability, latency and conflicting writes.

use std::rc::Rc;

use faultline_model::analysis::checks::Property;
use faultline_model::analysis::checks::availability::{RequestCounts, request_counts};
use faultline_model::sim::history::{Operation, Outcome};
use faultline_model::sim::world::Setup;
use faultline_model::units::ids::OpId;
use faultline_model::units::tick::Tick;

use super::conflicts::{CausalProtocol, Causality, Conflict};
use crate::cluster::finite::experiment::Experiment;

/// A run with the statistics by which systems are compared.
#[derive(Clone, PartialEq)]
pub struct ClientStats {
    pub experiment: Experiment,
    pub conflicts: Rc<[Conflict]>,
    pub counts: RequestCounts,
    pub latency: Option<Latencies>,
}

/// Latencies of the operations that were answered.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Latencies {
    /// The upper median.
    pub median: Tick,
    pub slowest: Tick,
}

impl ClientStats {
    /// Runs a scenario. The first `n_homes` replicas store every key. `merges` says whether a read of several sets
    /// returns their union.
    pub fn simulate<P: CausalProtocol>(protocol: &P, setup: &Setup, n_homes: u8, merges: bool) -> ClientStats {
        ClientStats::of::<P>(Experiment::simulate(protocol, setup, n_homes).with_merging(merges))
    }

    /// Computes the statistics of a finished run of the protocol `P`.
    pub fn of<P: CausalProtocol>(experiment: Experiment) -> ClientStats {
        let causality = Causality::from_trace(experiment.trace::<P>());
        let conflicts = find_conflicts(&experiment, &causality, P::IS_ORDERED_ON_REQUEST);
        ClientStats { conflicts, ..ClientStats::without_conflicts(experiment) }
    }

    /// Computes the statistics apart from the conflicts.
    pub fn without_conflicts(experiment: Experiment) -> ClientStats {
        let recording = &*experiment.recording;
        let counts = request_counts(recording);
        let latency = Latencies::from_operations(recording.operations());
        ClientStats { conflicts: Rc::from([]), counts, latency, experiment }
    }

    /// Returns the operations in order of invocation.
    pub fn operations(&self) -> &[Operation] {
        self.experiment.recording.operations()
    }

    /// Returns how many operations were refused, failed or timed out.
    pub fn n_refused(&self) -> usize {
        let is_refused = |operation: &&Operation| {
            matches!(operation.outcome, Outcome::Refused { .. } | Outcome::Failed { .. } | Outcome::TimedOut)
        };
        self.operations().iter().filter(is_refused).count()
    }

    /// Returns the number of violations of a property.
    pub fn n_violations(&self, property: Property) -> usize {
        self.experiment.verdict(property).map_or(0, |verdict| verdict.violations.len())
    }

    /// Returns whether a write was acknowledged and then lost.
    pub fn is_lost(&self, write: OpId) -> bool {
        lost_writes(&self.experiment).contains(&write)
    }

    /// Returns whether the operation is the offending one in a violation of `property`.
    pub fn is_violating(&self, operation: &Operation, property: Property) -> bool {
        let violations = self.experiment.verdict(property).map_or(&[][..], |verdict| verdict.violations.as_slice());
        violations.iter().any(|violation| violation.operations.first() == Some(&operation.id))
    }

    /// Finds the operation in this run that corresponds to `request` in another system's run: the same client's nth.
    ///
    /// Requests queue at their client, so their start times may differ between runs, but their order cannot.
    pub fn counterpart(&self, request: &Operation, operations: &[Operation]) -> Option<&Operation> {
        let is_same_client = |operation: &&Operation| operation.client == request.client;
        let number = operations.iter().filter(is_same_client).position(|operation| operation.id == request.id)?;
        self.operations().iter().filter(is_same_client).nth(number)
    }
}

/// Returns the pairs of concurrent writes that both took effect, with what became of them.
fn find_conflicts(experiment: &Experiment, causality: &Causality, is_ordered_on_request: bool) -> Rc<[Conflict]> {
    let operations = experiment.recording.operations();
    let key_of = |op: OpId| operations[op.0 as usize].key;
    let lost = lost_writes(experiment);

    let pairs = causality.conflicts(operations, &|write| {
        // Without a response, a write's causal past is known only if the protocol fixes it at request time. In
        // other protocols the write must show through its effects.
        let is_observable = is_ordered_on_request || lost.iter().any(|other| key_of(*other) == write.key);
        write.outcome.is_done() || (is_observable && is_served(experiment, write))
    });

    let conflicts = pairs.into_iter().map(|pair @ (first, second)| {
        let resolution = causality.resolution(pair, key_of(first), &experiment.replicas, &lost, experiment.merges);
        Conflict { first, second, resolution }
    });
    conflicts.collect()
}

/// Returns whether a running replica serves the write's value.
fn is_served(experiment: &Experiment, write: &Operation) -> bool {
    let up = experiment.replicas.iter().filter(|(_, is_up)| *is_up);
    up.flat_map(|(stored, _)| stored).any(|entry| entry.write == write.id && !entry.is_hint)
}

/// Returns the acknowledged writes that no replica has.
fn lost_writes(experiment: &Experiment) -> Vec<OpId> {
    let verdict = experiment.verdict(Property::NoAckedWriteLost);
    let violations = verdict.map_or(&[][..], |verdict| verdict.violations.as_slice());
    violations.iter().filter_map(|violation| violation.operations.first().copied()).collect()
}

impl Latencies {
    /// Computes the latencies, or returns `None` if no operation was answered.
    pub fn from_operations(operations: &[Operation]) -> Option<Latencies> {
        let mut latencies: Vec<Tick> = Vec::new();
        for operation in operations.iter().filter(|operation| operation.outcome.is_answer()) {
            if let Some(end) = operation.returned {
                let span = end - operation.invoked;
                latencies.insert(latencies.partition_point(|shorter| *shorter <= span), span);
            }
        }
        Some(Latencies { median: *latencies.get(latencies.len() / 2)?, slowest: *latencies.last()? })
    }
}
