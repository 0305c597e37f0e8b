//! Laws that hold at any setting of the lab.

use faultline_lab_kit::settings::setting::Config;
use faultline_lab_tests::laws::case::Case;
use faultline_lab_tests::laws::cluster::{self, Cluster, has_lost_write, has_stale_read, n_servers};
use faultline_lab_tests::laws::requests::Request;
use faultline_lab_tests::laws::{self, Law, given};

use crate::RaftConfig;

const N_CASES: usize = 100;

const RAFT_RULES: &[&str] = &["newest", "first", "log", "vote", "match", "majority", "own"];

const LAWS: &[Law] = &[Law {
    statement: "With every rule on, no read is stale and no acknowledged write is lost",
    check: |case| {
        given(case.keeps(RAFT_RULES) && case.is_steady())?;
        Some(!has_stale_read(case, "") && !has_lost_write(case))
    },
}];

impl Cluster for RaftConfig {
    fn n_needed(case: &Case, _: &Request) -> u8 {
        if case.is_steady() && case.keeps(RAFT_RULES) { n_servers(case) / 2 + 1 } else { 1 }
    }
}

#[test]
fn every_law_holds_in_seeded_cases() {
    laws::check(&[LAWS, &cluster::laws::<RaftConfig>()].concat(), N_CASES, super::LIVE);
}

#[test]
fn the_manual_lists_every_law() {
    laws::check_manual(&[RaftConfig::LAB], LAWS);
}
