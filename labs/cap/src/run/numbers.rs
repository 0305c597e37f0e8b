//! The main results as numbers, for `faultline report --json`.

use faultline_lab_kit::cluster::{ClusterLab, OpStatus, finite_counts, live_counts};
use faultline_lab_kit::descriptor::Numbers;
use faultline_lab_kit::scenario::live_params::phases;

use super::SideRun;
use crate::settings::{CapConfig, Show, Side, Workload};

/// Returns the counts of each displayed system, under keys such as `cp_requests`.
pub fn numbers(config: &CapConfig) -> Numbers {
    let sides = if config.scenario.live.until.is_some() { config.show.live_sides() } else { config.show.sides() };
    let of_side = |side: &Side| {
        let prefix = match side {
            Side::Cp => "cp",
            Side::Ap => "ap",
            Side::Ca => "ca",
            Side::Weak => "weak",
            Side::Eventual => "eventual",
            Side::Strong => "strong",
        };
        counts(config, *side).into_iter().map(move |(key, n)| (format!("{prefix}_{key}"), n as f64))
    };
    sides.iter().flat_map(of_side).collect()
}

fn counts(config: &CapConfig, side: Side) -> Vec<(&'static str, usize)> {
    let Some(until) = config.scenario.live.until else {
        let run = SideRun::new(config, side);
        let own = vec![("conflicts", run.stats.conflicts.len()), ("paid_out", run.paid_out() as usize)];
        return [finite_counts(&run.stats), own].concat();
    };
    // Compared systems share one row of writes, so each is run alone.
    let model = CapConfig::simulate(&phases(&CapConfig { show: Show::Only(side), ..config.clone() }), until);
    if config.workload == Workload::Value {
        return live_counts(&model, until);
    }
    let months = &model.results[..model.n_results(until)];
    vec![
        ("months", months.len()),
        ("overdrawn_months", months.iter().filter(|month| month.status == OpStatus::Anomaly).count()),
        ("paid_out", months.iter().filter_map(|month| month.values[0]).sum::<i64>() as usize),
    ]
}
