//! Measures the labs' responsiveness in Chromium: input latency, the frame rate during playback, and the duration of
//! searches and batches of runs.
//!
//! Measurement starts after all Monte Carlo trials have been sampled, which is the state of a page a few seconds after
//! it opens. Latencies and frame rates are measured with and without 4× CPU throttling.

use super::{Row, in_chromium, run_in_chromium};
use crate::serve;
use anyhow::{Context, Result};
use std::{collections::BTreeMap, path::PathBuf};

/// For each throttling level: its key, its label, and the input latency budget in milliseconds.
const THROTTLING: [(&str, &str, f64); 2] = [("1x", "", 16.0), ("4x", ", 4× CPU throttling", 50.0)];
/// The target frame rate during playback.
pub(super) const FPS_TARGET: f64 = 60.0;

/// Long-running jobs: a label, the lab's URL, a regex for the property to search for, and a budget in seconds.
const LONG_JOBS: [(&str, &str, Option<&str>, f64); 3] = [
    (
        "Raft lab: search for figure 8",
        "raft/?own=off&do=0+write+c0+r0+x%3D1",
        Some("[Ww]rite (is|was) lost|[Ll]ost write"),
        5.0,
    ),
    ("quorum lab: search for a run that is not linearizable", "quorum/?do=", Some("[Ll]ineariza"), 0.5),
    ("Raft lab: a thousand runs", "raft/?seed=1", None, 5.0),
];

/// The query string and label of each live-mode scenario.
const LIVE_RUNS: [(&str, &str); 2] =
    [("n=9&r=1&w=1&do=&live=160ms", "nine servers"), ("do=&live=6s", "after ten minutes of traffic")];

/// Selects the target that crashes or restarts a simulator lab's first server.
const FIRST_SERVER: &str = "#picture .hand.box";

/// The builder's sizes: a number of stages, the components in each, and a budget in milliseconds.
const BUILDER_SIZES: [(usize, usize, f64); 2] = [(4, 3, 16.0), (16, 4, 50.0)];

pub fn rows(dist: PathBuf) -> Result<Vec<Row>> {
    let pages = crate::files::list(&dist.join("labs"))?;
    let labs_url = format!("{}labs/", serve::serve_dir(dist)?);

    let mut rows = core_lab_rows(&labs_url)?;
    for lab in pages.iter().filter_map(|page| page.strip_suffix("/index.html")) {
        let times = in_chromium(&["control", "control", &format!("{labs_url}{lab}/?mode=play")])?;
        // Not every lab has a slider or a drop-down next to its visualisation.
        if !times.is_empty() {
            rows.extend(latency_rows(&format!("lab {lab}: first control"), "control", &times)?);
        }
    }

    for (label, lab, property, budget_s) in LONG_JOBS {
        let measure = if property.is_some() { "search" } else { "trials" };
        let measurements = in_chromium(&[measure, "long", &format!("{labs_url}{lab}"), property.unwrap_or_default()])?;
        rows.push(long_job_row(label, budget_s, &measurements)?);
    }
    Ok(rows)
}

/// Measures the sliders, presses and live runs of the quorum, CAP and availability labs.
fn core_lab_rows(labs_url: &str) -> Result<Vec<Row>> {
    let mut rows = Vec::new();
    for replicas in [3, 9] {
        let times = in_chromium(&["slide", "slide", &format!("{labs_url}quorum/?n={replicas}")])?;
        rows.extend(slider_rows(replicas, &times)?);
    }

    for (query, label) in [("?seed=1", "two systems of three"), ("?side=levels&nodes=5", "three systems of five")] {
        let times = in_chromium(&["timeout", "timeout", &format!("{labs_url}cap/{query}")])?;
        rows.extend(latency_rows(&format!("CAP lab, {label} replicas: slider"), "timeout", &times)?);
    }

    for (query, label) in LIVE_RUNS {
        let url = format!("{labs_url}quorum/?{query}");
        let times = in_chromium(&["press", "press", &url, FIRST_SERVER])?;
        rows.extend(latency_rows(&format!("quorum lab in live mode, {label}: press a server"), "press", &times)?);
        rows.extend(live_rows(label, &in_chromium(&["live", "live", &url])?)?);
    }

    for (n_stages, n_each, budget) in BUILDER_SIZES {
        let address = format!("{labs_url}availability/?mttr=6h&d={}", diagram_short_of_one(n_stages, n_each));
        let times = run_in_chromium("bench-builder.mjs", &[&address])?;
        for name in ["preview", "press"] {
            let value = measurement(&times, name)?;
            rows.push(Row {
                label: format!("availability lab with {} components: a {name}, median of 24", n_stages * n_each),
                value: format!("{value:.1} ms"),
                baseline: format!("budget {budget:.0} ms"),
                ratio: value / budget,
            });
        }
    }
    Ok(rows)
}

