//! Laws that hold at any setting of the lab.

use faultline_lab_kit::settings::setting::Config;
use faultline_lab_tests::laws::{self, Law, given};

use crate::LogConfig;

const N_CASES: usize = 30;

const LAWS: &[Law] = &[Law {
    statement: "A row-based log keeps the followers equal to the leader",
    check: |case| given(case.value("log") == "row").map(|()| case.says("the same data as the leader")),
}];

#[test]
fn every_law_holds_in_seeded_cases() {
    laws::check(LAWS, N_CASES, super::LIVE);
}

#[test]
fn the_manual_lists_every_law() {
    laws::check_manual(&[LogConfig::LAB], LAWS);
}
