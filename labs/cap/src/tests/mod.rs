//! The checks that every lab of this kind runs, and the tests of this lab as a whole.

mod acts;
mod exercises;
mod laws;
mod page;
mod reports;
mod verdicts;
mod why;

use faultline_lab_tests::why::check_marks;
use faultline_lab_tests::why::raw::RawRun;
use faultline_lab_tests::why::reasons::live_runs;
use faultline_lab_tests::{lab_tests, live_run_tests, outcomes, why_tests};
use faultline_model::sim::world::run;

use crate::CapConfig;

lab_tests!(CapConfig);
live_run_tests!(CapConfig);
why_tests!(CapConfig, raw_runs);

#[test]
fn each_answer_shows_its_own_run_and_sentence() {
    outcomes::check::<CapConfig>();
}

#[test]
fn every_anomaly_of_a_live_run_is_marked() {
    check_marks::<CapConfig>();
}

fn raw_runs(config: &CapConfig) -> Vec<RawRun> {
    let setup = config.setup();
    let of_side = |side: &_| match format!("{side:?}").as_str() {
        "Cp" | "Strong" => RawRun::new(&run(&config.consensus(), &setup).trace),
        _ => RawRun::new(&run(&config.leaderless(*side), &setup).trace),
    };
    live_runs(config).unwrap_or_else(|| config.show.sides().iter().map(of_side).collect())
}
