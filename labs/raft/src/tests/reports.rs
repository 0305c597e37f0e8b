//! What the lab reports for particular queries.

use faultline_lab_tests::reports::{Claim, check_claims, check_lines};

use crate::RaftConfig;

const CLAIMS: &[Claim] = &[Claim {
    statement: "with leader stickiness, one cut link does not depose the leader",
    query: "sticky=on&do=0 partition r0 | r2;10..910/100 write c1 r1 x",
    lines: &["r2 hears no leader, and stands for election", "Elections won: 0", "Without a working leader: 0"],
}];

#[test]
fn reports_support_every_claim() {
    check_claims::<RaftConfig>(CLAIMS);
}

const LOST: &str = "Acknowledged writes lost: 1";

const NONE_LOST: &str = "Acknowledged writes lost: 0";

const OUT_OF_REACH: &str = "Out of reach, and not lost: c0 write x=1. Only servers that are down have it, and the \
    others can’t take over.";

#[test]
fn a_write_on_crashed_replicas_is_not_lost_while_the_rest_block() {
    let raft = "do=0 hold r0 > r2;1 write c0 r0 x=1;60 crash r0;60 crash r1;900 read c1 r2 x";
    check_lines::<RaftConfig>(raft, &[NONE_LOST, OUT_OF_REACH], &[]);
    check_lines::<RaftConfig>(&format!("{raft};1500 restart r1;3000 read c1 r2 x"), &[NONE_LOST], &[OUT_OF_REACH]);
}

#[test]
fn an_isolated_leader_does_not_count_as_working() {
    let partitioned = "do=0 write c1 r1 x=1;30 partition r0 | r1 r2;50 write c1 r1 x=2;900 heal";
    check_lines::<RaftConfig>(partitioned, &["Elections won: 1", "Without a working leader: 164.055 ms"], &[]);
}

#[test]
fn a_lost_write_that_no_read_reveals_is_explained() {
    let split = "first=off&do=0 partition r0 c0 | r1 r2 c1;400 write c0 r0 x=1;410 write c1 r1 x=2;900 heal;\
        1500 read c1 r1 x";
    let unseen = "Linearizability judges only the answers, and no answer shows that a write is lost.";
    check_lines::<RaftConfig>(split, &[LOST, "Linearizable: yes", unseen], &[]);
}
