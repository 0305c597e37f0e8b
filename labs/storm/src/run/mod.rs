//! Runs the retry storm model and builds the playback index. The last run is cached, because it is rendered at many
//! playhead positions.

pub mod challenge;
pub mod mitigations;

use std::ops::Range;
use std::rc::Rc;

use faultline_lab_kit::sections::last_result::LastResult;
use faultline_model::job::{self, Job};
use faultline_model::topics::retry_storm::breaker::{Defaults, State};
use faultline_model::topics::retry_storm::formulas::{self, ClosedForm};
use faultline_model::topics::retry_storm::{
    Event, EventKind, Incident, Outage, Record, RecordingJob, Recovery, SLOT, ServiceOutcome, Settings,
};
use faultline_model::units::tick::Tick;
use faultline_viz::playback::trace_index::TraceIndex;
use faultline_viz::playback::{Timeline, event_list};

use super::settings::StormConfig;
use super::settings::presses::{NEVER, fallback_spans, outages};

thread_local! {
    static LAST_RESULT: LastResult<Settings, Run> = const { LastResult::new() };
}

/// Returns whether a run has so few requests that each one is drawn.
pub fn is_small(settings: &Settings) -> bool {
    settings.arrival_rate < 10
}

/// Returns the model's settings with the presses applied. Their incident is the run's last outage.
pub fn run_settings(config: &StormConfig) -> Settings {
    let mut settings = config.run.clone();
    settings.fallback = fallback_spans(&config.presses);
    settings.records_requests = is_small(&settings);
    if config.presses.iter().any(|timed| timed.press.is_on_server()) {
        settings.earlier_outages = outages(&config.run, &config.presses);
        settings.earlier_outages.retain(|outage| outage.span.start < config.run.end);
        settings.incident_duration = Tick::ZERO;
        if let Some(Outage { incident, span, .. }) = settings.earlier_outages.pop() {
            settings.incident = incident;
            settings.incident_start = span.start;
            settings.incident_duration = span.end - span.start;
        }
    }
    settings
}

/// Returns whether a press has stalled the server, and none resumes it.
pub fn stays_stalled(settings: &Settings) -> bool {
    settings.incident_end() == NEVER
}

/// Predicts the recovery. The formula covers a single outage of a known length.
pub fn predicted_recovery(settings: &Settings) -> Option<ClosedForm> {
    let applies = settings.earlier_outages.is_empty() && !stays_stalled(settings);
    if applies { formulas::closed_form(settings) } else { None }
}

/// A finished run.
pub struct Run {
    settings: Settings,
    pub outcome: ServiceOutcome,
    pub record: Record,
    pub outages: Vec<Outage>,
    /// The circuit breaker's states from the start of the run to its end. Empty if there is no breaker.
    pub breaker_states: Vec<(State, Range<Tick>)>,
}

/// Runs the model, or returns the cached result if the settings are unchanged.
pub fn simulate(config: &StormConfig) -> Rc<Run> {
    LAST_RESULT.with(|cache| cache.get_or_compute(&run_settings(config), |settings| job::run(RunJob::new(settings))))
}

/// Resumable job that computes a [`Run`].
pub struct RunJob {
    settings: Settings,
    model: RecordingJob,
}

impl RunJob {
    pub fn new(settings: &Settings) -> RunJob {
        RunJob { settings: settings.clone(), model: RecordingJob::new(settings) }
    }
}

impl Job for RunJob {
    type Output = Run;

    fn advance(&mut self, units: u32) -> Option<Run> {
        let (outcome, record) = self.model.advance(units)?;
        let outages = self.settings.outages();
        let breaker_states = breaker_states(&self.settings, &outcome.events);
        Some(Run { settings: self.settings.clone(), outcome, record, outages, breaker_states })
    }

    fn done_permille(&self) -> u16 {
        self.model.done_permille()
    }
}

fn breaker_states(settings: &Settings, events: &[Event]) -> Vec<(State, Range<Tick>)> {
    let mut states = Vec::new();
    let mut state = State::Closed;
    let mut since = Tick::ZERO;
    for event in events {
        let next = match event.kind {
            EventKind::Opened => State::Open,
            EventKind::HalfOpen => State::HalfOpen,
            EventKind::Closed => State::Closed,
            _ => continue,
        };
        states.push((state, since..event.at));
        state = next;
        since = event.at;
    }
    states.extend(settings.breaker.map(|_| (state, since..settings.end)));
    states
}

impl Run {
    pub fn settings(&self) -> &Settings {
        &self.settings
    }

    pub fn breaker_rules(&self) -> Option<Defaults> {
        self.settings.breaker_in_use()
    }

