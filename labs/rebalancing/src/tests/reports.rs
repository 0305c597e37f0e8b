//! What the lab reports for particular queries.

use faultline_lab_kit::descriptor::report;
use faultline_lab_tests::reports::{Claim, check_claims, check_says};

use crate::RebalancingConfig;

const CLAIMS: &[Claim] = &[
    Claim {
        statement: "a lookup under hash mod N gives the division and its remainder",
        query: "scheme=mod&n=4&key=photo-6&do=",
        lines: &["hash mod 4 = 3, so it is on D."],
    },
    Claim {
        statement: "the ideal of the goal “An even ring” is within its limit of 10 %",
        query: "n=11&v=4&do=add",
        lines: &["even spread 8.33 %"],
    },
    Claim {
        statement: "a dynamically sharded database starts on one server, and splits as it grows",
        query: "scheme=dynamic&n=5&gb=5&split=10&do=grow 10",
        lines: &["A: 10,000 keys before", "B: 0 keys before", "Dynamic shards: 8 shards in the end"],
    },
    Claim {
        statement: "with virtual nodes, several servers share the photos of one that leaves",
        query: "data=photos&v=4&do=remove n1",
        lines: &["5 of 20 keys move, to A, C and D."],
    },
];

#[test]
fn reports_support_every_claim() {
    check_claims::<RebalancingConfig>(CLAIMS);
}

#[test]
fn one_of_a_kind_is_singular() {
    check_says::<RebalancingConfig>("n=1", &["Cluster: 1 server, "], &[]);
    check_says::<RebalancingConfig>("keys=1&shards=1", &["1 key, ", "1 shard in the end"], &[]);
}

#[test]
fn schemes_are_compared_on_the_same_keys_or_not_at_all() {
    let text = report::<RebalancingConfig>("n=1000&v=256&keys=1000000&do=add").text;
    assert!(text.contains("20,000 of the keys, too few to compare how even the servers are"), "{text}");
}
