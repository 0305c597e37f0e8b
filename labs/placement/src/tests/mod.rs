//! The checks that every lab of this kind runs, and the tests of this lab as a whole.

mod laws;
mod page;
mod reports;

use faultline_lab_tests::url_keys::KeyNotes;
use faultline_lab_tests::{lab_tests, outcomes};

use crate::PlacementConfig;

const KEY_NOTES: KeyNotes =
    KeyNotes { unlabelled: &[("keys", "Imported keys"), ("load", "Load shown")], ..KeyNotes::NONE };

lab_tests!(PlacementConfig, KEY_NOTES);

#[test]
fn each_answer_shows_its_own_run_and_sentence() {
    outcomes::check::<PlacementConfig>();
}
