//! The main results as numbers, for `faultline report --json`.

use faultline_lab_kit::cluster::tabs::client_stats::ClientStats;
use faultline_lab_kit::cluster::{ClusterLab, finite_counts, live_counts};
use faultline_lab_kit::descriptor::Numbers;
use faultline_lab_kit::scenario::live_params::{config_at, phases};

use super::analysis::Analysis;
use super::latency::Waits;
use super::load::Figures;
use super::{ClosedForm, experiment, prices};
use crate::settings::QuorumConfig;

/// Returns the run's counts, and the closed forms for the settings at its end.
pub fn numbers(config: &QuorumConfig) -> Numbers {
    let (last, counts) = match config.scenario.live.until {
        Some(until) => (config_at(config, until), live_counts(&QuorumConfig::simulate(&phases(config), until), until)),
        None => (config.clone(), finite_counts(&ClientStats::without_conflicts(experiment(config)))),
    };

    let counts = counts.into_iter().map(|(key, n)| (key, n as f64));
    let prices = prices::reported(&last).into_iter().flat_map(|prices| prices.numbers());
    let all = counts.chain(sizes(&last)).chain(closed_forms(&last)).chain(latencies(&last)).chain(prices);
    all.map(|(key, value)| (key.to_owned(), value)).collect()
}

/// Returns N, with R and W unless the quorums are sets.
fn sizes(config: &QuorumConfig) -> Vec<(&'static str, f64)> {
    if config.total().is_none() {
        return vec![("n", config.n.into())];
    }
    vec![("n", config.n.into()), ("r", config.r.into()), ("w", config.w.into())]
}

fn closed_forms(config: &QuorumConfig) -> [(&'static str, f64); 10] {
    let exact = ClosedForm::new(config);
    let analysis = Analysis::of(config);
    let reads = Figures::new(&analysis.reads);
    let writes = Figures::new(&analysis.writes);

    [
        ("sloppy", u8::from(config.is_sloppy()).into()),
        ("overlap", if config.is_sloppy() { 0.0 } else { analysis.writes.min_overlap(&analysis.reads).into() }),
        ("read_crashes_survived", exact.crashes.0.into()),
        ("write_crashes_survived", exact.crashes.1.into()),
        ("read_availability", exact.availability.0.up),
        ("write_availability", exact.availability.1.up),
        ("read_quorum_size", reads.smallest().into()),
        ("write_quorum_size", writes.smallest().into()),
        ("read_load", reads.share()),
        ("write_load", writes.share()),
    ]
}

/// Returns the time of a read and of a write, if each replica has its own latency.
fn latencies(config: &QuorumConfig) -> Vec<(&'static str, f64)> {
    let Some(Waits { read, write }) = Waits::of(config) else { return Vec::new() };
    vec![("read_latency_ms", read.0 as f64 / 1_000.0), ("write_latency_ms", write.0 as f64 / 1_000.0)]
}
