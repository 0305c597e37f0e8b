//! Measures the model's speed with the binaries of `xtask/model-bench`, natively and in Chromium.
//!
//! They use the site's release profile, which a test checks. The wasm builds report only a time, so their rates use the
//! operation count from the native run.
//!
//! The binaries skip `wasm-opt`, which changes these times by a few per cent at most.

use super::{Row, copy_lock_file, in_chromium, parse_measurements};
use crate::shell;
use anyhow::{Context, Result, ensure};
use std::{collections::BTreeMap, path::PathBuf, process::Stdio};

/// The budget for evaluating the largest typical diagram once, and for the quorum lab's default run.
const BUDGET_MS: f64 = 1.0;
/// The target for message deliveries per second in wasm, with tracing.
const DELIVERIES_TARGET: f64 = 3e6;
/// The rates of a bare prototype in wasm: trials evaluated and latencies sampled.
const PROTOTYPE_REPLAYS_PER_S: f64 = 20e6;
const PROTOTYPE_SAMPLES_PER_S: f64 = 8e6;
/// The benchmarks that are timed as a whole, each with its label and its budget in milliseconds.
const JOBS: [(&str, &str, f64); 6] = [
    ("history_short", "Six verdicts and a conflict for 16 operations", 50.0),
    ("history_long", "Generating 5,000 operations and finding their violation", 300.0),
    ("place_million", "Placing a million keys under five strategies", 1_000.0),
    ("plan_million", "Planning the rebalancing of a million keys", 1_000.0),
    ("queue_million", "A million requests to one queue", 1_000.0),
    ("storm", "A retry storm of 70,000 requests", 50.0),
];

/// The duration of one call to a benchmark.
pub(super) struct Timing {
    /// The number of operations per call.
    pub(super) count: f64,
    pub(super) native_ms: f64,
    pub(super) wasm_ms: f64,
}

/// The directories of the compiled benchmarks.
pub(super) struct Binaries {
    native: PathBuf,
    wasm: PathBuf,
}

pub(super) fn rows(binaries: &Binaries) -> Result<Vec<Row>> {
    let mut rows = Vec::from(evaluation_rows(&binaries.measure("evaluation")?));
    rows.extend(run_rows(&binaries.measure("default_run")?));
    for protocol in ["consensus", "leaderless", "raft"] {
        rows.extend(delivery_rows(protocol, &binaries.measure(protocol)?));
    }
    for replicas in [3, 9] {
        rows.push(replay_row(replicas, &binaries.measure(&format!("replay_{replicas}"))?));
        rows.push(sampling_row(replicas, &binaries.measure(&format!("draw_{replicas}"))?));
    }
    for (name, what, budget_ms) in JOBS {
        let timing = binaries.measure(name)?;
        for (target, ms) in [("native", timing.native_ms), ("wasm in Chromium", timing.wasm_ms)] {
            rows.push(time_row(format!("{what}, {target}"), ms, "budget", budget_ms));
        }
    }
    Ok(rows)
}

/// Compiles the benchmarks natively and for wasm32.
pub(super) fn compile() -> Result<Binaries> {
    println!("Compiling the model benchmarks");
    cargo_build(&[])?;
    let target = cargo_build(&["--target", "wasm32-unknown-unknown"])?;
    Ok(Binaries { native: target.join("release"), wasm: target.join("wasm32-unknown-unknown/release") })
}

/// Compiles one benchmark natively, and returns its path.
pub(super) fn compile_native(name: &str) -> Result<PathBuf> {
    Ok(cargo_build(&["--bin", name])?.join("release").join(name))
}

/// Runs a release build of the benchmarks, and returns the target directory.
fn cargo_build(args: &[&str]) -> Result<PathBuf> {
    let source = crate::root().join("xtask/model-bench");
    let target = crate::root().join("target");
    copy_lock_file(&source)?;
    let mut cargo = shell::cargo();
    cargo.current_dir(&source).args(["build", "--release"]).args(args).env("CARGO_TARGET_DIR", &target);
    shell::run(&mut cargo, "compiling the model benchmarks")?;
    Ok(target)
}

impl Binaries {
    pub(super) fn measure(&self, name: &str) -> Result<Timing> {
        let native = self.run_native(name)?;
        let measurement = |key: &str| native.get(key).copied().with_context(|| format!("{name} did not print `{key}`"));
        let wasm = in_chromium(&["call", "wasm", &self.wasm_file(name).display().to_string()])?;
        let wasm_ms = wasm.get("wasm").copied().with_context(|| format!("the browser returned no time for {name}"))?;
        Ok(Timing { count: measurement("things")?, native_ms: measurement("ms")?, wasm_ms })
    }

    fn wasm_file(&self, name: &str) -> PathBuf {
        self.wasm.join(name).with_extension("wasm")
    }

    fn run_native(&self, name: &str) -> Result<BTreeMap<String, f64>> {
        let step = || format!("measuring {name}");
        let output = shell::command(self.native.join(name)).stderr(Stdio::inherit()).output().with_context(step)?;
        ensure!(output.status.success(), "{} failed; see the output above", step());
        Ok(parse_measurements(&String::from_utf8_lossy(&output.stdout)))
    }
}

