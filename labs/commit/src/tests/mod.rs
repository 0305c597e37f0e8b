//! The checks that every lab of this kind runs, and the tests of this lab as a whole.

mod addresses;
mod exercises;
mod laws;
mod own_story;
mod page;
mod reports;

use faultline_lab_tests::lab_tests;

use crate::CommitConfig;

lab_tests!(CommitConfig);
