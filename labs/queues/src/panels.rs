//! Charts and tables of the queueing lab. Each shows the closed form, if there is one, next to the simulation.

use faultline_lab_kit::controls::fields;
use faultline_lab_kit::page_state::session::Session;
use faultline_model::statistics::probability::Probability;
use faultline_model::topics::estimates::slowest_of;
use faultline_model::topics::queueing::formulas::median_of_slowest_ppm;
use faultline_model::topics::queueing::{SERVERS_MAX, Workload};
use faultline_model::topics::throughput::{best_number, scaled};
use faultline_model::units::decimal::Decimal;
use faultline_model::units::tick::Tick;
use faultline_platform::format::{self, fixed, format_thousands, time_in_ms};
use faultline_ui::table::{head, row, table};
use faultline_ui::widgets::{client_only, hint, panel, paragraph, status};
use faultline_viz::chart::{Axis, Chart, Series, chart};
use yew::prelude::*;

use super::run::{P99, QueuesRun};
use super::settings::QueuesConfig;
use super::strings;

/// Number of points on a plotted curve.
const N_POINTS: u32 = 60;
const MS: f64 = 1_000.0;

fn axis(label: &str, to: f64, decimals: u32) -> Axis {
    Axis { label: label.to_owned(), from: 0.0, to, is_log: false, decimals }
}

fn series(name: &str, points: Vec<(f64, f64)>) -> Series {
    Series { name: name.to_owned(), points, band: Vec::new() }
}

const TIMES_UNBOUNDED: &str =
    "The queue grows without bound, and so does every percentile. Lower the utilisation to see them.";

/// Renders the distribution of response times, as percentiles and as a tail plot.
pub fn latency_distribution(config: &QueuesConfig, run: &QueuesRun, is_narrow: bool) -> Html {
    if !run.is_stable() {
        return panel("times", strings::TIMES, vec![paragraph(TIMES_UNBOUNDED)]);
    }

    let fan_out = paragraph(fan_out_summary(config, run));
    panel("times", strings::TIMES, vec![percentile_table(run), fan_out, tail_plot(config, run, is_narrow)])
}

/// Describes the tail-latency amplification of a page that fans out to several requests.
fn fan_out_summary(config: &QueuesConfig, run: &QueuesRun) -> String {
    let calls = u32::from(config.fan_out);
    format!(
        "If a web page has a fan-out of {}, then {} % of pages include a request that is slower than the p99. \
         The median page takes {}.",
        format_thousands(calls.into()),
        slowest_of(Probability::from_up(0.01), calls).percent(),
        time_in_ms(run.outcome.times.quantile(median_of_slowest_ppm(calls))),
    )
}

/// The listed percentiles, as (quantile in millionths, label).
const PERCENTILES: [(u32, &str); 4] = [(500_000, "p50 (median)"), (950_000, "p95"), (P99, "p99"), (999_000, "p99.9")];

fn percentile_table(run: &QueuesRun) -> Html {
    let rows = PERCENTILES.map(|(ppm, name)| {
        let simulated = time_in_ms(run.outcome.times.quantile(ppm));
        let exact = run.closed_form.as_ref().ok().and_then(|closed| closed.quantile(ppm));
        row(name, vec![simulated, exact.map_or_else(strings::no_formula, time_in_ms)])
    });
    table(strings::TIMES, &head(&["Percentile", "Simulated", "Formula"]), rows.to_vec())
}

/// Renders the share of requests that take longer than each time, up to the p99.9.
fn tail_plot(config: &QueuesConfig, run: &QueuesRun, is_narrow: bool) -> Html {
    let times = &run.outcome.times;
    let last = times.quantile(999_000).0.max(1);
    let samples = || (0..=N_POINTS).map(|nth| Tick(last * u64::from(nth) / u64::from(N_POINTS)));
    let point = |time: Tick, share: f64| (time.0 as f64 / MS, share * 100.0);

    let closed = run.closed_form.as_ref().ok();
    let exact: Option<Vec<(f64, f64)>> =
        samples().map(|time| Some(point(time, closed?.tail_probability(time)?))).collect();
    let simulated = samples().map(|time| point(time, f64::from(times.slower_ppm(time)) / 1e6)).collect();
    let exact = exact.map(|points| series("formula", points));

    let last_ms = last as f64 / MS;
    chart(&Chart {
        description: strings::outcome(run),
        x: axis("Response time, ms", last_ms, 0),
        y: axis("Requests that take longer, %", 100.0, 2),
        series: exact.into_iter().chain([series("simulated", simulated)]).collect(),
        markers: Vec::new(),
        cursor: Some(config.slo.0 as f64 / MS).filter(|slo| *slo <= last_ms),
        is_narrow,
    })
}

