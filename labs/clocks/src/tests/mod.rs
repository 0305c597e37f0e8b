//! The checks that every lab of this kind runs, and the tests of this lab as a whole.

mod exercises;
mod laws;

use faultline_lab_tests::lab_tests;
use faultline_lab_tests::url_keys::KeyNotes;

use crate::ClocksConfig;

const KEY_NOTES: KeyNotes = KeyNotes { unlabelled: &[("pick", "Selected event")], ..KeyNotes::NONE };

lab_tests!(ClocksConfig, KEY_NOTES);
