//! Measures "Why?" in Chromium: the time to its explanation and to its verified changes.

use super::{Row, in_chromium, labs::measurement};
use crate::serve;
use anyhow::Result;
use std::path::Path;

const EXPLANATION_BUDGET_MS: f64 = 100.0;
const CHANGES_BUDGET_MS: f64 = 2_000.0;
/// A longer task would delay a press noticeably.
const TASK_BUDGET_MS: f64 = 100.0;

/// The key and the label of each measurement.
const MEASURES: [(&str, &str); 3] =
    [("explanation", "the explanation"), ("changes", "the verified changes"), ("task", "the longest task")];

/// A live run that ends in an anomaly.
struct AnomalousRun {
    lab: &'static str,
    settings: &'static str,
    /// The time that two requests take.
    round_ms: u32,
    /// Together, they cause the anomaly.
    faults: [&'static str; 4],
}

/// Each has four faults, so that a removal of each is tried beside the settings.
const RUNS: [AnomalousRun; 2] = [
    AnomalousRun {
        lab: "quorum",
        settings: "n=5&r=1&lat=6ms..7ms&timeout=24ms",
        round_ms: 36,
        faults: ["slow r0 1", "slow r1 1", "slow r2 1", "partition c0 | r4"],
    },
    AnomalousRun {
        lab: "single_leader",
        settings: "lag=0ms&reads=leader&lat=4ms&ping=6ms&timeout=12ms&followers=4",
        round_ms: 30,
        faults: ["slow r2 1", "slow r3 1", "slow r4 1", "crash r0"],
    },
];

impl AnomalousRun {
    fn url(&self, site: &str, n_requests: u32) -> String {
        let AnomalousRun { lab, settings, round_ms, faults } = self;
        // The anomaly comes last, so that every rerun has the whole length.
        let fault_ms = n_requests / 2 * round_ms + 25;
        let steps = faults.map(|fault| format!("{fault_ms} {fault}")).join(";").replace(' ', "+");
        let end_ms = fault_ms + 80;
        format!("{site}labs/{lab}/?live={end_ms}ms&at={end_ms}ms&{settings}&do={steps}")
    }
}

pub fn rows(dist: &Path) -> Result<Vec<Row>> {
    let site = serve::serve_dir(dist.to_path_buf())?;
    let mut rows = Vec::new();
    for run in &RUNS {
        // The short run is compared with the budgets, and the long run with the short one.
        let mut baseline_name = "budget";
        let mut baselines_ms = [EXPLANATION_BUDGET_MS, CHANGES_BUDGET_MS, TASK_BUDGET_MS];

        for n_requests in [100, 1_000] {
            let times = in_chromium(&["why", "why", &run.url(&site, n_requests)])?;
            for ((key, label), baseline_ms) in MEASURES.into_iter().zip(&mut baselines_ms) {
                let ms = measurement(&times, &format!("why-{key}"))?;
                rows.push(Row {
                    label: format!("{}, {n_requests} requests: {label}", run.lab),
                    value: format!("{ms:.0} ms"),
                    baseline: format!("{baseline_name} {baseline_ms:.0} ms"),
                    ratio: ms / *baseline_ms,
                });
                *baseline_ms = ms;
            }
            baseline_name = "100 requests:";
        }
    }
    Ok(rows)
}
