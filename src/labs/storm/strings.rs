//! UI strings and text report of the retry storm lab.

use faultline_model::maths::capacity::Service;
use faultline_model::maths::confidence::Mean;
use faultline_model::maths::storm::{self, ClosedForm};
use faultline_model::retry_storm::contention::BackoffStrategy;
use faultline_model::retry_storm::{
    Breaker, EventKind, Incident, QueueDiscipline, Recovery, RetryBackoff, SLOT, ServiceOutcome, Settings, Slot,
};
use faultline_model::tick::Tick;

use super::mitigations::TrialResult;
use super::view_model::ServerState;
use crate::lab_kit::service_inputs::{DerivedMetrics, headroom};
use crate::ui::format::{fixed, format_thousands};
use crate::viz::verdicts::{VerdictLine, VerdictStatus};

pub const LOAD: &str = "People who ask, each second";
pub const RANDOM: &str = "They come at random times";
pub const TIMEOUT: &str = "They wait for an answer (time-out)";
pub const TRIES: &str = "Tries, with the first one";
pub const BACKOFF: &str = "Pause before the next try";
pub const BUDGET: &str = "Retries for each 100 first tries (retry budget)";
pub const BUDGET_HINT: &str = "Nobody retries once the budget is used up.";
pub const QUEUE: &str = "Requests that may wait";
pub const DISCIPLINE: &str = "Who is next";
pub const DROP_EXPIRED: &str = "Skip requests that nobody waits for";
pub const BREAKER: &str = "Circuit breaker, with its defaults";
pub const CAPACITY: &str = "Requests answered a second, at most";
pub const SERVERS: &str = "Servers";
pub const SERVICE_TIME: &str = "Work of a request";
pub const VARY: &str = "Some requests are more work than others";
pub const INCIDENT: &str = "What goes wrong";
pub const DURATION: &str = "It lasts";
pub const START: &str = "It begins after";
pub const RUN: &str = "Length of the run";
pub const SEED: &str = "Seed";

pub const CALLERS: &str = "People who ask";
pub const SERVICE: &str = "The service";
pub const OUTAGE_TITLE: &str = "The trouble";
pub const RUNNING: &str = "Working out the run …";
pub const STOPPED: &str = "Stopped. You see the run before.";
pub const STOP: &str = "Stop";
pub const RESUME: &str = "Go on";

// Labels in the visualisation.
pub const PER_SECOND: &str = "Requests a second";
pub const IN_TIME: &str = "answered in time";
pub const OUTAGE: &str = "outage";
pub const DEGRADED: &str = "trouble";
pub const SENT: &str = "sent";
pub const NO_ANSWERS: &str = "no answers";
pub const HEALTHY: &str = "all is well";
pub const OPEN: &str = "breaker open";
pub const HATCHED: &str = "Nobody waits for the hatched ones any more";

pub const RESULTS_HEAD: [&str; 2] = ["Of this run", "Result"];
pub const MITIGATIONS: &str = "Other cures";
pub const MITIGATIONS_HINT: &str = "The same trouble with one cure at a time, the best one first. There are ten runs of each, which differ only in their luck. The time is a mean with its 95 % interval.";
pub const MITIGATIONS_HEAD: [&str; 2] = ["Cure", "Back after"];
pub const MITIGATIONS_PROGRESS: &str = "Trying ten runs of each …";
pub const NO_FORMULA: &str = "no formula";
pub const TRY_IT: &str = "Try it";
pub const CONTENTION: &str = "When do random pauses help?";
pub const CONTENTION_HINT: &str = "They help a crowd that does not grow. Here 100 clients update the same row at the same moment, and each tries again until it has succeeded. In a retry storm new people keep coming, so pauses only delay the retries.";
pub const CONTENTION_HEAD: [&str; 3] = ["Pause before the next try", "Writes sent", "Seconds until all are done"];

pub fn backoff(backoff: RetryBackoff) -> &'static str {
    match backoff {
        RetryBackoff::None => "none",
        RetryBackoff::Doubling => "1 s, then twice as long each time",
        RetryBackoff::Jitter => "the same, but random (jitter)",
    }
}

pub fn contention_backoff(strategy: BackoffStrategy) -> &'static str {
    match strategy {
        BackoffStrategy::None => "none",
        BackoffStrategy::Doubling => "10 ms, then twice as long each time",
        BackoffStrategy::Jitter => "the same, but random (full jitter)",
        BackoffStrategy::Decorrelated => "random, up to 3 times the last one (decorrelated jitter)",
    }
}

pub fn budget(percent: Option<u8>) -> &'static str {
    match percent {
        None => "no limit",
        Some(0) => "0",
        Some(5) => "5",
        Some(10) => "10",
        Some(20) => "20",
        Some(50) => "50",
        Some(_) => "100",
    }
}

