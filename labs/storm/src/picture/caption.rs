//! The caption of the retry storm lab: the state of the service at the playhead, and its cause.
//!
//! It uses no figure that fluctuates from second to second, because screen readers announce every change.

use faultline_model::topics::retry_storm::breaker::{State, Window};
use faultline_model::topics::retry_storm::formulas::{ClosedForm, load_in_storm, tipping_outage};
use faultline_model::topics::retry_storm::{Incident, QueueDiscipline, Recovery, RetryBackoff};
use faultline_model::units::tick::Tick;
use faultline_platform::format::{format_thousands, pluralise_large};

use super::view_model::{BreakerView, ServerState, Snapshot};
use crate::run::{Run, is_small, predicted_recovery};
use crate::strings;

const BREAKER: &str = "[circuit breaker](term:circuit-breaker)";

/// Explains the state of the service at `at`.
pub fn caption(run: &Run, at: Tick) -> String {
    let settings = run.settings();
    if at >= settings.end && settings.incident_duration > Tick::ZERO && !settings.reaches_incident() {
        return "The run ends before the incident starts. Under Settings, Advanced, start it earlier or lengthen the run."
            .to_owned();
    }

    let snapshot = Snapshot::new(run, at);
    if let Some(breaker) = &snapshot.breaker
        && snapshot.is_blocked()
    {
        return blocked(breaker, &snapshot);
    }

    match snapshot.server {
        ServerState::Impaired(incident) => during(run, incident, &snapshot, at),
        _ if run.times_out_when_healthy() => strings::timeout_too_short(settings),
        ServerState::Wasting => wasting(run, at),
        ServerState::Healthy => healthy(run, at),
    }
}

fn blocked(breaker: &BreakerView, snapshot: &Snapshot) -> String {
    if breaker.state == State::HalfOpen {
        return match breaker.rules.n_trials {
            1 => format!("The {BREAKER} is half-open: one trial request decides whether it closes."),
            n => format!("The {BREAKER} is half-open: {n} trial requests decide whether it closes."),
        };
    }
    let reply = if snapshot.has_fallback { "the fallback" } else { "an error" };
    let reach = match snapshot.server {
        ServerState::Impaired(Incident::Shard) => "it blocks the requests for the nine healthy shards too",
        _ => "no new request reaches the server",
    };
    format!("The {BREAKER} is open: {reach}. Users get {reply} at once.")
}

fn during(run: &Run, incident: Incident, snapshot: &Snapshot, at: Tick) -> String {
    let settings = run.settings();
    let has_just_begun = |start: Tick| (start..start + settings.timeout).contains(&at);
    let effect = match (incident, settings.queue_max) {
        (Incident::Stopped, None) if run.outages.iter().any(|outage| has_just_begun(outage.span.start)) => {
            return "The server has just stalled. New requests wait in its queue.".to_owned();
        }
        (Incident::Stopped, None) => "The server is stalled, so requests pile up in the queue and time out.",
        (Incident::Stopped, Some(_)) => {
            "The server is stalled. Once its queue is full, new requests are rejected at once."
        }
        (Incident::Slow, _) => "The server runs at half speed, so its capacity is halved.",
        (Incident::Shard, _) => "One shard in ten is down, so every request for that shard fails.",
        (Incident::Down, _) => "The server rejects every request at once.",
    };
    let lacks_calls = |breaker: &BreakerView| breaker.rules.window != Window::Consecutive && breaker.lacks_calls();
    match snapshot.breaker.filter(lacks_calls) {
        Some(breaker) => {
            format!("{effect} The {BREAKER} is still closed: it has counted fewer than {} calls.", breaker.rules.n_min)
        }
        None if run.sends_retries() => format!("{effect} Each failure may cause a [retry](term:retry)."),
        None => effect.to_owned(),
    }
}

