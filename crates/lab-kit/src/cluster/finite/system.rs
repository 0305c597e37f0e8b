//! [`System`]: a cluster that has run a finite scenario, and its view model.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use faultline_model::analysis::checks::Property;
use faultline_model::analysis::explain::{Anomaly, AnomalyKind, RunFacts};
use faultline_model::sim::history::{Command, Operation, Value};
use faultline_model::sim::protocol::StoredValue;
use faultline_model::sim::scenario::ms;
use faultline_model::sim::trace::Recording;
use faultline_model::units::ids::{Endpoint, OpId};
use faultline_model::units::tick::Tick;
use faultline_viz::cluster::draw::{name_among, participant_name};
use faultline_viz::cluster::finite::finite_panel;
use faultline_viz::cluster::holdings::Holding;
use faultline_viz::cluster::hops::to_participant;
use faultline_viz::cluster::labels::{self, Term, Tone};
use faultline_viz::cluster::notation::Notation;
use faultline_viz::cluster::responses::{Flaw, Responses};
use faultline_viz::cluster::view_model::{Panel, Participant, TimeSeries, ValueCard, ValueStyle};
use faultline_viz::names::Names;
use faultline_viz::narrated::is_timed_out_read;
use faultline_viz::playback::trace_index::TraceIndex;

use super::experiment::{self, Experiment, is_client_visible};
use crate::cluster::tabs::conflicts::Conflict;

/// The names of anomalies. If an operation violates several guarantees, the first one listed names it.
const ANOMALY_TERMS: [(Property, &Term); 6] = [
    (Property::NoStaleRead, &labels::STALE_READ),
    (Property::ReadYourWrites, &labels::MISSED_OWN_WRITE),
    (Property::MonotonicReads, &labels::NON_MONOTONIC_READ),
    (Property::ConsistentPrefix, &Term { text: "inconsistent prefix", id: "consistent-prefix", tone: Tone::Anomaly }),
    (Property::NoAckedWriteLost, &labels::LOST_WRITE),
    (Property::Linearizable, &labels::NEW_OLD_INVERSION),
];

/// The session guarantees among [`ANOMALY_TERMS`].
const SESSION_TERMS: std::ops::Range<usize> = 1..4;

/// A cluster that has run the scenario under one protocol.
#[derive(Clone)]
pub struct System {
    /// Display name, also the accessible name of its cluster view.
    pub name: &'static str,
    pub experiment: Experiment,
    pub index: Rc<TraceIndex>,
    /// The protocol's own account of each operation's result, by operation. It may have none.
    pub explanations: Rc<[Option<String>]>,
    /// The anomalies and their causes, if the protocol can tell them.
    pub facts: Option<Rc<RunFacts>>,
    /// Whether a stale read is named after the session guarantee that it violates, if there is one.
    pub names_session_anomalies: bool,
    /// The writes' timestamps, if the picture shows them. They then decide which value is the newer one.
    pub timestamps: Rc<BTreeMap<OpId, Tick>>,
    /// The conflicting writes, if the picture is to show neither of a pair as the older one.
    pub conflicts: Rc<[Conflict]>,
}

impl System {
    /// Wraps a finished run.
    pub fn new(name: &'static str, experiment: Experiment) -> System {
        System {
            name,
            index: TraceIndex::new(experiment.recording.clone()),
            experiment,
            explanations: Rc::default(),
            facts: None,
            names_session_anomalies: false,
            timestamps: Rc::default(),
            conflicts: Rc::default(),
        }
    }

    pub fn with_facts(self, facts: Rc<RunFacts>) -> System {
        System { facts: Some(facts), ..self }
    }

    /// Returns the view model of the run. `responses` are its [own](Self::responses).
    pub fn panel(&self, responses: &Responses) -> Panel {
        let siblings = self.siblings();
        let held = |series: &TimeSeries<experiment::ReplicaState>| {
            series.map(|(values, _)| self.holdings(values, &siblings, responses.notation))
        };
        let holdings: Vec<_> = self.experiment.holdings.iter().map(held).collect();
        Panel { facts: self.facts.clone(), ..finite_panel(&self.index, &holdings, responses) }
    }

    /// Returns, for each write, those that conflict with it or that some replica keeps beside it under the same key.
    fn siblings(&self) -> BTreeMap<OpId, BTreeSet<OpId>> {
        let mut siblings: BTreeMap<OpId, BTreeSet<OpId>> = BTreeMap::new();
        for &Conflict { first, second, .. } in self.conflicts.iter() {
            siblings.entry(first).or_default().insert(second);
            siblings.entry(second).or_default().insert(first);
        }
        for (values, _) in self.experiment.holdings.iter().flat_map(TimeSeries::values) {
            let served = || values.iter().filter(|value| !value.is_hint);
            for value in served() {
                let others = served().filter(|other| other.key == value.key && other.write != value.write);
                siblings.entry(value.write).or_default().extend(others.map(|other| other.write));
            }
        }
        siblings
    }

