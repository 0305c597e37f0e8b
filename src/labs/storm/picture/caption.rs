//! The caption of the retry storm lab: the state of the service at the playhead, and its cause.
//!
//! It uses no figure that fluctuates from second to second, because screen readers announce every change.

use faultline_model::maths::storm::{ClosedForm, load_in_storm, tipping_outage};
use faultline_model::retry_storm::breaker::{State, Window};
use faultline_model::retry_storm::{Incident, QueueDiscipline, Recovery, RetryBackoff};
use faultline_model::tick::Tick;

use super::view_model::{BreakerView, ServerState, Snapshot};
use crate::labs::storm::run::{Run, is_small};
use crate::labs::storm::strings;
use crate::ui::format::{format_thousands, pluralise_large};

const BREAKER: &str = "[circuit breaker](term:circuit-breaker)";

/// Explains the state of the service at `at`.
pub fn caption(run: &Run, at: Tick) -> String {
    let settings = run.settings();
    if at >= settings.end && settings.trouble_for > Tick::ZERO && !settings.reaches_incident() {
        return "The run ends before the incident starts. Under Settings, Advanced, start it earlier or lengthen the run."
            .to_owned();
    }
    let snapshot = Snapshot::new(run, at);
    match (snapshot.breaker.filter(|_| snapshot.is_blocked()), snapshot.server) {
        (Some(breaker), _) => blocked(&breaker, &snapshot),
        (None, ServerState::Impaired(incident)) => during(run, incident, &snapshot, at),
        _ if run.times_out_when_healthy() => strings::timeout_too_short(settings),
        (None, ServerState::Wasting) => wasting(run, at),
        (None, ServerState::Healthy) => healthy(run, at),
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
    let lacks_calls = |breaker: &BreakerView| breaker.rules.window != Window::Row && breaker.lacks_calls();
    match snapshot.breaker.filter(lacks_calls) {
        Some(breaker) => {
            format!("{effect} The {BREAKER} is still closed: it has counted fewer than {} calls.", breaker.rules.n_min)
        }
        None if run.sends_retries() => format!("{effect} Each failure may cause a [retry](term:retry)."),
        None => effect.to_owned(),
    }
}

fn healthy(run: &Run, at: Tick) -> String {
    let settings = run.settings();
    let load = pluralise_large(settings.asked_per_s.into(), "request");
    let capacity = format_thousands(settings.capacity_per_s.into());
    let recovery = run.goodput_recovery();
    let has_recovered = matches!(recovery, Recovery::After(after) if at >= settings.incident_end() + after);
    let has_no_outage = settings.trouble_for == Tick::ZERO && recovery == Recovery::NeverDown;
    let is_before_outage = at <= run.healthy_until() || has_no_outage && is_small(settings);
    match () {
        () if !run.has_capacity() => {
            format!("The load of {load} a second exceeds the capacity of {capacity}, so some must wait or fail.")
        }
        () if run.sheds_when_healthy() => {
            "The queue is so short that it rejects requests even while the server is healthy.".to_owned()
        }
        () if is_before_outage && settings.asked_per_s == settings.capacity_per_s => {
            format!("The load of {load} a second equals the capacity, so there is no headroom.")
        }
        () if is_before_outage => {
            format!("The load of {load} a second fits the capacity of {capacity}, so the queue stays short.")
        }
        () if at < settings.trouble_at => "The server is running again.".to_owned(),
        () if has_recovered => {
            format!("The service recovered {}, because {}.", strings::recovered(recovery), remedy(run))
        }
        () if has_no_outage => "There is no outage yet: its duration is 0.".to_owned(),
        () if recovery == Recovery::NeverDown => {
            "The incident was too short or too mild to cause a lasting outage.".to_owned()
        }
        () => "The incident is over, but goodput has not yet returned to normal.".to_owned(),
    }
}

fn wasting(run: &Run, at: Tick) -> String {
    let settings = run.settings();
    let sent = load_in_storm(settings);
    let capacity = format_thousands(settings.capacity_per_s.into());
    // The run's verdict says nothing about the time between two outages.
    let is_between_outages = (run.healthy_until()..settings.trouble_at).contains(&at);
    let stays_down = run.outcome.recovery == Recovery::StillDown && !is_between_outages;
    let is_stuck = stays_down && settings.breaker.is_none() && sent >= f64::from(settings.capacity_per_s);
    let with = if run.sends_retries() { "With retries, the" } else { "The" };
    let outlook = match is_stuck {
        _ if !run.has_capacity() => format!(
            "The {} new requests a second alone exceed the capacity of {capacity}, so the queue cannot drain.",
            format_thousands(settings.asked_per_s.into())
        ),
        true => format!(
            "{with} load is {} a second against a capacity of {capacity}, so the queue cannot drain.",
            format_thousands(sent.round() as u64)
        ),
        false => match run.inputs.closed_form() {
            Some(ClosedForm::Back(after)) if stays_down => format!(
                "The backlog is draining: by formula, goodput returns {}\u{a0}s after the outage.",
                (after.0 + 500_000) / 1_000_000
            ),
            _ => "Goodput returns only when this backlog has drained.".to_owned(),
        },
    };
    let only_delays = is_stuck && run.sends_retries() && settings.pause != RetryBackoff::None;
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
fn remedy(run: &Run) -> &'static str {
    let settings = run.settings();
    let has_opened =
        run.breaker_states.iter().any(|(state, span)| *state == State::Open && span.end > settings.trouble_at);
    let defers_retries = run.sends_retries() && settings.pause != RetryBackoff::None;
    let has_shed = settings.queue_max.is_some_and(|max| run.outcome.slots.iter().any(|slot| slot.n_waiting >= max));
    match () {
        () if has_opened => "the [circuit breaker](term:circuit-breaker) held back requests until a trial succeeded",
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
    use crate::lab_kit::page_state::scene::parse;
    use crate::labs::storm::run::simulate;
    use crate::labs::storm::settings::StormConfig;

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
