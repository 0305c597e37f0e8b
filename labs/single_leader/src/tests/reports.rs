//! What the lab reports for particular queries.

use faultline_lab_tests::reports::{Claim, check_claims, check_lines, check_says};

use crate::LeaderConfig;

const CLAIMS: &[Claim] = &[
    Claim {
        statement: "with five of six replicas in sync and a minimum of two, acks=all waits for five",
        query: "followers=5&kafka=all&minisr=2&do=0 crash r5;1 write c0 r0 x=1;60 write c0 r0 x=2",
        lines: &[
            "In-sync replicas: 5 (A, B, C, D and E)",
            "Replicas that must store a write: 5,",
            "hears that 4 followers hold x=2",
            "c0 write x=2: done",
        ],
    },
    Claim {
        statement: "acks=all refuses a write below the minimum, and accepts one when a follower has caught up",
        query: "kafka=all&do=0 crash r1;0 crash r2;1 write c0 r0 x=1;60 write c1 r0 x=2;70 restart r1;150 write c1 r0 x=3",
        lines: &["c1 write x=2: refused", "c1 write x=3: done", "In-sync replicas: 2 (A and B)"],
    },
    Claim {
        statement: "Kafka's controller elects the only follower, because it is in sync",
        query: "kafka=all&followers=1&minisr=1&do=1 write c0 x=1;30 crash r0;300 read c1 x",
        lines: &["Failovers: 1", "In-sync replicas: 1 (B)", "c1 read x: 1", "Acknowledged writes lost: 0"],
    },
    Claim {
        statement: "Kafka's controller elects the last of three replicas",
        query: "kafka=all&minisr=1&do=1 write c0 x=1;30 crash r0;30 crash r1;300 read c2 x",
        lines: &["Failovers: 1", "In-sync replicas: 1 (C)", "c2 read x: 1", "Acknowledged writes lost: 0"],
    },
    Claim {
        statement: "Kafka's controller elects no replica that is out of sync, so the write is unavailable and not lost",
        query: "kafka=all&minisr=1&do=0 crash r1;0 crash r2;1 write c0 r0 x=1;30 crash r0;31 restart r1;31 restart r2;\
                200 write c1 r1 y=2",
        lines: &["c0 write x=1: done", "Failovers: 0", "c1 write y=2: timed out", "Acknowledged writes lost: 0"],
    },
    Claim {
        statement: "acks=1 ignores the minimum",
        query: "kafka=1&do=0 crash r1;0 crash r2;1 write c0 r0 x=1;60 write c1 r0 x=2",
        lines: &["c1 write x=2: done", "In-sync replicas: 1 (A)", "Replicas that must store a write: 1,"],
    },
    Claim {
        statement: "a live run's in-sync set shrinks, and its leader then refuses writes",
        query: "live=250ms&kafka=all&minisr=3&lag=0ms&reads=leader&lat=4ms&do=40 crash r2",
        lines: &[
            "That covers every in-sync replica",
            "Too few replicas were in sync",
            "Minimum in sync: 3, which is not met",
        ],
    },
    Claim {
        statement: "a leader that hides unacknowledged writes can be behind its follower",
        query: "visible=acked&acks=2&failover=off&lag=0ms&do=0 write c0 r0 x=7;10 crash r2;11 write c0 r0 x=8;\
                120 read c1 r1 x;125 read c1 r0 x",
        lines: &["c1 read x: 8", "c1 read x: 7"],
    },
    Claim {
        statement: "a failover without a majority of the replicas loses a write that two of three have",
        query: "majority=off&acks=1&lag=0ms&do=0 write c0 r0 x=1;10 partition r0 r2 | r1;11 write c0 r0 x=2;120 heal;\
                250 read c1 r1 x",
        lines: &["c0 write x=2: done", "c1 read x: 1", "Acknowledged writes lost: 1"],
    },
];

