//! The checks that every lab of this kind runs, and the tests of this lab as a whole.

mod addresses;
mod exercises;
mod laws;
mod own_story;
mod page;
mod reports;

use faultline_lab_tests::url_keys::KeyNotes;
use faultline_lab_tests::{lab_tests, outcomes};

use crate::CommitConfig;

const KEY_NOTES: KeyNotes = KeyNotes { unlabelled: &[("view", "Point of view")], ..KeyNotes::NONE };

lab_tests!(CommitConfig, KEY_NOTES);

#[test]
fn each_answer_shows_its_own_run_and_sentence() {
    outcomes::check::<CommitConfig>();
}