impl Timing {
    /// Returns operations per second, given the duration of one call.
    fn per_s(&self, ms: f64) -> f64 {
        self.count / ms * 1_000.0
    }
}

pub(super) fn time_row(label: String, ms: f64, name: &str, baseline_ms: f64) -> Row {
    Row {
        label,
        value: format!("{ms:.3} ms"),
        baseline: format!("{name} {baseline_ms:.3} ms"),
        ratio: ms / baseline_ms,
    }
}

fn rate_row(label: String, per_s: f64, name: &str, baseline_per_s: f64) -> Row {
    let format_rate = |per_s: f64| format!("{:.1} M/s", per_s / 1e6);
    let baseline = format!("{name} {}", format_rate(baseline_per_s));
    Row { label, value: format_rate(per_s), baseline, ratio: per_s / baseline_per_s }
}

/// Reports one evaluation of a diagram with 64 components.
fn evaluation_rows(timing: &Timing) -> [Row; 3] {
    let native = timing.native_ms / timing.count;
    let wasm = timing.wasm_ms / timing.count;
    let label = |condition: &str| format!("evaluation of 64 components, {condition}");
    [
        time_row(label("native"), native, "budget", BUDGET_MS),
        time_row(label("wasm in Chromium"), wasm, "budget", BUDGET_MS),
        time_row(label("wasm in Chromium"), wasm, "native", native),
    ]
}

fn run_rows(timing: &Timing) -> [Row; 2] {
    let native = timing.native_ms / timing.count;
    let wasm = timing.wasm_ms / timing.count;
    let label = |condition: &str| format!("default run of the quorum lab, {condition}");
    [
        time_row(label("native"), native, "budget", BUDGET_MS),
        time_row(label("wasm in Chromium"), wasm, "budget", BUDGET_MS),
    ]
}

fn delivery_rows(protocol: &str, timing: &Timing) -> [Row; 3] {
    let native = timing.per_s(timing.native_ms);
    let wasm = timing.per_s(timing.wasm_ms);
    let label = |condition: &str| {
        let count = timing.count;
        format!(
            "{protocol}: simulated deliveries with full trace and fingerprint ({count} among 9 replicas, 9 clients), {condition}"
        )
    };
    [
        rate_row(label("native"), native, "target for wasm", DELIVERIES_TARGET),
        rate_row(label("wasm in Chromium"), wasm, "target", DELIVERIES_TARGET),
        rate_row(label("wasm in Chromium"), wasm, "native", native),
    ]
}

fn replay_row(replicas: u8, timing: &Timing) -> Row {
    let ms = timing.wasm_ms;
    let trials = timing.count;
    let label = format!("WARS: {trials} trials re-evaluated, N={replicas}, wasm in Chromium, {ms:.1} ms");
    rate_row(label, timing.per_s(ms), "prototype", PROTOTYPE_REPLAYS_PER_S)
}

fn sampling_row(replicas: u8, timing: &Timing) -> Row {
    let ms = timing.wasm_ms;
    let samples = timing.count;
    let label = format!("WARS: {samples} latencies sampled, N={replicas}, wasm in Chromium, {ms:.1} ms");
    rate_row(label, timing.per_s(ms), "prototype", PROTOTYPE_SAMPLES_PER_S)
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::fs;

    fn read(path: &str) -> String {
        fs::read_to_string(crate::root().join(path)).unwrap()
    }

    #[test]
    fn ratios_are_value_over_baseline() {
        let timing = Timing { count: 200.0, native_ms: 0.05, wasm_ms: 0.1 };
        let rows = delivery_rows("x", &timing);
        assert_eq!((rows[1].value.as_str(), rows[1].baseline.as_str()), ("2.0 M/s", "target 3.0 M/s"));
        assert_eq!((rows[2].baseline.as_str(), rows[2].ratio), ("native 4.0 M/s", 0.5));
        let rows = run_rows(&Timing { count: 10.0, native_ms: 1.0, wasm_ms: 20.0 });
        assert_eq!((rows[1].value.as_str(), rows[1].ratio), ("2.000 ms", 2.0));
    }

    #[test]
    fn benchmarks_use_the_sites_release_profile() {
        let profile = |path: &str, name: &str| {
            let text = read(path);
            let lines = text.lines().skip_while(|line| *line != format!("[profile.{name}]")).skip(1);
            let settings = lines.take_while(|line| !line.is_empty()).filter(|line| *line != "inherits = \"release\"");
            settings.map(String::from).collect::<Vec<_>>()
        };
        let site = profile("Cargo.toml", "wasm-release");
        assert!(site.len() > 1, "the site has a profile");
        for (package, name) in [("model-bench", "release"), ("empty-app", "wasm-release")] {
            assert_eq!(profile(&format!("xtask/{package}/Cargo.toml"), name), site, "{package}");
        }
    }

    #[test]
    fn the_default_run_benchmark_matches_the_quorum_lab() {
        let steps = |path: &str| {
            let text = read(path);
            let line = text.lines().find(|line| line.contains("const STEPS: &str")).expect("the file defines STEPS");
            line.split('"').nth(1).map(String::from).expect("STEPS is a string literal")
        };
        assert_eq!(steps("xtask/model-bench/src/bin/default_run.rs"), steps("labs/quorum/src/settings/mod.rs"));
    }
}
