//! Laws that hold at any setting of the lab.

use faultline_lab_kit::settings::setting::Config;
use faultline_lab_tests::laws::case::{each, numbers};
use faultline_lab_tests::laws::{self, Law};

use crate::PlacementConfig;

const N_CASES: usize = 30;

const LAWS: &[Law] = &[
    Law {
        statement: "A query asks no more servers than exist, and no more than it asks shards",
        check: |case| {
            each(case.all_after(": asks ").map(numbers).map(|asked| asked[0] <= case.number("nodes").min(asked[1])))
        },
    },
    Law {
        statement: "The hops of a request are within 0.1 of their formula",
        check: |case| each(case.all_after("Routing, ").map(numbers).map(|hops| (hops[0] - hops[2]).abs() <= 0.1)),
    },
];

#[test]
fn every_law_holds_in_seeded_cases() {
    laws::check(LAWS, N_CASES, super::LIVE);
}

#[test]
fn the_manual_lists_every_law() {
    laws::check_manual(&[PlacementConfig::LAB], LAWS);
}
