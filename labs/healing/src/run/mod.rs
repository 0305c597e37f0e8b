//! Runs the Kubernetes model and builds the playback index. The last run is cached, because it is rendered at many
//! playhead positions.

pub mod challenge;
pub mod control_loop;
pub mod history;
pub mod report;

use std::rc::Rc;

use faultline_lab_kit::sections::last_result::LastResult;
use faultline_model::partitioning::placement::ring::node_label;
use faultline_model::topics::kubernetes::{
    ActionRecord, DetailedOutcome, Details, EventKind, Incident, KubernetesOutcome, PodPhase, PodSnapshot, PodStatus,
    Script, Settings, Snapshot, run_script,
};
use faultline_model::units::tick::Tick;
use faultline_viz::playback::event_list;
use faultline_viz::playback::trace_index::TraceIndex;

use super::settings::{HealingConfig, seconds, whole_seconds};
use super::strings;

thread_local! {
    static LAST_RESULT: LastResult<(Settings, Script), Run> = const { LastResult::new() };
}

/// A finished run with its inputs.
pub struct Run {
    pub settings: Settings,
    pub script: Script,
    pub result: DetailedOutcome,
}

/// One second of a run.
#[derive(Clone, Copy)]
pub struct ClusterMoment<'a> {
    pub second: usize,
    pub snapshot: &'a Snapshot,
    pub details: &'a Details,
}

impl Run {
    /// Runs the model, or returns the cached run if the inputs are unchanged.
    pub fn cached(config: &HealingConfig) -> Rc<Run> {
        let simulate = |(settings, script): &(Settings, Script)| Run {
            settings: *settings,
            script: script.clone(),
            result: run_script(settings, script),
        };
        LAST_RESULT.with(|cache| cache.get_or_compute(&(config.run, config.script.clone()), simulate))
    }

    pub fn outcome(&self) -> &KubernetesOutcome {
        &self.result.outcome
    }

    pub fn incident(&self) -> Option<Incident> {
        self.script.has_incident.then_some(self.settings.incident)
    }

    /// Returns the incident if nothing else happens. The formulas and the explanations of an outcome assume that.
    pub fn sole_incident(&self) -> Option<Incident> {
        let incident = self.incident()?;
        let has_other_causes = self.result.actions.iter().any(|record| record.has_effect);
        if has_other_causes { None } else { Some(incident) }
    }

    /// Returns whether all that happens is the failure of a node without pods, which harms nobody.
    pub fn fails_empty_node(&self) -> bool {
        let mut pods = self.outcome().snapshots.iter().flat_map(|snapshot| &snapshot.pods);
        self.sole_incident() == Some(Incident::NodeFailure) && pods.all(|pod| pod.phase != PodPhase::Unreachable)
    }

    /// Returns a second of the run, or its last one.
    pub fn moment(&self, second: usize) -> ClusterMoment<'_> {
        let second = second.min(self.result.details.len() - 1);
        ClusterMoment { second, snapshot: &self.outcome().snapshots[second], details: &self.result.details[second] }
    }

    pub fn moment_at(&self, at: Tick) -> ClusterMoment<'_> {
        self.moment(whole_seconds(at) as usize)
    }

    pub fn moments(&self) -> impl Iterator<Item = ClusterMoment<'_>> {
        (0..self.result.details.len()).map(|second| self.moment(second))
    }

    /// Returns the actions and the events in order, each with its time in seconds. `word` describes an event.
    pub fn log(&self, word: fn(&EventKind) -> String) -> Vec<(u32, String)> {
        let mut actions = self.result.actions.iter().peekable();
        let mut lines = Vec::new();
        for event in &self.outcome().events {
            while let Some(record) = actions.next_if(|record| record.at_s <= event.at_s) {
                lines.push((record.at_s, describe_action(record)));
            }
            lines.push((event.at_s, word(&event.kind)));
        }
        lines.extend(actions.map(|record| (record.at_s, describe_action(record))));
        lines
    }

    /// Builds the playback index, with a stop at each line of the log.
    pub fn trace_index(&self) -> Rc<TraceIndex> {
        let stops = self.log(describe_event).into_iter().map(|(at_s, sentence)| (seconds(at_s), sentence));
        let end = seconds(self.settings.end_s.into());
        event_list::index_from_events(stops.collect(), self.outcome().fingerprint(), end)
    }
}

/// Describes a press for the log.
fn describe_action(record: &ActionRecord) -> String {
    if record.has_effect { record.action.to_string() } else { format!("{}, which changes nothing", record.action) }
}

/// Describes an event for the log.
fn describe_event(kind: &EventKind) -> String {
    match *kind {
        EventKind::Incident { incident: Incident::NodeFailure, node, .. } => {
            format!("node {} fails and stops sending heartbeats", node_label(node.into()))
        }
        EventKind::Incident { incident: Incident::Load, times, .. } => format!("the load rises {times}-fold"),
        EventKind::DatabaseRecovered => "the database recovers".to_owned(),
        EventKind::NotReady { node } => {
            format!("node {} is marked NotReady and receives no more requests", node_label(node.into()))
        }
        EventKind::Evicted { node, n } => {
            format!("Kubernetes evicts {} from node {}", strings::pods(n.into()), node_label(node.into()))
        }
        EventKind::Scaled { from, to, utilisation_percent } => {
            format!(
                "the autoscaler measures {utilisation_percent}\u{a0}% utilisation and scales from {from} to {to} pods"
            )
        }
        EventKind::Created { n } => format!("Kubernetes schedules {}", strings::pods(n.into())),
        EventKind::Started { n } => format!("{} finished starting", strings::pods(n.into())),
        _ => kind.to_string(),
    }
}

impl<'a> ClusterMoment<'a> {
    pub fn pods(self) -> impl Iterator<Item = (&'a PodSnapshot, &'a PodStatus)> {
        self.snapshot.pods.iter().zip(&self.details.pods)
    }

    pub fn n_in_phase(self, phase: PodPhase) -> usize {
        self.snapshot.pods.iter().filter(|pod| pod.phase == phase).count()
    }

    /// Returns the load on the busiest working pod, in per cent of its capacity.
    pub fn load_percent(self) -> Option<u16> {
        let working = self.snapshot.pods.iter().filter(|pod| pod.phase == PodPhase::Working);
        working.map(|pod| pod.load_percent).max()
    }

    /// Returns the share of the requests that fail, in thousandths. It is 0 only if none does.
    pub fn failed_permille(self) -> u32 {
        self.snapshot.failed_permille().max(u32::from(self.snapshot.failed > 0))
    }

    pub fn has_ready_node(self) -> bool {
        self.details.nodes.iter().any(|node| node.is_ready)
    }

    /// Returns whether the Deployment controller creates or deletes a pod in this second.
    pub fn is_acting(self) -> bool {
        !self.details.created_on.is_empty() || !self.details.deleted.is_empty()
    }
}

#[cfg(test)]
impl Run {
    /// Runs an unencoded query.
    pub fn of(query: &str) -> Rc<Run> {
        Run::cached(&faultline_lab_kit::page_state::scene::parse(query))
    }
}
