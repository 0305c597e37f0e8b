//! Measures a third-party page with six embedded labs (iframes): the time until the first and until all are
//! interactive, and the bytes they load together compared with separately.

use super::{Row, bytes_row, in_chromium};
use anyhow::{Context, Result};
use std::{collections::BTreeMap, path::Path};

/// For each throttling level: its key, its label, and the budget for the first embed in milliseconds.
const THROTTLING: [(&str, &str, f64); 2] = [("1x", "", 1_000.0), ("4x", ", 4× CPU throttling", 4_000.0)];

pub fn rows(dist: &Path) -> Result<Vec<Row>> {
    let dir = dist.display().to_string();
    to_rows(&in_chromium(&["frames", "frames", &dir])?)
}

fn to_rows(measurements: &BTreeMap<String, f64>) -> Result<Vec<Row>> {
    let measurement =
        |name: &str| measurements.get(name).copied().with_context(|| format!("missing measurement {name}"));
    let mut rows = Vec::new();
    for (throttling, condition, budget) in THROTTLING {
        for (metric, label, factor) in
            [("first", "first one interactive", 1.0), ("all", "all interactive, one after another", 6.0)]
        {
            let value = measurement(&format!("frames-{metric}-{throttling}"))?;
            let budget = budget * factor;
            rows.push(Row {
                label: format!("six embeds: {label}{condition}, median of 5"),
                value: format!("{value:.0} ms"),
                baseline: format!("budget {budget:.0} ms"),
                ratio: value / budget,
            });
        }
    }
    let [first, all, alone] = ["frames-first-bytes", "frames-bytes", "frames-alone-bytes"].map(measurement);
    let first = first? as u64;
    let all = all? as u64;
    let alone = alone? as u64;
    rows.push(bytes_row("six embeds: bytes before scrolling".into(), first, "all", all));
    rows.push(bytes_row("six embeds: total bytes".into(), all, "loaded separately", alone));
    Ok(rows)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::bench::parse_measurements;

    #[test]
    fn compares_each_measurement_with_its_baseline() {
        let timings = "frames-first-1x 500\nframes-all-1x 3000\nframes-first-4x 4000\nframes-all-4x 48000\n";
        let bytes = "frames-first-bytes 100\nframes-bytes 400\nframes-alone-bytes 1600\n";
        let rows = to_rows(&parse_measurements(&format!("{timings}{bytes}"))).unwrap();
        let ratios: Vec<f64> = rows.iter().map(|row| row.ratio).collect();
        assert_eq!(ratios, [0.5, 0.5, 1.0, 2.0, 0.25, 0.25]);
        let error = to_rows(&parse_measurements(timings)).err().expect("numbers are missing").to_string();
        assert!(error.contains("missing measurement frames-first-bytes"), "{error}");
    }
}
