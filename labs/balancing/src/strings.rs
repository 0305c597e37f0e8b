//! The words that several files of the load-balancing lab share, and its text report.

use faultline_model::topics::queueing::rate_limit::{Limiter, MINUTE_MS, admitted, most_within};
use faultline_model::topics::queueing::{BalancingPolicy, ServiceTimeDist};
use faultline_model::units::tick::Tick;
use faultline_platform::format::{self, fixed, format_thousands};

use super::run::{BalancingRun, PolicyResult};
use super::settings::{BalancingConfig, RULES, ServerFault};

/// The second line of Ana's speech bubble, below a mean response time.
pub const ON_AVERAGE: &str = "on average";
pub const BESIDE: &str = "Story and controls";
pub const SETTINGS: &str = "Servers and workload";
pub const COMPARED: &str = "All algorithms on the same requests";
pub const LIMITS: &str = "Rate limiting";

pub fn policy(policy: BalancingPolicy) -> &'static str {
    match policy {
        BalancingPolicy::Random => "Random",
        BalancingPolicy::RoundRobin => "Round robin",
        BalancingPolicy::Weighted => "Weighted round robin",
        BalancingPolicy::Sticky => "Sticky sessions",
        BalancingPolicy::TwoChoices => "Power of two choices",
        BalancingPolicy::LeastConnections => "Least connections",
        BalancingPolicy::LeastResponseTime => "Least response time",
    }
}

pub fn check(interval: Option<Tick>) -> &'static str {
    if interval.is_some() { "Every second" } else { "Off" }
}

/// Returns the failed requests as a share, or as a number if their share would round to nothing.
fn failures(result: &PolicyResult) -> String {
    match result.failed_share() {
        ..0.001 => format_thousands(result.n_failed.into()),
        share => format::percent(share, 1),
    }
}

/// Returns the two lines of Ana's speech bubble.
pub fn ana(result: &PolicyResult) -> (String, String) {
    if !result.is_stable() {
        return ("Too long".to_owned(), "and growing".to_owned());
    }
    if !result.has_successes() {
        return ("Errors".to_owned(), "every time".to_owned());
    }

    let detail = if result.n_failed > 0 { format!("{} failed", failures(result)) } else { ON_AVERAGE.to_owned() };
    (format::response_time(result.mean.value), detail)
}

pub const SHORT_OF_SERVERS: &str =
    "The remaining servers cannot keep up, so in the long run queues grow without bound.";
pub const OVERLOADED: &str = "One server gets more than it can handle, so its queue grows without bound.";

/// Summarises a policy's result in a sentence.
pub fn outcome(result: &PolicyResult) -> String {
    if !result.is_stable() {
        return unstable_outcome(result);
    }

    let has_outages = result.health.has_outages();
    if !result.has_successes() {
        let sentence =
            if has_outages { "Every request fails." } else { "Server 1 gets every request, and they all fail." };
        return sentence.to_owned();
    }
    if result.n_failed > 0 && has_outages {
        let n_failed = format_thousands(result.n_failed.into());
        let n_all = format_thousands((result.n_failed + result.outcome.n_counted()).into());
        return format!("Failed over the whole run: {n_failed} of {n_all} requests.");
    }

    let mean = format::response_time(result.mean.value);
    if result.n_failed > 0 {
        return format!("{}. The rest take {mean} on average.", failure_clause(result));
    }
    format!("The mean response time is {mean}, and the p99 is {}.", format::response_time(result.p99().0 as f64))
}

fn unstable_outcome(result: &PolicyResult) -> String {
    if result.lacks_servers() {
        SHORT_OF_SERVERS.to_owned()
    } else if result.n_failed > 0 {
        format!("{}, and another server’s queue grows without bound.", failure_clause(result))
    } else {
        OVERLOADED.to_owned()
    }
}

fn failure_clause(result: &PolicyResult) -> String {
    format!("{} of the requests {}", failures(result), if result.n_failed == 1 { "fails" } else { "fail" })
}

/// Returns a policy's row of the comparison, with the given words for a run without successes and for an unstable one.
pub fn cells_with(result: &PolicyResult, [no_successes, unstable]: [&str; 2]) -> [String; 4] {
    let formula = result.closed_form_mean().map_or_else(|| "–".to_owned(), |us| format::rounded_ms(us, 0));
    let first_server = format::percent(result.first_server_share(), 1);
    if !result.is_stable() {
        return [unstable.to_owned(), "–".to_owned(), formula, first_server];
    }
    if !result.has_successes() {
        return [no_successes.to_owned(), "–".to_owned(), formula, first_server];
    }

    let [mean, half] = [result.mean.value, result.mean.half_width].map(|us| fixed(us / 1_000.0, 0));
    let p99 = format::rounded_ms(result.p99().0 as f64, 0);
    [format!("{mean} ± {half} ms"), p99, formula, first_server]
}

/// The rate limiters with their labels.
pub const LIMITERS: [(&str, Limiter); 5] = [
    ("fixed window", Limiter::FixedWindow),
    ("sliding log", Limiter::SlidingLog),
    ("sliding counter", Limiter::SlidingCounter),
    ("token bucket with room for a minute", Limiter::TokenBucket { size: 0 }),
    ("token bucket with room for 10", Limiter::TokenBucket { size: 10 }),
];

