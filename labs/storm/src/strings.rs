//! UI strings and text report of the retry storm lab.

use faultline_lab_kit::goals::ConditionText;
use faultline_lab_kit::settings::service_inputs::{DerivedMetrics, headroom};
use faultline_model::statistics::confidence::Mean;
use faultline_model::topics::capacity::{Fleet, Service};
use faultline_model::topics::retry_storm::breaker::{Defaults, State};
use faultline_model::topics::retry_storm::contention::BackoffStrategy;
use faultline_model::topics::retry_storm::formulas::{self, ClosedForm};
use faultline_model::topics::retry_storm::{
    Breaker, EventKind, FailureCount, Incident, QueueDiscipline, Recovery, RetryBackoff, SLOT, Settings,
};
use faultline_model::units::tick::Tick;
use faultline_platform::format::{
    counted, duration_against, exact_duration, fixed, format_thousands, percent_rounded_down, pluralise,
    pluralise_large, short_seconds,
};
use faultline_viz::verdicts::{VerdictLine, VerdictStatus};

use super::picture::view_model::{BreakerView, ServerState, Snapshot, UserResult, sum_last_second};
use super::run::mitigations::TrialResult;
use super::run::{Run, predicted_recovery};
use super::settings::BreakerChoice;

pub const LOAD: &str = "Load: new requests per second";
pub const RANDOM: &str = "Requests arrive at random times";
pub const TIMEOUT: &str = "Client timeout";
pub const TRIES: &str = "Attempts per request";
pub const BACKOFF: &str = "Back-off: the pause before a retry";
pub const BUDGET: &str = "Retry budget: retries per 100 requests";
pub const BUDGET_HINT: &str = "Clients stop retrying once the budget is used up.";
pub const QUEUE: &str = "Queue limit (load shedding)";
pub const DISCIPLINE: &str = "Which request is served next";
pub const DROP_EXPIRED: &str = "Drop requests that have timed out";
pub const BREAKER: &str = "Circuit breaker";
pub const CAPACITY: &str = "Capacity: requests per second";
pub const SERVERS: &str = "Servers";
pub const SERVICE_TIME: &str = "Service time";
pub const VARY: &str = "Service times vary";
pub const INCIDENT: &str = "What goes wrong";
pub const DURATION: &str = "Incident duration";
pub const START: &str = "Start of the incident";
pub const RUN: &str = "Length of the run";
pub const SEED: &str = "Seed";
pub const PRESSES: &str = "Presses in the picture";

pub const CALLERS: &str = "Clients";
pub const SERVICE: &str = "Service";
pub const OUTAGE_TITLE: &str = "Incident";
pub const RUNNING: &str = "Simulating the run …";
pub const STOPPED: &str = "Stopped. The picture still shows the previous settings.";
pub const STOP: &str = "Stop";
pub const RESUME: &str = "Continue";

pub const TOO_MANY_PRESSES: &str = " This run has as many presses as it can hold. Undo one, or start again.";
pub const RUN_AT_LIMIT: &str = " The run cannot get any longer. To press the server, move the time slider back.";

// Labels in the picture. `\n` breaks a line.
pub const ANA: &str = "Ana";
pub const SERVER: &str = "Server";
pub const SERVER_RUNNING: &str = "running";
pub const WASTED: &str = "wasted work";
pub const STALL_SERVER: &str = "Stall the server";
pub const RESUME_SERVER: &str = "Resume the server";
pub const REPAIR_SERVER: &str = "Repair the server";
pub const BREAKER_LANE: &str = "Breaker";
pub const FAILURES: &str = "failures";
pub const FAIL_FAST: &str = "fail fast";
pub const ADD_FALLBACK: &str = "Add a fallback";
pub const REMOVE_FALLBACK: &str = "Remove the fallback";
pub const ADD_FALLBACK_CHIP: &str = "Add a\nfallback";
pub const FALLBACK_CHIP: &str = "Fallback:\nbest sellers";
pub const STRIP_TITLE: &str = "What each\nuser got";
pub const STRIP_TITLE_NARROW: &str = "Users";

// Labels in the chart.
pub const PER_SECOND: &str = "Requests per second";
pub const PER_SECOND_NARROW: &str = "Requests/s";
pub const IN_TIME: &str = "goodput";
pub const SENT: &str = "all attempts";
pub const CAPACITY_LINE: &str = "capacity";
pub const OVERLOADED: &str = "overloaded";
pub const NO_ANSWERS: &str = "no goodput";
pub const FEWER_ANSWERS: &str = "reduced goodput";
pub const AT_CAPACITY: &str = "at capacity";
pub const RECOVERED: &str = "recovered";

