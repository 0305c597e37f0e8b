//! Laws that hold at any setting of the lab.

use faultline_lab_kit::settings::setting::Config;
use faultline_lab_tests::laws::case::numbers;
use faultline_lab_tests::laws::{self, Law, given};

use crate::AvailabilityConfig;

const N_CASES: usize = 30;

const LAWS: &[Law] = &[Law {
    statement: "With 30 outages or more, the simulated unavailability is within a factor of two of the formula",
    check: |case| {
        let [_, _, n_outages, percent, ..] = numbers(case.line("Simulated:")?)[..] else { return None };
        given(n_outages >= 30.0 && !case.says("no outage seen"))?;
        Some(is_within_factor(100.0 - percent, 100.0 - case.figure("Availability:")?, 2.0))
    },
}];

fn is_within_factor(one: f64, other: f64, factor: f64) -> bool {
    one <= other * factor && other <= one * factor
}

#[test]
fn every_law_holds_in_seeded_cases() {
    laws::check(LAWS, N_CASES, super::LIVE);
}

#[test]
fn the_manual_lists_every_law() {
    laws::check_manual(&[AvailabilityConfig::LAB], LAWS);
}
