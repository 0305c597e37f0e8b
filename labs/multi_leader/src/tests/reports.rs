//! What the lab reports for particular queries.

use faultline_lab_tests::reports::{Claim, check_claims, check_lines, check_says};

use crate::MultiConfig;

const CLAIMS: &[Claim] = &[Claim {
    statement: "a remote data centre writes quickly to its own leader and slowly to a single leader",
    query: "do=0 write c0 x=1;200 write c1 x=2",
    lines: &["Data centre 2, write: 2 ms; with one leader: 103 ms"],
}];

#[test]
fn reports_support_every_claim() {
    check_claims::<MultiConfig>(CLAIMS);
}

#[test]
fn a_bad_result_is_blamed_on_its_own_cause() {
    check_says::<MultiConfig>("live=on&do=0 slow r0 15", &["Ana sent the 1 first, but it was delayed"], &["skew"]);
    let repaired = "live=400ms&followers=0&between=0s&lat=10ms\
                    &do=156.1 partition r0 | r1;230.1 crash r1;322.2 restart r1;322.3 heal r0 | r1";
    check_says::<MultiConfig>(
        repaired,
        &["Oslo missed the 12, because the network was partitioned", "Cleo’s 18 is lost"],
        &["missed the 18"],
    );
}

const LOST: &str = "Acknowledged writes lost: 1";

#[test]
fn both_panels_count_the_same_lost_writes() {
    let half_a_second =
        "do=0 write c0 x=1;100 partition r0 r1 c0 | r2 r3 c1;200 write c0 x=2;700 write c1 x=3;800 heal";
    check_lines::<MultiConfig>(half_a_second, &[LOST, "Writes lost to a later timestamp: 1"], &[]);
}

#[test]
fn siblings_with_equal_values_stay_distinct() {
    check_lines::<MultiConfig>(
        "story=likes&conflicts=siblings",
        &[
            "r0 (up): likes=11, likes=11",
            "c0 increment likes=1 and c1 increment likes=1 did not know of each other: both are kept as siblings, and each \
             lacks what the other counted",
        ],
        &[],
    );
}
