//! The checks that every lab of this kind runs, and the tests of this lab as a whole.

mod laws;
mod reports;
mod runs;

use faultline_lab_tests::url_keys::KeyNotes;
use faultline_lab_tests::{lab_tests, run_limits};

use crate::FamiliesConfig;

const KEY_NOTES: KeyNotes = KeyNotes { unlabelled: &[("run", "Scorecard case")], ..KeyNotes::NONE };

lab_tests!(FamiliesConfig, KEY_NOTES);

#[test]
fn a_live_run_stops_at_its_limits_of_time_and_steps() {
    run_limits::check_limits::<FamiliesConfig>();
}
