//! What the lab reports for particular queries.

use faultline_lab_tests::reports::{Claim, check_claims, check_lines, check_says};

use crate::CapConfig;

const CLAIMS: &[Claim] = &[
    Claim {
        statement: "without a partition, CP and AP answer every request and have no conflict",
        query: "do=0 write c0 x=1;50 write c0 x=2;80 read c2 x",
        lines: &[
            "CP: Requests answered: 3 of 3",
            "AP: Requests answered: 3 of 3",
            "CP: Conflicts: 0",
            "AP: Conflicts: 0",
        ],
    },
    Claim {
        statement: "in a partition, a bank account pays out once under CP and twice under AP",
        query: "story=bank",
        lines: &["CP: Paid out: 80", "AP: Paid out: 160"],
    },
];

#[test]
fn reports_support_every_claim() {
    check_claims::<CapConfig>(CLAIMS);
}

#[test]
fn a_bad_result_is_blamed_on_its_own_cause() {
    let query = "live=on&workload=value&do=0 crash r0;90 restart r0;90 partition r0 > c0";
    check_says::<CapConfig>(
        query,
        &["AP: Ana’s write of 3 timed out. The reply from S1 did not arrive, because its link to Ana was cut"],
        &["ask the others"],
    );
}

#[test]
fn a_setting_that_cannot_change_during_a_run_is_refused() {
    let refusal = "cannot change during a run";
    check_says::<CapConfig>("live=on&set=50ms lat=9ms", &[refusal], &["50ms:"]);
}

const NONE_LOST: &str = "Acknowledged writes lost: 0";

const OUT_OF_REACH: &str = "Out of reach, and not lost: c0 write x=1. Only servers that are down have it, and the \
    others can’t take over.";

#[test]
fn a_write_on_crashed_replicas_is_not_lost_while_the_rest_block() {
    let agreed = "do=0 hold r0 > r2;1 write c0 r0 x=1;60 crash r0;60 crash r1;200 read c2 r2 x";
    check_lines::<CapConfig>(
        &format!("side=cp&{agreed}"),
        &[&format!("CP: {NONE_LOST}"), &format!("CP: {OUT_OF_REACH}")],
        &[],
    );
}

#[test]
fn a_timed_out_write_counts_as_unanswered_not_refused() {
    let crashed = "side=cp&do=0 write c0 r0 x=1;20 crash r1;30 write c1 r1 x=2";
    check_lines::<CapConfig>(crashed, &["CP: Requests without an answer: 1"], &["CP: Refused: 1"]);
}

#[test]
fn a_lost_write_that_no_read_reveals_is_explained() {
    check_lines::<CapConfig>("side=ap", &["AP: One of them had already been replaced by another lost write."], &[]);
}
