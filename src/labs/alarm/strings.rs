//! UI strings of the alerting lab: labels, descriptions, verdicts and the text report.

use faultline_model::alerting::{AlarmOutcome, Closed, RULES as ALL, Rule, Settings};
use faultline_model::maths::confidence::Mean;
use faultline_model::maths::estimates::failures_allowed;
use faultline_model::maths::probability::Chance;
use faultline_model::tick::Tick;

use super::run::Facts;
use super::view_model::Watch;
use crate::lab_kit::prometheus_rules::{gone_percent, limit_ppm, long_window, pace, percent};
use crate::lab_kit::service_inputs::Follows;
use crate::ui::format::{fixed, grouped};
use crate::viz::verdicts::{Standing, VerdictLine};

pub const ERRORS: &str = "Requests that fail";
pub const CURVE: &str = "Errors over time (or draw them into the chart)";
pub const OTHER_CURVE: &str = "As drawn or written";
/// Preset error curves, as (notation, label).
pub const CURVES: &[(&str, &str)] = &[
    ("10m 100%", "All"),
    ("10m 10%", "One in ten"),
    ("10m 1%", "One in a hundred"),
    ("10m 0.5%", "One in two hundred"),
    ("0s 0.05%", "One in two thousand, all the time"),
    ("10m 100%; 20m 0%", "All, for ten minutes"),
    ("10m 0.2%; 20m 0.5%; 30m 1%; 40m 2%; 50m 5%; 1h 10%; 1h10m 20%", "More and more"),
    ("10m 100%; 10m20s 0%; 30m 100%; 30m20s 0%; 50m 100%; 50m20s 0%", "All, for 20 seconds, three times"),
];
pub const LOAD: &str = "Requests an hour";
pub const OBJECTIVE: &str = "Requests that must succeed";
pub const RULES: [&str; 3] = [
    "Wake her if an hour uses up 2 % of a month’s errors",
    "Wake her if 6 hours use up 5 % of a month’s errors",
    "Write a ticket if 3 days use up 10 % of a month’s errors",
];
pub const SHORT: &str = "Each rule has a short window, too";
pub const LEAST: &str = "Failed requests that an alarm needs";
pub const LENGTH: &str = "Length of the run";
pub const SEED: &str = "Seed";

pub const SERVICE: &str = "The service";
pub const ALARMS: &str = "The alarms";
pub const RESULTS_HEAD: [&str; 2] = ["Of this run", "Result"];
pub const BY_RULE: &str = "When each rule rings";
pub const BY_RULE_HEAD: [&str; 3] = ["Rule", "Rang after", "Formula"];
pub const BY_RULE_HINT: &str = "The formula is: long window × burn rate × allowed share / share of errors.";

// Labels in the visualisation.
pub const FAILING: &str = "Requests that fail";
pub const MAY_FAIL: &str = "may fail";
pub const JAR: &str = "May fail this month";
pub const LEFT: &str = "left";
pub const BEN: &str = "Ben";
pub const FAILS: &str = "It fails";
pub const SOME_FAIL: &str = "Mostly fine";
pub const WORKS: &str = "It works";
/// Rule actions. They also label the bars below the chart.
pub const RINGS: &str = "rings";
pub const TICKET: &str = "ticket";

pub fn objective(allowed_ppm: u32) -> &'static str {
    match allowed_ppm {
        10_000 => "99 %",
        5_000 => "99.5 %",
        1_000 => "99.9 %",
        500 => "99.95 %",
        _ => "99.99 %",
    }
}

pub fn length(length: Tick) -> &'static str {
    match length.0 / Tick::HOUR.0 {
        0 => "30 minutes",
        2 => "2 hours",
        12 => "12 hours",
        24 => "1 day",
        120 => "5 days",
        _ => "30 days",
    }
}

/// Formats a configured rate as a percentage: `0.05 %`.
pub fn share(ppm: u32) -> String {
    format!("{}\u{a0}%", percent(ppm))
}

/// Formats a duration to about two significant digits: `52 s`, `8.6 min`, `3.6 h`.
pub fn span(span: Tick) -> String {
    let (unit, name) = match span {
        Tick::ZERO => return "0".to_owned(),
        span if span.0 < 2 * Tick::MINUTE.0 => (Tick::SECOND, "s"),
        span if span.0 < 2 * Tick::HOUR.0 => (Tick::MINUTE, "min"),
        span if span.0 < 3 * Tick::DAY.0 => (Tick::HOUR, "h"),
        _ => (Tick::DAY, "days"),
    };
    let decimals = if unit == Tick::SECOND { 0 } else { 1 };
    let number = fixed(span.0 as f64 / unit.0 as f64, decimals);
    format!("{}\u{a0}{name}", number.trim_end_matches(".0"))
}

