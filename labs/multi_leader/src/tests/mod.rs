//! The checks that every lab of this kind runs, and the tests of this lab as a whole.

mod exercises;
mod laws;
mod page;
mod reports;
mod story;
mod why;

use faultline_lab_tests::url_keys::KeyNotes;
use faultline_lab_tests::why::check_marks;
use faultline_lab_tests::why::raw::RawRun;
use faultline_lab_tests::why::reasons::live_runs;
use faultline_lab_tests::{lab_tests, live_run_tests, why_tests};
use faultline_model::sim::world::run;

use crate::MultiConfig;

const KEY_NOTES: KeyNotes = KeyNotes { described_by_hand: &["a", "b"], ..KeyNotes::NONE };

lab_tests!(MultiConfig, KEY_NOTES);
live_run_tests!(MultiConfig);
why_tests!(MultiConfig, raw_runs);

#[test]
fn every_anomaly_of_a_live_run_is_marked() {
    check_marks::<MultiConfig>();
}

fn raw_runs(config: &MultiConfig) -> Vec<RawRun> {
    live_runs(config).unwrap_or_else(|| vec![RawRun::new(&run(&config.protocol(), &config.setup()).trace)])
}