    /// Returns the cards of a replica's values. A hint is not one of those.
    fn holdings(
        &self,
        values: &[StoredValue],
        siblings: &BTreeMap<OpId, BTreeSet<OpId>>,
        notation: Notation,
    ) -> Vec<Holding> {
        let mut served: Vec<StoredValue> = values.iter().filter(|value| !value.is_hint).cloned().collect();
        if self.experiment.merges {
            served.dedup_by(merge_siblings);
        }

        let operation = |op: &OpId| self.experiment.recording.operations().get(op.0 as usize);
        let holding = |stored: &StoredValue| {
            let write = operation(&stored.write);
            let timestamp = self.timestamps.get(&stored.write).copied();
            let is_sibling = served.iter().filter(|other| other.key == stored.key).count() > 1;
            let caption = match (write, timestamp) {
                (Some(write), _) if is_sibling => participant_name(Participant::Client(write.client)).to_owned(),
                (_, Some(timestamp)) => format!("t={}", ms(timestamp)),
                _ => String::new(),
            };

            let card =
                ValueCard { caption, ..ValueCard::new(notation.text(stored.key, &stored.value), ValueStyle::Latest) };
            let written = timestamp.or(write.map(|write| write.invoked)).map(|at| (stored.key, at));
            let concurrent = siblings.get(&stored.write).into_iter().flatten().filter_map(operation);
            Holding { card, written, siblings: concurrent.map(|write| write.invoked).collect() }
        };
        served.iter().map(holding).collect()
    }

    /// Judges each operation. That computes the verdicts, so a lab with verdicts of its own must add those first.
    pub fn responses(&self) -> Responses<'_> {
        let recording = self.index.recording();
        let mut responses = Responses::new(recording.operations());
        for (operation, judgement) in recording.operations().iter().zip(&mut responses.judgements) {
            judgement.is_refused &= !is_timed_out_read(recording, operation);
            judgement.answered_by = forwarded_to(recording, operation);
        }

        self.experiment.verdicts();
        for (op, at) in self.experiment.violating_ops() {
            responses.add_violation(op, self.time_of_loss(op), self.flaw(op, at));
        }

        // The linearizability check stops at its first violation.
        for &Anomaly { kind, op, at, witness, .. } in self.facts.iter().flat_map(|facts| facts.anomalies()) {
            if kind == AnomalyKind::NonMonotonicRead {
                responses.add_violation(op, at, Flaw { term: Some(&labels::NEW_OLD_INVERSION), witness });
            }
        }
        responses
    }

    /// Returns when a write was lost, if it was. Without facts, that is when the last running replica gave it up.
    fn time_of_loss(&self, write: OpId) -> Tick {
        if let Some(loss) = self.facts.as_ref().and_then(|facts| facts.loss_of(write)) {
            return loss.at;
        }

        let holds =
            |(values, is_up): &experiment::ReplicaState| *is_up && values.iter().any(|value| value.write == write);
        let given_up = self.experiment.holdings.iter().filter_map(|series| series.map(holds).times().last());
        given_up.max().unwrap_or_default()
    }

    /// Names an anomaly that shows `at` a time, after the first guarantee that its operation violates.
    fn flaw(&self, op: OpId, at: Tick) -> Flaw {
        let preferred = if self.names_session_anomalies { &ANOMALY_TERMS[SESSION_TERMS] } else { &[] };
        for &(property, term) in preferred.iter().chain(&ANOMALY_TERMS) {
            let mut violations = self.experiment.verdict(property).into_iter().flat_map(|verdict| &verdict.violations);
            let Some(own) = violations.find(|it| is_client_visible(it) && it.operations.first() == Some(&op)) else {
                continue;
            };

            let witness = own.operations.get(1).copied();
            let is_lost = self.facts.as_ref().zip(witness).is_some_and(|(facts, write)| is_item_lost(facts, write, at));
            return Flaw { term: Some(if is_lost { &labels::LOST_WRITE } else { term }), witness };
        }
        Flaw::default()
    }
}

/// Merges `next` into `kept` if a read would return them as one value, and returns whether it did.
fn merge_siblings(next: &mut StoredValue, kept: &mut StoredValue) -> bool {
    match (&kept.value, &next.value) {
        _ if kept.key != next.key => return false,
        (Value::Set(one), Value::Set(other)) => kept.value = Value::union(one, other),
        (one, other) if one != other => return false,
        _ => {}
    }
    kept.write = kept.write.max(next.write);
    true
}

/// Returns whether `write` added an item to a set, and has been lost by `at`.
fn is_item_lost(facts: &RunFacts, write: OpId, at: Tick) -> bool {
    matches!(facts.operation(write).command, Command::Add(_)) && facts.loss_of(write).is_some_and(|loss| loss.at <= at)
}

/// Names the server that answered a request, if the client had asked another.
fn forwarded_to(recording: &dyn Recording, operation: &Operation) -> Option<&'static str> {
    let records = recording.messages();
    let sent = &records[..records.partition_point(|record| Some(record.sent) <= operation.returned)];
    let mut meanwhile = sent.iter().rev().take_while(|record| record.sent >= operation.invoked);
    let response = meanwhile.find(|record| record.to == Endpoint::Client(operation.client))?;

    let is_forwarded = response.ended == operation.returned && response.from != Endpoint::Replica(operation.replica);
    is_forwarded.then(|| name_among(Names::of(recording).0, to_participant(response.from)))
}

/// Compares by identity.
impl PartialEq for System {
    fn eq(&self, other: &System) -> bool {
        self.name == other.name && Rc::ptr_eq(&self.index, &other.index)
    }
}

/// Returns the systems' trace indexes.
pub fn trace_indexes(systems: &[System]) -> Vec<Rc<TraceIndex>> {
    systems.iter().map(|system| system.index.clone()).collect()
}

/// Returns the end of the longest run.
pub fn end(indexes: &[Rc<TraceIndex>]) -> Tick {
    indexes.iter().map(|index| index.end()).fold(Tick::ZERO, Tick::max)
}

/// Combines the systems' fingerprints. A single system keeps its own.
pub fn fingerprint(systems: &[System]) -> String {
    experiment::fingerprint(systems.iter().map(|system| &system.experiment))
}
