//! Laws that hold at any setting of the lab.

use faultline_lab_kit::settings::setting::Config;
use faultline_lab_tests::laws::case::{each, numbers};
use faultline_lab_tests::laws::{self, Law};

use crate::RebalancingConfig;

const N_CASES: usize = 30;

const LAWS: &[Law] = &[Law {
    statement: "The fullest and the emptiest server bracket the fair share",
    check: |case| each(case.all_after("the fullest server has").map(numbers).map(|it| it[0] >= 1.0 && it[1] <= 1.0)),
}];

#[test]
fn every_law_holds_in_seeded_cases() {
    laws::check(LAWS, N_CASES, super::LIVE);
}

#[test]
fn the_manual_lists_every_law() {
    laws::check_manual(&[RebalancingConfig::LAB], LAWS);
}