/// Returns the caption for a time at which no incident is under way.
fn healthy(run: &Run, at: Tick) -> String {
    let settings = run.settings();
    let load = pluralise_large(settings.arrival_rate.into(), "request");
    let capacity = format_thousands(settings.capacity_per_s.into());
    if !run.has_capacity() {
        return format!("The load of {load} a second exceeds the capacity of {capacity}, so some must wait or fail.");
    }
    if run.sheds_when_healthy() {
        return "The queue is so short that it rejects requests even while the server is healthy.".to_owned();
    }

    let recovery = run.goodput_recovery();
    let has_no_outage = settings.incident_duration == Tick::ZERO && recovery == Recovery::NeverDown;
    let is_before_outage = at <= run.healthy_until() || (has_no_outage && is_small(settings));
    if is_before_outage {
        return if settings.arrival_rate == settings.capacity_per_s {
            format!("The load of {load} a second equals the capacity, so there is no headroom.")
        } else {
            format!("The load of {load} a second fits the capacity of {capacity}, so the queue stays short.")
        };
    }
    if at < settings.incident_start {
        return "The server is running again.".to_owned();
    }

    match recovery {
        Recovery::After(after) if at >= settings.incident_end() + after => {
            format!("The service recovered {}, because {}.", strings::recovered(recovery), remedy(run))
        }
        Recovery::NeverDown if has_no_outage => "There is no outage yet: its duration is 0.".to_owned(),
        Recovery::NeverDown => "The incident was too short or too mild to cause a lasting outage.".to_owned(),
        _ => "The incident is over, but goodput has not yet returned to normal.".to_owned(),
    }
}

fn wasting(run: &Run, at: Tick) -> String {
    let settings = run.settings();
    // The run's verdict says nothing about the time between two outages.
    let is_between_outages = (run.healthy_until()..settings.incident_start).contains(&at);
    let stays_down = run.outcome.recovery == Recovery::StillDown && !is_between_outages;
    let is_stuck =
        stays_down && settings.breaker.is_none() && load_in_storm(settings) >= f64::from(settings.capacity_per_s);

    let outlook = if !run.has_capacity() || is_stuck { lasting_overload(run) } else { draining(run, stays_down) };
    let backoff = if is_stuck && defers_retries(run) { " Back-off only delays the retries." } else { "" };

    let outlasts_timeout =
        |length: u32| u64::from(length) * Tick::SECOND.0 > u64::from(settings.capacity_per_s) * settings.timeout.0;
    let cause = if settings.queue_max.is_some_and(outlasts_timeout) {
        "The queue limit is too high: requests still wait"
    } else {
        "Requests wait"
    };

    let timeout = strings::timeout(settings);
    format!("{cause} longer than the {timeout} [timeout](term:time-out), so replies come too late. {outlook}{backoff}")
}

/// Explains why the queue cannot drain.
fn lasting_overload(run: &Run) -> String {
    let settings = run.settings();
    let capacity = format_thousands(settings.capacity_per_s.into());
    if !run.has_capacity() {
        let load = format_thousands(settings.arrival_rate.into());
        return format!(
            "The {load} new requests a second alone exceed the capacity of {capacity}, so the queue cannot drain."
        );
    }

    let with = if run.sends_retries() { "With retries, the" } else { "The" };
    let load = format_thousands(load_in_storm(settings).round() as u64);
    format!("{with} load is {load} a second against a capacity of {capacity}, so the queue cannot drain.")
}

/// Says when goodput returns. If the service `stays_down` within the run, only the formula can tell.
fn draining(run: &Run, stays_down: bool) -> String {
    match predicted_recovery(run.settings()) {
        Some(ClosedForm::Recovers(after)) if stays_down => {
            let rounded_s = (after.0 + Tick::SECOND.0 / 2) / Tick::SECOND.0;
            format!("The backlog is draining: by formula, goodput returns {rounded_s}\u{a0}s after the outage.")
        }
        _ => "Goodput returns only when this backlog has drained.".to_owned(),
    }
}

