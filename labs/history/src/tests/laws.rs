//! Laws that hold at any setting of the lab.

use faultline_lab_kit::settings::setting::Config;
use faultline_lab_tests::laws::case::each;
use faultline_lab_tests::laws::{self, Law};

use crate::HistoryConfig;

const N_CASES: usize = 30;

const LAWS: &[Law] = &[Law {
    statement: "A history that meets a consistency model meets every weaker one",
    check: |case| {
        let models = ["Linearizable:", "Sequential:", "Causal:", "PRAM:", "Read your writes:"];
        let is_met = models.map(|label| case.line(label) == Some("yes"));
        each(is_met.windows(2).filter(|pair| pair[0]).map(|pair| pair[1]))
    },
}];

#[test]
fn every_law_holds_in_seeded_cases() {
    laws::check(LAWS, N_CASES, super::LIVE);
}

#[test]
fn the_manual_lists_every_law() {
    laws::check_manual(&[HistoryConfig::LAB], LAWS);
}