pub const GUARANTEES: &str = "Guarantees";
pub const RESULTS_HEAD: [&str; 2] = ["Measure", "Result"];
pub const MITIGATIONS: &str = "Remedies compared";
pub const MITIGATIONS_HINT: &str = "The same incident with one remedy at a time, best first. Each remedy is run \
    ten times with different seeds. ± gives the 95 % confidence interval of the mean.";
pub const MITIGATIONS_NEED_OUTAGE: &str = "To compare the remedies, make an outage: press the server to stall it, \
    and press it again to resume it.";
pub const MITIGATIONS_HEAD: [&str; 2] = ["Remedy", "Time to recover"];
pub const MITIGATIONS_PROGRESS: &str = "Running each remedy ten times …";
const NO_INCIDENT: &str = "the run has no incident";
const NEVER_HEALTHY: &str = "no clear time, because requests failed before the incident too";
pub const TRY_IT: &str = "Try it";
pub const CONTENTION: &str = "When does jitter help?";
pub const CONTENTION_HINT: &str = "Jitter helps when a fixed group of clients competes. Here 100 clients \
    update the same row at the same moment, and each retries until it succeeds. In a retry storm new clients \
    keep arriving, so back-off only delays the retries.";
pub const CONTENTION_HEAD: [&str; 3] = ["Back-off", "Writes sent", "Seconds until all succeed"];

pub fn backoff(backoff: RetryBackoff) -> &'static str {
    match backoff {
        RetryBackoff::None => "None",
        RetryBackoff::Doubling => "Exponential: 1 s, 2 s, 4 s",
        RetryBackoff::Jitter => "Exponential + jitter",
    }
}

pub fn contention_backoff(strategy: BackoffStrategy) -> &'static str {
    match strategy {
        BackoffStrategy::None => "None",
        BackoffStrategy::Doubling => "Exponential, from 10 ms",
        BackoffStrategy::Jitter => "Exponential with full jitter",
        BackoffStrategy::Decorrelated => "Decorrelated jitter: up to 3 times the last pause",
    }
}

pub fn budget(percent: Option<u8>) -> &'static str {
    match percent {
        None => "No limit",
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
        None => "No limit",
        Some(1) => "1 request",
        Some(10) => "10 requests",
        Some(30) => "30 requests",
        Some(100) => "100 requests",
        Some(300) => "300 requests",
        Some(1_000) => "1,000 requests",
        Some(_) => "10,000 requests",
    }
}

pub fn discipline(discipline: QueueDiscipline) -> &'static str {
    match discipline {
        QueueDiscipline::Fifo => "The oldest (FIFO)",
        QueueDiscipline::Lifo => "The newest (LIFO)",
    }
}

pub fn breaker(choice: BreakerChoice) -> &'static str {
    match choice {
        BreakerChoice::Off => "None",
        BreakerChoice::Simple => "Opens if 5 calls in a row fail",
        BreakerChoice::Library(Breaker::Resilience4j) => "Opens if 50 of 100 calls fail",
        BreakerChoice::Library(Breaker::Polly) => "Opens if 10\u{a0}% fail in 30\u{a0}s",
        BreakerChoice::Library(Breaker::Hystrix) => "Opens if 50\u{a0}% fail in 10\u{a0}s",
        BreakerChoice::Library(Breaker::Gobreaker) => "Opens for 60\u{a0}s if 6 in a row fail",
    }
}

pub fn incident(incident: Incident) -> &'static str {
    match incident {
        Incident::Stopped => "The service stops and requests queue up",
        Incident::Slow => "The service slows to half speed",
        Incident::Shard => "One shard in ten fails",
        Incident::Down => "The service rejects every request",
    }
}

fn times(permille: u32) -> String {
    fixed(f64::from(permille) / 1_000.0, 2)
}

// --- The picture

/// Names an incident below the server and in its lane.
pub fn fault(incident: Incident) -> &'static str {
    match incident {
        Incident::Stopped => "stalled",
        Incident::Slow => "half speed",
        Incident::Shard => "shard fails",
        Incident::Down => "rejects all",
    }
}

/// Returns the label inside the server. A long number leaves no room for a word.
pub fn capacity(per_s: u32, is_narrow: bool) -> String {
    let word = match (is_narrow, per_s) {
        (false, ..10_000) => "capacity ",
        (true, ..1_000) => "max ",
        _ => "",
    };
    format!("{word}{}/s", format_thousands(per_s.into()))
}

