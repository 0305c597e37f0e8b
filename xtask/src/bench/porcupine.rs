//! Compares the linearizability checker with Porcupine, on the Jepsen logs of etcd in a checkout of Porcupine.
//!
//! Porcupine is timed by its own Go benchmarks. Each side checks each log once, and neither time includes parsing. Ours
//! also includes explaining the verdict.

use super::{Row, model};
use crate::shell;
use anyhow::{Context, Result, ensure};
use std::path::Path;

const BENCHMARK_PREFIX: &str = "BenchmarkEtcdJepsen";

pub fn rows(checkout: &Path) -> Result<Vec<Row>> {
    let binary = model::compile_native("history_files")?;
    let mut go = shell::command("go");
    go.current_dir(checkout).args(["test", "-run", "^$", "-bench", BENCHMARK_PREFIX, "-benchtime", "1x"]);
    let output = shell::output(&mut go).context("Porcupine's benchmarks failed; they need Go on the PATH")?;
    let (logs, theirs): (Vec<&str>, Vec<f64>) = output.lines().filter_map(parse_go_benchmark).unzip();
    let files = logs.iter().map(|log| checkout.join(format!("test_data/jepsen/etcd_{log}.log")));
    let output = shell::output(shell::command(binary).args(files)).context("our checker failed on the logs")?;
    let ours: Vec<f64> = output.lines().filter_map(|line| line.split_once(' ')?.1.parse().ok()).collect();
    ensure!(!logs.is_empty() && ours.len() == logs.len(), "the two checkers did not time the same logs");
    let n_linearizable = output.lines().filter(|line| line.starts_with("true")).count();
    let [ours, theirs] = [ours, theirs].map(summary);
    let label = |what: &str| format!("{} etcd logs, {n_linearizable} of them linearizable: {what}", logs.len());
    let row = |(index, what)| model::time_row(label(what), ours[index], "Porcupine", theirs[index]);
    Ok(["total", "median", "slowest"].into_iter().enumerate().map(row).collect())
}

/// Returns the log's number and the milliseconds in a line such as `BenchmarkEtcdJepsen002-2  1  2296 ns/op`.
fn parse_go_benchmark(line: &str) -> Option<(&str, f64)> {
    let rest = line.strip_prefix(BENCHMARK_PREFIX)?;
    Some((rest.get(..3)?, rest.split_whitespace().nth(2)?.parse::<f64>().ok()? / 1e6))
}

/// Returns the total, the median and the maximum of a list that is not empty.
fn summary(mut times: Vec<f64>) -> [f64; 3] {
    times.sort_by(f64::total_cmp);
    [times.iter().sum(), times[times.len() / 2], times[times.len() - 1]]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reads_the_output_of_go_test() {
        assert_eq!(parse_go_benchmark("BenchmarkEtcdJepsen002-2 \t 1\t 2500000 ns/op"), Some(("002", 2.5)));
        assert_eq!(parse_go_benchmark("goos: linux"), None);
    }
}
