//! A simulated cluster in a finite scenario: its run and its trace index.

use std::rc::Rc;

use faultline_model::analysis::explain::RunFacts;
use faultline_model::sim::protocol::StoredValue;
use faultline_model::units::tick::Tick;
use faultline_viz::message_style::MessageStyle;
use faultline_viz::playback::trace_index::TraceIndex;

use crate::sim::{self, Experiment};

/// Each replica's stored values, and whether it is up.
pub type ReplicaStates = Vec<(Vec<StoredValue>, bool)>;

/// A cluster that has run the scenario under one protocol.
#[derive(Clone)]
pub struct System {
    /// Display name, also the accessible name of its cluster view.
    pub name: &'static str,
    pub experiment: Experiment,
    pub index: Rc<TraceIndex>,
    pub styles: &'static [MessageStyle],
    /// Computes the replicas' states at a time.
    pub stored_at: Rc<dyn Fn(Tick) -> ReplicaStates>,
    /// The protocol's own account of each operation's result, by operation. It may have none.
    pub explanations: Rc<[Option<String>]>,
    /// The anomalies and their causes, if the protocol can tell them.
    pub facts: Option<Rc<RunFacts>>,
    /// Whether a stale read is named after the session guarantee that it violates, if there is one.
    pub names_session_anomalies: bool,
}

impl System {
    /// Wraps a finished run.
    pub fn new(
        name: &'static str,
        experiment: Experiment,
        styles: &'static [MessageStyle],
        stored_at: Rc<dyn Fn(Tick) -> ReplicaStates>,
    ) -> System {
        let index = TraceIndex::new(experiment.recording.clone());
        System {
            name,
            experiment,
            index,
            styles,
            stored_at,
            explanations: Rc::default(),
            facts: None,
            names_session_anomalies: false,
        }
    }

    pub fn with_facts(self, facts: Rc<RunFacts>) -> System {
        System { facts: Some(facts), ..self }
    }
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
    sim::fingerprint(systems.iter().map(|system| &system.experiment))
}
