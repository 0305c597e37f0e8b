//! Measures "Why?" in Chromium: the time to its explanation and to its verified changes.

use super::{Row, in_chromium, labs::measurement};
use crate::serve;
use anyhow::Result;
use std::path::Path;

const EXPLANATION_BUDGET_MS: f64 = 100.0;
const CHANGES_BUDGET_MS: f64 = 2_000.0;
/// A longer task would delay a press noticeably.
const TASK_BUDGET_MS: f64 = 100.0;

/// A lab, its settings, the milliseconds that two requests take, and faults that together cause an anomaly. Four faults
/// and three settings make the most reruns.
const RUNS: [(&str, &str, u32, [&str; 4]); 2] = [
    ("quorum", "n=5&r=1&lat=6ms..7ms&timeout=24ms", 36, ["slow r0 1", "slow r1 1", "slow r2 1", "partition c0 | r4"]),
    (
        "single_leader",
        "lag=0ms&reads=leader&lat=4ms&ping=6ms&timeout=12ms&followers=4",
        30,
        ["slow r2 1", "slow r3 1", "slow r4 1", "crash r0"],
    ),
];

pub fn rows(dist: &Path) -> Result<Vec<Row>> {
    let site = serve::serve_dir(dist.to_path_buf())?;
    let mut rows = Vec::new();
    for (lab, settings, round_ms, faults) in RUNS {
        let mut budgets = [EXPLANATION_BUDGET_MS, CHANGES_BUDGET_MS, TASK_BUDGET_MS].map(|ms| ("budget", ms));
        for n_requests in [100, 1_000] {
            // The anomaly comes last, so that every rerun has the whole length.
            let fault_ms = n_requests / 2 * round_ms + 25;
            let steps = faults.map(|fault| format!("{fault_ms} {fault}")).join(";").replace(' ', "+");
            let end_ms = fault_ms + 80;
            let url = format!("{site}labs/{lab}/?live={end_ms}ms&at={end_ms}ms&{settings}&do={steps}");
            let times = in_chromium(&["why", "why", &url])?;
            let parts =
                [("explanation", "the explanation"), ("changes", "the verified changes"), ("task", "the longest task")];
            for ((key, label), (name, baseline)) in parts.into_iter().zip(&mut budgets) {
                let ms = measurement(&times, &format!("why-{key}"))?;
                rows.push(Row {
                    label: format!("{lab}, {n_requests} requests: {label}"),
                    value: format!("{ms:.0} ms"),
                    baseline: format!("{name} {baseline:.0} ms"),
                    ratio: ms / *baseline,
                });
                *name = "100 requests:";
                *baseline = ms;
            }
        }
    }
    Ok(rows)
}
