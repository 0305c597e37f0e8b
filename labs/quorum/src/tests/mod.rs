//! The checks that every lab of this kind runs, and the tests of this lab as a whole.

mod access;
mod addresses;
mod cases;
mod exercises;
mod laws;
mod live;
mod own_story;
mod page;
mod reports;
mod run_limits;
mod sliders;
mod why;

use faultline_lab_tests::url_keys::KeyNotes;
use faultline_lab_tests::why::check_marks;
use faultline_lab_tests::why::raw::RawRun;
use faultline_lab_tests::why::reasons::live_runs;
use faultline_lab_tests::{lab_tests, live_run_tests, outcomes, why_tests};
use faultline_model::sim::world::run;

use crate::QuorumConfig;

const KEY_NOTES: KeyNotes = KeyNotes {
    unlabelled: &[("initial", "Value that every replica starts with"), ("show", "Open panel")],
    ..KeyNotes::NONE
};

lab_tests!(QuorumConfig, KEY_NOTES);
live_run_tests!(QuorumConfig);
why_tests!(QuorumConfig, raw_runs);

#[test]
fn each_answer_shows_its_own_run_and_sentence() {
    outcomes::check::<QuorumConfig>();
}

#[test]
fn every_anomaly_of_a_live_run_is_marked() {
    check_marks::<QuorumConfig>();
}

fn raw_runs(config: &QuorumConfig) -> Vec<RawRun> {
    live_runs(config).unwrap_or_else(|| vec![RawRun::new(&run(&config.protocol(), &config.setup()).trace)])
}
