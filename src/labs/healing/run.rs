//! Runs the Kubernetes model and builds the playback index. The last run is cached, because it is rendered at many
//! playhead positions.

use std::rc::Rc;

use faultline_model::kubernetes::{Incident, KubernetesOutcome, PodPhase, Settings, run};

use super::settings::seconds;
use super::strings;
use crate::lab_kit::sections::last_result::LastResult;
use crate::viz::playback::event_list;
use crate::viz::playback::trace_index::TraceIndex;

thread_local! {
    static LAST_RESULT: LastResult<Settings, KubernetesOutcome> = const { LastResult::new() };
}

/// Runs the model, or returns the cached result if the settings are unchanged.
pub fn outcome(settings: &Settings) -> Rc<KubernetesOutcome> {
    LAST_RESULT.with(|cache| cache.get_or_compute(settings, run))
}

/// Builds the playback index, with a stop at each event.
pub fn trace_index(settings: &Settings, outcome: &KubernetesOutcome) -> Rc<TraceIndex> {
    let stops = outcome.events.iter().map(|event| (seconds(event.at_s), strings::event(&event.what)));
    event_list::index_from_events(stops.collect(), outcome.fingerprint(), seconds(settings.end_s.into()))
}

/// Returns whether the incident is the failure of a node without pods, which harms nobody.
pub fn fails_empty_node(settings: &Settings, outcome: &KubernetesOutcome) -> bool {
    let mut pods = outcome.moments.iter().flat_map(|snapshot| &snapshot.pods);
    settings.trouble == Incident::Silent && pods.all(|pod| pod.stage != PodPhase::Unreachable)
}
