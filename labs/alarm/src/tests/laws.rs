//! Laws that hold at any setting of the lab.

use faultline_lab_kit::settings::setting::Config;
use faultline_lab_tests::laws::{self, Law, given};

use crate::AlarmConfig;

/// Runs are slow, so there is only one case for each setting.
const N_CASES: usize = AlarmConfig::SETTINGS.len();

const LAWS: &[Law] = &[Law {
    statement: "Somebody is woken only if a rule that pages has fired",
    check: |case| {
        given(case.line("Somebody is woken:")?.starts_with("after"))?;
        let mut rules = ["Last hour", "Last 6 hours"].into_iter().filter_map(|label| case.line(label));
        Some(rules.any(|rule| !rule.contains(": not within the run (")))
    },
}];

#[test]
fn every_law_holds_in_seeded_cases() {
    laws::check(LAWS, N_CASES, super::LIVE);
}

#[test]
fn the_manual_lists_every_law() {
    laws::check_manual(&[AlarmConfig::LAB], LAWS);
}
