//! Charts and tables of the queueing lab. Each shows the closed form, if there is one, next to the simulation.

use faultline_lab_kit::controls::fields;
use faultline_lab_kit::page_state::session::Session;
use faultline_model::topics::queueing::{SERVERS_MAX, Workload};
use faultline_model::topics::throughput::scaled;
use faultline_model::units::decimal::Decimal;
use faultline_model::units::tick::Tick;
use faultline_platform::format;
use faultline_platform::format::time_in_ms;
use faultline_ui::table::{head, row, table};
use faultline_ui::widgets::{client_only, hint, panel, paragraph, status};
use faultline_viz::chart::{Axis, Chart, Series, chart};
use yew::prelude::*;

use super::run::QueuesRun;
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

/// Renders the distribution of response times, as percentiles and as a tail plot.
pub fn latency_distribution(config: &QueuesConfig, run: &QueuesRun, is_narrow: bool) -> Html {
    if !run.is_stable() {
        return panel("times", strings::TIMES, vec![paragraph(strings::TIMES_UNBOUNDED)]);
    }

    let fan_out = paragraph(strings::fan_out_summary(config, run));
    panel("times", strings::TIMES, vec![percentile_table(run), fan_out, tail_plot(config, run, is_narrow)])
}

fn percentile_table(run: &QueuesRun) -> Html {
    let rows = strings::PERCENTILES.map(|(ppm, name)| {
        let simulated = time_in_ms(run.outcome.times.quantile(ppm));
        let exact = run.closed_form.as_ref().ok().and_then(|closed| closed.quantile(ppm));
        row(name, vec![simulated, exact.map_or_else(strings::no_formula, time_in_ms)])
    });
    table(strings::TIMES, &head(&strings::TIMES_COLUMNS), rows.to_vec())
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
    let exact = exact.map(|points| series(strings::FORMULA, points));

    let last_ms = last as f64 / MS;
    chart(&Chart {
        description: strings::outcome(run),
        x: axis(strings::TIMES_X, last_ms, 0),
        y: axis(strings::TIMES_Y, 100.0, 2),
        series: exact.into_iter().chain([series(strings::SIMULATED, simulated)]).collect(),
        markers: Vec::new(),
        cursor: Some(config.slo.0 as f64 / MS).filter(|slo| *slo <= last_ms),
        is_narrow,
    })
}

/// Renders the number of requests in the system over time.
pub fn queue_length(run: &QueuesRun, is_narrow: bool) -> Html {
    let seconds = |time: Tick| time.0 as f64 / Tick::SECOND.0 as f64;
    let points: Vec<(f64, f64)> = run.outcome.samples.iter().map(|(at, n)| (seconds(*at), f64::from(*n))).collect();
    let y_max = points.iter().map(|(_, n)| *n).fold(1.0, f64::max);
    let spec = Chart {
        description: strings::stability_sentence(run),
        x: axis(strings::QUEUE_LENGTH_X, points.last().map_or(1.0, |(at, _)| *at).max(0.001), 1),
        y: axis(strings::QUEUE_LENGTH_Y, y_max, 0),
        series: vec![series(strings::QUEUE_LENGTH_Y, points)],
        markers: Vec::new(),
        cursor: None,
        is_narrow,
    };
    panel(
        "presence",
        strings::QUEUE_LENGTH,
        vec![status(strings::stability_sentence(run)), chart(&spec), hint(strings::QUEUE_LENGTH_HINT)],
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
        return panel("ways", strings::ARRANGEMENTS, vec![hint(strings::ARRANGEMENTS_NEED_SERVERS)]);
    }
    panel(
        "ways",
        strings::ARRANGEMENTS,
        vec![
            table(strings::ARRANGEMENTS, &head(&strings::ARRANGEMENTS_COLUMNS), rows),
            hint(strings::ARRANGEMENTS_HINT),
        ],
    )
}

/// Renders the universal scalability law: throughput against the number of machines that must coordinate.
pub fn scalability(session: &Session<QueuesConfig>, is_narrow: bool) -> Html {
    let children = vec![
        status(strings::scalability_summary(&session.config)),
        throughput_chart(&session.config, is_narrow),
        client_only(|| fields(session, "inline", &["serial", "talk"])),
        hint(strings::MACHINES_HINT),
    ];
    panel("machines", strings::MACHINES, children)
}

fn throughput_chart(config: &QueuesConfig, is_narrow: bool) -> Html {
    let with = throughput_curve(config.serial, config.coherency);
    let without = throughput_curve(config.serial, Decimal::ZERO);
    let y_max = without.iter().map(|(_, work)| *work).fold(1.0, f64::max);

    chart(&Chart {
        description: strings::scalability_summary(config),
        x: Axis { from: 1.0, ..axis(strings::MACHINES_X, f64::from(SERVERS_MAX), 0) },
        y: axis(strings::MACHINES_Y, y_max, 2),
        series: vec![series(strings::WITH_COHERENCY, with), series(strings::WITHOUT_COHERENCY, without)],
        markers: Vec::new(),
        cursor: Some(f64::from(config.n)),
        is_narrow,
    })
}

fn throughput_curve(serial: Decimal, coherency: Decimal) -> Vec<(f64, f64)> {
    (1..=u32::from(SERVERS_MAX)).map(|n| (f64::from(n), scaled(n, serial, coherency))).collect()
}