/// Writes a series of parallel groups for a URL. The last group lacks the component that the benchmark adds.
fn diagram_short_of_one(n_stages: usize, n_each: usize) -> String {
    let stage = |nth: usize| {
        let n = n_each - usize::from(nth == n_stages);
        let members: Vec<String> = (1..=n).map(|member| format!("s{nth}_{member}+99%25")).collect();
        format!("({})", members.join("|"))
    };
    (1..=n_stages).map(stage).collect::<Vec<_>>().join("%3E")
}

fn long_job_row(label: &str, budget_s: f64, measurements: &BTreeMap<String, f64>) -> Result<Row> {
    let seconds = measurement(measurements, "long")? / 1_000.0;
    let frames = measurement(measurements, "long-frames")?;
    Ok(Row {
        label: label.into(),
        value: format!("{seconds:.2} s, at {frames:.0} fps"),
        baseline: format!("budget {budget_s} s"),
        ratio: seconds / budget_s,
    })
}

pub fn measurement(measurements: &BTreeMap<String, f64>, name: &str) -> Result<f64> {
    measurements.get(name).copied().with_context(|| format!("missing measurement {name}"))
}

fn slider_rows(replicas: u8, times: &BTreeMap<String, f64>) -> Result<Vec<Row>> {
    let mut rows = Vec::new();
    for slider in ["r", "n"] {
        let label = format!("quorum lab at N={replicas}: slider {}", slider.to_uppercase());
        rows.extend(latency_rows(&label, &format!("slide-{slider}"), times)?);
    }
    Ok(rows)
}

/// Reports a control's median and worst input latency at each throttling level.
fn latency_rows(control: &str, name: &str, times: &BTreeMap<String, f64>) -> Result<Vec<Row>> {
    let mut rows = Vec::new();
    for (throttling, condition, budget) in THROTTLING {
        for (metric, variant) in [("", "median"), ("-worst", "worst")] {
            let value = measurement(times, &format!("{name}-{throttling}{metric}"))?;
            rows.push(Row {
                label: format!("{control}, input to paint{condition}, {variant} of 24"),
                value: format!("{value:.1} ms"),
                baseline: format!("budget {budget:.0} ms"),
                ratio: value / budget,
            });
        }
    }
    Ok(rows)
}

fn live_rows(label: &str, measurements: &BTreeMap<String, f64>) -> Result<Vec<Row>> {
    let row = |(throttling, condition, _): (&str, &str, f64)| {
        let value = measurement(measurements, &format!("live-frames-{throttling}"))?;
        Ok(Row {
            label: format!("quorum lab in live mode, {label}{condition}: frames per second"),
            value: format!("{value:.1}"),
            baseline: format!("budget {FPS_TARGET:.0}"),
            ratio: value / FPS_TARGET,
        })
    };
    THROTTLING.into_iter().map(row).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::bench::parse_measurements;

    #[test]
    fn compares_each_measurement_with_its_budget() {
        let mut text = String::new();
        for slider in ["r", "n"] {
            for (throttling, ms) in [("1x", 8), ("4x", 100)] {
                text += &format!("slide-{slider}-{throttling} {ms}\nslide-{slider}-{throttling}-worst {}\n", 2 * ms);
            }
        }
        let measurements = parse_measurements(&text);
        let ratios = |rows: Vec<Row>| rows.iter().map(|row| row.ratio).collect::<Vec<_>>();
        let per_slider = [0.5, 1.0, 2.0, 4.0];
        assert_eq!(ratios(slider_rows(3, &measurements).unwrap()), [per_slider, per_slider].concat());
        let live = parse_measurements("live-frames-1x 60\nlive-frames-4x 30\n");
        assert_eq!(ratios(live_rows("nine servers", &live).unwrap()), [1.0, 0.5]);
        let error = live_rows("nine servers", &BTreeMap::new()).err().expect("numbers are missing");
        assert!(error.to_string().contains("missing measurement live-frames-1x"), "{error}");
    }
}