fn window_name(window: Tick) -> &'static str {
    match window.0 / Tick::MINUTE.0 {
        5 => "5 minutes",
        30 => "30 minutes",
        60 => "hour",
        360 => "6 hours",
        _ => "3 days",
    }
}

/// Describes the paging threshold for the user's own request rate.
pub fn follows(settings: &Settings) -> Follows {
    let rules = ALL.iter().zip(settings.has_rule);
    let Some((rule, _)) = rules.into_iter().find(|(rule, has_it)| rule.is_page && *has_it) else {
        return Follows { figure: "Nobody is woken.".to_owned(), is_bad: true, rest: NO_RULE.to_owned() };
    };
    let hours = rule.long.0 / Tick::HOUR.0;
    let failed = u64::from(settings.per_hour) * hours * u64::from(limit_ppm(settings, rule)) / 1_000_000;
    let figure = format!("{} failures in {} wake somebody.", grouped(failed), long_window(rule.long));
    Follows { figure, is_bad: false, rest: pace(settings, rule) }
}

/// Describes a rule's condition, in terms of budget spent, and its action.
pub fn watch(rule: &Rule, has_short: bool, is_ringing: bool) -> [String; 2] {
    let when = format!("{}\u{a0}% gone in {}", gone_percent(rule), long_window(rule.long));
    let does = match (rule.is_page, is_ringing) {
        (true, true) => RINGS,
        (true, false) => "ring",
        (false, _) => TICKET,
    };
    match has_short {
        true => [format!("{when}, and"), format!("errors in {}: {does}", window_name(rule.short))],
        false => [format!("{when}:"), does.to_owned()],
    }
}

/// Describes the visualisation at time `at` for screen readers.
pub fn moment(at: Tick, failing_ppm: u32, left_permille: u32, is_called: bool, watches: &[Watch]) -> String {
    let phone = if is_called { "Ana’s phone rings" } else { "Ana sleeps" };
    let left = left(left_permille);
    let mut description = format!(
        "After {}, {} of the requests fail. {left} of the errors are left that may happen in a month. {phone}.",
        span(at),
        share(failing_ppm)
    );
    for Watch { says, .. } in watches.iter().filter(|watch| watch.is_ringing) {
        description += &format!(" {}.", says.join(" "));
    }
    description
}

/// Formats the remaining error budget.
pub fn left(permille: u32) -> String {
    format!("{}\u{a0}%", permille.div_ceil(10))
}

/// Formats the monthly error budget as a number of requests.
pub fn budget(settings: &Settings) -> String {
    format!("{} requests", grouped(settings.budget_millionths() / 1_000_000))
}

/// Returns the chart label for the first page.
pub fn call(facts: &Facts) -> String {
    match (facts.n_for_nothing, facts.called_after) {
        (0, after) => format!("rings after {}", span(after.unwrap_or_default())),
        (1, _) => "a false alarm".to_owned(),
        (n, _) => format!("{n} false alarms"),
    }
}

// --- Events

pub fn fails(ppm: u32) -> String {
    format!("{} of the requests fail from now on", share(ppm))
}

/// Names a rule by its long window and burn rate.
fn rule_name(rule: &Rule) -> String {
    let whole = if rule.rate_tenths.is_multiple_of(10) { 0 } else { 1 };
    let rate = fixed(f64::from(rule.rate_tenths) / 10.0, whole);
    format!("Last {}, burn rate {rate}", window_name(rule.long))
}

pub fn begins(rule: &Rule) -> String {
    let does = if rule.is_page { "wakes Ana" } else { "writes a ticket" };
    format!("the rule for the last {} {does}", window_name(rule.long))
}

pub fn ends(rule: &Rule) -> String {
    format!("the rule for the last {} is quiet again", window_name(rule.long))
}

// --- Verdicts and the report

/// Share of the 30-day error budget, in thousandths, that may be spent without a page.
const USED_MAX: u64 = 100;
/// Longest acceptable reset time.
const RINGS_ON_MAX: Tick = Tick(30 * Tick::MINUTE.0);

