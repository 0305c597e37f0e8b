//! Laws that hold at any setting of the lab.

use faultline_lab_kit::settings::setting::Config;
use faultline_lab_tests::laws::{self, Law, given};

use crate::MembershipConfig;

const N_CASES: usize = 30;

const LAWS: &[Law] = &[Law {
    statement: "No server is said to be found after a crash unless one has crashed",
    check: |case| {
        given(!case.value("do").contains("crash"))?;
        Some(!case.says("after the crash") && !case.says(" crashed: "))
    },
}];

#[test]
fn every_law_holds_in_seeded_cases() {
    laws::check(LAWS, N_CASES, super::LIVE);
}

#[test]
fn the_manual_lists_every_law() {
    laws::check_manual(&[MembershipConfig::LAB], LAWS);
}
