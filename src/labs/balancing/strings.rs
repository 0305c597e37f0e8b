//! UI strings of the load-balancing lab.

use faultline_model::queueing::rate_limit::{Limiter, MINUTE_MS, most_within, passed};
use faultline_model::queueing::{Rule, Work};
use faultline_model::tick::Tick;

use super::run::{BalancingRun, Side};
use super::settings::{BalancingConfig, RULES, Trouble};
use crate::ui::format::{fixed, grouped};
use crate::viz::verdicts::{Standing, VerdictLine};

pub const STAGE: &str = "The servers and their queues";
pub const BESIDE: &str = "Story and controls";
pub const RULE: &str = "The next request goes";
pub const SERVERS: &str = "Servers";
pub const LOAD: &str = "Requests a second";
pub const SERVICE: &str = "Time that a request needs by itself";
pub const TIMEOUT: &str = "Callers wait";
pub const BUSY: &str = "Servers are busy, in percent of the time";
pub const NEWS: &str = "The balancer’s figures are up to so old";
pub const TROUBLE: &str = "Server 1";
pub const WORKERS: &str = "Requests that a server works on at a time";
pub const WORK: &str = "Work of a request";
pub const LIMIT: &str = "Requests that a client may send in a minute";
pub const REQUESTS: &str = "Requests to simulate for each rule";
pub const SEED: &str = "Seed";
pub const SETTINGS: &str = "Settings";
pub const RESET: &str = "Start over";

pub const DOING: &str = "Simulating the requests …";
pub const STOPPED: &str = "Stopped. You still see the run before.";
pub const STOP: &str = "Stop";
pub const GO_ON: &str = "Go on";

pub const COMPARED: &str = "The same requests under each rule";
pub const COMPARED_COLUMNS: [&str; 5] =
    ["The next request goes", "Answered on average", "99 of 100 within", "Formula", "Sent to server 1"];
pub const COMPARED_HINT: &str = "After ± stands half of the 95 % interval. The formula for two servers is exact for \
    very many of them.";

pub const LIMITS: &str = "Rate limits";
pub const LIMITS_COLUMNS: [&str; 3] = ["How it counts", "Most in 1 second", "Most in 60 seconds"];
pub const LIMITS_HINT: &str = "One client sends as much as it can, and begins just before a full minute. GCRA decides \
    like a token bucket.";

pub fn rule(rule: Rule) -> &'static str {
    match rule {
        Rule::Random => "to any server, by chance",
        Rule::Turns => "to each server in turn",
        Rule::Weighted => "in turn, to slow ones more rarely",
        Rule::Client => "where its client always goes",
        Rule::TwoChoices => "to the emptier of two random ones",
        Rule::Fewest => "to the server with the fewest requests",
        Rule::Quickest => "to the one that has answered fastest",
    }
}

pub fn trouble(trouble: Trouble) -> &'static str {
    match trouble {
        Trouble::Nothing => "works like the others",
        Trouble::Slow => "takes three times as long",
        Trouble::Fails => "fails at once",
    }
}

