//! The words that several files of the retry storm lab share, and its text report.

use faultline_model::topics::retry_storm::breaker::State;
use faultline_model::topics::retry_storm::formulas::{self, ClosedForm};
use faultline_model::topics::retry_storm::{EventKind, Incident, Recovery, Settings};
use faultline_model::units::tick::Tick;
use faultline_platform::format::{
    exact_duration, fixed, format_thousands, percent_rounded_down, pluralise, short_seconds,
};

use super::run::mitigations::TrialResult;
use super::run::{Run, predicted_recovery};

pub const BREAKER: &str = "Circuit breaker";
pub const CALLERS: &str = "Clients";
pub const SERVICE: &str = "Service";
pub const OUTAGE_TITLE: &str = "Incident";
pub const STOPPED: &str = "Stopped. The picture still shows the previous settings.";
pub const STOP: &str = "Stop";
pub const RESUME: &str = "Continue";
pub const SERVER: &str = "Server";
pub const IN_TIME: &str = "goodput";
pub const MITIGATIONS: &str = "Remedies compared";
pub const NO_INCIDENT: &str = "the run has no incident";
pub const NEVER_HEALTHY: &str = "no clear time, because requests failed before the incident too";
pub const CONTENTION: &str = "When does jitter help?";

pub fn times(permille: u32) -> String {
    fixed(f64::from(permille) / 1_000.0, 2)
}

/// Names an incident below the server and in its lane.
pub fn fault(incident: Incident) -> &'static str {
    match incident {
        Incident::Stopped => "stalled",
        Incident::Slow => "half speed",
        Incident::Shard => "shard fails",
        Incident::Down => "rejects all",
    }
}

pub fn breaker_state(state: State) -> &'static str {
    match state {
        State::Closed => "closed",
        State::Open => "open",
        State::HalfOpen => "half-open",
    }
}

// --- Verdicts and the report

/// Says when the service recovered.
pub fn recovered(recovery: Recovery) -> String {
    match recovery {
        Recovery::NeverDown => "no lasting outage".to_owned(),
        Recovery::After(Tick::ZERO) => "almost at once after the incident".to_owned(),
        Recovery::After(after) => format!("{} after the incident ended", short_seconds(after)),
        Recovery::StillDown => "not within the run".to_owned(),
    }
}

pub fn timeout(settings: &Settings) -> String {
    exact_duration(settings.timeout).replace(' ', "\u{a0}")
}

/// Explains why requests fail without an incident.
pub fn timeout_too_short(settings: &Settings) -> String {
    let work_ms = (1_000.0 * f64::from(settings.n_servers) / f64::from(settings.capacity_per_s)).round().max(1.0);
    format!(
        "The {} timeout is too short even without an incident: a request needs about {}\u{a0}ms of work, and may \
         wait behind others.",
        timeout(settings),
        format_thousands(work_ms as u64)
    )
}

/// Returns the measures of a run as (name on the page, name in the report, value).
pub fn measures(run: &Run) -> [(&'static str, &'static str, String); 12] {
    let outcome = &run.outcome;
    let longest_queue = outcome.slots.iter().map(|slot| slot.n_waiting).max().unwrap_or_default();
    let sum = |count| format_thousands(outcome.sum(count));

    [
        ("New requests", "People who asked", sum(|slot| slot.n_arrivals)),
        ("Replies in time, in total", "Requests answered in time", sum(|slot| slot.n_answered)),
        ("Failed requests", "People who got no answer", sum(|slot| slot.n_failed)),
        (
            "Failed requests that got the fallback",
            "People who got the fallback",
            format_thousands(run.record.n_fallbacks.into()),
        ),
        ("Longest queue", "Longest queue", format_thousands(longest_queue.into())),
        ("Wasted work", "Work for nobody", percent_rounded_down(outcome.wasted_permille(), 1_000)),
        ("Attempts per request", "Load multiplied by", times(outcome.load_permille())),
        ("Rejected by the service", "Requests refused by the service", sum(|slot| slot.n_refused)),
        (
            "Blocked by the circuit breaker",
            "Requests stopped by the circuit breaker",
            sum(|slot| slot.n_short_circuited),
        ),
        ("Circuit breaker", "Circuit breaker", breaker_openings(run)),
        ("Time to recover, by formula", "Closed form, recovered", closed_form(run)),
        (
            "Outage whose backlog outlasts the timeout (formula, no remedy)",
            "Closed form, shortest outage that starts a storm",
            shortest_storm_outage(run),
        ),
    ]
}

