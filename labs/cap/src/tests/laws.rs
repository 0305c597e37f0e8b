//! Laws that hold at any setting of the lab.

use faultline_lab_kit::settings::setting::Config;
use faultline_lab_tests::laws::case::{Case, each, numbers};
use faultline_lab_tests::laws::cluster::{self, Cluster, n_servers, uses_consensus};
use faultline_lab_tests::laws::requests::Request;
use faultline_lab_tests::laws::{self, Law, given};

use crate::CapConfig;

const N_CASES: usize = 100;

const LAWS: &[Law] = &[
    Law {
        statement: "CP has no stale read, lost write or overdraft",
        check: |case| {
            given(case.says("CP"))?;
            let is_overdrawn = case.all_after("the CP bank paid out ").any(|paid| numbers(paid)[0] > 100.0);
            let is_stale = case.all_after("CP gave ").any(|answer| answer.contains("instead of"));
            let counts = ["CP: Stale reads:", "CP: Acknowledged writes lost:"].map(|label| case.figure(label));
            Some(!is_overdrawn && !is_stale && counts.iter().flatten().all(|n| *n == 0.0))
        },
    },
    Law {
        statement: "AP never waits for other servers",
        check: |case| each(case.all_after("  AP ").map(|it| !it.contains("the others") && !it.contains("majority"))),
    },
];

impl Cluster for CapConfig {
    fn n_needed(case: &Case, request: &Request) -> u8 {
        match request.system.as_str() {
            _ if uses_consensus(request) => n_servers(case) / 2 + 1,
            "CA: " if request.is_write => n_servers(case),
            _ => 1,
        }
    }
}

#[test]
fn every_law_holds_in_seeded_cases() {
    laws::check(&[LAWS, &cluster::laws::<CapConfig>()].concat(), N_CASES, super::LIVE);
}

#[test]
fn the_manual_lists_every_law() {
    laws::check_manual(&[CapConfig::LAB], LAWS);
}
