//! UI strings and text report of the queueing lab.

use faultline_model::maths::confidence::Mean;
use faultline_model::maths::estimates::slowest_of;
use faultline_model::maths::probability::Probability;
use faultline_model::maths::queueing::median_of_slowest_ppm;
use faultline_model::maths::throughput::{best_number, scaled};
use faultline_model::queueing::{BalancingPolicy, SERVERS_MAX, ServiceTimeDist};
use faultline_model::tick::Tick;

use super::run::{P99, QueuesRun, arrangement_means};
use super::settings::{Queueing, QueuesConfig};
use crate::ui::format::{fixed, format_thousands, significant};
use crate::viz::verdicts::{VerdictLine, VerdictStatus};

pub const VISUALISATION: &str = "The queue and its servers";
pub const BESIDE: &str = "Story and controls";
pub const BUSY: &str = "Servers are busy, in percent of the time";
pub const LOAD: &str = "Requests a second";
pub const SERVERS: &str = "Servers";
pub const QUEUEING: &str = "They queue";
pub const WORK: &str = "Work of a request";
pub const SERVICE: &str = "Time that a request needs by itself";
pub const SLOWNESS: &str = "One server takes so many times as long";
pub const SLO: &str = "Promise for 99 of 100 requests";
pub const FAN_OUT: &str = "Requests that a page needs";
pub const SERIAL: &str = "Work that one machine does at a time, in percent";
pub const COHERENCY: &str = "Cost of agreeing for each pair of machines, in percent";
pub const REQUESTS: &str = "Requests to simulate";
pub const SEED: &str = "Seed";
pub const SETTINGS: &str = "Settings";
pub const RESET: &str = "Start over";

pub const RUNNING: &str = "Simulating the requests …";
pub const STOPPED: &str = "Stopped. You still see the run before.";
pub const STOP: &str = "Stop";
pub const RESUME: &str = "Go on";

pub const CURVE: &str = "Response time by load";
pub const CURVE_X: &str = "Servers busy, % of the time";
pub const CURVE_Y: &str = "Response time on average, ms";
pub const FORMULA: &str = "formula";
pub const SIMULATED: &str = "simulated, with its 95 % interval";
pub const SIMULATED_PLAIN: &str = "simulated";

pub const TIMES: &str = "Who waits how long";
pub const TIMES_COLUMNS: [&str; 3] = ["Requests answered", "Simulated", "Formula"];
pub const TIMES_X: &str = "Time, ms";
pub const TIMES_Y: &str = "Requests that take longer, %";
pub const QUEUE_LENGTH: &str = "The queue over time";
pub const QUEUE_LENGTH_X: &str = "Time, s";
pub const QUEUE_LENGTH_Y: &str = "Requests in the service";
pub const QUEUE_LENGTH_HINT: &str = "The first tenth of the requests fills the queue and is not counted.";

pub const ARRANGEMENTS: &str = "The same power in other ways";
pub const ARRANGEMENTS_COLUMNS: [&str; 2] = ["Servers", "Response time on average"];
pub const ARRANGEMENTS_HINT: &str =
    "The same requests arrive, and all servers together can do the same. These are formulae.";

pub const MACHINES: &str = "More machines, less work";
pub const MACHINES_X: &str = "Machines";
pub const MACHINES_Y: &str = "Work done, compared with one machine";
pub const WITH_COHERENCY: &str = "they must agree";
pub const WITHOUT_COHERENCY: &str = "nobody needs to agree";
pub const MACHINES_HINT: &str = "This is a formula, the universal scalability law (Gunther, 1993). The queues above \
    leave out what machines lose by agreeing.";