fn breaker_openings(run: &Run) -> String {
    if run.settings().breaker.is_none() {
        return "there is none".to_owned();
    }

    let mut opened = run.outcome.events.iter().filter(|event| event.kind == EventKind::Opened);
    let Some(first) = opened.next() else { return "never opened".to_owned() };
    format!("first opened at {}; opened {} in all", short_seconds(first.at), pluralise(opened.count() + 1, "time"))
}

fn shortest_storm_outage(run: &Run) -> String {
    if !run.has_capacity() {
        return "no outage is needed: the load alone exceeds the capacity".to_owned();
    }
    in_seconds(formulas::tipping_outage(run.settings()), 2)
}

fn in_seconds(time: Tick, decimals: u32) -> String {
    format!("{} s", fixed(time.0 as f64 / 1e6, decimals))
}

/// Formats the closed-form recovery time.
fn closed_form(run: &Run) -> String {
    let settings = run.settings();
    if !settings.reaches_incident() {
        return NO_INCIDENT.to_owned();
    }

    let prediction = match predicted_recovery(run.settings()) {
        None => return "no formula".to_owned(),
        Some(ClosedForm::Harmless) => "the outage is too short to start a storm".to_owned(),
        Some(ClosedForm::Recovers(after)) => in_seconds(after, 0),
        Some(ClosedForm::Never) => "never".to_owned(),
    };
    if formulas::is_rough(settings) {
        format!("{prediction} (rough: at these settings, chance can start or end a storm)")
    } else {
        prediction
    }
}

/// Formats the outcome as plain text. Evidence in the content files is checked against this report.
pub fn report(run: &Run) -> String {
    let measures = measures(run).map(|(_, name, value)| format!("{name}: {value}"));
    let results = std::iter::once(format!("Recovered: {}", report_recovered(run))).chain(measures);
    let events = run.events().map(|event| format!("{}: {}", short_seconds(event.at), event.kind));
    // Content files use ordinary spaces.
    results.chain(events).collect::<Vec<_>>().join("\n").replace('\u{a0}', " ")
}

/// Formats the recovery time under a mitigation, and its details: confidence interval, number of recovered runs and
/// closed form.
pub fn trial_result(trial: &TrialResult) -> [String; 2] {
    let mut details = Vec::new();
    let headline = if trial.n_recovered > 0 {
        match trial.recovery_time {
            Some(mean) if mean.value < 0.5 => "at once".to_owned(),
            Some(mean) => {
                details.push(format!("± {} s", fixed(mean.half_width, 0)));
                format!("{} s", fixed(mean.value, 0))
            }
            None => "recovered".to_owned(),
        }
    } else if trial.formula == Some(ClosedForm::Never) {
        "never".to_owned()
    } else {
        let observed = Tick(trial.settings.end.0.saturating_sub(trial.settings.incident_end().0));
        format!("not within {}", short_seconds(observed))
    };

    if (1..trial.n_runs).contains(&trial.n_recovered) {
        details.push(format!("in {} of {} runs", trial.n_recovered, trial.n_runs));
    }
    if let Some(ClosedForm::Recovers(after)) = trial.formula {
        details.push(format!("formula: {}", in_seconds(after, 0)));
    }
    [headline, details.join(", ")].map(|text| text.replace(" s", "\u{a0}s"))
}

fn report_recovered(run: &Run) -> String {
    if run.recovers_by_chance() {
        return NEVER_HEALTHY.to_owned();
    }

    match run.outcome.recovery {
        Recovery::NeverDown => "it was never down for long".to_owned(),
        Recovery::After(Tick::ZERO) => "as soon as the trouble was over".to_owned(),
        Recovery::After(after) => format!("{} after the trouble", short_seconds(after)),
        Recovery::StillDown => "not within the run".to_owned(),
    }
}