pub fn new_rate(per_s: u32) -> String {
    format!("{} new/s", format_thousands(per_s.into()))
}

pub fn retry_rate(per_s: u32) -> String {
    if per_s == 0 { String::new() } else { format!("+ {}/s", counted(per_s.into(), "retry", "retries")) }
}

pub fn queue_length(n: u32) -> String {
    if n == 0 { "Queue: empty".to_owned() } else { format!("Queue: {}", format_thousands(n.into())) }
}

pub fn expired(n: u32, is_narrow: bool) -> String {
    let already = if is_narrow { "" } else { "already " };
    if n == 0 { String::new() } else { format!("{} {already}timed out", format_thousands(n.into())) }
}

/// Says how many requests a square represents, unless it is one.
pub fn unit(unit: u32) -> String {
    if unit == 1 { String::new() } else { format!("1 square: up to {}", format_thousands(unit.into())) }
}

pub fn breaker_state(state: State) -> &'static str {
    match state {
        State::Closed => "closed",
        State::Open => "open",
        State::HalfOpen => "half-open",
    }
}

/// Returns two lines: what a breaker with a window has counted, and what it needs to open.
pub fn failure_count(breaker: &BreakerView) -> String {
    let FailureCount { n_calls, n_failed, .. } = breaker.count;
    let Defaults { n_min, failed_percent, .. } = breaker.rules;
    if breaker.lacks_calls() {
        format!("{n_failed} of {n_calls} failed\nneeds {n_min} calls")
    } else {
        format!("{}\u{a0}% failed\nopens at {failed_percent}\u{a0}%", n_failed * 100 / n_calls.max(1))
    }
}

pub fn time_left(time: Tick) -> String {
    format!("{}\u{a0}s left", time.0.div_ceil(Tick::SECOND.0))
}

pub fn trials(n: u32) -> String {
    format!("{n} trial\n{}", if n == 1 { "request" } else { "requests" })
}

pub fn page_title(result: UserResult) -> &'static str {
    match result {
        UserResult::Answered => "For you",
        UserResult::TimedOut => "Timeout",
        UserResult::FailedFast => "Error",
        UserResult::Fallback => "Best sellers",
        UserResult::Waiting => "Loading …",
    }
}

pub fn user_result(result: UserResult) -> &'static str {
    match result {
        UserResult::Answered => "answered",
        UserResult::TimedOut => "timed out",
        UserResult::FailedFast => "failed fast",
        UserResult::Fallback => "fallback",
        UserResult::Waiting => "waiting",
    }
}

/// Describes the picture at one instant for screen readers.
pub fn describe(run: &Run, at: Tick) -> String {
    let snapshot = Snapshot::new(run, at);
    let server = match snapshot.server {
        ServerState::Healthy => "The server is up.",
        ServerState::Wasting => "The server is working on requests that have timed out.",
        ServerState::Impaired(Incident::Stopped) => "The server is stalled.",
        ServerState::Impaired(Incident::Slow) => "The server runs at half speed.",
        ServerState::Impaired(Incident::Shard) => "The server is up, but one shard is failing.",
        ServerState::Impaired(Incident::Down) => "The server rejects every request.",
    };
    let ana = match snapshot.page {
        UserResult::Answered => "Ana gets her recommendations.",
        UserResult::TimedOut => "Ana gets a timeout.",
        UserResult::FailedFast => "Ana gets an error at once.",
        UserResult::Fallback => "Ana gets the fallback: best sellers.",
        UserResult::Waiting => "Ana is waiting.",
    };
    let breaker = snapshot.breaker.map(|view| format!(" The circuit breaker is {}.", breaker_state(view.state)));
    let breaker = breaker.unwrap_or_default();

    let requests = pluralise_large(run.settings().arrival_rate.into(), "new request");
    let retries = counted(snapshot.n_retries.into(), "retry", "retries");
    let replies = counted(sum_last_second(run, at, |slot| slot.n_answered).into(), "reply", "replies");
    let queued = counted(snapshot.queue.n_requests.into(), "request is", "requests are");
    let expired = counted(snapshot.queue.n_expired.into(), "of them has", "of them have");
    format!(
        "{server}{breaker} Each second brings {requests}, {retries} and {replies} in time. \
         {queued} queued, and {expired} timed out. {ana}"
    )
}

// --- The user's own figures