pub fn work(work: Work) -> &'static str {
    match work {
        Work::Even => "always the same",
        Work::Random => "random",
        Work::Uneven => "very uneven: a few need very much",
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
fn news(news: Tick) -> String {
    if news == Tick::ZERO { "figures always fresh".to_owned() } else { format!("figures up to {news} old") }
}

fn percent(share: f64) -> String {
    format!("{} %", fixed(share * 100.0, 1))
}

/// Returns the two lines of Ana's speech bubble.
pub fn ana(side: &Side, is_good: bool) -> (String, &'static str) {
    match side.settles() {
        true if side.answers() && is_good => (time(side.mean.value), "on average"),
        true if side.answers() => (time(side.mean.value), "is too long"),
        true => ("Errors".to_owned(), "and nothing else"),
        false => ("Too long".to_owned(), "and growing"),
    }
}

/// Summarises a policy's result as a headline figure and a follow-up sentence.
pub fn outcome(side: &Side) -> [String; 2] {
    if !side.settles() {
        return ["A queue grows without end.".to_owned(), "Its server gets more than it can do.".to_owned()];
    }
    if !side.answers() {
        return ["Nobody gets an answer.".to_owned(), "Server 1 gets all requests, and all of them fail.".to_owned()];
    }
    let figure = format!("{} on average.", time(side.mean.value));
    let rest = match side.setup.is_failing {
        true => format!("Server 1 gets {} of the requests, and all of them fail.", percent(side.first())),
        false => format!("1 request in 100 takes more than {}.", time(side.p99().0 as f64)),
    };
    [figure, rest]
}

/// Returns the cells of a policy's row in the comparison table.
pub fn cells(side: &Side) -> [String; 4] {
    let (mean, p99) = match side.settles() {
        true if !side.answers() => ("nobody is answered".to_owned(), "–".to_owned()),
        true => {
            let [mean, half] = [side.mean.value, side.mean.half].map(|us| fixed(us / 1_000.0, 0));
            (format!("{mean} ± {half} ms"), ms(side.p99().0 as f64))
        }
        false => ("grows without end".to_owned(), "–".to_owned()),
    };
    [mean, p99, side.formula().map_or_else(|| "–".to_owned(), ms), percent(side.first())]
}

// --- Guarantees

const SETTLES: &str = "No queue grows without end";
const ANSWERS: &str = "Nobody gets an error";
const CHANCE: &str = "The rule is better than chance";

/// Returns a verdict for each guarantee of a policy.
pub fn verdicts(run: &BalancingRun, side: &Side) -> Vec<VerdictLine> {
    let line = |name: &str, is_kept: bool, sentence| VerdictLine {
        name: name.to_owned(),
        standing: if is_kept { Standing::Kept } else { Standing::Broken },
        sentence,
        show_at: None,
    };
    let chance = run.side(Rule::Random);
    let failed = if side.setup.is_failing { side.first() } else { 0.0 };
    let mut lines = vec![
        line(SETTLES, side.settles(), outcome(side)[0].clone()),
        line(ANSWERS, failed == 0.0, format!("{} of the requests fail.", percent(failed))),
    ];
    if side.setup.rule != Rule::Random {
        let sentence = format!("By chance: {}", outcome(chance)[0]);
        lines.push(line(CHANCE, side.is_better_than(chance), sentence));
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
pub fn let_through(limiter: Limiter, limit: u16) -> [usize; 2] {
    let limiter = match limiter {
        Limiter::TokenBucket { size: 0 } => Limiter::TokenBucket { size: limit.into() },
        other => other,
    };
    let passed = passed(limiter, limit.into());
    [1_000, MINUTE_MS].map(|span| most_within(&passed, span))
}

pub fn limits_said(limit: u16) -> String {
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
        trouble(config.trouble),
        config.workers,
        work(config.work),
        news(config.news),
        grouped(config.n_requests.into()),
    )];
    let drawn = run.side(config.rule);
    lines.push(format!("The next request goes {}: {}", rule(config.rule), outcome(drawn).join(" ")));
    lines.extend(RULES.iter().zip(&run.sides).map(|((_, rule), side)| {
        let [mean, p99, formula, first] = cells(side);
        format!("{}: {mean}, 99 of 100 within {p99}, formula {formula}, server 1 gets {first}", self::rule(*rule))
    }));
    let chance = run.side(Rule::Random);
    let better = RULES.iter().zip(&run.sides).filter(|(_, side)| side.is_better_than(chance));
    let better: Vec<&str> = better.map(|((word, _), _)| *word).collect();
    lines
        .push(format!("Better than chance: {}", if better.is_empty() { "none".to_owned() } else { better.join(", ") }));
    lines.extend(LIMITERS.map(|(name, limiter)| {
        let [second, minute] = let_through(limiter, config.limit);
        format!("{} a minute, {name}: up to {second} in a second, {minute} in 60 seconds", config.limit)
    }));
    lines.join("\n") + "\n"
}

// --- Challenge conditions

pub fn goal_busy(percent: u16) -> String {
    format!("at least {percent} % busy")
}

pub fn goal_news(news: Tick) -> String {
    format!("figures up to {news} old, or older")
}

pub fn goal_trouble(word: &str) -> String {
    match word {
        "slow" => "server 1 takes three times as long".to_owned(),
        _ => "server 1 fails at once".to_owned(),
    }
}

pub fn goal_mean(limit: Tick, side: &Side) -> String {
    format!("at most {limit} on average ({} now)", ana(side, true).0)
}

pub fn goal_failed(limit: u16, side: &Side) -> String {
    format!("at most {limit} % of the requests fail ({} now)", percent(side.first()))
}
