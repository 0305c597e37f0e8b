//! The words that several files of the queueing lab share, and its text report.

use faultline_model::statistics::confidence::Mean;
use faultline_model::statistics::probability::Probability;
use faultline_model::topics::estimates::slowest_of;
use faultline_model::topics::queueing::formulas::median_of_slowest_ppm;
use faultline_model::topics::queueing::{BalancingPolicy, SERVERS_MAX, ServiceTimeDist};
use faultline_model::topics::throughput::{best_number, scaled};
use faultline_model::units::tick::Tick;
use faultline_platform::format::{self, duration_against, fixed, format_thousands, significant_ms, time_in_ms};

use super::run::{P99, QueuesRun, arrangement_means};
use super::settings::QueuesConfig;

pub const BESIDE: &str = "Story and controls";
pub const SETTINGS: &str = "Workload of the long run";
pub const TIMES: &str = "Response time percentiles";
pub const QUEUE_LENGTH: &str = "Queue length over time";
pub const ARRANGEMENTS: &str = "Same capacity, three designs";
pub const MACHINES: &str = "Limits of scaling out";

/// Formats a time that a verdict compares with a limit.
pub fn time_against(now: Tick, limit: Tick) -> String {
    duration_against(now, limit, |now| format::response_time(now.0 as f64))
}

pub fn servers(n: u16) -> String {
    if n == 1 { "1 server".to_owned() } else { format!("{n} servers") }
}

// --- The visualisation

/// Formats the mean wait, for the picture and its caption.
pub fn mean_wait(run: &QueuesRun) -> String {
    if !run.is_stable() {
        "grows without bound".to_owned()
    } else if run.mean_wait < Tick::from_micros(50) {
        "0 ms".to_owned()
    } else {
        format::response_time(run.mean_wait.0 as f64)
    }
}

/// Summarises a run for screen readers.
pub fn outcome(run: &QueuesRun) -> String {
    if run.is_stable() {
        format!(
            "The mean response time is {}, and the p99 is {}.",
            format::response_time(run.mean.value),
            format::response_time(run.p99().0 as f64)
        )
    } else {
        "The queue grows without bound.".to_owned()
    }
}

/// Formats the utilisation in per cent. It keeps one decimal, because the user's own figures rarely give a whole
/// number.
pub fn utilisation(run: &QueuesRun) -> String {
    fixed(run.workload().busy_permille() as f64 / 10.0, 1).trim_end_matches(".0").to_owned()
}

/// Formats the confidence interval of a mean.
pub fn interval(mean: Mean) -> String {
    format!(
        "{} to {}",
        significant_ms((mean.value - mean.half_width).max(0.0)),
        significant_ms(mean.value + mean.half_width)
    )
}

pub fn arrangement_names(n: u16) -> [String; 3] {
    [
        format!("{n} servers with a queue each"),
        format!("{n} servers with one queue"),
        format!("1 server, {n} times as fast"),
    ]
}

pub fn no_formula() -> String {
    "no formula".to_owned()
}

pub fn meets_slo(config: &QueuesConfig, run: &QueuesRun) -> bool {
    run.is_stable() && run.p99() <= config.slo
}

pub fn stability_sentence(run: &QueuesRun) -> String {
    let sentence = if run.is_stable() {
        "Every server can work faster than its requests arrive."
    } else if run.workload().busy_permille() < 1_000 {
        "The total capacity is enough, but the slow server receives more requests than it can handle."
    } else {
        "Requests arrive at least as fast as the servers can handle them."
    };
    sentence.to_owned()
}

// --- Report

/// The percentiles as the report words them.
const REPORT_PERCENTILES: [(u32, &str); 4] =
    [(500_000, "50 of 100"), (950_000, "95 of 100"), (P99, "99 of 100"), (999_000, "999 of 1,000")];

/// Formats the outcome as plain text.
pub fn report(config: &QueuesConfig, run: &QueuesRun) -> String {
    let mut lines = vec![setup_line(run)];
    lines.extend(simulated_lines(run, config.slo));
    lines.extend(formula_lines(run));
    lines.push(format!("The queue {}", if run.is_stable() { "settles" } else { "grows without end" }));
    let verdict = if meets_slo(config, run) { "kept" } else { "broken" };
    lines.push(format!("Promise, 99 of 100 requests within {}: {verdict}", time_in_ms(config.slo)));
    lines.push(report_fan_out_summary(config, run));
    let n = config.n;
    if n > 1 {
        let arrangement =
            |(name, mean): (String, Option<f64>)| format!("{name}: {}", mean.map_or_else(no_formula, significant_ms));
        let arrangements: Vec<String> =
            arrangement_names(n).into_iter().zip(arrangement_means(&run.workload())).map(arrangement).collect();
        lines.push(format!("The same power. {}", arrangements.join("; ")));
        lines.push(format!("If they must agree: {}", report_scalability_summary(config)));
    }
    lines.extend(run.is_stable().then(|| format!("Mean wait: {}", time_in_ms(run.mean_wait))));
    lines.join("\n").replace('\u{a0}', " ") + "\n"
}