/// Returns a verdict for each alerting guarantee, violations first.
pub fn verdicts(facts: &Facts) -> Vec<VerdictLine> {
    let line = |name: &str, standing: Standing, sentence: String, show_at: Option<Tick>| VerdictLine {
        name: name.to_owned(),
        standing,
        sentence,
        show_at: show_at.filter(|_| standing == Standing::Broken),
    };
    let judged = |is_kept: bool| if is_kept { Standing::Kept } else { Standing::Broken };
    let used = permille(facts.used_permille);
    let (woken, finding) = match (facts.trouble, facts.called_after) {
        (None, _) => (Standing::NotTested, "No more requests fail than may.".to_owned()),
        (_, Some(after)) => (Standing::Kept, format!("Somebody was woken after {}.", span(after))),
        (_, None) => (
            judged(facts.used_permille <= USED_MAX),
            format!("Nobody was woken. The errors used up {used} of what may fail in 30 days."),
        ),
    };
    let ended = match facts.rang_on {
        _ if facts.called_after.is_none() => Standing::NotTested,
        Some(after) => judged(after <= RINGS_ON_MAX),
        None => Standing::Kept,
    };
    let nothing_at = facts.calls.iter().map(|[from, _]| *from).find(|_| facts.n_for_nothing > 0);
    let mut lines = vec![
        line("Much trouble wakes somebody", woken, finding, facts.trouble.map(|[_, until]| until)),
        line(
            "The alarm ends soon after the errors",
            ended,
            format!("It rang on for: {}.", rang_on(facts)),
            facts.trouble.map(|[_, until]| until),
        ),
        line(
            "There are no false alarms",
            judged(facts.n_for_nothing == 0),
            format!("False alarms, while no more requests failed than may: {}.", facts.n_for_nothing),
            nothing_at,
        ),
    ];
    lines.sort_by_key(|line| line.standing != Standing::Broken);
    lines
}

fn permille(permille: u64) -> String {
    format!("{}\u{a0}%", fixed(permille as f64 / 10.0, 1))
}

fn rang_on(facts: &Facts) -> String {
    facts.rang_on.map_or_else(|| "not at all".to_owned(), span)
}

/// Returns the rows of the results table as (name, value).
pub fn results(settings: &Settings, facts: &Facts) -> Vec<[String; 2]> {
    let woken = match (facts.trouble, facts.called_after) {
        (None, _) => "there is no trouble".to_owned(),
        (_, None) => "nobody".to_owned(),
        (_, Some(after)) => format!("after {}", span(after)),
    };
    let all = [
        ("Somebody is woken", woken),
        ("The alarm rings on after the errors for", rang_on(facts)),
        ("False alarms", facts.n_for_nothing.to_string()),
        ("Used up of what may fail in 30 days", permille(facts.used_permille)),
        ("Requests that may fail in 30 days", (settings.budget_millionths() / 1_000_000).to_string()),
    ];
    all.map(|(name, result)| [name.to_owned(), result]).into()
}

/// Shown when the rule can never fire.
const NEVER: &str = "never";
/// Shown when the run ended before the rule fired.
const NOT_YET: &str = "not within the run";

/// Returns a row for each enabled rule: its name, its simulated detection time and its closed-form detection time.
pub fn by_rule(settings: &Settings, outcome: &AlarmOutcome, facts: &Facts) -> Vec<[String; 3]> {
    let after = |rings: &[[Tick; 2]]| {
        let [from, _] = facts.trouble?;
        faultline_model::alerting::first_after(rings, from)
    };
    let rules = ALL.iter().zip(&outcome.rings).enumerate().filter(|(nth, _)| settings.has_rule[*nth]);
    rules
        .map(|(_, (rule, rings))| {
            let (closed, silent) = match settings.closed(rule) {
                None => ("no formula".to_owned(), NOT_YET),
                Some(Closed::Never) => (NEVER.to_owned(), NEVER),
                Some(Closed::After(after)) => (span(after), NOT_YET),
            };
            let rang = match facts.trouble {
                None => format!("{} false alarms", rings.len()),
                Some(_) => after(rings).map_or_else(|| silent.to_owned(), span),
            };
            [rule_name(rule), rang, closed]
        })
        .collect()
}

/// Formats the outcome as plain text. Evidence in the content files is checked against this report.
pub fn report(settings: &Settings, outcome: &AlarmOutcome, facts: &Facts, quiet: &[u32]) -> String {
    let results = results(settings, facts).into_iter().map(|[name, result]| format!("{name}: {result}"));
    let rules = by_rule(settings, outcome, facts);
    let rules = rules.into_iter().map(|[rule, after, formula]| format!("{rule}: {after} (formula: {formula})"));
    let quiet = format!("{QUIET_CALLS}: {} (formula: {})", calls(quiet), calls_closed(settings));
    // Content files use ordinary spaces.
    results.chain(rules).chain([quiet]).collect::<Vec<_>>().join("\n").replace('\u{a0}', " ")
}

// --- False alerts

