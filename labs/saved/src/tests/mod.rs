//! The checks that every lab of this kind runs, and the tests of this lab as a whole.

mod laws;
mod page;
mod reports;

use faultline_lab_tests::lab_tests;

use crate::SavedConfig;

lab_tests!(SavedConfig);
