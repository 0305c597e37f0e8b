//! UI strings and text report of the queueing lab.

use faultline_lab_kit::goals::ConditionText;
use faultline_model::statistics::confidence::Mean;
use faultline_model::statistics::probability::Probability;
use faultline_model::topics::estimates::slowest_of;
use faultline_model::topics::queueing::formulas::median_of_slowest_ppm;
use faultline_model::topics::queueing::{BalancingPolicy, SERVERS_MAX, ServiceTimeDist, Setup};
use faultline_model::topics::throughput::{best_number, scaled};
use faultline_model::units::tick::Tick;
use faultline_platform::format::{
    self, duration_against, exact_duration, fixed, format_thousands, significant_ms, time_in_ms,
};
use faultline_viz::verdicts::{VerdictLine, VerdictStatus};

use super::example::Pattern;
use super::example_text::whole_ms;
use super::run::{P99, QueuesRun, arrangement_means};
use super::settings::{Queueing, QueuesConfig};

pub const VISUALISATION: &str = "Arrivals, waits and service";
pub const BESIDE: &str = "Story and controls";
pub const EXAMPLE: &str = "Arrivals";
pub const COUNT: &str = "Requests a second";
pub const PRESSES: &str = "Changes in the picture";
pub const BUSY: &str = "Utilisation (%)";
pub const SERVERS: &str = "Servers";
pub const QUEUEING: &str = "Queues";
pub const SLOWNESS: &str = "Slowdown of one server (×)";
pub const SLO: &str = "Target for the p99 response time";
pub const FAN_OUT: &str = "Fan-out: requests per page";
pub const SERIAL: &str = "Serial share of the work, %";
pub const COHERENCY: &str = "Coordination cost per pair of servers, %";
pub const REQUESTS: &str = "Requests to simulate";
pub const SEED: &str = "Seed";
pub const SETTINGS: &str = "Workload of the long run";
pub const ASKING: &str = "The waits stay hidden until you have made your prediction.";
pub const PLAYING: &str = "Each upright bar is a wait, drawn at the moment when its request arrived.";
pub const PLAY_LONG_RUN: &str =
    "Raise the [utilisation](term:utilisation) and watch the waits grow. Then add servers: traffic grows with them.";

pub const RUNNING: &str = "Simulating the requests …";
pub const STOPPED: &str = "Stopped. The picture still shows the previous settings.";
pub const STOP: &str = "Stop";
pub const RESUME: &str = "Continue";

pub const BY_LOAD: &str = "Mean wait by utilisation";
pub const FORMULA: &str = "formula";
pub const SIMULATED: &str = "simulated";

pub const TIMES: &str = "Response time percentiles";
pub const TIMES_UNBOUNDED: &str =
    "The queue grows without bound, and so does every percentile. Lower the utilisation to see them.";
pub const TIMES_COLUMNS: [&str; 3] = ["Percentile", "Simulated", "Formula"];
pub const TIMES_X: &str = "Response time, ms";
pub const TIMES_Y: &str = "Requests that take longer, %";
pub const QUEUE_LENGTH: &str = "Queue length over time";
pub const QUEUE_LENGTH_X: &str = "Time, s";
pub const QUEUE_LENGTH_Y: &str = "Requests in the system";
pub const QUEUE_LENGTH_HINT: &str = "The first 10 % of the requests are a warm-up and are not counted.";

pub const ARRANGEMENTS: &str = "Same capacity, three designs";
pub const ARRANGEMENTS_NEED_SERVERS: &str =
    "Add a second server to compare a queue for each server, one shared queue, and one fast server.";
pub const ARRANGEMENTS_COLUMNS: [&str; 2] = ["Design", "Mean response time"];
pub const ARRANGEMENTS_HINT: &str =
    "All three have the same arrival rate and the same total capacity. The figures come from formulae.";

