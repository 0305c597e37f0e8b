//! What a run came to for its clients: beside the verdicts, who was answered and how fast, and which writes conflict.

use std::rc::Rc;

use faultline_model::checks::Property;
use faultline_model::checks::availability::{Shares, shares};
use faultline_model::history::{Operation, Outcome};
use faultline_model::ids::OpId;
use faultline_model::tick::Tick;
use faultline_model::world::{Run, Setup, run};

use super::Experiment;
use super::conflicts::{Carries, Conflict, Knowledge};

/// A run with all that is compared between systems.
#[derive(Clone, PartialEq)]
pub struct Account {
    pub experiment: Experiment,
    pub conflicts: Rc<[Conflict]>,
    pub shares: Shares,
    pub latency: Option<Latencies>,
}

/// How long the operations took that were answered.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Latencies {
    /// The middle one; of two the longer.
    pub median: Tick,
    pub slowest: Tick,
}

impl Account {
    /// Runs a scenario. The first `n_homes` replicas hold every key; `is_united` says whether readers of several sets
    /// get their union.
    pub fn of<P: Carries + 'static>(protocol: &P, setup: &Setup, n_homes: u8, is_united: bool) -> Account {
        Account::judged(protocol, run(protocol, setup), n_homes, is_united)
    }

    /// The same of a scenario that was run.
    pub fn judged<P: Carries + 'static>(protocol: &P, done: Run<P>, n_homes: u8, is_united: bool) -> Account {
        let knowledge = Knowledge::of(&done.trace);
        let mut account = Account::without_conflicts(Experiment::after(protocol, done, n_homes).united(is_united));
        let Account { experiment, .. } = &account;
        let recording = &*experiment.recording;
        let lost = lost(experiment);
        let conflict = |(first, second): (OpId, OpId)| {
            let key = recording.operations()[first.0 as usize].key;
            let ending = knowledge.ending((first, second), key, &experiment.replicas, &lost, is_united);
            Conflict { first, second, ending }
        };
        let took_effect = |write: &Operation| {
            // Without its answer, what a write was made from is known only where it is made when it is asked for. In
            // other protocols, it has to be seen by what it did.
            let is_lost = |other: &OpId| recording.operations()[other.0 as usize].key == write.key;
            let is_told = P::IS_MADE_WHEN_ASKED || lost.iter().any(is_lost);
            write.outcome.is_done() || is_told && is_served(experiment, write)
        };
        let conflicts = knowledge.conflicts(recording.operations(), &took_effect).into_iter().map(conflict).collect();
        account.conflicts = conflicts;
        account
    }

    /// The same without looking for conflicts: what a page shows first needs none, and who finds them is fetched later.
    pub fn without_conflicts(experiment: Experiment) -> Account {
        let recording = &*experiment.recording;
        let (shares, latency) = (shares(recording), Latencies::of(recording.operations()));
        Account { conflicts: Rc::from([]), shares, latency, experiment }
    }

    /// The operations, in the order of invocation.
    pub fn operations(&self) -> &[Operation] {
        self.experiment.recording.operations()
    }

    /// How many operations ended without an answer.
    pub fn n_refused(&self) -> usize {
        let is_refused = |operation: &&Operation| {
            matches!(operation.outcome, Outcome::Refused { .. } | Outcome::Failed { .. } | Outcome::TimedOut)
        };
        self.operations().iter().filter(is_refused).count()
    }

    /// How many violations of a property there are.
    pub fn n_violations(&self, property: Property) -> usize {
        self.experiment.verdict(property).map_or(0, |verdict| verdict.violations.len())
    }

    /// Whether a write was acknowledged and is lost.
    pub fn is_lost(&self, write: OpId) -> bool {
        lost(&self.experiment).contains(&write)
    }

    /// Whether the operation is the one that went wrong in a violation of a property.
    pub fn is_wrong(&self, operation: &Operation, property: Property) -> bool {
        let violations = self.experiment.verdict(property).map_or(&[][..], |verdict| verdict.violations.as_slice());
        violations.iter().any(|violation| violation.operations.first() == Some(&operation.id))
    }

    /// The same request as one of another system's run: the client's so-and-so-manieth. Requests queue at their
    /// client, so they may begin at other times there, but never in another order.
    pub fn counterpart(&self, of: &Operation, operations: &[Operation]) -> Option<&Operation> {
        let is_same_client = |operation: &&Operation| operation.client == of.client;
        let number = operations.iter().filter(is_same_client).position(|operation| operation.id == of.id)?;
        self.operations().iter().filter(is_same_client).nth(number)
    }
}

/// Whether a replica that is up serves what the write made.
fn is_served(experiment: &Experiment, write: &Operation) -> bool {
    let up = experiment.replicas.iter().filter(|(_, is_up)| *is_up);
    up.flat_map(|(holdings, _)| holdings).any(|holding| holding.write == write.id && !holding.is_hint)
}

/// The acknowledged writes that are nowhere.
fn lost(experiment: &Experiment) -> Vec<OpId> {
    let verdict = experiment.verdict(Property::NoAckedWriteLost);
    let violations = verdict.map_or(&[][..], |verdict| verdict.violations.as_slice());
    violations.iter().filter_map(|violation| violation.operations.first().copied()).collect()
}

impl Latencies {
    /// Of these operations; none if none was answered.
    pub fn of(operations: &[Operation]) -> Option<Latencies> {
        let mut took: Vec<Tick> = Vec::new();
        for operation in operations.iter().filter(|operation| operation.outcome.is_answer()) {
            if let Some(end) = operation.returned {
                let span = end - operation.invoked;
                took.insert(took.partition_point(|shorter| *shorter <= span), span);
            }
        }
        Some(Latencies { median: *took.get(took.len() / 2)?, slowest: *took.last()? })
    }
}