const QUEUE_LENGTH_Y: &str = "Requests in the system";

/// Renders the number of requests in the system over time.
pub fn queue_length(run: &QueuesRun, is_narrow: bool) -> Html {
    let seconds = |time: Tick| time.0 as f64 / Tick::SECOND.0 as f64;
    let points: Vec<(f64, f64)> = run.outcome.samples.iter().map(|(at, n)| (seconds(*at), f64::from(*n))).collect();
    let y_max = points.iter().map(|(_, n)| *n).fold(1.0, f64::max);
    let spec = Chart {
        description: strings::stability_sentence(run),
        x: axis("Time, s", points.last().map_or(1.0, |(at, _)| *at).max(0.001), 1),
        y: axis(QUEUE_LENGTH_Y, y_max, 0),
        series: vec![series(QUEUE_LENGTH_Y, points)],
        markers: Vec::new(),
        cursor: None,
        is_narrow,
    };
    panel(
        "presence",
        strings::QUEUE_LENGTH,
        vec![
            status(strings::stability_sentence(run)),
            chart(&spec),
            hint("The first 10 % of the requests are a warm-up and are not counted."),
        ],
    )
}

/// Renders the mean response time of three arrangements with the same load and total capacity.
pub fn arrangements(workload: &Workload) -> Html {
    let n = workload.setup.n_queues * workload.setup.n_servers;
    let line = |(name, mean): (String, Option<f64>)| {
        row(name, vec![mean.map_or_else(strings::no_formula, format::response_time)])
    };
    let rows =
        strings::arrangement_names(n).into_iter().zip(super::run::arrangement_means(workload)).map(line).collect();
    if n == 1 {
        return panel(
            "ways",
            strings::ARRANGEMENTS,
            vec![hint(
                "Add a second server to compare a queue for each server, one shared queue, and one fast server.",
            )],
        );
    }
    panel(
        "ways",
        strings::ARRANGEMENTS,
        vec![
            table(strings::ARRANGEMENTS, &head(&["Design", "Mean response time"]), rows),
            hint("All three have the same arrival rate and the same total capacity. The figures come from formulae."),
        ],
    )
}

/// Renders the universal scalability law: throughput against the number of machines that must coordinate.
pub fn scalability(session: &Session<QueuesConfig>, is_narrow: bool) -> Html {
    let children = vec![
        status(scalability_summary(&session.config)),
        throughput_chart(&session.config, is_narrow),
        client_only(|| fields(session, "inline", &["serial", "talk"])),
        hint(
            "The curves follow the universal scalability law (Gunther, 1993). \
             The queues in the picture ignore the cost of coordination.",
        ),
    ];
    panel("machines", strings::MACHINES, children)
}

/// Describes throughput under the universal scalability law, and the number of servers that maximises it.
fn scalability_summary(config: &QueuesConfig) -> String {
    let QueuesConfig { serial, coherency, .. } = *config;
    let throughput = |n: u16| fixed(scaled(n.into(), serial, coherency), 2);
    let now = match config.n {
        1 => String::new(),
        n => format!("{n} servers have {} times the throughput of one. ", throughput(n)),
    };
    match best_number(serial, coherency, SERVERS_MAX.into()) as u16 {
        SERVERS_MAX => format!("{now}Up to {SERVERS_MAX} servers, each extra server adds throughput."),
        best => {
            format!("{now}Throughput peaks at {}, at {} times that of one.", strings::servers(best), throughput(best))
        }
    }
}

fn throughput_chart(config: &QueuesConfig, is_narrow: bool) -> Html {
    let with = throughput_curve(config.serial, config.coherency);
    let without = throughput_curve(config.serial, Decimal::ZERO);
    let y_max = without.iter().map(|(_, work)| *work).fold(1.0, f64::max);

    chart(&Chart {
        description: scalability_summary(config),
        x: Axis { from: 1.0, ..axis("Servers", f64::from(SERVERS_MAX), 0) },
        y: axis("Throughput, relative to one server", y_max, 2),
        series: vec![series("with coordination", with), series("without coordination", without)],
        markers: Vec::new(),
        cursor: Some(f64::from(config.n)),
        is_narrow,
    })
}

fn throughput_curve(serial: Decimal, coherency: Decimal) -> Vec<(f64, f64)> {
    (1..=u32::from(SERVERS_MAX)).map(|n| (f64::from(n), scaled(n, serial, coherency))).collect()
}
