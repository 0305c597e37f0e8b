//! The checks that every lab of this kind runs, and the tests of this lab as a whole.

mod laws;

use faultline_lab_tests::lab_tests;
use faultline_lab_tests::url_keys::KeyNotes;

use crate::HistoryConfig;

const KEY_NOTES: KeyNotes = KeyNotes { unlabelled: &[("from", "Origin of the history")], ..KeyNotes::NONE };

lab_tests!(HistoryConfig, KEY_NOTES);
