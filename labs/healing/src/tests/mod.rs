//! The checks that every lab of this kind runs, and the tests of this lab as a whole.

mod addresses;
mod exercises;
mod laws;
mod reports;
mod story;

use faultline_lab_tests::lab_tests;

use crate::HealingConfig;

lab_tests!(HealingConfig);
