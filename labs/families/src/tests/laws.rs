//! Laws that hold at any setting of the lab.

use faultline_lab_kit::settings::setting::Config;
use faultline_lab_tests::laws::case::Case;
use faultline_lab_tests::laws::cluster::{self, Cluster, has_skew, has_stale_read};
use faultline_lab_tests::laws::requests::Request;
use faultline_lab_tests::laws::{self, Law, given};

use crate::FamiliesConfig;

const N_CASES: usize = 100;

const LAWS: &[Law] = &[Law {
    statement: "With R + W > N and clocks that agree, the leaderless design has no stale read",
    check: |case| {
        given(case.number("r") + case.number("w") > 3.0 && case.is_steady() && !has_skew(case))?;
        Some(!has_stale_read(case, if case.is_live() { "Leaderless, " } else { "Leaderless: " }))
    },
}];

impl Cluster for FamiliesConfig {
    fn n_needed(case: &Case, request: &Request) -> u8 {
        let size = |key| case.number(key) as u8;
        match request.system.as_str() {
            _ if !case.is_steady() => 1,
            "Single-leader: " if request.is_write => size("acks") + 1,
            "Leaderless: " => size(if request.is_write { "w" } else { "r" }),
            _ => 1,
        }
    }
}

#[test]
fn every_law_holds_in_seeded_cases() {
    laws::check(&[LAWS, &cluster::laws::<FamiliesConfig>()].concat(), N_CASES, super::LIVE);
}

#[test]
fn the_manual_lists_every_law() {
    laws::check_manual(&[FamiliesConfig::LAB], LAWS);
}
