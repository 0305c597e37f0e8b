//! The checks that every lab of this kind runs, and the tests of this lab as a whole.

mod exercises;
mod laws;

use faultline_lab_tests::lab_tests;

use crate::FlipsConfig;

lab_tests!(FlipsConfig);
