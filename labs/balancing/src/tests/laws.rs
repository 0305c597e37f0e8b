//! Laws that hold at any setting of the lab.

use faultline_lab_kit::settings::setting::Config;
use faultline_lab_tests::laws::case::numbers;
use faultline_lab_tests::laws::{self, Law};

use crate::BalancingConfig;

/// Runs are slow, so there is only one case for each setting.
const N_CASES: usize = BalancingConfig::SETTINGS.len();

const LAWS: &[Law] = &[Law {
    statement: "Round robin gives every server the same share",
    check: |case| {
        let share = *numbers(case.line("to each server in turn:")?).last()?;
        Some((share - 100.0 / case.number("n")).abs() < 0.2)
    },
}];

#[test]
fn every_law_holds_in_seeded_cases() {
    laws::check(LAWS, N_CASES, super::LIVE);
}

#[test]
fn the_manual_lists_every_law() {
    laws::check_manual(&[BalancingConfig::LAB], LAWS);
}
