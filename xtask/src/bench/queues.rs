//! How fast the labs on queues are: a retry storm of 70,000 requests, and a million requests for one server. Beside
//! them stand loops written by hand in JavaScript, and SimPy, the usual library for such simulations.
//!
//! All of them simulate the same queue with the same parameters (`xtask/queue-bench`). Nothing is measured unless they
//! agree on how long people wait.

use super::model::{Measured, Programs, time_row};
use super::{Row, named_numbers};
use crate::{setup, shell};
use anyhow::{Context, Result, ensure};
use std::{collections::BTreeMap, process::Command, process::Stdio};

/// What a storm and a million requests may take in a browser, in milliseconds.
const STORM_BUDGET_MS: f64 = 50.0;
const MILLION_BUDGET_MS: f64 = 1_000.0;
/// How many requests SimPy gets: a million would take it half a minute.
const N_SIMPY: u32 = 100_000;

/// All measurements of queues.
pub fn rows(programs: &Programs) -> Result<Vec<Row>> {
    setup::ensure(setup::QUEUES)?;
    let (queue, storm) = (programs.measure("queue_million")?, programs.measure("storm")?);
    let mut numbers = in_node(programs, queue.n)?;
    numbers.extend(in_simpy()?);
    for (name, program) in [("queue", "queue_million"), ("storm", "storm")] {
        for figure in ["mean", "half"] {
            numbers.insert(format!("ours-{name}-{figure}"), programs.printed(program, figure)?);
        }
    }
    rows_of(&queue, &storm, &numbers)
}

/// Ours and the loops written by hand in one process; gives numbers by name.
fn in_node(programs: &Programs, n_requests: f64) -> Result<BTreeMap<String, f64>> {
    let mut node = shell::command("node");
    node.arg("--random-seed=1")
        .arg(crate::root().join("xtask/queue-bench/queues.mjs"))
        .arg(n_requests.to_string())
        .arg(programs.wasm_file("queue_million"))
        .arg(programs.printed("storm", "seconds")?.to_string())
        .arg(programs.wasm_file("storm"));
    numbers_of(&mut node, "measuring queues in Node")
}

fn in_simpy() -> Result<BTreeMap<String, f64>> {
    let mut python = shell::command("python3");
    python.arg(crate::root().join("xtask/queue-bench/queue.py")).arg(N_SIMPY.to_string());
    python.env("PYTHONPATH", setup::simpy_folder());
    numbers_of(&mut python, "measuring a queue in SimPy")
}

fn numbers_of(command: &mut Command, step: &str) -> Result<BTreeMap<String, f64>> {
    let output = command.stderr(Stdio::inherit()).output().with_context(|| step.to_string())?;
    ensure!(output.status.success(), "{step} failed; see above");
    Ok(named_numbers(&String::from_utf8_lossy(&output.stdout)))
}

fn rows_of(queue: &Measured, storm: &Measured, numbers: &BTreeMap<String, f64>) -> Result<Vec<Row>> {
    let number = |name: &str| numbers.get(name).copied().with_context(|| format!("nobody measured {name}"));
    let mean =
        |name: &str| -> Result<(f64, f64)> { Ok((number(&format!("{name}-mean"))?, number(&format!("{name}-half"))?)) };
    for (ours, theirs) in [("ours-queue", "queue"), ("ours-queue", "simpy"), ("ours-storm", "storm")] {
        agree(theirs, mean(ours)?, mean(theirs)?)?;
    }
    let million = "a million requests for one server";
    let storm_of = format!("a retry storm of {} requests", storm.n);
    let loop_name = "JavaScript loop by hand";
    let per_million = number("simpy-queue")? * queue.n / f64::from(N_SIMPY);
    Ok(vec![
        time_row(format!("{storm_of}, wasm in Chromium"), storm.wasm_ms, "budget", STORM_BUDGET_MS),
        time_row(format!("{storm_of}, wasm in Node"), number("storm-ours")?, loop_name, number("storm-loop")?),
        time_row(format!("{million}, wasm in Chromium"), queue.wasm_ms, "budget", MILLION_BUDGET_MS),
        time_row(format!("{million}, wasm in Node"), number("queue-ours")?, loop_name, number("queue-loop")?),
        time_row(format!("{million}, wasm in Node"), number("queue-ours")?, "SimPy, by a tenth of them,", per_million),
    ])
}

/// Fails unless two means with their intervals can be the same.
fn agree(name: &str, (our, our_half): (f64, f64), (their, their_half): (f64, f64)) -> Result<()> {
    ensure!(
        (our - their).abs() <= our_half + their_half,
        "`{name}` is another queue: its mean is {their:.1} ± {their_half:.1}, and ours {our:.1} ± {our_half:.1}"
    );
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_count_only_if_all_have_simulated_the_same_queue() {
        let measured = |n, wasm_ms| Measured { n, native_ms: 1.0, wasm_ms };
        let (queue, storm) = (measured(1e6, 500.0), measured(70_000.0, 25.0));
        let times = "queue-ours 400\nqueue-loop 200\nstorm-ours 20\nstorm-loop 10\nsimpy-queue 1000\n";
        let waits =
            "ours-queue-mean 400\nours-queue-half 8\nqueue-mean 405\nqueue-half 7\nsimpy-mean 380\nsimpy-half 26\n";
        let lengths = "ours-storm-mean 14300\nours-storm-half 150\nstorm-half 150\nstorm-mean ";
        let rows = |mean| rows_of(&queue, &storm, &named_numbers(&format!("{times}{waits}{lengths}{mean}\n")));
        let ratios: Vec<f64> = rows(14_400).expect("they agree").iter().map(|row| row.ratio).collect();
        assert_eq!(ratios, [0.5, 2.0, 0.5, 2.0, 0.04]);
        let error = rows(20_000).err().expect("another queue").to_string();
        assert!(error.contains("`storm` is another queue: its mean is 20000.0 ± 150.0"), "{error}");
    }
}