pub const MACHINES: &str = "Limits of scaling out";
pub const MACHINES_X: &str = "Servers";
pub const MACHINES_Y: &str = "Throughput, relative to one server";
pub const WITH_COHERENCY: &str = "with coordination";
pub const WITHOUT_COHERENCY: &str = "without coordination";
pub const MACHINES_HINT: &str = "The curves follow the universal scalability law (Gunther, 1993). The queues \
    in the picture ignore the cost of coordination.";

pub fn example(example: Option<Pattern>) -> &'static str {
    match example {
        Some(Pattern::Even) => "Evenly spaced",
        Some(Pattern::Burst) => "In a burst",
        None => "Long run",
    }
}

pub fn queueing(queueing: Queueing) -> &'static str {
    match queueing {
        Queueing::Shared => "One shared queue",
        Queueing::RoundRobin => "One per server, round robin",
        Queueing::Random => "One per server, random",
    }
}

/// Formats a time that a verdict compares with a limit.
fn time_against(now: Tick, limit: Tick) -> String {
    duration_against(now, limit, |now| format::response_time(now.0 as f64))
}

fn servers(n: u16) -> String {
    if n == 1 { "1 server".to_owned() } else { format!("{n} servers") }
}

// --- The visualisation

/// Names the kind of queue, in Kendall's notation where that applies.
pub fn queue_kind(setup: &Setup) -> String {
    let service = match setup.service_time_distribution {
        ServiceTimeDist::Deterministic => 'D',
        ServiceTimeDist::Exponential => 'M',
        ServiceTimeDist::Hyperexponential => 'G',
    };
    match setup.n_queues {
        1 if setup.slowness == 1 => format!("M/{service}/{}", setup.n_servers),
        n => format::pluralise(n.into(), "queue"),
    }
}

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