#[test]
fn reports_support_every_claim() {
    check_claims::<LeaderConfig>(CLAIMS);
}

#[test]
fn a_setting_that_cannot_change_during_a_run_is_refused() {
    let refusal = "cannot change during a run";
    check_says::<LeaderConfig>("live=on&set=50ms failover=off;60ms acks=1", &[refusal, "for one follower"], &["50ms:"]);
}

const LOST: &str = "Acknowledged writes lost: 1";

const NONE_LOST: &str = "Acknowledged writes lost: 0";

const OUT_OF_REACH: &str = "Out of reach, and not lost: c0 write x=1. Only servers that are down have it, and the \
    others can’t take over.";

#[test]
fn a_permanent_leader_crash_loses_unreplicated_writes() {
    let steps =
        "do=0 write c0 x=1;25 partition r0 c0 | r1 r2 c1 c2;25 write c0 r0 x=2;40 crash r0;100 heal;150 read c1 x";
    check_lines::<LeaderConfig>(steps, &[LOST], &[]);
    check_lines::<LeaderConfig>(&format!("{steps};200 restart r0;250 read c0 x"), &[LOST], &[]);
}

#[test]
fn a_deposed_leaders_write_is_lost_whenever_the_next_one_comes() {
    for at in [59, 62, 65, 69] {
        let steps = format!(
            "lag=0ms&do=1 write c0 r0 x=1;5 partition r0 c0 | r1 r2 c1 c2;60 write c0 r0 x=2;{at} write c1 r1 x=3;\
             70 heal;130 read c0 r0 x;131 read c1 r1 x"
        );
        check_lines::<LeaderConfig>(&steps, &[LOST], &[]);
    }
}

#[test]
fn untested_properties_are_reported_as_not_tested() {
    let writes_only = "do=0 write c0 r0 x=1";
    let untested = ["Stale reads: not tested", "Linearizable: not tested", "Read your writes: not tested"];
    check_lines::<LeaderConfig>(writes_only, &untested, &[]);
}

#[test]
fn answered_and_unanswered_requests_are_counted_consistently() {
    let partitioned = "failover=off&acks=1&do=0 write c0 r0 x=1;20 partition r0 | r1 r2;30 write c0 r0 x=2";
    check_lines::<LeaderConfig>(partitioned, &["Requests answered: 1 of 2", "Writes without an answer: 1"], &[]);
}

#[test]
fn without_failover_a_crashed_leaders_writes_are_not_lost() {
    let steps = "do=0 partition r0 | r1 r2;1 write c0 r0 x=1;6 crash r0;7 heal;400 read c2 r2 x";
    check_lines::<LeaderConfig>(&format!("failover=off&{steps}"), &[NONE_LOST, OUT_OF_REACH], &[]);
    check_lines::<LeaderConfig>(steps, &[LOST], &[OUT_OF_REACH]);
    // Another server is down, so no majority can elect a leader.
    check_lines::<LeaderConfig>(&format!("{steps};8 crash r1"), &[NONE_LOST, OUT_OF_REACH], &[]);
}

#[test]
fn an_isolated_leader_does_not_count_as_working() {
    // The leader keeps acknowledging writes alone, unless each needs a follower's acknowledgement.
    let steps = "do=0 write c0 r0 x=1;30 partition r0 | r1 r2;300 heal";
    check_lines::<LeaderConfig>(&format!("failover=off&acks=0&{steps}"), &["Without a working leader: 0 ms"], &[]);
    check_lines::<LeaderConfig>(&format!("failover=off&acks=1&{steps}"), &["Without a working leader: 270 ms"], &[]);
}

#[test]
fn a_timed_out_write_counts_as_unanswered_not_refused() {
    let steps = "acks=2&failover=off&do=0 write c0 x=1;20 crash r1;30 write c0 x=2;300 read c2 r2 x";
    check_lines::<LeaderConfig>(steps, &["Writes without an answer: 1"], &["Writes refused: 1"]);
}