/// Builds the capacity model from a run's servers and clients and the given service time.
pub fn service(settings: &Settings, service_time: Tick) -> Service {
    Service {
        load: settings.arrival_rate,
        servers: settings.n_servers.into(),
        service_time,
        timeout: settings.timeout,
        tries: settings.n_tries,
        hits_percent: 0,
        database: settings.arrival_rate,
    }
}

/// Describes the servers' capacity, and their load when every request is retried.
pub fn derived_metrics(settings: &Settings, service_time: Tick) -> DerivedMetrics {
    let service = service(settings, service_time);
    let headline = format!("The capacity is {} a second.", pluralise_large(service.capacity(), "request"));
    if !service.is_stable() {
        return DerivedMetrics { headline, is_bad: true, detail: headroom(&Fleet::new(service)) };
    }
    let sent = fixed(formulas::load_in_storm(settings), 0).parse().unwrap_or_default();
    DerivedMetrics {
        headline,
        is_bad: false,
        detail: format!("In a retry storm, the load rises to {}.", format_thousands(sent)),
    }
}

// --- Verdicts and the report

/// Highest acceptable share of wasted work or of needlessly blocked calls, in thousandths.
const WASTE_MAX: u32 = 100;
/// Highest acceptable load amplification, in attempts per 1,000 requests.
const LOAD_MAX: u32 = 1_200;
/// A recovery within this time after the incident counts as immediate.
const RECOVERY_TIME_MAX: Tick = Tick::from_secs(5);

/// Says when the service recovered.
pub fn recovered(recovery: Recovery) -> String {
    match recovery {
        Recovery::NeverDown => "no lasting outage".to_owned(),
        Recovery::After(Tick::ZERO) => "almost at once after the incident".to_owned(),
        Recovery::After(after) => format!("{} after the incident ended", short_seconds(after)),
        Recovery::StillDown => "not within the run".to_owned(),
    }
}

