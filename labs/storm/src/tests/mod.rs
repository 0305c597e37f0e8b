//! The checks that every lab of this kind runs, and the tests of this lab as a whole.

mod exercises;
mod laws;
mod page;
mod presses;
mod reports;
mod story;

use faultline_lab_tests::{lab_tests, outcomes};

use crate::StormConfig;

lab_tests!(StormConfig);

#[test]
fn each_answer_shows_its_own_run_and_sentence() {
    outcomes::check::<StormConfig>();
}
