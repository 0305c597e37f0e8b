//! The checks that every lab of this kind runs, and the tests of this lab as a whole.

mod laws;
mod story;

use faultline_lab_tests::lab_tests;

use crate::QueuesConfig;

lab_tests!(QueuesConfig);
