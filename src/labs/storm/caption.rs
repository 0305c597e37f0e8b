//! The caption of the retry storm lab: the state of the service at the playhead, and its cause.
//!
//! It uses no figure that fluctuates from second to second, because screen readers announce every change.

use faultline_model::maths::storm::{ClosedForm, closed_form, load_in_storm, tipping_outage};
use faultline_model::retry_storm::{
    EventKind, Incident, QueueDiscipline, Recovery, RetryBackoff, ServiceOutcome, Settings,
};
use faultline_model::tick::Tick;

use super::run::{sheds_when_healthy, times_out_when_healthy};
use super::strings;
use super::view_model::{ServerState, is_cut_off, sends_retries, server_state};
use crate::ui::format::{format_thousands, pluralise_large};

/// Explains the state of the service at `at`.
pub fn caption(settings: &Settings, outcome: &ServiceOutcome, at: Tick) -> String {
    let load = pluralise_large(settings.asked_per_s.into(), "request");
    let capacity = format_thousands(settings.capacity_per_s.into());
    let recovery = outcome.goodput_recovery(settings);
    let has_recovered = matches!(recovery, Recovery::After(after) if at >= settings.incident_end() + after);
    match server_state(settings, outcome, at) {
        _ if at >= settings.end && !settings.reaches_incident() => {
            "The run ends before the incident starts. Under Settings, Advanced, start it earlier or lengthen the run."
                .to_owned()
        }
        ServerState::Impaired(_) if is_cut_off(outcome, at) => {
            "The incident continues, but the [circuit breaker](term:circuit-breaker) is open and rejects the requests."
                .to_owned()
        }
        ServerState::Impaired(Incident::Stopped)
            if settings.queue_max.is_none() && at < settings.trouble_at + settings.timeout =>
        {
            "The server has just stopped. New requests wait in its queue.".to_owned()
        }
        ServerState::Impaired(incident) => during(settings, incident),
        _ if at >= settings.end && settings.incident_end() >= settings.end => {
            let blocked =
                if has_breaker_opened(outcome) { " While open, the breaker blocks all requests." } else { "" };
            format!("The incident lasts until the run ends. {}{blocked}", during(settings, settings.trouble))
        }
        _ if times_out_when_healthy(settings, outcome) && !is_cut_off(outcome, at) => {
            strings::timeout_too_short(settings)
        }
        ServerState::Wasting => wasting(settings, outcome),
        ServerState::Healthy if settings.asked_per_s > settings.capacity_per_s => {
            format!("The load of {load} a second exceeds the capacity of {capacity}, so some must wait or fail.")
        }
        ServerState::Healthy if is_cut_off(outcome, at) => {
            "The server is healthy, but the [circuit breaker](term:circuit-breaker) is open and rejects the requests."
                .to_owned()
        }
        ServerState::Healthy if sheds_when_healthy(settings, outcome) => {
            "The queue is so short that it rejects requests even while the server is healthy.".to_owned()
        }
        ServerState::Healthy if at <= settings.trouble_at && settings.asked_per_s == settings.capacity_per_s => {
            format!("The load of {load} a second equals the capacity, so there is no headroom.")
        }
        ServerState::Healthy if at <= settings.trouble_at => {
            format!("The load of {load} a second fits the capacity of {capacity}, so the queue stays short.")
        }
        ServerState::Healthy if has_recovered => {
            format!("The service recovered {}, because {}.", strings::recovered(recovery), remedy(settings, outcome))
        }
        ServerState::Healthy if outcome.recovery == Recovery::NeverDown && settings.trouble_for == Tick::ZERO => {
            "There is no outage yet: its duration is 0.".to_owned()
        }
        ServerState::Healthy if outcome.recovery == Recovery::NeverDown => {
            "The incident was too short or too mild to cause a lasting outage.".to_owned()
        }
        ServerState::Healthy => "The incident is over, but goodput has not yet returned to normal.".to_owned(),
    }
}

fn has_breaker_opened(outcome: &ServiceOutcome) -> bool {
    outcome.events.iter().any(|event| event.what == EventKind::Opened)
}

fn during(settings: &Settings, incident: Incident) -> String {
    let effect = match (incident, settings.queue_max) {
        (Incident::Stopped, None) => "The server is down, so requests pile up in the queue and time out.",
        (Incident::Stopped, Some(_)) => {
            "The server is down. Once its queue is full, new requests are rejected at once."
        }
        (Incident::Slow, _) => "The server runs at half speed, so its capacity is halved.",
        (Incident::Shard, _) => "One shard in ten is down, so every request for that shard fails.",
        (Incident::Down, _) => "The server rejects every request at once, so no queue builds up.",
    };
    let retries = if sends_retries(settings) { " Each failure may cause a [retry](term:retry)." } else { "" };
    format!("{effect}{retries}")
}

