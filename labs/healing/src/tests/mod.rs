//! The checks that every lab of this kind runs, and the tests of this lab as a whole.

mod addresses;
mod exercises;
mod laws;
mod reports;
mod story;

use faultline_lab_tests::{lab_tests, outcomes};

use crate::HealingConfig;

lab_tests!(HealingConfig);

#[test]
fn each_answer_shows_its_own_run_and_sentence() {
    outcomes::check::<HealingConfig>();
}
