//! The checks that every lab of this kind runs, and the tests of this lab as a whole.

mod exercises;
mod laws;
mod reports;

use faultline_lab_tests::lab_tests;
use faultline_lab_tests::url_keys::KeyNotes;

use crate::RebalancingConfig;

const KEY_NOTES: KeyNotes = KeyNotes { unlabelled: &[("photo", "Selected photo")], described_by_hand: &["at"] };

lab_tests!(RebalancingConfig, KEY_NOTES);