fn setup_line(run: &QueuesRun) -> String {
    let setup = &run.setup;
    let n = setup.n_queues * setup.n_servers;
    let queues = match (setup.n_queues, setup.policy) {
        (1, _) => "one queue",
        (_, BalancingPolicy::RoundRobin) => "a queue each, by turns",
        (_, _) => "a queue each, by chance",
    };
    let slow = if setup.slowness > 1 { format!(", one takes {} times as long", setup.slowness) } else { String::new() };
    format!(
        "{}, {} % busy, {queues}{slow}; work: {}, {} on average",
        servers(n),
        utilisation(run),
        report_work(setup.service_time_distribution),
        time_in_ms(setup.service),
    )
}

fn simulated_lines(run: &QueuesRun, slo: Tick) -> Vec<String> {
    let outcome = &run.outcome;
    let percentile = |(ppm, name): (u32, &str)| {
        format!("{name} within {}", duration_against(outcome.times.quantile(ppm), slo, time_in_ms))
    };
    let waited = f64::from(outcome.n_waited) / f64::from(outcome.n_counted().max(1));
    vec![
        format!(
            "Simulated: {} on average (95 % interval {}), {} requests",
            significant_ms(run.mean.value),
            interval(run.mean),
            format_thousands(run.setup.n_requests.into())
        ),
        format!("Simulated: {}", REPORT_PERCENTILES.map(percentile).join(", ")),
        format!("Simulated: {} have to wait", format::percent(waited, 1)),
    ]
}

fn formula_lines(run: &QueuesRun) -> Vec<String> {
    let closed = match &run.closed_form {
        Ok(closed) => closed,
        Err(reason) => return vec![format!("Formula: none, {reason}")],
    };
    let percentile = |(ppm, name): (u32, &str)| Some(format!("{name} within {}", time_in_ms(closed.quantile(ppm)?)));
    let percentiles: Option<Vec<String>> = REPORT_PERCENTILES.into_iter().map(percentile).collect();
    let mut lines = vec![format!("Formula: {} on average", significant_ms(closed.mean_us()))];
    lines.extend(percentiles.map(|all| format!("Formula: {}", all.join(", "))));
    lines.push(format!(
        "Formula: {} have to wait, {} requests are there",
        format::percent(closed.wait_probability(), 1),
        fixed(closed.mean_in_system(), 2)
    ));
    lines
}

fn report_work(work: ServiceTimeDist) -> &'static str {
    match work {
        ServiceTimeDist::Deterministic => "always the same",
        ServiceTimeDist::Exponential => "random",
        ServiceTimeDist::Hyperexponential => "very uneven: a few need very much",
    }
}

fn report_scalability_summary(config: &QueuesConfig) -> String {
    let QueuesConfig { serial, coherency, .. } = *config;
    let work = |n: u16| fixed(scaled(n.into(), serial, coherency), 2);
    let best = best_number(serial, coherency, SERVERS_MAX.into()) as u16;
    let now = match config.n {
        1 => "1 machine does its own work".to_owned(),
        n => format!("{n} machines do {} times the work of one", work(n)),
    };
    match best {
        SERVERS_MAX => format!("{now}. Up to {SERVERS_MAX} machines, each one more helps."),
        best => format!("{now}. {best} do most: {} times.", work(best)),
    }
}

fn report_fan_out_summary(config: &QueuesConfig, run: &QueuesRun) -> String {
    let calls = u32::from(config.fan_out);
    let hit = slowest_of(Probability::from_up(0.01), calls);
    let half = run.outcome.times.quantile(median_of_slowest_ppm(calls));
    let requests =
        if calls == 1 { "1 request".to_owned() } else { format!("{} requests", format_thousands(calls.into())) };
    format!(
        "A page that needs {requests} meets one of the slowest 1 % in {} % of the cases. Half of the pages take more than {}.",
        hit.percent(),
        time_in_ms(half),
    )
}
