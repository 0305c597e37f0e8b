//! Measures the queue simulations: a retry storm of 70,000 requests, and a million requests to one server.
//!
//! The baselines are hand-written JavaScript loops and SimPy, the usual library for such simulations. All simulate the
//! same queue with the same parameters (`xtask/queue-bench`), and no time is reported unless their means agree.

use super::model::{Binaries, Timing, time_row};
use super::{Row, parse_measurements};
use crate::{setup, shell};
use anyhow::{Context, Result, ensure};
use std::{collections::BTreeMap, process::Command, process::Stdio};

const STORM_BUDGET_MS: f64 = 50.0;
const MILLION_BUDGET_MS: f64 = 1_000.0;
/// The number of requests for SimPy, which would take half a minute for a million.
const SIMPY_REQUESTS: u32 = 100_000;

pub fn rows(binaries: &Binaries) -> Result<Vec<Row>> {
    setup::ensure(setup::QUEUE_BENCH)?;
    let (queue, storm) = (binaries.measure("queue_million")?, binaries.measure("storm")?);
    let mut measurements = in_node(binaries, queue.count)?;
    measurements.extend(in_simpy()?);
    for (name, binary) in [("queue", "queue_million"), ("storm", "storm")] {
        for statistic in ["mean", "half"] {
            measurements.insert(format!("ours-{name}-{statistic}"), binaries.native_value(binary, statistic)?);
        }
    }
    to_rows(&queue, &storm, &measurements)
}

/// Runs the wasm simulations and the JavaScript loops in one Node process.
fn in_node(binaries: &Binaries, requests: f64) -> Result<BTreeMap<String, f64>> {
    let mut node = shell::command("node");
    node.arg("--random-seed=1")
        .arg(crate::root().join("xtask/queue-bench/queues.mjs"))
        .arg(requests.to_string())
        .arg(binaries.wasm_file("queue_million"))
        .arg(binaries.native_value("storm", "seconds")?.to_string())
        .arg(binaries.wasm_file("storm"));
    run_and_parse(&mut node, "measuring queues in Node")
}

fn in_simpy() -> Result<BTreeMap<String, f64>> {
    let mut python = shell::command("python3");
    python.arg(crate::root().join("xtask/queue-bench/queue.py")).arg(SIMPY_REQUESTS.to_string());
    python.env("PYTHONPATH", setup::simpy_dir());
    run_and_parse(&mut python, "measuring a queue in SimPy")
}

fn run_and_parse(command: &mut Command, step: &str) -> Result<BTreeMap<String, f64>> {
    let output = command.stderr(Stdio::inherit()).output().with_context(|| step.to_string())?;
    ensure!(output.status.success(), "{step} failed; see the output above");
    Ok(parse_measurements(&String::from_utf8_lossy(&output.stdout)))
}

fn to_rows(queue: &Timing, storm: &Timing, measurements: &BTreeMap<String, f64>) -> Result<Vec<Row>> {
    let measurement =
        |name: &str| measurements.get(name).copied().with_context(|| format!("missing measurement {name}"));
    let mean = |name: &str| -> Result<(f64, f64)> {
        Ok((measurement(&format!("{name}-mean"))?, measurement(&format!("{name}-half"))?))
    };
    for (ours, theirs) in [("ours-queue", "queue"), ("ours-queue", "simpy"), ("ours-storm", "storm")] {
        check_agreement(theirs, mean(ours)?, mean(theirs)?)?;
    }
    let million = "a million requests for one server";
    let storm_label = format!("a retry storm of {} requests", storm.count);
    let loop_name = "hand-written JavaScript";
    let per_million = measurement("simpy-queue")? * queue.count / f64::from(SIMPY_REQUESTS);
    Ok(vec![
        time_row(format!("{storm_label}, wasm in Chromium"), storm.wasm_ms, "budget", STORM_BUDGET_MS),
        time_row(
            format!("{storm_label}, wasm in Node"),
            measurement("storm-ours")?,
            loop_name,
            measurement("storm-loop")?,
        ),
        time_row(format!("{million}, wasm in Chromium"), queue.wasm_ms, "budget", MILLION_BUDGET_MS),
        time_row(format!("{million}, wasm in Node"), measurement("queue-ours")?, loop_name, measurement("queue-loop")?),
        time_row(
            format!("{million}, wasm in Node"),
            measurement("queue-ours")?,
            "SimPy (extrapolated from a tenth)",
            per_million,
        ),
    ])
}

/// Fails unless two confidence intervals, each a mean and a half-width, overlap.
fn check_agreement(
    name: &str,
    (our_mean, our_margin): (f64, f64),
    (their_mean, their_margin): (f64, f64),
) -> Result<()> {
    ensure!(
        (our_mean - their_mean).abs() <= our_margin + their_margin,
        "`{name}` simulates a different queue: its mean is {their_mean:.1} ± {their_margin:.1}, but ours is {our_mean:.1} ± {our_margin:.1}"
    );
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reports_times_only_if_the_simulations_agree() {
        let timing = |count, wasm_ms| Timing { count, native_ms: 1.0, wasm_ms };
        let (queue, storm) = (timing(1e6, 500.0), timing(70_000.0, 25.0));
        let times = "queue-ours 400\nqueue-loop 200\nstorm-ours 20\nstorm-loop 10\nsimpy-queue 1000\n";
        let waits =
            "ours-queue-mean 400\nours-queue-half 8\nqueue-mean 405\nqueue-half 7\nsimpy-mean 380\nsimpy-half 26\n";
        let lengths = "ours-storm-mean 14300\nours-storm-half 150\nstorm-half 150\nstorm-mean ";
        let rows = |mean| to_rows(&queue, &storm, &parse_measurements(&format!("{times}{waits}{lengths}{mean}\n")));
        let ratios: Vec<f64> = rows(14_400).expect("they agree").iter().map(|row| row.ratio).collect();
        assert_eq!(ratios, [0.5, 2.0, 0.5, 2.0, 0.04]);
        let error = rows(20_000).err().expect("the means differ").to_string();
        assert!(error.contains("`storm` simulates a different queue: its mean is 20000.0 ± 150.0"), "{error}");
    }
}
