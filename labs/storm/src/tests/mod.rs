//! The checks that every lab of this kind runs, and the tests of this lab as a whole.

mod exercises;
mod laws;
mod page;
mod presses;
mod reports;
mod story;

use faultline_lab_tests::lab_tests;

use crate::StormConfig;

lab_tests!(StormConfig);
