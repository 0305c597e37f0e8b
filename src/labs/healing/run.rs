//! The run of a configuration: worked out once for a picture that is drawn at many moments, and made ready for the
//! playhead, which stops wherever something happened.

use std::rc::Rc;

use faultline_model::kubernetes::{PlatformOutcome, Settings, run};

use super::settings::seconds;
use crate::lab_kit::last_result::Newest;
use crate::viz::playback::event_list;
use crate::viz::playback::trace_index::Film;

thread_local! {
    static NEWEST: Newest<Settings, PlatformOutcome> = const { Newest::none() };
}

/// What a run comes to.
pub fn outcome(settings: &Settings) -> Rc<PlatformOutcome> {
    NEWEST.with(|newest| newest.of(settings, run))
}

/// The run for the timeline.
pub fn film(settings: &Settings, outcome: &PlatformOutcome) -> Rc<Film> {
    let stops = outcome.events.iter().map(|event| (seconds(event.at_s), event.what.to_string()));
    event_list::film(stops.collect(), outcome.fingerprint(), seconds(settings.end_s.into()))
}
