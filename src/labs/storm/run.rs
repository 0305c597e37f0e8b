//! Runs the retry storm model and builds the playback index. The last run is cached, because it is rendered at many
//! playhead positions.

use std::rc::Rc;

use faultline_model::job;
use faultline_model::retry_storm::{ServiceJob, ServiceOutcome, Settings};
use faultline_model::tick::Tick;

use crate::lab_kit::last_result::Newest;
use crate::viz::playback::event_list;
use crate::viz::playback::trace_index::Film;

thread_local! {
    static NEWEST: Newest<Settings, ServiceOutcome> = const { Newest::none() };
}

/// Runs the model, or returns the cached result if the settings are unchanged.
pub fn outcome(settings: &Settings) -> Rc<ServiceOutcome> {
    NEWEST.with(|newest| newest.of(settings, |settings| job::run(ServiceJob::new(settings))))
}

/// Builds the playback index. It has a stop for each event, and one every half second because the state changes
/// continuously.
pub fn film(outcome: &ServiceOutcome, end: Tick) -> Rc<Film> {
    const STOP: u64 = Tick::SECOND.0 / 2;
    let mut stops: Vec<(Tick, String)> = (1..=end.0 / STOP).map(|nth| (Tick(nth * STOP), String::new())).collect();
    for event in &outcome.events {
        let place = stops.partition_point(|(at, _)| *at <= event.at);
        stops.insert(place, (event.at, event.what.to_string()));
    }
    event_list::film(stops, outcome.fingerprint(), end)
}
