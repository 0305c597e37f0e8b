//! What the lab reports for particular queries.

use faultline_lab_tests::reports::{Claim, check_claims, check_lines};

use crate::FamiliesConfig;

const CLAIMS: &[Claim] = &[
    Claim {
        statement: "under the same traffic, one leader misses a request but loses no write, and several miss none",
        query: "",
        lines: &[
            "Single-leader: Requests without an answer: 1",
            "Single-leader: Acknowledged writes lost: 0",
            "Multi-leader: Requests without an answer: 0",
        ],
    },
    Claim {
        statement: "merging keeps both of two concurrent additions in every design",
        query: "between=20ms&acks=0&conflicts=merge&run=both",
        lines: &[
            "Single-leader: Acknowledged writes lost: 0",
            "Multi-leader: Acknowledged writes lost: 0",
            "Leaderless: Acknowledged writes lost: 0",
        ],
    },
    Claim {
        statement: "one synchronous follower is not enough against stale reads at the other",
        query: "between=20ms&do=0 hold r0 > r1;10 add c0 cart=milk;100 read c1 cart;150 release",
        lines: &["Single-leader: Stale reads: 1", "Leaderless: Stale reads: 0"],
    },
];

#[test]
fn reports_support_every_claim() {
    check_claims::<FamiliesConfig>(CLAIMS);
}

#[test]
fn lost_writes_are_counted_alike_in_every_family() {
    check_lines::<FamiliesConfig>(
        "",
        &["Multi-leader: Acknowledged writes lost: 1", "Leaderless: Acknowledged writes lost: 1"],
        &["Single-leader: Acknowledged writes lost: 1"],
    );
    // Only r2 stores x=3, and only r0 has the hint or the update for it. Both crash.
    let both = "do=0 write c0 x=1;500 partition r0 c0 | r1 r2 c1 c2;510 write c0 x=3;550 crash r0;900 heal";
    check_lines::<FamiliesConfig>(
        &format!("acks=0&w=1&{both}"),
        &[
            "Single-leader: Acknowledged writes lost: 1",
            "Multi-leader: Acknowledged writes lost: 1",
            "Leaderless: Acknowledged writes lost: 1",
        ],
        &[],
    );
}

#[test]
fn a_client_that_timed_out_switches_to_a_reachable_replica() {
    check_lines::<FamiliesConfig>(
        "",
        &["Single-leader: 1140    c2 read y (asks r2)", "Single-leader: 1142    c2 read y: 1"],
        &[],
    );
}

#[test]
fn a_write_lost_to_a_conflict_is_reported_with_the_conflict() {
    // In the second run, both writes have the same coordinator.
    for query in ["", "between=20ms&do=0 crash r0;10 add c0 cart=milk;12 add c1 cart=eggs"] {
        check_lines::<FamiliesConfig>(
            query,
            &["Leaderless: Acknowledged writes lost: 1", "Leaderless: Conflicting writes: 1"],
            &[],
        );
    }
}