pub fn queue(max: Option<u32>) -> &'static str {
    match max {
        None => "any number",
        Some(1) => "1 at most",
        Some(10) => "10 at most",
        Some(30) => "30 at most",
        Some(100) => "100 at most",
        Some(300) => "300 at most",
        Some(1_000) => "1,000 at most",
        Some(_) => "10,000 at most",
    }
}

pub fn discipline(discipline: QueueDiscipline) -> &'static str {
    match discipline {
        QueueDiscipline::OldestFirst => "the oldest request",
        QueueDiscipline::NewestFirst => "the newest request",
    }
}

pub fn breaker(breaker: Option<Breaker>) -> &'static str {
    match breaker {
        None => "none",
        Some(Breaker::Resilience4j) => "resilience4j",
        Some(Breaker::Polly) => "Polly",
        Some(Breaker::Hystrix) => "Hystrix",
        Some(Breaker::Gobreaker) => "gobreaker",
    }
}

pub fn incident(incident: Incident) -> &'static str {
    match incident {
        Incident::Stopped => "The service stops, requests wait",
        Incident::Slow => "Everything takes twice as long",
        Incident::Shard => "One shard in ten fails",
        Incident::Down => "The service refuses everything",
    }
}

/// Formats a duration for URLs and sliders: `10s`, `1.1s`.
pub fn seconds(at: Tick) -> String {
    let (whole, rest) = (at.0 / Tick::SECOND.0, at.0 % Tick::SECOND.0);
    match rest {
        0 => format!("{whole}s"),
        _ => format!("{whole}.{}s", format!("{rest:06}").trim_end_matches('0')),
    }
}

/// Formats a duration for display, rounded down to 0.1 s: `10 s`.
pub fn time(at: Tick) -> String {
    seconds(Tick(at.0 / 100_000 * 100_000)).replace('s', "\u{a0}s")
}

fn percent(permille: u32) -> String {
    format!("{}\u{a0}%", permille / 10)
}

fn times(permille: u32) -> String {
    fixed(f64::from(permille) / 1_000.0, 2)
}

/// Returns the caption below the server.
pub fn server(server: ServerState, capacity_per_s: u32) -> String {
    let caption = match server {
        ServerState::Healthy => return format!("up to {} a second", format_thousands(capacity_per_s.into())),
        ServerState::Wasting => "works for nobody",
        ServerState::Impaired(Incident::Stopped) => "down",
        ServerState::Impaired(Incident::Slow) => "half as fast",
        ServerState::Impaired(Incident::Shard) => "one shard fails",
        ServerState::Impaired(Incident::Down) => "refuses everybody",
    };
    caption.to_owned()
}

/// Returns the legend that says how many requests a card represents.
pub fn unit(unit: u32) -> String {
    if unit == 1 { "is 1 request".to_owned() } else { format!("is {} requests", format_thousands(unit.into())) }
}

/// Says how many queued requests are not drawn.
pub fn more(n: u32) -> String {
    format!("and {} more", format_thousands(n.into()))
}

/// Describes the visualisation at one instant for screen readers.
pub fn describe(settings: &Settings, server: ServerState, slot: &Slot, [sent, answered]: [u32; 2]) -> String {
    let stale = slot.n_waiting - slot.n_alive;
    format!(
        "The service {}. Each second {} people ask, {} requests are sent and {} are answered in time. {} requests wait, \
         and nobody waits for {} of them any more.",
        match server {
            ServerState::Healthy => "works",
            ServerState::Wasting => "works for nobody",
            ServerState::Impaired(Incident::Stopped) => "is down",
            ServerState::Impaired(Incident::Slow) => "is half as fast",
            ServerState::Impaired(Incident::Shard) => "works, but one shard fails",
            ServerState::Impaired(Incident::Down) => "refuses everybody",
        },
        format_thousands(settings.asked_per_s.into()),
        format_thousands(sent.into()),
        format_thousands(answered.into()),
        format_thousands(slot.n_waiting.into()),
        format_thousands(stale.into())
    )
}

// --- The user's own figures

/// Builds the capacity model from a run's servers and clients and the given service time.
pub fn service(settings: &Settings, service_time: Tick) -> Service {
    Service {
        load: settings.asked_per_s,
        servers: settings.n_servers.into(),
        work: service_time,
        timeout: settings.timeout,
        tries: settings.n_tries,
        hits_percent: 0,
        database: settings.asked_per_s,
    }
}

