//! UI strings of the load-balancing lab.

use faultline_model::queueing::rate_limit::{Limiter, MINUTE_MS, admitted, most_within};
use faultline_model::queueing::{BalancingPolicy, ServiceTimeDist};
use faultline_model::tick::Tick;

use super::run::{BalancingRun, PolicyResult};
use super::settings::{BalancingConfig, RULES, ServerFault};
use crate::ui::format::{fixed, format_thousands};
use crate::viz::verdicts::{VerdictLine, VerdictStatus};

pub const VISUALISATION: &str = "The servers and their queues";
pub const BESIDE: &str = "Story and controls";
pub const RULE: &str = "The next request goes";
pub const SERVERS: &str = "Servers";
pub const LOAD: &str = "Requests a second";
pub const SERVICE: &str = "Time that a request needs by itself";
pub const TIMEOUT: &str = "Callers wait";
pub const BUSY: &str = "Servers are busy, in percent of the time";
pub const STALENESS: &str = "The balancer’s figures are up to so old";
pub const FAULT: &str = "Server 1";
pub const WORKERS: &str = "Requests that a server works on at a time";
pub const WORK: &str = "Work of a request";
pub const LIMIT: &str = "Requests that a client may send in a minute";
pub const REQUESTS: &str = "Requests to simulate for each rule";
pub const SEED: &str = "Seed";
pub const SETTINGS: &str = "Settings";
pub const RESET: &str = "Start over";

pub const RUNNING: &str = "Simulating the requests …";
pub const STOPPED: &str = "Stopped. You still see the run before.";
pub const STOP: &str = "Stop";
pub const RESUME: &str = "Go on";

pub const COMPARED: &str = "The same requests under each rule";
pub const COMPARED_COLUMNS: [&str; 5] =
    ["The next request goes", "Answered on average", "99 of 100 within", "Formula", "Sent to server 1"];
pub const COMPARED_HINT: &str = "After ± stands half of the 95 % interval. The formula for two servers is exact for \
    very many of them.";

pub const LIMITS: &str = "Rate limits";
pub const LIMITS_COLUMNS: [&str; 3] = ["How it counts", "Most in 1 second", "Most in 60 seconds"];
pub const LIMITS_HINT: &str = "One client sends as much as it can, and begins just before a full minute. GCRA decides \
    like a token bucket.";

pub fn rule(rule: BalancingPolicy) -> &'static str {
    match rule {
        BalancingPolicy::Random => "to any server, by chance",
        BalancingPolicy::Turns => "to each server in turn",
        BalancingPolicy::Weighted => "in turn, to slow ones more rarely",
        BalancingPolicy::Client => "where its client always goes",
        BalancingPolicy::TwoChoices => "to the emptier of two random ones",
        BalancingPolicy::Fewest => "to the server with the fewest requests",
        BalancingPolicy::Quickest => "to the one that has answered fastest",
    }
}

pub fn fault(fault: ServerFault) -> &'static str {
    match fault {
        ServerFault::Healthy => "works like the others",
        ServerFault::Slow => "takes three times as long",
        ServerFault::Fails => "fails at once",
    }
}

pub fn work(work: ServiceTimeDist) -> &'static str {
    match work {
        ServiceTimeDist::Even => "always the same",
        ServiceTimeDist::Random => "random",
        ServiceTimeDist::Uneven => "very uneven: a few need very much",
    }
}

/// Formats a time given in microseconds, rounded to 0.1 ms below 100 ms and to 1 ms above.
fn time(us: f64) -> String {
    let unit = if us < 100_000.0 { 100 } else { 1_000 };
    Tick((us / unit as f64 + 0.5) as u64 * unit).to_string()
}

/// Formats a time given in microseconds as whole milliseconds, for tables and reports.
fn ms(us: f64) -> String {
    format!("{} ms", fixed(us / 1_000.0, 0))
}

/// Describes the age of the balancer's load information.
fn staleness(staleness: Tick) -> String {
    if staleness == Tick::ZERO { "figures always fresh".to_owned() } else { format!("figures up to {staleness} old") }
}

fn percent(share: f64) -> String {
    format!("{} %", fixed(share * 100.0, 1))
}

/// Returns the two lines of Ana's speech bubble.
pub fn ana(result: &PolicyResult, is_good: bool) -> (String, &'static str) {
    match result.is_stable() {
        true if result.has_successes() && is_good => (time(result.mean.value), "on average"),
        true if result.has_successes() => (time(result.mean.value), "is too long"),
        true => ("Errors".to_owned(), "and nothing else"),
        false => ("Too long".to_owned(), "and growing"),
    }
}

