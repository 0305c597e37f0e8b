//! Laws that hold at any setting of the lab.

use faultline_lab_kit::settings::setting::Config;
use faultline_lab_tests::laws::{self, Law, given};

use crate::CommitConfig;

const N_CASES: usize = 30;

const LAWS: &[Law] = &[Law {
    statement: "Two-phase commit is atomic unless a bank guesses",
    check: |case| {
        given(["wait", "ask"].contains(&case.value("silence")))?;
        Some(case.says("Both banks change, or neither: kept"))
    },
}];

#[test]
fn every_law_holds_in_seeded_cases() {
    laws::check(LAWS, N_CASES, super::LIVE);
}

#[test]
fn the_manual_lists_every_law() {
    laws::check_manual(&[CommitConfig::LAB], LAWS);
}
