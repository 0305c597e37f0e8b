//! Compares the quorum lab with an arbitrary page: time to interactive, and the latency from moving the first slider to
//! the next paint.
//!
//! The two pages alternate within one run, and both are served gzipped, as by a static host. A page counts as
//! interactive after the first paint at which it is ready: Faultline when its app has mounted, and the other page when
//! the element named by `--ready` has text, or else when it has loaded.

use super::{Row, in_chromium};
use anyhow::{Context, Result};
use std::{collections::BTreeMap, path::Path};

/// The key and label of each throttling condition, and the target for our share of the PBS demo's time until ready.
const CONDITIONS: [(&str, &str, f64); 3] = [
    ("1x", "", 0.75),
    ("4x", ", 4× CPU throttling", 0.7),
    ("4x-slow-network", ", 4× CPU throttling, 1.6 Mbit/s and 150 ms", 1.0),
];

/// Compares the site in `dist` with the page in the directory `other`.
pub fn rows(dist: &Path, other: &Path, ready_selector: Option<&str>) -> Result<Vec<Row>> {
    let other = other.canonicalize().context("cannot find the other page's directory")?;
    to_rows(&in_chromium(&[
        "beside",
        &dist.to_string_lossy(),
        &other.to_string_lossy(),
        ready_selector.unwrap_or_default(),
    ])?)
}

fn to_rows(times: &BTreeMap<String, f64>) -> Result<Vec<Row>> {
    let mut rows = Vec::new();
    for (key, condition, target) in CONDITIONS {
        let ready = format!("time to interactive (target ratio {target})");
        for (metric, label) in [("ready", ready.as_str()), ("step", "first slider, input to paint")] {
            let time = |variant: &str| times.get(&format!("{variant}-{metric}-{key}")).copied();
            // Not every page has a slider.
            let (Some(value), Some(baseline)) = (time("own"), time("other")) else { continue };
            rows.push(Row {
                label: format!("quorum lab: {label}{condition}, median"),
                value: format!("{value:.0} ms"),
                baseline: format!("the other page {baseline:.0} ms"),
                ratio: value / baseline,
            });
        }
    }
    anyhow::ensure!(!rows.is_empty(), "the browser returned no measurements");
    Ok(rows)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::bench::parse_measurements;

    #[test]
    fn a_page_without_sliders_is_compared_on_startup_only() {
        let text = "own-ready-1x 600\nother-ready-1x 1000\nown-step-1x 10\nown-ready-4x 900\nother-ready-4x 900\n";
        let rows = to_rows(&parse_measurements(text)).unwrap();
        assert_eq!(rows.iter().map(|row| row.ratio).collect::<Vec<_>>(), [0.6, 1.0]);
        assert!(to_rows(&BTreeMap::new()).is_err());
    }
}
