//! Laws that hold at any setting of the lab.

use faultline_lab_kit::settings::setting::Config;
use faultline_lab_tests::laws::cluster::{self, Cluster, has_lost_write, has_skew};
use faultline_lab_tests::laws::{self, Law, given};

use crate::MultiConfig;

const N_CASES: usize = 100;

const LAWS: &[Law] = &[
    Law {
        statement: "Clock skew is blamed only if a clock is skewed",
        check: |case| given(!has_skew(case)).map(|()| !case.says("skew")),
    },
    Law {
        statement: "Siblings lose no write while the servers run",
        check: |case| {
            given(case.value("conflicts") != "lww" && case.is_steady() && !case.value("do").contains("crash"))?;
            Some(!has_lost_write(case))
        },
    },
];

impl Cluster for MultiConfig {}

#[test]
fn every_law_holds_in_seeded_cases() {
    laws::check(&[LAWS, &cluster::laws::<MultiConfig>()].concat(), N_CASES, super::LIVE);
}

#[test]
fn the_manual_lists_every_law() {
    laws::check_manual(&[MultiConfig::LAB], LAWS);
}