fn run_recovered(run: &Run) -> String {
    if run.recovers_by_chance() { NEVER_HEALTHY.to_owned() } else { recovered(run.goodput_recovery()) }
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

/// Returns a verdict for each guarantee, violations first.
pub fn verdicts(run: &Run) -> Vec<VerdictLine> {
    let mut lines = vec![recovery_verdict(run), waste_verdict(run), load_verdict(run)];
    if run.settings().breaker.is_some() {
        lines.push(breaker_verdict(run));
    }

    lines.sort_by_key(|line| line.status != VerdictStatus::Violated);
    lines
}

/// Builds a verdict. A violation is shown at the end of the incident, if the run gets that far.
fn verdict(run: &Run, name: &str, holds: bool, sentence: String) -> VerdictLine {
    let end = run.settings().incident_end();
    VerdictLine {
        name: name.to_owned(),
        status: if holds { VerdictStatus::Holds } else { VerdictStatus::Violated },
        sentence,
        show_at: (!holds && end < run.settings().end).then_some(end),
    }
}

/// Judges whether goodput returns in time after the incident, and adds the likely reasons if it does not.
fn recovery_verdict(run: &Run) -> VerdictLine {
    let settings = run.settings();
    let is_chance = run.recovers_by_chance();
    let is_quick = match run.goodput_recovery() {
        Recovery::NeverDown => true,
        Recovery::After(after) => after <= RECOVERY_TIME_MAX,
        Recovery::StillDown => false,
    };
    let has_recovered = is_quick && !is_chance;

    let sentence = format!("Recovered: {}.", run_recovered(run));
    let mut line = verdict(run, "The service recovers when the incident ends", has_recovered, sentence);
    if settings.incident_end() >= settings.end {
        line.status = VerdictStatus::NotTested;
        line.sentence = "The run ends before the incident does.".to_owned();
    }
    if has_recovered {
        return line;
    }

    if !is_chance && matches!(run.outcome.recovery, Recovery::After(_)) {
        line.sentence += &format!(" The limit for this guarantee is {}.", short_seconds(RECOVERY_TIME_MAX));
    }
    if run.times_out_when_healthy() {
        line.sentence += &format!(" {}", timeout_too_short(settings));
    }
    if run.sheds_when_healthy() {
        line.sentence += " The queue limit is so low that requests were rejected even before the incident.";
    }
    line
}

fn waste_verdict(run: &Run) -> VerdictLine {
    let wasted = run.outcome.wasted_permille();
    let share = percent_rounded_down(wasted, 1_000);
    let sentence = format!("{share} of the work went on requests that had already timed out.");
    verdict(run, "Little work is wasted", wasted <= WASTE_MAX, sentence)
}

fn load_verdict(run: &Run) -> VerdictLine {
    let load = run.outcome.load_permille();
    let limit = times(LOAD_MAX);
    let sentence =
        format!("Clients made {} attempts per request. The limit for this guarantee is {limit}.", times(load));
    verdict(run, "Retries add little load", load <= LOAD_MAX, sentence)
}

fn breaker_verdict(run: &Run) -> VerdictLine {
    let blocked = blocked_permille(run);
    let share = percent_rounded_down(blocked, 1_000);
    let sentence = format!("It blocked {share} of all requests while the service was up.");
    verdict(run, "The circuit breaker blocks only requests that would fail", blocked <= WASTE_MAX, sentence)
}

/// Returns the share of calls, in thousandths, that the circuit breaker blocked while the service was at least partly
/// available.
fn blocked_permille(run: &Run) -> u32 {
    let outcome = &run.outcome;
    let is_down =
        |at: usize| matches!(run.incident_at(Tick(at as u64 * SLOT.0)), Some(Incident::Stopped | Incident::Down));
    let slots = outcome.slots.iter().enumerate().filter(|(at, _)| !is_down(*at));
    let blocked: u64 = slots.map(|(_, slot)| u64::from(slot.n_short_circuited)).sum();
    (blocked * 1_000 / outcome.sum(|slot| slot.n_arrivals).max(1)) as u32
}

/// Returns the rows of the results table as (name, value).
pub fn results(run: &Run) -> Vec<[String; 2]> {
    let settings = run.settings();
    let outcome = &run.outcome;
    let [asked, answered, failed, rest @ .., by_formula, shortest] =
        measures(run).map(|(name, _, value)| [name.to_owned(), value]);
    let n_open =
        outcome.sum(|slot| slot.n_arrivals).saturating_sub(outcome.sum(|slot| slot.n_answered + slot.n_failed));
    let waiting = ["Clients still waiting when the run ends".to_owned(), format_thousands(n_open)];
    let has_incident = settings.reaches_incident();
    let recovered = if has_incident { run_recovered(run) } else { NO_INCIDENT.to_owned() };
    let by_formula = has_incident.then_some(by_formula);
    let rest = rest.into_iter().chain(by_formula).chain([shortest]);
    [["Recovered".to_owned(), recovered], asked, answered, failed, waiting].into_iter().chain(rest).collect()
}

/// Returns the measures of a run as (name on the page, name in the report, value).
fn measures(run: &Run) -> [(&'static str, &'static str, String); 12] {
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

/// Formats a row of the contention table: writes sent and seconds taken.
pub fn contention_cells([writes, seconds]: [Option<Mean>; 2]) -> Vec<String> {
    vec![mean(writes, 0), mean(seconds, 1)]
}

fn mean(mean: Option<Mean>, decimals: u32) -> String {
    match mean {
        Some(mean) => format!("{} ± {}", fixed(mean.value, decimals), fixed(mean.half_width, decimals)),
        None => "one run only".to_owned(),
    }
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

// --- Challenge conditions

pub fn goal_recovery(max: &str, limit: Tick, actual: Recovery) -> ConditionText {
    let now = match actual {
        Recovery::After(after) if after > limit => {
            format!("{} after the incident ended", duration_against(after, limit, short_seconds))
        }
        Recovery::After(Tick::ZERO) => "almost at once".to_owned(),
        _ => recovered(actual),
    };
    ConditionText::now_state(format!("Recovery takes at most {max} s"), now)
}

pub fn goal_refused(max: &str, actual: u64) -> ConditionText {
    let limit = if max == "0" { "No request is".to_owned() } else { format!("At most {max} requests are") };
    ConditionText::now(format!("{limit} rejected"), format_thousands(actual))
}

pub fn goal_load(min: &str) -> String {
    format!("The load is at least {min} requests a second")
}

pub fn goal_tries(min: &str) -> String {
    format!("The limit on attempts is at least {min}")
}

pub fn goal_duration(max: &str, limit: Tick, actual: Tick) -> ConditionText {
    let wanted = format!("The incident lasts at most {max} s");
    ConditionText::now(wanted, duration_against(actual, limit, short_seconds))
}

pub const GOAL_HEALTHY: &str = "Without the incident, the service would stay up";
pub const GOAL_DOWN: &str = "The service is still down at the end";

pub fn goal_stopped(min: &str) -> String {
    format!("The service stops for at least {min} s")
}

pub fn goal_capacity(max: &str) -> String {
    format!("The capacity is at most {max} requests a second")
}
