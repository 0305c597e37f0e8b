//! What the clients of a run saw, counted under the keys of `faultline report --json`.

use faultline_model::analysis::checks::Property;
use faultline_model::units::tick::Tick;
use faultline_viz::cluster::view_model::{ClientResult, OpStatus, RunViewModel};

use crate::cluster::tabs::client_stats::ClientStats;

/// Counts the requests of a finite scenario.
pub fn finite_counts(stats: &ClientStats) -> Vec<(&'static str, usize)> {
    vec![
        ("requests", stats.operations().len()),
        ("failed_requests", stats.n_refused()),
        ("stale_reads", stats.n_violations(Property::NoStaleRead)),
        ("lost_writes", stats.n_violations(Property::NoAckedWriteLost)),
    ]
}

/// Counts the reads and writes that one live system has completed by `until`.
pub fn live_counts(model: &RunViewModel, until: Tick) -> Vec<(&'static str, usize)> {
    let results = &model.results[..model.n_results(until)];
    let count = |status| results.iter().filter(|result: &&ClientResult| result.status == status).count();
    vec![
        ("requests", results.len()),
        ("failed_requests", count(OpStatus::Failed)),
        ("stale_reads", count(OpStatus::Anomaly)),
    ]
}
