//! Measures client-side navigation, from a click on a link until the next page is interactive.
//!
//! It goes from a freshly opened lesson to its lab, and later to the next lab. There is no page load, but chunks are
//! lazy-loaded.

use super::{Row, in_chromium};
use crate::serve;
use anyhow::{Context, Result};
use std::{collections::BTreeMap, path::PathBuf};

/// Each measurement's key, label and budget in milliseconds.
const NAVIGATIONS: [(&str, &str, f64); 4] = [
    ("move-lab-1x", "from a lesson to its lab", 300.0),
    ("move-lab-4x", "from a lesson to its lab, CPU and network throttled", 2_500.0),
    ("move-next-1x", "from a lab to the next", 150.0),
    ("move-next-4x", "from a lab to the next, CPU and network throttled", 500.0),
];

pub fn rows(dist: PathBuf) -> Result<Vec<Row>> {
    let site = serve::serve_dir(dist)?;
    to_rows(&in_chromium(&["move", "move", &site])?)
}

fn to_rows(measurements: &BTreeMap<String, f64>) -> Result<Vec<Row>> {
    let row = |(name, label, budget): &(&str, &str, f64)| {
        let value = *measurements.get(*name).with_context(|| format!("missing measurement {name}"))?;
        let label = format!("{label}, median of 5");
        let baseline = format!("budget {budget:.0} ms");
        Ok(Row { label, value: format!("{value:.0} ms"), baseline, ratio: value / budget })
    };
    NAVIGATIONS.iter().map(row).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::bench::parse_measurements;

    #[test]
    fn compares_each_navigation_with_its_budget() {
        let times = "move-lab-1x 150\nmove-lab-4x 2500\nmove-next-1x 300\nmove-next-4x 500\n";
        let rows = to_rows(&parse_measurements(times)).unwrap();
        assert_eq!(rows.iter().map(|row| row.ratio).collect::<Vec<_>>(), [0.5, 1.0, 2.0, 1.0]);
        assert!(to_rows(&parse_measurements("move-lab-1x 150\n")).is_err(), "three are missing");
    }
}