/// Describes the servers' capacity, and their load when every request is retried.
pub fn derived_metrics(settings: &Settings, service_time: Tick) -> DerivedMetrics {
    let service = service(settings, service_time);
    let headline = format!("The servers can answer {} a second.", format_thousands(service.capacity()));
    if !service.is_stable() {
        return DerivedMetrics { headline, is_bad: true, detail: headroom(&service) };
    }
    let sent = fixed(storm::load_in_storm(settings), 0).parse().unwrap_or_default();
    DerivedMetrics {
        headline,
        is_bad: false,
        detail: format!("While all requests fail, they get {}.", format_thousands(sent)),
    }
}

// --- Verdicts and the report

/// Highest acceptable share of wasted work or of needlessly blocked calls, in thousandths.
const WASTE_MAX: u32 = 100;
/// Highest acceptable load amplification, in attempts per 1,000 requests.
const LOAD_MAX: u32 = 1_200;
/// A recovery within this time after the incident counts as immediate.
pub const RECOVERY_TIME_MAX: Tick = Tick(5_000_000);

/// Describes when the service recovered.
fn recovered(recovery: Recovery) -> String {
    match recovery {
        Recovery::NeverDown => "it was never down for long".to_owned(),
        Recovery::After(Tick::ZERO) => "as soon as the trouble was over".to_owned(),
        Recovery::After(after) => format!("{} after the trouble", time(after)),
        Recovery::StillDown => "not within the run".to_owned(),
    }
}

/// Returns a verdict for each guarantee, violations first.
pub fn verdicts(settings: &Settings, outcome: &ServiceOutcome) -> Vec<VerdictLine> {
    let (wasted, load) = (outcome.wasted_permille(), outcome.load_permille());
    let has_recovered = match outcome.recovery {
        Recovery::NeverDown => true,
        Recovery::After(after) => after <= RECOVERY_TIME_MAX,
        Recovery::StillDown => false,
    };
    let end = settings.incident_end();
    let line = |name: &str, holds: bool, sentence: String| VerdictLine {
        name: name.to_owned(),
        status: if holds { VerdictStatus::Holds } else { VerdictStatus::Violated },
        sentence,
        show_at: (!holds && end < settings.end).then_some(end),
    };
    let blocked = blocked_permille(settings, outcome);
    let mut lines = vec![
        line(
            "When the trouble ends, people get answers again",
            has_recovered,
            format!("Recovered: {}.", recovered(outcome.recovery)),
        ),
        line(
            "The service works only for people who wait",
            wasted <= WASTE_MAX,
            format!("{} of its work was for people who had given up.", percent(wasted)),
        ),
        line(
            "Retries add little load",
            load <= LOAD_MAX,
            format!("People sent {} requests for each one that they wanted answered.", times(load)),
        ),
    ];
    if end >= settings.end && has_recovered {
        lines[0].status = VerdictStatus::NotTested;
    }
    if settings.breaker.is_some() {
        lines.push(line(
            "The circuit breaker stops only calls that would fail",
            blocked <= WASTE_MAX,
            format!("It stopped {} of all calls while the service worked.", percent(blocked)),
        ));
    }
    lines.sort_by_key(|line| line.status != VerdictStatus::Violated);
    lines
}

/// Returns the share of calls, in thousandths, that the circuit breaker blocked while the service was at least partly
/// available.
fn blocked_permille(settings: &Settings, outcome: &ServiceOutcome) -> u32 {
    let is_down = |at: usize| {
        let at = Tick(at as u64 * SLOT.0);
        let is_in_incident = at >= settings.trouble_at && at < settings.incident_end();
        is_in_incident && matches!(settings.trouble, Incident::Stopped | Incident::Down)
    };
    let slots = outcome.slots.iter().enumerate().filter(|(at, _)| !is_down(*at));
    let blocked: u64 = slots.map(|(_, slot)| u64::from(slot.n_cut_off)).sum();
    (blocked * 1_000 / outcome.sum(|slot| slot.n_asked).max(1)) as u32
}

