//! The run of a configuration: worked out once for a picture that is drawn at many moments, and made ready for the
//! playhead.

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

/// What a run comes to.
pub fn outcome(settings: &Settings) -> Rc<ServiceOutcome> {
    NEWEST.with(|newest| newest.of(settings, |settings| job::run(ServiceJob::new(settings))))
}

/// The run for the timeline: what happened, and a stop every half second, since something always goes on.
pub fn film(outcome: &ServiceOutcome, end: Tick) -> Rc<Film> {
    const STOP: u64 = Tick::SECOND.0 / 2;
    let mut stops: Vec<(Tick, String)> = (1..=end.0 / STOP).map(|nth| (Tick(nth * STOP), String::new())).collect();
    for event in &outcome.events {
        let place = stops.partition_point(|(at, _)| *at <= event.at);
        stops.insert(place, (event.at, event.what.to_string()));
    }
    event_list::film(stops, outcome.fingerprint(), end)
}
