//! Laws that hold at any setting of the lab.

use faultline_lab_kit::settings::setting::Config;
use faultline_lab_tests::laws::case::numbers;
use faultline_lab_tests::laws::{self, Law};

use crate::SavedConfig;

const N_CASES: usize = 30;

const LAWS: &[Law] = &[Law {
    statement: "A guarantee is broken exactly if some disk shows it",
    check: |case| {
        let [_, n_torn, n_lost] = numbers(case.line("Different disks:")?)[..] else { return None };
        let is_torn = case.says("or not at all: broken");
        let is_lost = case.says("saved is there: broken");
        Some(is_torn == (n_torn > 0.0) && is_lost == (n_lost > 0.0))
    },
}];

#[test]
fn every_law_holds_in_seeded_cases() {
    laws::check(LAWS, N_CASES, super::LIVE);
}

#[test]
fn the_manual_lists_every_law() {
    laws::check_manual(&[SavedConfig::LAB], LAWS);
}
