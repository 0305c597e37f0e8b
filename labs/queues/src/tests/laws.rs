//! Laws that hold at any setting of the lab.

use faultline_lab_kit::settings::setting::Config;
use faultline_lab_tests::laws::case::numbers;
use faultline_lab_tests::laws::{self, Law, given};

use crate::QueuesConfig;

/// Runs are slow, so there is only one case for each setting.
const N_CASES: usize = QueuesConfig::SETTINGS.len();

const LAWS: &[Law] = &[Law {
    statement: "Up to 90 % utilisation, the mean time is within 25 % or three confidence intervals of the formula",
    check: |case| {
        given(numbers(case.report.lines().next()?)[1] <= 90.0)?;
        let [mean, _, low, high, ..] = numbers(case.line("Simulated:")?)[..] else { return None };
        let formula = case.figure("Formula:")?;
        Some((mean - formula).abs() <= (formula / 4.0).max(3.0 * (high - low)))
    },
}];

#[test]
fn every_law_holds_in_seeded_cases() {
    laws::check(LAWS, N_CASES, super::LIVE);
}

#[test]
fn the_manual_lists_every_law() {
    laws::check_manual(&[QueuesConfig::LAB], LAWS);
}
