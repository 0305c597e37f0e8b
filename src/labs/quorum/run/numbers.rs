//! The main results as numbers, for `faultline report --json`.

use super::analysis::Analysis;
use super::latency::Waits;
use super::load::Figures;
use super::{ClosedForm, experiment};
use crate::lab_kit::descriptor::Numbers;
use crate::lab_kit::live::{LiveRun, finite_counts, live_counts};
use crate::lab_kit::sim::client_stats::ClientStats;
use crate::lab_kit::sim::live_params::{config_at, phases};
use crate::labs::quorum::settings::QuorumConfig;

/// Returns the run's counts, and the closed forms for the settings at its end.
pub fn numbers(config: &QuorumConfig) -> Numbers {
    let (last, counts) = match config.scenario.live.until {
        Some(until) => (config_at(config, until), live_counts(&QuorumConfig::simulate(&phases(config), until), until)),
        None => (config.clone(), finite_counts(&ClientStats::without_conflicts(experiment(config)))),
    };
    let exact = ClosedForm::new(&last);
    let analysis = Analysis::of(&last);
    let sizes = [("n", last.n), ("r", last.r), ("w", last.w)].map(|(key, size)| (key, f64::from(size)));
    let sizes = sizes.into_iter().take(if last.total().is_some() { 3 } else { 1 });
    let [reads, writes] = [&analysis.reads, &analysis.writes].map(Figures::new);
    let closed_forms = [
        ("sloppy", u8::from(last.is_sloppy()).into()),
        ("overlap", if last.is_sloppy() { 0.0 } else { analysis.writes.min_overlap(&analysis.reads).into() }),
        ("read_crashes_survived", exact.crashes.0.into()),
        ("write_crashes_survived", exact.crashes.1.into()),
        ("read_availability", exact.availability.0.up),
        ("write_availability", exact.availability.1.up),
        ("read_quorum_size", reads.smallest().into()),
        ("write_quorum_size", writes.smallest().into()),
        ("read_load", reads.share()),
        ("write_load", writes.share()),
    ];
    let waits = Waits::of(&last).map(|waits| [("read_latency_ms", waits.read), ("write_latency_ms", waits.write)]);
    let waits = waits.into_iter().flatten().map(|(key, time)| (key, time.0 as f64 / 1_000.0));
    let counts = counts.into_iter().map(|(key, n)| (key, n as f64));
    counts.chain(sizes).chain(closed_forms).chain(waits).map(|(key, value)| (key.to_owned(), value)).collect()
}
