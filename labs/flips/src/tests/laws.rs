//! Laws that hold at any setting of the lab.

use faultline_lab_kit::settings::setting::Config;
use faultline_lab_tests::laws::case::each;
use faultline_lab_tests::laws::{self, Law, given};

use crate::FlipsConfig;

const N_CASES: usize = 30;

const LAWS: &[Law] = &[Law {
    statement: "If no byte is lost, no code is fooled by a single flipped bit",
    check: |case| {
        given(case.keeps(&["lost"]))?;
        let (_, shares) = case.report.split_once("ways to change 1 bit:\n")?;
        each(shares.lines().take(5).map(|line| line.ends_with(": 0 %")))
    },
}];

#[test]
fn every_law_holds_in_seeded_cases() {
    laws::check(LAWS, N_CASES, super::LIVE);
}

#[test]
fn the_manual_lists_every_law() {
    laws::check_manual(&[FlipsConfig::LAB], LAWS);
}
