//! Laws that hold at any setting of the lab.

use faultline_lab_kit::settings::setting::Config;
use faultline_lab_tests::laws::case::Case;
use faultline_lab_tests::laws::cluster::{self, Cluster, has_lost_write, n_servers};
use faultline_lab_tests::laws::requests::Request;
use faultline_lab_tests::laws::{self, Law, given};

use crate::LeaderConfig;

const N_CASES: usize = 100;

const LAWS: &[Law] = &[
    Law {
        statement: "Fully synchronous replication with fencing loses no acknowledged write",
        check: |case| {
            given(n_copies(case) == n_servers(case) && case.is_on("fencing") && case.is_steady())?;
            Some(!has_lost_write(case))
        },
    },
    Law {
        statement: "Kafka's acks=all with its controller and fencing loses no acknowledged write, whatever the minimum",
        check: |case| {
            given(case.value("kafka") == "all" && case.keeps(&["failover", "majority", "fencing"]))?;
            Some(!has_lost_write(case))
        },
    },
];

impl Cluster for LeaderConfig {
    fn n_needed(case: &Case, request: &Request) -> u8 {
        if case.is_steady() && request.is_write { n_copies(case) } else { 1 }
    }
}

/// Returns the fewest servers that an acknowledged write is on in the single-leader lab.
fn n_copies(case: &Case) -> u8 {
    match case.value("kafka") {
        "off" => case.number("acks") as u8 + 1,
        "all" => case.number("minisr") as u8,
        _ => 1,
    }
}

#[test]
fn every_law_holds_in_seeded_cases() {
    laws::check(&[LAWS, &cluster::laws::<LeaderConfig>()].concat(), N_CASES, super::LIVE);
}

#[test]
fn the_manual_lists_every_law() {
    laws::check_manual(&[LeaderConfig::LAB], LAWS);
}
