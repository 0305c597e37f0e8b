//! Runs the Kubernetes model and builds the playback index. The last run is cached, because it is rendered at many
//! playhead positions.

use std::rc::Rc;

use faultline_model::kubernetes::{PlatformOutcome, Settings, run};

use super::settings::seconds;
use crate::lab_kit::last_result::Newest;
use crate::viz::playback::event_list;
use crate::viz::playback::trace_index::Film;

thread_local! {
    static NEWEST: Newest<Settings, PlatformOutcome> = const { Newest::none() };
}

/// Runs the model, or returns the cached result if the settings are unchanged.
pub fn outcome(settings: &Settings) -> Rc<PlatformOutcome> {
    NEWEST.with(|newest| newest.of(settings, run))
}

/// Builds the playback index, with a stop at each event.
pub fn film(settings: &Settings, outcome: &PlatformOutcome) -> Rc<Film> {
    let stops = outcome.events.iter().map(|event| (seconds(event.at_s), event.what.to_string()));
    event_list::film(stops.collect(), outcome.fingerprint(), seconds(settings.end_s.into()))
}