    /// Returns the incident in progress at a time, if any.
    pub fn incident_at(&self, at: Tick) -> Option<Incident> {
        self.outages.iter().find(|outage| outage.span.contains(&at)).map(|outage| outage.incident)
    }

    /// Returns when the first outage begins.
    pub fn healthy_until(&self) -> Tick {
        self.outages.first().map_or(self.settings().incident_start, |outage| outage.span.start)
    }

    /// Returns when goodput came back after the last outage.
    pub fn goodput_recovery(&self) -> Recovery {
        self.outcome.goodput_recovery(self.settings())
    }

    /// Returns whether clients retry at all.
    pub fn sends_retries(&self) -> bool {
        self.settings().n_tries > 1 && self.settings().budget_percent != Some(0)
    }

    /// Returns whether more than a tenth of the requests before any outage were rejected, although the load fits.
    pub fn sheds_when_healthy(&self) -> bool {
        let before = self.outcome.slots.iter().take((self.healthy_until().0 / SLOT.0) as usize);
        let n_refused: u32 = before.clone().map(|slot| slot.n_refused).sum();
        let n_sent: u32 = before.map(|slot| slot.n_sent).sum();
        self.has_capacity() && n_refused > n_sent / 10
    }

    /// Returns whether more than a tenth of the clients gave up before any outage, although the load fits and the queue
    /// has room.
    pub fn times_out_when_healthy(&self) -> bool {
        // Later requests may have been caught by the outage.
        let until = self.healthy_until().0.saturating_sub(self.settings().timeout.0);
        let before = self.outcome.slots.iter().take((until / SLOT.0) as usize);
        let n_failed: u32 = before.clone().map(|slot| slot.n_failed).sum();
        let n_arrivals: u32 = before.map(|slot| slot.n_arrivals).sum();
        self.has_capacity() && n_failed > n_arrivals / 10 && !self.sheds_when_healthy()
    }

    /// Returns whether the load without retries fits the capacity.
    pub fn has_capacity(&self) -> bool {
        self.settings().arrival_rate <= self.settings().capacity_per_s
    }

    /// Returns whether the run's recovery is only a lull in timeouts that began before the incident.
    pub fn recovers_by_chance(&self) -> bool {
        matches!(self.outcome.recovery, Recovery::After(_)) && self.times_out_when_healthy()
    }

    /// Returns the events, without a recovery by chance.
    pub fn events(&self) -> impl Iterator<Item = &Event> {
        let is_chance = self.recovers_by_chance();
        self.outcome.events.iter().filter(move |event| !is_chance || event.kind != EventKind::Recovered)
    }

    /// Builds the playback index. It has a stop for each event, and one every half second because the state changes
    /// continuously.
    pub fn trace_index(&self) -> Rc<TraceIndex> {
        const STOP: u64 = Tick::SECOND.0 / 2;
        let end = self.settings().end;
        let mut stops: Vec<(Tick, String)> = (1..=end.0 / STOP).map(|nth| (Tick(nth * STOP), String::new())).collect();
        let events = self.events().map(|event| (event.at, log_line(event.kind)));
        let fallback =
            self.settings.fallback.iter().flat_map(|span| {
                [(span.start, "the fallback is switched on"), (span.end, "the fallback is switched off")]
            });
        let fallback = fallback.filter(|(at, _)| *at <= end).map(|(at, text)| (at, text.to_owned()));
        for (at, text) in events.chain(fallback) {
            let index = stops.partition_point(|(other, _)| *other <= at);
            stops.insert(index, (at, text));
        }
        event_list::index_from_events(stops, self.outcome.fingerprint(), end)
    }

    /// Returns the timeline on which the run's playback index is played.
    pub fn timeline(&self, index: Rc<TraceIndex>) -> Rc<dyn Timeline> {
        if is_small(self.settings()) { Rc::new(RealTime(index)) } else { Rc::new(vec![index]) }
    }
}

/// A timeline that plays one second per second, so that single requests can be followed.
struct RealTime(Rc<TraceIndex>);

impl Timeline for RealTime {
    fn end(&self) -> Tick {
        self.0.end()
    }

    fn stop_after(&self, at: Tick) -> Option<Tick> {
        self.0.stop_after(at)
    }

    fn stop_before(&self, at: Tick) -> Option<Tick> {
        self.0.stop_before(at)
    }

    fn speed(&self) -> u64 {
        Tick::SECOND.0
    }
}

/// Words an event for the log. The model's wording is part of the fingerprint, and would claim goodput too early.
fn log_line(event: EventKind) -> String {
    match event {
        EventKind::IncidentOver => "the fault is over".to_owned(),
        EventKind::FirstFailure => "for the first time, a client gives up".to_owned(),
        EventKind::Recovered => "nearly all requests from now on succeed, at least on a retry".to_owned(),
        other => other.to_string(),
    }
}
