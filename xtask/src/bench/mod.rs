//! The benchmarks behind `cargo xtask bench`, printed as Markdown tables.
//!
//! Each row compares a value with a baseline: a budget, a target, another library or an empty Yew application. The
//! ratio is value over baseline, so lower is better for sizes and times, and higher is better for rates. Times depend
//! on the machine and its load, so no benchmark fails a build; [`size_ceilings`](crate::size_ceilings) has the enforced
//! limits.
//!
//! To add a benchmark, write a function that returns [`Row`]s and call it from one of the [`GROUPS`].

mod compare;
mod decks;
mod embeds;
mod labs;
mod model;
mod navigation;
mod page_load;
mod porcupine;
mod problems;
mod programs;
mod search;
mod speed;
mod store;
mod why;

use crate::{build, files, setup, shell, sizes::kilobytes};
use anyhow::{Context, Result, bail};
use std::{
    collections::BTreeMap,
    path::{Path, PathBuf},
    process::Stdio,
};

/// A measured value and its baseline.
struct Row {
    label: String,
    value: String,
    baseline: String,
    ratio: f64,
}

/// A benchmark of the site in the given directory.
type Benchmark = fn(&Path, &Options) -> Result<Vec<Row>>;

/// The benchmark groups, by their name on the command line.
const GROUPS: [(&str, Benchmark); 10] = [
    ("speed", |dist, options| speed::rows(dist, options.other_build.as_deref())),
    ("bytes", |dist, _| page_load::size_rows(dist)),
    ("start", |dist, _| startup_rows(dist)),
    ("labs", |dist, _| labs::rows(dist.to_path_buf())),
    ("problems", |dist, _| problems::rows(dist)),
    ("store", |dist, _| store::rows(dist)),
    ("why", |dist, _| why::rows(dist)),
    ("model", |dist, _| model_rows(dist)),
    ("programs", |dist, _| programs::rows(dist)),
    ("search", |_, _| search::rows()),
];

/// The options of `cargo xtask bench`.
#[derive(Debug, Default, PartialEq)]
pub struct Options {
    /// The groups to run. An empty list means all of them, unless a comparison is requested.
    pub groups: Vec<String>,
    /// The directory of another page to compare the quorum lab with.
    pub compare_with: Option<PathBuf>,
    /// A CSS selector: that page is ready once the first match has text.
    pub ready_selector: Option<String>,
    /// Another build of the site, which the group `speed` measures in turns with this one.
    pub other_build: Option<PathBuf>,
    /// A checkout of Porcupine to compare the linearizability checker with.
    pub porcupine: Option<PathBuf>,
    /// Whether to measure the existing `dist/`.
    pub no_build: bool,
}

impl Options {
    fn includes(&self, group: &str) -> bool {
        let is_comparison = self.compare_with.is_some() || self.porcupine.is_some();
        self.groups.iter().any(|name| name == group) || self.groups.is_empty() && !is_comparison
    }
}

pub fn is_group(name: &str) -> bool {
    GROUPS.iter().any(|(group, _)| *group == name)
}

/// Runs the selected groups, printing each table as soon as it is complete.
pub fn run(options: &Options) -> Result<()> {
    setup::ensure(setup::E2E)?;
    if !options.no_build {
        build::run(&build::Options::new(build::Mode::Release))?;
    }
    let dist = build::existing_dist()?;
    for (name, benchmark) in GROUPS.into_iter().filter(|(name, _)| options.includes(name)) {
        println!("\n=== {name} ===");
        println!("\n{}", markdown_table(&benchmark(&dist, options)?));
    }
    if let Some(other) = &options.compare_with {
        println!("\n=== compared with {} ===", other.display());
        println!("\n{}", markdown_table(&compare::rows(&dist, other, options.ready_selector.as_deref())?));
    }
    if let Some(checkout) = &options.porcupine {
        println!("\n=== compared with Porcupine ===");
        println!("\n{}", markdown_table(&porcupine::rows(checkout)?));
    }
    Ok(())
}

fn startup_rows(dist: &Path) -> Result<Vec<Row>> {
    let mut rows = page_load::time_rows(dist)?;
    rows.extend(navigation::rows(dist.to_path_buf())?);
    rows.extend(embeds::rows(dist)?);
    Ok(rows)
}

fn model_rows(dist: &Path) -> Result<Vec<Row>> {
    let binaries = model::compile()?;
    let mut rows = model::rows(&binaries)?;
    rows.extend(decks::rows(&binaries, dist.to_path_buf())?);
    Ok(rows)
}

fn markdown_table(rows: &[Row]) -> String {
    let mut text = String::from("| measurement | value | baseline | ratio |\n|---|---:|---:|---:|\n");
    for row in rows {
        text += &format!("| {} | {} | {} | {:.2} |\n", row.label, row.value, row.baseline, row.ratio);
    }
    text
}

/// Copies the workspace's lock file to a standalone package, so that both use the same dependency versions.
fn copy_lock_file(to: &Path) -> Result<()> {
    files::copy(&crate::root().join("Cargo.lock"), &to.join("Cargo.lock"))
}

fn bytes_row(label: String, value: u64, name: &str, baseline: u64) -> Row {
    Row {
        label,
        value: kilobytes(value),
        baseline: format!("{name} {}", kilobytes(baseline)),
        ratio: value as f64 / baseline as f64,
    }
}

/// Runs `tests/e2e/bench.mjs` and returns its measurements by name.
fn in_chromium(args: &[&str]) -> Result<BTreeMap<String, f64>> {
    run_in_chromium("bench.mjs", args)
}

/// Runs a benchmark script in `tests/e2e/` and returns its measurements by name.
fn run_in_chromium(script: &str, args: &[&str]) -> Result<BTreeMap<String, f64>> {
    let step = "the Chromium benchmark";
    let output = shell::command("node")
        .arg(script)
        .args(args)
        .current_dir(setup::e2e_dir())
        .env("FAULTLINE_CHROME", setup::chromium().context("Chromium not found; run `cargo xtask setup`")?)
        .stderr(Stdio::inherit())
        .output()
        .context(step)?;
    if !output.status.success() {
        bail!("{step} failed; see the output above");
    }
    Ok(parse_measurements(&String::from_utf8_lossy(&output.stdout)))
}

fn parse_measurements(text: &str) -> BTreeMap<String, f64> {
    let measurement = |line: &str| {
        let (name, value) = line.split_once(' ')?;
        Some((name.to_string(), value.trim().parse().ok()?))
    };
    text.lines().filter_map(measurement).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_named_measurements() {
        let measurements = parse_measurements("own-paint-1x 12.5\nnoise\nwasm 3\n");
        assert_eq!(measurements.get("own-paint-1x"), Some(&12.5));
        assert_eq!(measurements.get("wasm"), Some(&3.0));
        assert_eq!(measurements.len(), 2);
    }

    #[test]
    fn runs_all_groups_unless_a_group_or_page_is_given() {
        let selected = |groups: &[&str], compare_with: Option<&str>| -> Vec<&str> {
            let groups = groups.iter().map(ToString::to_string).collect();
            let options = Options { groups, compare_with: compare_with.map(PathBuf::from), ..Options::default() };
            GROUPS.iter().map(|(name, _)| *name).filter(|name| options.includes(name)).collect()
        };
        assert_eq!(selected(&[], None).join(" "), "speed bytes start labs problems store why model programs search");
        assert_eq!(selected(&["search", "labs"], Some("other")), ["labs", "search"]);
        assert!(selected(&[], Some("other")).is_empty());
    }
}
