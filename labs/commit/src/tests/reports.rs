//! What the lab reports for particular queries.

use faultline_lab_tests::reports::{Claim, check_claims};

use crate::CommitConfig;

const CLAIMS: &[Claim] = &[
    Claim {
        statement: "banks that both abort on a timeout can contradict the coordinator's log",
        query: "point=tell-a&silence=abort",
        lines: &["The coordinator logs “commit”.", "Crash before tell A: neither", "Both banks follow the log: broken"],
    },
    Claim {
        statement: "a restarted coordinator aborts unless it has logged commit, and the banks wait either way",
        query: "keeper=restart",
        lines: &[
            "Crash before decide: neither, after waiting",
            "Crash before tell B: both, after waiting",
            "Nobody waits: broken",
        ],
    },
];

#[test]
fn reports_support_every_claim() {
    check_claims::<CommitConfig>(CLAIMS);
}