/// Formats the mean and the p99 of the response time. An unstable queue has neither.
pub fn response_times(run: &QueuesRun) -> String {
    let [mean, p99] = [run.mean.value, run.p99().0 as f64].map(format::response_time);
    if run.is_stable() { format!("mean response time: {mean}, p99: {p99}") } else { String::new() }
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

// --- Panels

/// The listed percentiles, as (quantile in millionths, label).
pub const PERCENTILES: [(u32, &str); 4] =
    [(500_000, "p50 (median)"), (950_000, "p95"), (P99, "p99"), (999_000, "p99.9")];

/// Formats the confidence interval of a mean.
fn interval(mean: Mean) -> String {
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

/// Describes throughput under the universal scalability law, and the number of servers that maximises it.
pub fn scalability_summary(config: &QueuesConfig) -> String {
    let QueuesConfig { serial, coherency, .. } = *config;
    let throughput = |n: u16| fixed(scaled(n.into(), serial, coherency), 2);
    let now = match config.n {
        1 => String::new(),
        n => format!("{n} servers have {} times the throughput of one. ", throughput(n)),
    };
    match best_number(serial, coherency, SERVERS_MAX.into()) as u16 {
        SERVERS_MAX => format!("{now}Up to {SERVERS_MAX} servers, each extra server adds throughput."),
        best => format!("{now}Throughput peaks at {}, at {} times that of one.", servers(best), throughput(best)),
    }
}

/// Describes the tail-latency amplification of a page that fans out to several requests.
pub fn fan_out_summary(config: &QueuesConfig, run: &QueuesRun) -> String {
    let calls = u32::from(config.fan_out);
    format!(
        "If a web page has a fan-out of {}, then {} % of pages include a request that is slower than the p99. The median page takes {}.",
        format_thousands(calls.into()),
        slowest_of(Probability::from_up(0.01), calls).percent(),
        time_in_ms(run.outcome.times.quantile(median_of_slowest_ppm(calls))),
    )
}

// --- Guarantees

pub const AGREES: &str = "The simulation agrees with the formula";
pub const IN_TIME: &str = "The p99 response time meets its target";
pub const STABLE: &str = "The queue is stable";

/// Returns a verdict for each guarantee.
pub fn verdicts(config: &QueuesConfig, run: &QueuesRun) -> Vec<VerdictLine> {
    let line = |name: &str, status, sentence| VerdictLine { name: name.to_owned(), status, sentence, show_at: None };
    let status_of = |holds: bool| if holds { VerdictStatus::Holds } else { VerdictStatus::Violated };
    let (agrees, reason) = agreement(run);
    vec![
        line(STABLE, status_of(run.is_stable()), stability_sentence(run)),
        line(IN_TIME, status_of(meets_slo(config, run)), in_time_sentence(config, run)),
        line(AGREES, agrees, reason),
    ]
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

fn in_time_sentence(config: &QueuesConfig, run: &QueuesRun) -> String {
    let slo = exact_duration(config.slo);
    let limit = match run.max_utilisation(config.slo) {
        None => String::new(),
        Some(0) => format!(" No utilisation is low enough for a target of {slo}."),
        Some(load) => format!(" The target of {slo} holds up to {load} % utilisation."),
    };
    if run.is_stable() {
        format!("The p99 is {}.{limit}", time_against(run.p99(), config.slo))
    } else {
        format!("Response times keep growing.{limit}")
    }
}

/// Compares the closed form with the simulation. It tolerates twice the confidence interval, because about 5 % of seeds
/// fall just outside it.
fn agreement(run: &QueuesRun) -> (VerdictStatus, String) {
    let Mean { value, half_width, .. } = run.mean;
    let closed = match &run.closed_form {
        Ok(closed) => closed.mean_us(),
        Err(reason) => return (VerdictStatus::NotTested, format!("No formula: {reason}.")),
    };

    let difference = (closed - value).abs();
    let position = if difference <= half_width {
        "inside"
    } else if difference <= 2.0 * half_width {
        "just outside, as it does for about 5 % of seeds"
    } else {
        "outside"
    };
    let sentence = format!(
        "The formula gives a mean of {}, and the simulation {}. Its 95 % confidence interval is {}, so the formula lies {position}.",
        significant_ms(closed),
        significant_ms(value),
        interval(run.mean),
    );
    (if difference <= 2.0 * half_width { VerdictStatus::Holds } else { VerdictStatus::Violated }, sentence)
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

// --- Challenge conditions

pub const GOAL_LONG_RUN: &str = "Under Arrivals, choose “Long run”";
pub const GOAL_EXAMPLE: &str = "Under Arrivals, choose “In a burst”";

pub fn goal_anas_wait(limit: Tick, now: Tick) -> ConditionText {
    ConditionText::now(format!("Ana waits at most {}", whole_ms(limit)), whole_ms(now))
}

pub fn goal_busy(percent: u16) -> String {
    format!("Utilisation is at least {percent} %")
}

pub fn goal_servers(n: u16) -> String {
    format!("At most {}", servers(n))
}

pub fn goal_service(time: Tick) -> String {
    format!("The service time is at least {time}")
}

pub fn goal_slowness(n: u16) -> String {
    format!("One server is at least {n} times slower")
}

/// Formats a time beside its limit. An unstable queue has none.
fn time_now(now: Option<Tick>, limit: Tick) -> String {
    now.map_or_else(|| "unbounded".to_owned(), |now| time_against(now, limit))
}

pub fn goal_slowest(limit: Tick, now: Option<Tick>) -> ConditionText {
    ConditionText::now(format!("The p99 is at most {}", exact_duration(limit)), time_now(now, limit))
}

pub fn goal_page(limit: Tick, now: Option<Tick>) -> ConditionText {
    let wanted = format!("Half of the pages load within {}", exact_duration(limit));
    ConditionText::now(wanted, time_now(now, limit))
}

pub fn goal_calls(n: u16) -> String {
    format!("A page needs at least {n} requests")
}
