//! Measures how long an edit of the largest quorum and reliability problems takes to update their figures, in Chromium.

use super::{Row, in_chromium, labs::measurement};
use crate::serve;
use anyhow::Result;
use std::{collections::BTreeMap, path::Path};

const BUDGET_MS: f64 = 50.0;
/// Selects the switch that turns repair off, or on again.
const REPAIR: &str = ".play-bar [aria-pressed=false]";

/// A label and a query for each diagram of 12 components.
const DIAGRAMS: [(&str, &str); 2] = [
    (
        "12 components with their working",
        "d=bridge(a+90%25|b+91%25|c+92%25|d+93%25|e+94%25)%3E2+of+4+f+99%25%3E(g+95%25|h+96%25|i+97%25)&mttr=1d&show=working",
    ),
    ("12 components with 1,716 minimal sets", "d=6+of+12+a+99%25&mttr=1d&show=cuts"),
];

pub fn rows(dist: &Path) -> Result<Vec<Row>> {
    let site = serve::serve_dir(dist.to_path_buf())?;
    let times = in_chromium(&["slide", "slide", &format!("{site}labs/quorum/?live=on&n=12&w=6&r=7&show=pairs")])?;
    let mut rows = vec![
        edit_row("12 replicas with their legal pairs: slider R", "slide-r", &times)?,
        edit_row("12 replicas with their legal pairs: slider N", "slide-n", &times)?,
    ];
    for (label, query) in DIAGRAMS {
        let times = in_chromium(&["press", "press", &format!("{site}labs/availability/?{query}"), REPAIR])?;
        rows.push(edit_row(&format!("{label}: switch repair off and on"), "press", &times)?);
    }
    Ok(rows)
}

/// Compares the measurement `name`, a time from input to paint, with the budget for an edit.
pub(super) fn edit_row(label: &str, name: &str, times: &BTreeMap<String, f64>) -> Result<Row> {
    let [median, worst] = ["", "-worst"].map(|metric| measurement(times, &format!("{name}-1x{metric}")));
    let median = median?;
    let worst = worst?;
    Ok(Row {
        label: format!("{label}, input to paint, median of 24"),
        value: format!("{median:.1} ms (worst {worst:.1} ms)"),
        baseline: format!("budget {BUDGET_MS:.0} ms"),
        ratio: median / BUDGET_MS,
    })
}
