//! Laws that hold at any setting of the lab.

use faultline_lab_kit::settings::setting::Config;
use faultline_lab_tests::laws::{self, Law, given};

use crate::OnceConfig;

const N_CASES: usize = 30;

const LAWS: &[Law] = &[Law {
    statement: "A crash point that charges twice breaks the guarantee",
    check: |case| given(case.says(": twice")).map(|()| case.says("Nobody pays twice: broken")),
}];

#[test]
fn every_law_holds_in_seeded_cases() {
    laws::check(LAWS, N_CASES, super::LIVE);
}

#[test]
fn the_manual_lists_every_law() {
    laws::check_manual(&[OnceConfig::LAB], LAWS);
}
