//! Compares the consistent hashing ring with npm's hash rings, and measures placing and rebalancing a million keys.
//!
//! The rings alternate in one Node process on the same keys, with 100 nodes of 100 tokens each; see
//! `xtask/ring-bench/rings.mjs`. `hashring` is the most popular package. Of the others tried, `consistent-hash` is by
//! far the fastest, with a 24-bit hash. `light-cycle` and `consistent-hashing` manage fewer than 10,000 lookups per
//! second, and `hash-ring` assigns every key to one node.

use super::model::{Binaries, Timing, time_row};
use super::{Row, parse_measurements};
use crate::{setup, shell};
use anyhow::{Context, Result, ensure};
use std::{collections::BTreeMap, process::Stdio};

/// The target lookup speed-up over `hashring`. Against the other packages, any speed-up is enough.
const LOOKUP_SPEEDUP_TARGET: f64 = 50.0;
/// The budget for placing or rebalancing a million keys in a browser, where the work is done incrementally.
const MILLION_BUDGET_MS: f64 = 1_000.0;
const NPM_PACKAGES: [&str; 2] = ["hashring", "consistent-hash"];

pub fn rows(binaries: &Binaries) -> Result<Vec<Row>> {
    setup::ensure(setup::RING_BENCH)?;
    let (lookups, rebuilds) = (binaries.measure("ring_lookup")?, binaries.measure("ring_rebuild")?);
    let mut measurements = in_node(binaries, &lookups, &rebuilds)?;
    let bytes = binaries.native_value("ring_rebuild", "bytes")?;
    measurements.insert("ours-bytes".into(), bytes);
    let mut rows = Vec::new();
    for package in NPM_PACKAGES {
        rows.extend(comparison_rows(package, lookups.count, &measurements)?);
    }
    rows.extend(chromium_rows(&lookups, &rebuilds));
    for (binary, label) in [
        ("place_million", "a million keys placed by five strategies"),
        ("plan_million", "a million keys on ten nodes of 100 tokens, placed again after a node joins"),
    ] {
        rows.extend(million_key_rows(label, &binaries.measure(binary)?));
    }
    Ok(rows)
}

/// Runs the wasm ring and the npm packages in one Node process.
fn in_node(binaries: &Binaries, lookups: &Timing, rebuilds: &Timing) -> Result<BTreeMap<String, f64>> {
    let step = "measuring hash rings in Node";
    let output = shell::command("node")
        .arg("--expose-gc")
        .arg(crate::root().join("xtask/ring-bench/rings.mjs"))
        .args([lookups.count.to_string().into(), binaries.wasm_file("ring_lookup").into_os_string()])
        .args([rebuilds.count.to_string().into(), binaries.wasm_file("ring_rebuild").into_os_string()])
        .current_dir(setup::hash_rings_dir())
        .stderr(Stdio::inherit())
        .output()
        .context(step)?;
    ensure!(output.status.success(), "{step} failed; see the output above");
    Ok(parse_measurements(&String::from_utf8_lossy(&output.stdout)))
}

fn measurement(measurements: &BTreeMap<String, f64>, name: &str) -> Result<f64> {
    measurements.get(name).copied().with_context(|| format!("missing measurement {name}"))
}

/// Formats rates in millions per second, with two decimals because some are below one.
fn rate_row(label: String, per_s: f64, name: &str, baseline_per_s: f64) -> Row {
    let format_rate = |per_s: f64| format!("{:.2} M/s", per_s / 1e6);
    let baseline = format!("{name} {}", format_rate(baseline_per_s));
    Row { label, value: format_rate(per_s), baseline, ratio: per_s / baseline_per_s }
}

fn comparison_rows(package: &str, key_count: f64, measurements: &BTreeMap<String, f64>) -> Result<[Row; 3]> {
    let ours = |key: &str| measurement(measurements, &format!("ours-{key}"));
    let theirs = |key: &str| measurement(measurements, &format!("{package}-{key}"));
    let per_s = |ms: f64| key_count / ms * 1_000.0;
    let target =
        if package == NPM_PACKAGES[0] { format!(" (target {LOOKUP_SPEEDUP_TARGET:.0} times)") } else { String::new() };
    Ok([
        rate_row(
            format!("ring of 100 × 100 tokens: lookups by key, wasm in Node{target}"),
            per_s(ours("lookups")?),
            &format!("npm {package}"),
            per_s(theirs("lookups")?),
        ),
        time_row(
            "ring of 100 × 100 tokens: rebuild, wasm in Node".into(),
            ours("rebuild")?,
            &format!("npm {package}"),
            theirs("rebuild")?,
        ),
        Row {
            label: "memory per virtual node".into(),
            value: format!("{:.1} bytes", ours("bytes")?),
            baseline: format!("npm {package} {:.1} bytes", theirs("bytes")?),
            ratio: ours("bytes")? / theirs("bytes")?,
        },
    ])
}

fn chromium_rows(lookups: &Timing, rebuilds: &Timing) -> [Row; 2] {
    let (native, wasm) = (lookups.per_s(lookups.native_ms), lookups.per_s(lookups.wasm_ms));
    let each = |ms: f64| ms / rebuilds.count;
    let label = "ring of 100 × 100 tokens";
    [
        rate_row(format!("{label}: lookups by key, wasm in Chromium"), wasm, "native", native),
        time_row(
            format!("{label}: rebuild, wasm in Chromium"),
            each(rebuilds.wasm_ms),
            "native",
            each(rebuilds.native_ms),
        ),
    ]
}

fn million_key_rows(label: &str, timing: &Timing) -> [Row; 2] {
    let row = |condition: &str, name: &str, baseline| {
        time_row(format!("{label}, {condition}"), timing.wasm_ms, name, baseline)
    };
    [row("wasm in Chromium", "budget", MILLION_BUDGET_MS), row("wasm in Chromium", "native", timing.native_ms)]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn compares_the_ring_with_an_npm_package() {
        let text = "ours-lookups 2\nours-rebuild 0.5\nours-bytes 16\nx-lookups 400\nx-rebuild 5\nx-bytes 64\n";
        let rows = comparison_rows("x", 100_000.0, &parse_measurements(text)).unwrap();
        assert_eq!(rows.each_ref().map(|row| row.ratio), [200.0, 0.1, 0.25]);
        assert_eq!((rows[0].value.as_str(), rows[0].baseline.as_str()), ("50.00 M/s", "npm x 0.25 M/s"));
        let error = comparison_rows("y", 1.0, &parse_measurements(text)).err().expect("numbers are missing");
        assert!(error.to_string().contains("missing measurement y-lookups"), "{error}");
    }
}
