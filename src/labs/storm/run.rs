//! Runs the retry storm model and builds the playback index. The last run is cached, because it is rendered at many
//! playhead positions.

use std::rc::Rc;

use faultline_model::job;
use faultline_model::retry_storm::{EventKind, Recovery, SLOT, ServiceJob, ServiceOutcome, Settings, Slot};
use faultline_model::tick::Tick;

use crate::lab_kit::last_result::LastResult;
use crate::viz::playback::event_list;
use crate::viz::playback::trace_index::TraceIndex;

thread_local! {
    static LAST_RESULT: LastResult<Settings, ServiceOutcome> = const { LastResult::new() };
}

/// Runs the model, or returns the cached result if the settings are unchanged.
pub fn outcome(settings: &Settings) -> Rc<ServiceOutcome> {
    LAST_RESULT.with(|cache| cache.get_or_compute(settings, |settings| job::run(ServiceJob::new(settings))))
}

/// Returns when goodput came back. The model counts a recovery once no client gives up, which retries can achieve while
/// the servers still spend most of their time on requests that have timed out.
pub fn recovery(settings: &Settings, outcome: &ServiceOutcome) -> Recovery {
    if outcome.recovery != Recovery::After(Tick::ZERO) {
        return outcome.recovery;
    }
    let later = outcome.slots.get((settings.incident_end().0 / SLOT.0) as usize..).unwrap_or_default();
    let half = Tick::SECOND.0 * u64::from(settings.n_servers) / 2;
    let is_wasted = |second: &&[Slot]| second.iter().map(|slot| slot.wasted.0).sum::<u64>() > half;
    let n_wasted = later.chunks((Tick::SECOND.0 / SLOT.0) as usize).take_while(is_wasted).count();
    Recovery::After(Tick(n_wasted as u64 * Tick::SECOND.0))
}

/// Returns whether more than a tenth of the requests before the incident were rejected, although the load fits.
pub fn sheds_when_healthy(settings: &Settings, outcome: &ServiceOutcome) -> bool {
    let before = outcome.slots.iter().take((settings.trouble_at.0 / SLOT.0) as usize);
    let (n_refused, n_sent) = before.fold((0, 0), |(refused, sent), it| (refused + it.n_refused, sent + it.n_sent));
    settings.asked_per_s <= settings.capacity_per_s && n_refused > n_sent / 10
}

/// Builds the playback index. It has a stop for each event, and one every half second because the state changes
/// continuously.
pub fn trace_index(outcome: &ServiceOutcome, end: Tick) -> Rc<TraceIndex> {
    const STOP: u64 = Tick::SECOND.0 / 2;
    let mut stops: Vec<(Tick, String)> = (1..=end.0 / STOP).map(|nth| (Tick(nth * STOP), String::new())).collect();
    for event in &outcome.events {
        let index = stops.partition_point(|(at, _)| *at <= event.at);
        // The model's wording is part of the fingerprint, and would claim goodput too early.
        let text = match event.what {
            EventKind::TroubleOver => "the fault is over".to_owned(),
            EventKind::FirstFailure => "for the first time, a client gives up".to_owned(),
            EventKind::Recovered => "nearly all requests from now on succeed, at least on a retry".to_owned(),
            other => other.to_string(),
        };
        stops.insert(index, (event.at, text));
    }
    event_list::index_from_events(stops, outcome.fingerprint(), end)
}