/// Summarises a policy's result as a headline figure and a follow-up sentence.
pub fn outcome(result: &PolicyResult) -> [String; 2] {
    if !result.is_stable() {
        return ["A queue grows without end.".to_owned(), "Its server gets more than it can do.".to_owned()];
    }
    if !result.has_successes() {
        return ["Nobody gets an answer.".to_owned(), "Server 1 gets all requests, and all of them fail.".to_owned()];
    }
    let headline = format!("{} on average.", time(result.mean.value));
    let detail = match result.setup.is_failing {
        true => {
            format!("Server 1 gets {} of the requests, and all of them fail.", percent(result.first_server_share()))
        }
        false => format!("1 request in 100 takes more than {}.", time(result.p99().0 as f64)),
    };
    [headline, detail]
}

/// Returns the cells of a policy's row in the comparison table.
pub fn cells(result: &PolicyResult) -> [String; 4] {
    let (mean, p99) = match result.is_stable() {
        true if !result.has_successes() => ("nobody is answered".to_owned(), "–".to_owned()),
        true => {
            let [mean, half] = [result.mean.value, result.mean.half].map(|us| fixed(us / 1_000.0, 0));
            (format!("{mean} ± {half} ms"), ms(result.p99().0 as f64))
        }
        false => ("grows without end".to_owned(), "–".to_owned()),
    };
    [mean, p99, result.closed_form_mean().map_or_else(|| "–".to_owned(), ms), percent(result.first_server_share())]
}

// --- Guarantees

const STABLE: &str = "No queue grows without end";
const NO_ERRORS: &str = "Nobody gets an error";
const BEATS_RANDOM: &str = "The rule is better than chance";

/// Returns a verdict for each guarantee of a policy.
pub fn verdicts(run: &BalancingRun, result: &PolicyResult) -> Vec<VerdictLine> {
    let line = |name: &str, holds: bool, sentence| VerdictLine {
        name: name.to_owned(),
        status: if holds { VerdictStatus::Holds } else { VerdictStatus::Violated },
        sentence,
        show_at: None,
    };
    let random = run.result(BalancingPolicy::Random);
    let failed = if result.setup.is_failing { result.first_server_share() } else { 0.0 };
    let mut lines = vec![
        line(STABLE, result.is_stable(), outcome(result)[0].clone()),
        line(NO_ERRORS, failed == 0.0, format!("{} of the requests fail.", percent(failed))),
    ];
    if result.setup.rule != BalancingPolicy::Random {
        let sentence = format!("By chance: {}", outcome(random)[0]);
        lines.push(line(BEATS_RANDOM, result.is_better_than(random), sentence));
    }
    lines
}

// --- Rate limiters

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
    format!("“{limit} a minute” can mean five different things.")
}

// --- Report

/// Formats the outcome as plain text.
pub fn report(config: &BalancingConfig, run: &BalancingRun) -> String {
    let busy = config.paced(config.rule).busy_permille();
    let mut lines = vec![format!(
        "{} servers, {} % busy; server 1 {}; {} at a time; work: {}; {}; {} requests for each rule",
        config.n,
        fixed(busy as f64 / 10.0, 1).trim_end_matches(".0"),
        fault(config.fault),
        config.workers,
        work(config.work),
        staleness(config.staleness),
        format_thousands(config.n_requests.into()),
    )];
    let selected = run.result(config.rule);
    lines.push(format!("The next request goes {}: {}", rule(config.rule), outcome(selected).join(" ")));
    lines.extend(RULES.iter().zip(&run.results).map(|((_, rule), result)| {
        let [mean, p99, formula, first] = cells(result);
        format!("{}: {mean}, 99 of 100 within {p99}, formula {formula}, server 1 gets {first}", self::rule(*rule))
    }));
    let random = run.result(BalancingPolicy::Random);
    let better = RULES.iter().zip(&run.results).filter(|(_, result)| result.is_better_than(random));
    let better: Vec<&str> = better.map(|((word, _), _)| *word).collect();
    lines
        .push(format!("Better than chance: {}", if better.is_empty() { "none".to_owned() } else { better.join(", ") }));
    lines.extend(LIMITERS.map(|(name, limiter)| {
        let [second, minute] = max_admitted(limiter, config.limit);
        format!("{} a minute, {name}: up to {second} in a second, {minute} in 60 seconds", config.limit)
    }));
    lines.join("\n") + "\n"
}

// --- Challenge conditions

pub fn goal_busy(percent: u16) -> String {
    format!("at least {percent} % busy")
}

pub fn goal_staleness(staleness: Tick) -> String {
    format!("figures up to {staleness} old, or older")
}

pub fn goal_fault(word: &str) -> String {
    match word {
        "slow" => "server 1 takes three times as long".to_owned(),
        _ => "server 1 fails at once".to_owned(),
    }
}

pub fn goal_mean(limit: Tick, result: &PolicyResult) -> String {
    format!("at most {limit} on average ({} now)", ana(result, true).0)
}

pub fn goal_failed(limit: u16, result: &PolicyResult) -> String {
    format!("at most {limit} % of the requests fail ({} now)", percent(result.first_server_share()))
}