/// Returns the rows of the results table as (name, value).
pub fn results(settings: &Settings, outcome: &ServiceOutcome) -> Vec<[String; 2]> {
    let sum = |count| format_thousands(outcome.sum(count));
    let mut opened = outcome.events.iter().filter(|event| event.what == EventKind::Opened);
    let first = opened.next().map(|event| event.at);
    let breaker = match (settings.breaker, first) {
        (None, _) => "there is none".to_owned(),
        (Some(_), None) => "never opened".to_owned(),
        (Some(_), Some(first)) => {
            format!("first opened at {}; opened {} times in all", time(first), opened.count() + 1)
        }
    };
    let all = [
        ("Recovered", recovered(outcome.recovery)),
        ("People who asked", sum(|slot| slot.n_asked)),
        ("Requests answered in time", sum(|slot| slot.n_answered)),
        ("People who got no answer", sum(|slot| slot.n_failed)),
        ("Work for nobody", percent(outcome.wasted_permille())),
        ("Load multiplied by", times(outcome.load_permille())),
        ("Requests refused by the service", sum(|slot| slot.n_refused)),
        ("Requests stopped by the circuit breaker", sum(|slot| slot.n_cut_off)),
        ("Circuit breaker", breaker),
        ("Closed form, recovered", closed_form(settings)),
        (
            "Closed form, shortest outage that starts a storm",
            format!("{} s", fixed(storm::tipping_outage(settings).0 as f64 / 1e6, 2)),
        ),
    ];
    all.map(|(name, result)| [name.to_owned(), result]).into()
}

/// Formats the closed-form recovery time.
pub fn closed_form(settings: &Settings) -> String {
    match storm::closed_form(settings) {
        None => NO_FORMULA.to_owned(),
        Some(ClosedForm::Harmless) => "the outage is too short".to_owned(),
        Some(ClosedForm::Back(after)) => format!("{} s", fixed(after.0 as f64 / 1e6, 0)),
        Some(ClosedForm::Never) => "never".to_owned(),
    }
}

/// Formats the outcome as plain text. Evidence in the content files is checked against this report.
pub fn report(settings: &Settings, outcome: &ServiceOutcome) -> String {
    let results = results(settings, outcome).into_iter().map(|[name, result]| format!("{name}: {result}"));
    let events = outcome.events.iter().map(|event| format!("{}: {}", time(event.at), event.what));
    // Content files use ordinary spaces.
    results.chain(events).collect::<Vec<_>>().join("\n").replace('\u{a0}', " ")
}

/// Formats the recovery time under a mitigation, and its details: confidence interval, number of recovered runs and
/// closed form.
pub fn trial_result(trial: &TrialResult) -> [String; 2] {
    let observed = Tick(trial.settings.end.0.saturating_sub(trial.settings.incident_end().0));
    let (formula, n_recovered) = (storm::closed_form(&trial.settings), trial.n_recovered);
    let [headline, margin] = match trial.recovery_time {
        _ if n_recovered == 0 && formula == Some(ClosedForm::Never) => ["never".to_owned(), String::new()],
        _ if n_recovered == 0 => [format!("not within {}", time(observed)), String::new()],
        Some(mean) if mean.value < 0.5 => ["at once".to_owned(), String::new()],
        Some(mean) => [format!("{} s", fixed(mean.value, 0)), format!("± {} s", fixed(mean.half, 0))],
        None => ["once".to_owned(), String::new()],
    };
    let some =
        (n_recovered > 0 && n_recovered < trial.n_runs).then(|| format!("in {n_recovered} of {} runs", trial.n_runs));
    let formula = match formula {
        Some(ClosedForm::Back(after)) => Some(format!("formula: {} s", fixed(after.0 as f64 / 1e6, 0))),
        _ => None,
    };
    let rest: Vec<String> =
        [Some(margin).filter(|margin| !margin.is_empty()), some, formula].into_iter().flatten().collect();
    [headline, rest.join(", ")].map(|text| text.replace(" s", "\u{a0}s"))
}

/// Formats a row of the contention table: writes sent and seconds taken.
pub fn contention_cells([writes, seconds]: [Option<Mean>; 2]) -> Vec<String> {
    vec![mean(writes, 0), mean(seconds, 1)]
}

fn mean(mean: Option<Mean>, decimals: u32) -> String {
    match mean {
        Some(mean) => format!("{} ± {}", fixed(mean.value, decimals), fixed(mean.half, decimals)),
        None => "one run only".to_owned(),
    }
}

// --- Challenge conditions

pub fn goal_recovery(max: &str, actual: Recovery) -> String {
    format!("People get answers again at most {max} s after the trouble (now {})", recovered(actual))
}

pub fn goal_refused(max: &str, actual: u64) -> String {
    format!("At most {max} requests are refused (now {})", format_thousands(actual))
}

pub fn goal_load(min: &str) -> String {
    format!("At least {min} people ask each second")
}

pub fn goal_tries(min: &str) -> String {
    format!("Everybody has at least {min} tries")
}

pub fn goal_duration(max: &str, actual: Tick) -> String {
    format!("The trouble lasts at most {max} s (now {})", time(actual))
}

pub const GOAL_DOWN: &str = "The service is still down at the end";

pub fn goal_stopped(min: &str) -> String {
    format!("The service stops for at least {min} s")
}

pub fn goal_capacity(max: &str) -> String {
    format!("The service answers at most {max} requests a second")
}