pub const QUIET: &str = "False alarms";
pub const QUIET_HINT: &str = "A hundred months in which half as many requests fail as may. So every call is a false alarm. The number is a mean with its 95 % interval.";
pub const QUIET_HEAD: [&str; 3] = ["Requests an hour", "False alarms a month", "Formula"];
pub const QUIET_CALLS: &str = "False alarms a month";
pub const QUIET_WORK: crate::platform::jobs::Words = crate::platform::jobs::Words {
    doing: "Living through a hundred months …",
    stopped: "Stopped. The table is not complete.",
    stop: "Stop",
    go_on: "Go on",
};

/// Formats the mean number of pages per month. With no pages at all, gives the upper bound 3/n (the rule of three).
pub fn calls(months: &[u32]) -> String {
    match Mean::of(months.iter().map(|n| f64::from(*n))) {
        Some(mean) if mean.value > 0.0 => format!("{} ± {}", fixed(mean.value, 1), fixed(mean.half, 1)),
        _ => format!("0 (at most {})", fixed(3.0 / months.len().max(1) as f64, 2)),
    }
}

/// Formats the closed-form number of pages per month. There is one only if a single failed request is enough to page.
pub fn calls_closed(settings: &Settings) -> String {
    let suffices = |(nth, rule): (usize, &Rule)| {
        let asked = u64::from(settings.per_hour) * (rule.long.0 / Tick::HOUR.0);
        let limit = u64::from(rule.rate_tenths * settings.allowed_ppm) * asked;
        settings.has_rule[nth] && rule.is_page && limit < 10_000_000
    };
    if settings.n_failed_min > 1 || !ALL.iter().enumerate().any(suffices) {
        return "none".to_owned();
    }
    let succeeding = Chance::from_down(f64::from(settings.allowed_ppm / 2) / 1e6);
    fixed(failures_allowed(succeeding, f64::from(settings.per_hour) * 720.0), 1)
}

// --- Mean or percentile

pub const SLOW: &str = "Would the response time have rung?";
pub const SLOW_HINT: &str = "Suppose those requests do not fail, but take 2 s instead of 10 ms. An alarm on the mean or the median may see nothing. A high percentile does.";
pub const SLOW_HEAD: [&str; 2] = ["Response time at the worst moment", "Result"];

/// Returns the mean and percentiles of latency when `slow_ppm` of a million requests take 2 s and the rest take 10 ms.
pub fn response_times(slow_ppm: u32) -> Vec<[String; 2]> {
    let mean_ms = 10.0 + 1_990.0 * f64::from(slow_ppm) / 1e6;
    let at = |name: &str, above_ppm: u32| {
        [name.to_owned(), if slow_ppm > above_ppm { "2000\u{a0}ms" } else { "10\u{a0}ms" }.to_owned()]
    };
    vec![
        ["Mean".to_owned(), format!("{}\u{a0}ms", fixed(mean_ms, 0))],
        at("Median", 500_000),
        at("95th percentile", 50_000),
        at("99th percentile", 10_000),
        at("99.9th percentile", 1_000),
    ]
}

// --- Prometheus rule export

pub const EXPORT: &str = "Prometheus";
pub const EXPORT_HINT: &str = "The three alarms that the Site Reliability Workbook advises, as a rule file for Prometheus. Replace the metric http_requests_total and the label code by those of your service. Prometheus looks at the rules once a minute by default, so an alarm may come a minute later than here.";
pub const SAVE: &str = "Save the rules";
pub const ONLY_CHOSEN: &str = "Only the alarms that this run has";
const NO_RULE: &str = "Choose an alarm in the settings.";

// --- Challenge conditions

pub fn goal_woken(max: &str, now: Option<Tick>) -> String {
    let now = now.map_or_else(|| "nobody is woken".to_owned(), |after| format!("after {}", span(after)));
    format!("Somebody is woken within {max} minutes (now: {now})")
}

pub fn goal_rings_on(max: &str, now: &Facts) -> String {
    format!("The alarm rings on for at most {max} minutes (now: {})", rang_on(now))
}

pub fn goal_nothing(max: &str, now: usize) -> String {
    format!("At most {max} false alarms (now {now})")
}

pub fn goal_calls(max: &str, now: usize) -> String {
    format!("At most {max} calls (now {now})")
}

pub fn goal_used(min: &str, now: u64) -> String {
    format!("The errors use up at least {min} % of what may fail in 30 days (now {})", permille(now))
}

pub fn goal_load(max: &str) -> String {
    format!("At most {max} requests an hour")
}

pub fn goal_objective(min: &str) -> String {
    format!("At least {min} % of the requests must succeed")
}

pub fn goal_outage(min: &str) -> String {
    format!("More requests fail than may, for at least {min} minutes")
}
