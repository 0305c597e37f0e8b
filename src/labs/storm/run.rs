//! Runs the retry storm model and builds the playback index. The last run is cached, because it is rendered at many
//! playhead positions.

use std::rc::Rc;

use faultline_model::job;
use faultline_model::retry_storm::{Event, EventKind, Recovery, SLOT, ServiceJob, ServiceOutcome, Settings};
use faultline_model::tick::Tick;

use crate::lab_kit::sections::last_result::LastResult;
use crate::viz::playback::event_list;
use crate::viz::playback::trace_index::TraceIndex;

thread_local! {
    static LAST_RESULT: LastResult<Settings, ServiceOutcome> = const { LastResult::new() };
}

/// Runs the model, or returns the cached result if the settings are unchanged.
pub fn outcome(settings: &Settings) -> Rc<ServiceOutcome> {
    LAST_RESULT.with(|cache| cache.get_or_compute(settings, |settings| job::run(ServiceJob::new(settings))))
}

/// Returns whether more than a tenth of the requests before the incident were rejected, although the load fits.
pub fn sheds_when_healthy(settings: &Settings, outcome: &ServiceOutcome) -> bool {
    let before = outcome.slots.iter().take((settings.trouble_at.0 / SLOT.0) as usize);
    let (n_refused, n_sent) = before.fold((0, 0), |(refused, sent), it| (refused + it.n_refused, sent + it.n_sent));
    settings.asked_per_s <= settings.capacity_per_s && n_refused > n_sent / 10
}

/// Returns whether more than a tenth of the clients gave up before the incident, although the load fits and the queue
/// has room.
pub fn times_out_when_healthy(settings: &Settings, outcome: &ServiceOutcome) -> bool {
    // Later requests may have been caught by the incident.
    let until = settings.trouble_at.0.saturating_sub(settings.timeout.0);
    let before = outcome.slots.iter().take((until / SLOT.0) as usize);
    let n_failed: u32 = before.clone().map(|slot| slot.n_failed).sum();
    let n_asked: u32 = before.map(|slot| slot.n_asked).sum();
    settings.asked_per_s <= settings.capacity_per_s && n_failed > n_asked / 10 && !sheds_when_healthy(settings, outcome)
}

/// Returns whether the run's recovery is only a lull in timeouts that began before the incident.
pub fn recovers_by_chance(settings: &Settings, outcome: &ServiceOutcome) -> bool {
    matches!(outcome.recovery, Recovery::After(_)) && times_out_when_healthy(settings, outcome)
}

/// Returns the events, without a recovery by chance.
pub fn events<'a>(settings: &Settings, outcome: &'a ServiceOutcome) -> impl Iterator<Item = &'a Event> {
    let is_chance = recovers_by_chance(settings, outcome);
    outcome.events.iter().filter(move |event| !is_chance || event.what != EventKind::Recovered)
}

/// Builds the playback index. It has a stop for each event, and one every half second because the state changes
/// continuously.
pub fn trace_index(settings: &Settings, outcome: &ServiceOutcome) -> Rc<TraceIndex> {
    const STOP: u64 = Tick::SECOND.0 / 2;
    let end = settings.end;
    let mut stops: Vec<(Tick, String)> = (1..=end.0 / STOP).map(|nth| (Tick(nth * STOP), String::new())).collect();
    for event in events(settings, outcome) {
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