pub fn queueing(queueing: Queueing) -> &'static str {
    match queueing {
        Queueing::Shared => "in one queue for all servers",
        Queueing::RoundRobin => "at each server, by turns",
        Queueing::Random => "at each server, by chance",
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
pub fn time(us: f64) -> String {
    let unit = if us < 100_000.0 { 100 } else { 1_000 };
    Tick((us / unit as f64 + 0.5) as u64 * unit).to_string()
}

/// Formats a time given in microseconds as milliseconds with four significant digits, for reports.
fn ms(us: f64) -> String {
    format!("{} ms", significant(us / 1_000.0))
}

fn tick_ms(time: Tick) -> String {
    ms(time.0 as f64)
}

fn servers(n: u16) -> String {
    if n == 1 { "1 server".to_owned() } else { format!("{n} servers") }
}

fn percent(share: f64) -> String {
    format!("{} %", fixed(share * 100.0, 1))
}

// --- The visualisation

/// Returns the two lines of Ana's speech bubble.
pub fn ana(run: &QueuesRun) -> (String, &'static str) {
    match run.is_stable() {
        true => (time(run.mean.value), "on average"),
        false => ("Too long".to_owned(), "and growing"),
    }
}

/// Summarises a run as a headline figure and a follow-up sentence.
pub fn outcome(run: &QueuesRun) -> [String; 2] {
    if !run.is_stable() {
        return ["The queue grows without end.".to_owned(), "A server gets more than it can do.".to_owned()];
    }
    [
        format!("{} on average.", time(run.mean.value)),
        format!("1 request in 100 takes more than {}.", time(run.p99().0 as f64)),
    ]
}

pub fn curve_description(run: &QueuesRun) -> String {
    format!("{CURVE}. At {} % busy: {}", utilisation(run), outcome(run)[0])
}

/// Formats the utilisation in per cent. It keeps one decimal, because the user's own figures rarely give a whole
/// number.
fn utilisation(run: &QueuesRun) -> String {
    fixed(run.paced().busy_permille() as f64 / 10.0, 1).trim_end_matches(".0").to_owned()
}

// --- Panels

/// The listed percentiles, as (quantile in millionths, label).
pub const PERCENTILES: [(u32, &str); 4] =
    [(500_000, "50 of 100"), (950_000, "95 of 100"), (P99, "99 of 100"), (999_000, "999 of 1,000")];

pub fn within(time: Tick) -> String {
    format!("within {}", tick_ms(time))
}

/// Formats the confidence interval of a mean.
fn interval(mean: Mean) -> String {
    format!("{} to {}", ms((mean.value - mean.half).max(0.0)), ms(mean.value + mean.half))
}

pub fn arrangement_names(n: u16) -> [String; 3] {
    if n == 1 {
        return ["1 server with a queue", "1 server with one queue", "1 server"].map(str::to_owned);
    }
    [
        format!("{n} servers with a queue each"),
        format!("{n} servers with one queue"),
        format!("1 server, {n} times as fast"),
    ]
}

pub fn no_formula() -> String {
    "no formula".to_owned()
}

/// Describes throughput under the universal scalability law, and the number of machines that maximises it.
pub fn scalability_summary(config: &QueuesConfig) -> String {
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

/// Describes the tail-latency amplification of a page that fans out to several requests.
pub fn fan_out_summary(config: &QueuesConfig, run: &QueuesRun) -> String {
    let calls = u32::from(config.fan_out);
    let hit = slowest_of(Probability::from_up(0.01), calls);
    let half = run.outcome.times.quantile(median_of_slowest_ppm(calls));
    let requests =
        if calls == 1 { "1 request".to_owned() } else { format!("{} requests", format_thousands(calls.into())) };
    format!(
        "A page that needs {requests} meets one of the slowest 1 % in {} % of the cases. Half of the pages take more than {}.",
        hit.percent(),
        tick_ms(half),
    )
}

// --- Guarantees

pub const AGREES: &str = "The simulation agrees with the formula";
pub const IN_TIME: &str = "99 of 100 requests are answered in time";
pub const STABLE: &str = "The queue settles";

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
    match run.is_stable() {
        true => "Every server can do more than it gets.".to_owned(),
        false if run.paced().busy_permille() < 1_000 => {
            "All servers together could do it. But one of them gets more than it can do.".to_owned()
        }
        false => "More requests arrive than all servers together can do.".to_owned(),
    }
}

fn in_time_sentence(config: &QueuesConfig, run: &QueuesRun) -> String {
    let slo = config.slo;
    let limit = match run.max_utilisation(slo) {
        None => String::new(),
        Some(0) => format!(" {slo} is too short at any load."),
        Some(load) => format!(" {slo} can be kept up to {load} % busy."),
    };
    match run.is_stable() {
        true => format!("99 of 100 take at most {}.{limit}", time(run.p99().0 as f64)),
        false => format!("The longer it runs, the longer they take.{limit}"),
    }
}

/// Compares the closed form with the simulation. It tolerates twice the confidence interval, because about 5 % of seeds
/// fall just outside it.
fn agreement(run: &QueuesRun) -> (VerdictStatus, String) {
    let Mean { value, half, .. } = run.mean;
    let closed = match &run.closed_form {
        Ok(closed) => closed.mean_us(),
        Err(reason) => return (VerdictStatus::NotTested, format!("No formula: {reason}.")),
    };
    let difference = (closed - value).abs();
    let position = match () {
        () if difference <= half => "inside",
        () if difference <= 2.0 * half => "just outside, as for about 5 seeds in 100",
        () => "outside",
    };
    let sentence = format!(
        "The formula says {} on average. The simulation says {}, with 95 % certainty {}: the formula lies {position}.",
        ms(closed),
        ms(value),
        interval(run.mean),
    );
    (if difference <= 2.0 * half { VerdictStatus::Holds } else { VerdictStatus::Violated }, sentence)
}

// --- Report

/// Formats the outcome as plain text.
pub fn report(config: &QueuesConfig, run: &QueuesRun) -> String {
    let mut lines = vec![setup_line(run)];
    lines.extend(simulated_lines(run));
    lines.extend(formula_lines(run));
    lines.push(format!("The queue {}", if run.is_stable() { "settles" } else { "grows without end" }));
    let verdict = if meets_slo(config, run) { "kept" } else { "broken" };
    lines.push(format!("Promise, 99 of 100 requests within {}: {verdict}", tick_ms(config.slo)));
    lines.push(fan_out_summary(config, run));
    let n = config.n;
    if n > 1 {
        let arrangement = |(name, mean): (String, Option<f64>)| format!("{name}: {}", mean.map_or_else(no_formula, ms));
        let arrangements: Vec<String> =
            arrangement_names(n).into_iter().zip(arrangement_means(&run.paced())).map(arrangement).collect();
        lines.push(format!("The same power. {}", arrangements.join("; ")));
        lines.push(format!("If they must agree: {}", scalability_summary(config)));
    }
    lines.join("\n") + "\n"
}

fn setup_line(run: &QueuesRun) -> String {
    let setup = &run.setup;
    let n = setup.n_queues * setup.n_servers;
    let queues = match (setup.n_queues, setup.rule) {
        (1, _) => "one queue",
        (_, BalancingPolicy::Turns) => "a queue each, by turns",
        (_, _) => "a queue each, by chance",
    };
    let slow = if setup.slowness > 1 { format!(", one takes {} times as long", setup.slowness) } else { String::new() };
    format!(
        "{}, {} % busy, {queues}{slow}; work: {}, {} on average",
        servers(n),
        utilisation(run),
        work(setup.work),
        tick_ms(setup.service),
    )
}

fn simulated_lines(run: &QueuesRun) -> Vec<String> {
    let outcome = &run.outcome;
    let percentile = |(ppm, name): (u32, &str)| format!("{name} within {}", tick_ms(outcome.times.quantile(ppm)));
    let waited = f64::from(outcome.n_waited) / f64::from(outcome.n_counted().max(1));
    vec![
        format!(
            "Simulated: {} on average (95 % interval {}), {} requests",
            ms(run.mean.value),
            interval(run.mean),
            format_thousands(run.setup.n_requests.into())
        ),
        format!("Simulated: {}", PERCENTILES.map(percentile).join(", ")),
        format!("Simulated: {} have to wait", percent(waited)),
    ]
}

fn formula_lines(run: &QueuesRun) -> Vec<String> {
    let closed = match &run.closed_form {
        Ok(closed) => closed,
        Err(reason) => return vec![format!("Formula: none, {reason}")],
    };
    let percentile = |(ppm, name): (u32, &str)| Some(format!("{name} within {}", tick_ms(closed.quantile(ppm)?)));
    let percentiles: Option<Vec<String>> = PERCENTILES.into_iter().map(percentile).collect();
    let mut lines = vec![format!("Formula: {} on average", ms(closed.mean_us()))];
    lines.extend(percentiles.map(|all| format!("Formula: {}", all.join(", "))));
    lines.push(format!(
        "Formula: {} have to wait, {} requests are there",
        percent(closed.waits()),
        fixed(closed.present(), 2)
    ));
    lines
}

// --- Challenge conditions

pub fn goal_busy(percent: u16) -> String {
    format!("at least {percent} % busy")
}

pub fn goal_servers(n: u16) -> String {
    format!("at most {}", servers(n))
}

pub fn goal_service(time: Tick) -> String {
    format!("each request needs at least {time} by itself")
}

pub fn goal_slowness(n: u16) -> String {
    format!("one server takes at least {n} times as long")
}

pub fn goal_slowest(limit: Tick, now: Tick) -> String {
    format!("99 of 100 requests within {limit} ({now} now)")
}

pub fn goal_page(limit: Tick, now: Tick) -> String {
    format!("half of the pages within {limit} ({now} now)")
}

pub fn goal_calls(n: u16) -> String {
    format!("a page needs at least {n} requests")
}
