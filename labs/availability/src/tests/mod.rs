//! The checks that every lab of this kind runs, and the tests of this lab as a whole.

mod cases;
mod exercises;
mod laws;
mod page;
mod reports;

use faultline_lab_tests::url_keys::KeyNotes;
use faultline_lab_tests::{lab_tests, outcomes};

use crate::AvailabilityConfig;

const KEY_NOTES: KeyNotes =
    KeyNotes { unlabelled: &[("down", "Crashed components"), ("show", "Open panel")], described_by_hand: &["d"] };

lab_tests!(AvailabilityConfig, KEY_NOTES);

#[test]
fn each_answer_shows_its_own_run_and_sentence() {
    outcomes::check::<AvailabilityConfig>();
}