/// Returns the most requests that a limiter admits in any one second and in any one minute.
pub fn max_admitted(limiter: Limiter, limit: u16) -> [usize; 2] {
    let limiter = match limiter {
        Limiter::TokenBucket { size: 0 } => Limiter::TokenBucket { size: limit.into() },
        other => other,
    };
    let passed = admitted(limiter, limit.into());
    [1_000, MINUTE_MS].map(|span| most_within(&passed, span))
}

pub fn limits_summary(limit: u16) -> String {
    format!("Each algorithm enforces “{limit} a minute”, but they allow very different bursts.")
}

// --- Report

/// Formats the outcome as plain text.
pub fn report(config: &BalancingConfig, run: &BalancingRun) -> String {
    let mut lines = vec![report_setup(config)];

    let selected = run.result(config.policy);
    if config.check_interval.is_some() || selected.health.has_outages() {
        let checks = check(config.check_interval).to_lowercase();
        lines.push(format!("Health checks: {checks}; failed requests: {}", selected.n_failed));
    }
    lines.push(format!(
        "The next request goes {}: {}",
        report_policy(config.policy),
        report_outcome(selected).join(" ")
    ));

    for ((_, policy), result) in RULES.iter().zip(&run.results) {
        let policy = report_policy(*policy);
        let [mean, p99, formula, first] = cells_with(result, ["nobody is answered", "grows without end"]);
        lines.push(format!("{policy}: {mean}, 99 of 100 within {p99}, formula {formula}, server 1 gets {first}"));
    }
    lines.push(format!("Better than chance: {}", report_better_than_random(run)));

    for (name, limiter) in LIMITERS {
        let [second, minute] = max_admitted(limiter, config.limit);
        lines.push(format!("{} a minute, {name}: up to {second} in a second, {minute} in 60 seconds", config.limit));
    }
    lines.join("\n").replace('\u{a0}', " ") + "\n"
}

fn report_setup(config: &BalancingConfig) -> String {
    let busy = config.workload(config.policy).busy_permille();
    format!(
        "{} servers, {} % busy; server 1 {}; {} at a time; work: {}; {}; {} requests for each rule",
        config.n,
        fixed(busy as f64 / 10.0, 1).trim_end_matches(".0"),
        report_fault(config),
        config.workers,
        report_work(config.service_time_distribution),
        report_staleness(config.staleness),
        format_thousands(config.n_requests.into()),
    )
}

fn report_better_than_random(run: &BalancingRun) -> String {
    let random = run.result(BalancingPolicy::Random);
    let better = RULES.iter().zip(&run.results).filter(|(_, result)| result.is_better_than(random));
    let words: Vec<&str> = better.map(|((word, _), _)| *word).collect();
    if words.is_empty() { "none".to_owned() } else { words.join(", ") }
}

fn report_policy(policy: BalancingPolicy) -> &'static str {
    match policy {
        BalancingPolicy::Random => "to any server, by chance",
        BalancingPolicy::RoundRobin => "to each server in turn",
        BalancingPolicy::Weighted => "in turn, to slow ones more rarely",
        BalancingPolicy::Sticky => "where its client always goes",
        BalancingPolicy::TwoChoices => "to the emptier of two random ones",
        BalancingPolicy::LeastConnections => "to the server with the fewest requests",
        BalancingPolicy::LeastResponseTime => "to the one that has answered fastest",
    }
}

fn report_fault(config: &BalancingConfig) -> &'static str {
    match config.fault {
        ServerFault::Healthy => "works like the others",
        ServerFault::Slow if config.workers > 1 => "has one slot that takes three times as long",
        ServerFault::Slow => "takes three times as long",
        ServerFault::Fails => "fails at once",
    }
}

fn report_work(service_time_distribution: ServiceTimeDist) -> &'static str {
    match service_time_distribution {
        ServiceTimeDist::Deterministic => "always the same",
        ServiceTimeDist::Exponential => "random",
        ServiceTimeDist::Hyperexponential => "very uneven: a few need very much",
    }
}

fn report_staleness(staleness: Tick) -> String {
    if staleness == Tick::ZERO { "figures always fresh".to_owned() } else { format!("figures up to {staleness} old") }
}

fn report_outcome(result: &PolicyResult) -> [String; 2] {
    if !result.is_stable() {
        return ["A queue grows without end.".to_owned(), "Its server gets more than it can do.".to_owned()];
    }
    if !result.has_successes() && result.health.has_outages() {
        return ["Nobody gets an answer.".to_owned(), "All requests fail.".to_owned()];
    }
    if !result.has_successes() {
        return ["Nobody gets an answer.".to_owned(), "Server 1 gets all requests, and all of them fail.".to_owned()];
    }
    let headline = format!("{} on average.", format::response_time(result.mean.value));
    let detail = if result.has_unchecked_errors() {
        format!(
            "Server 1 gets {} of the requests, and all of them fail.",
            format::percent(result.first_server_share(), 1)
        )
    } else {
        format!("1 request in 100 takes more than {}.", format::response_time(result.p99().0 as f64))
    };
    [headline, detail]
}
