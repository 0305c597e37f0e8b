//! Laws that hold at any setting of the lab.

use faultline_lab_kit::settings::setting::Config;
use faultline_lab_tests::laws::case::{each, numbers};
use faultline_lab_tests::laws::{self, Law};

use crate::ClocksConfig;

const N_CASES: usize = 30;

const LAWS: &[Law] = &[Law {
    statement: "A Lamport timestamp lies between its vector's largest entry and their sum",
    check: |case| {
        each(case.all_after(": Lamport ").filter_map(|stamps| {
            let stamps = numbers(&stamps.split_once(']')?.0.replace(',', " "));
            let (lamport, vector) = stamps.split_first()?;
            Some(vector.iter().all(|entry| entry <= lamport) && *lamport <= vector.iter().sum())
        }))
    },
}];

#[test]
fn every_law_holds_in_seeded_cases() {
    laws::check(LAWS, N_CASES, super::LIVE);
}

#[test]
fn the_manual_lists_every_law() {
    laws::check_manual(&[ClocksConfig::LAB], LAWS);
}