fn defers_retries(run: &Run) -> bool {
    run.sends_retries() && run.settings().backoff != RetryBackoff::None
}

/// Names the setting that ended the overload.
fn remedy(run: &Run) -> &'static str {
    let settings = run.settings();
    let has_opened =
        run.breaker_states.iter().any(|(state, span)| *state == State::Open && span.end > settings.incident_start);
    let has_shed = settings.queue_max.is_some_and(|max| run.outcome.slots.iter().any(|slot| slot.n_waiting >= max));

    if has_opened {
        "the [circuit breaker](term:circuit-breaker) held back requests until a trial succeeded"
    } else if matches!(settings.incident, Incident::Down | Incident::Shard) && !defers_retries(run) {
        "failed requests left no backlog"
    } else if settings.incident == Incident::Stopped && settings.incident_duration < tipping_outage(settings) {
        "its backlog was too short for requests to time out"
    } else if has_shed {
        "[load shedding](term:load-shedding) limited the backlog"
    } else if settings.queue_discipline == QueueDiscipline::Lifo {
        "it serves the newest requests first, before they time out"
    } else if settings.drops_expired {
        "it drops requests that have timed out instead of working on them"
    } else {
        "it had enough spare capacity to drain the backlog"
    }
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::page_state::scene::parse;

    use super::*;
    use crate::run::simulate;
    use crate::settings::StormConfig;

    #[test]
    fn caption_gives_the_cause_at_the_playhead() {
        for (query, expected) in [
            ("run=60s&at=10s", "fits the capacity of 300"),
            ("run=60s&at=25s", "The server is stalled"),
            ("run=60s", "the load is 560 a second"),
            ("run=60s&load=2000", "The 2,000 new requests a second alone exceed"),
            ("run=60s&budget=10", "the load is 308 a second"),
            ("run=60s&tries=4&queue=1000", "The queue limit is too high"),
            ("run=60s&queue=100", "load shedding"),
            ("run=60s&queue=300", "recovered 2\u{a0}s after the incident ended, because"),
            ("run=60s&load=1&queue=1", "too short for requests to time out"),
            ("run=60s&timeout=30s", "too short for requests to time out"),
            ("load=100&timeout=0.01s", "The 10\u{a0}ms timeout is too short"),
            ("run=60s&capacity=10&servers=100&load=5", "10,000\u{a0}ms of work"),
            ("run=60s&load=1", "almost at once"),
            ("run=60s&load=1&at=1s", "1 request a second"),
            ("run=60s&order=newest", "newest requests first"),
            ("run=60s&from=60s", "ends before the incident starts"),
            ("load=2&random=off&trouble=down&for=60s&from=0s&run=60s", "rejects every request"),
            ("load=2&tries=1&breaker=polly&trouble=down&for=60s&from=0s&run=60s", "fewer than 100 calls"),
            ("load=100&tries=1&breaker=polly&trouble=shard&for=60s&from=0s&run=60s&at=14s", "nine healthy shards"),
            ("run=60s&at=20.2s", "has just stalled"),
            ("run=60s&queue=1", "even while the server is healthy"),
            ("run=60s&pause=jitter", "Back-off only delays"),
            ("run=60s&breaker=gobreaker", "is open: no new request reaches the server. Users get an error"),
            ("run=60s&breaker=gobreaker&do=25s fallback on&at=28s", "Users get the fallback"),
            ("run=60s&queue=100&do=2s stall;6s resume&at=15s", "running again"),
            ("run=60s&queue=10&at=20.5s", "rejected at once"),
            ("run=60s&load=300&at=1s", "no headroom"),
            ("run=60s&load=100&trouble=down&order=newest", "left no backlog"),
            ("load=140&run=240s", "spare capacity"),
        ] {
            let config: StormConfig = parse(query);
            let text = caption(&simulate(&config), config.initial_time());
            assert!(text.contains(expected), "{query}: {text}");
        }
    }
}
