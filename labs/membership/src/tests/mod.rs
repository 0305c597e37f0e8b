//! The checks that every lab of this kind runs, and the tests of this lab as a whole.

mod laws;
mod live;
mod page;

use faultline_lab_tests::{lab_tests, live_run_tests};

use crate::MembershipConfig;

lab_tests!(MembershipConfig);
live_run_tests!(MembershipConfig);
