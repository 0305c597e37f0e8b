//! The checks that every lab of this kind runs, and the tests of this lab as a whole.

mod exercises;
mod laws;
mod reports;

use faultline_lab_tests::lab_tests;

use crate::LogConfig;

lab_tests!(LogConfig);