fn wasting(settings: &Settings, outcome: &ServiceOutcome) -> String {
    let (sent, capacity) = (load_in_storm(settings), format_thousands(settings.capacity_per_s.into()));
    let is_stuck = outcome.recovery == Recovery::StillDown && sent >= f64::from(settings.capacity_per_s);
    let with = if sends_retries(settings) { "With retries, the" } else { "The" };
    let outlook = match is_stuck {
        _ if settings.asked_per_s > settings.capacity_per_s => format!(
            "The {} new requests a second alone exceed the capacity of {capacity}, so the queue cannot drain.",
            format_thousands(settings.asked_per_s.into())
        ),
        true => format!(
            "{with} load is {} a second against a capacity of {capacity}, so the queue cannot drain.",
            format_thousands(sent.round() as u64)
        ),
        false => match closed_form(settings) {
            Some(ClosedForm::Back(after)) if outcome.recovery == Recovery::StillDown => format!(
                "The backlog is draining: by formula, goodput returns {}\u{a0}s after the outage.",
                (after.0 + 500_000) / 1_000_000
            ),
            _ => "Goodput returns only when this backlog has drained.".to_owned(),
        },
    };
    let only_delays = is_stuck && sends_retries(settings) && settings.pause != RetryBackoff::None;
    let backoff = if only_delays { " Back-off only delays the retries." } else { "" };
    let is_too_long =
        |n: &u32| u64::from(*n) * Tick::SECOND.0 > u64::from(settings.capacity_per_s) * settings.timeout.0;
    let cause = match settings.queue_max.filter(is_too_long) {
        Some(_) => "The queue limit is too high: requests still wait",
        None => "Requests wait",
    };
    format!(
        "{cause} longer than the {} [timeout](term:time-out), so replies come too late. {outlook}{backoff}",
        strings::timeout(settings)
    )
}

/// Names the setting that ended the overload.
fn remedy(settings: &Settings, outcome: &ServiceOutcome) -> &'static str {
    let defers_retries = sends_retries(settings) && settings.pause != RetryBackoff::None;
    let has_shed = settings.queue_max.is_some_and(|max| outcome.slots.iter().any(|slot| slot.n_waiting >= max));
    match () {
        () if has_breaker_opened(outcome) => {
            "the [circuit breaker](term:circuit-breaker) held back requests until a trial succeeded"
        }
        () if matches!(settings.trouble, Incident::Down | Incident::Shard) && !defers_retries => {
            "failed requests left no backlog"
        }
        () if settings.trouble == Incident::Stopped && settings.trouble_for < tipping_outage(settings) => {
            "its backlog was too short for requests to time out"
        }
        () if has_shed => "[load shedding](term:load-shedding) limited the backlog",
        () if settings.order == QueueDiscipline::NewestFirst => {
            "it serves the newest requests first, before they time out"
        }
        () if settings.drops_expired => "it drops requests that have timed out instead of working on them",
        () => "it had enough spare capacity to drain the backlog",
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab_kit::settings::setting::Config;
    use crate::labs::storm::run::outcome;
    use crate::labs::storm::settings::StormConfig;

    #[test]
    fn caption_gives_the_cause_at_the_playhead() {
        for (query, expected) in [
            ("run=60s&at=10s", "fits the capacity of 300"),
            ("run=60s&at=25s", "The server is down"),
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
            ("load=2&random=off&trouble=down&for=60s&from=0s&run=60s", "lasts until the run ends"),
            ("load=100&tries=1&breaker=polly&trouble=shard&for=60s&from=0s&run=60s", "the breaker blocks all"),
            ("run=60s&at=20.2s", "has just stopped"),
            ("run=60s&queue=1", "even while the server is healthy"),
            ("run=60s&pause=jitter", "Back-off only delays"),
            ("run=60s&breaker=gobreaker", "is open and rejects"),
            ("run=60s&breaker=gobreaker&at=28s", "The incident continues, but"),
            ("run=60s&queue=10&at=20.5s", "rejected at once"),
            ("run=60s&load=300&at=1s", "no headroom"),
            ("run=60s&load=100&trouble=down&order=newest", "left no backlog"),
            ("load=140&run=240s", "spare capacity"),
        ] {
            let config = StormConfig::from_query(query).0;
            let text = caption(&config.run, &outcome(&config.run), config.initial_time());
            assert!(text.contains(expected), "{query}: {text}");
        }
    }
}
