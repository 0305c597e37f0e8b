//! The checks that every lab of this kind runs, and the tests of this lab as a whole.

mod laws;
mod page;
mod reports;

use faultline_lab_tests::{lab_tests, outcomes};

use crate::PlacementConfig;

lab_tests!(PlacementConfig);

#[test]
fn each_answer_shows_its_own_run_and_sentence() {
    outcomes::check::<PlacementConfig>();
}
