//! What the lab reports for particular queries.

use faultline_lab_kit::descriptor::report;
use faultline_lab_tests::reports::{Claim, check_claims, check_lines, check_says};

use crate::QuorumConfig;

const CLAIMS: &[Claim] = &[
    Claim {
        statement: "a row and a column of a 4 × 4 grid are 7 replicas, with a load of 7/16",
        query: "grid=4x4",
        lines: &[
            "Quorum size: 7 replicas",
            "Load: 43.75 %",
            "Choose each of the 16 minimal quorums equally often. The busiest replica serves 7 of every 16",
            "Write-write overlap: yes",
            "is a write quorum, so it is saved",
        ],
    },
    Claim {
        statement: "in the grid protocol, a write needs a column more than a read",
        query: "r=cover 3x3&w=column 3x3 > cover 3x3",
        lines: &["Quorum size: reads 3 replicas, writes 5 replicas", "Load: reads 33.33 %, writes 55.56 %"],
    },
    Claim {
        statement: "the best strategy need not be uniform",
        query: "votes=2 1 1 1",
        lines: &[
            "Quorum size: 2 to 3 replicas",
            "Load: 60 %",
            "send 1 to AB, 1 to AC, 1 to AD and 2 to BCD",
            "A=2, B=1, C=1, D=1, every quorum weighs at least 3 of 5",
        ],
    },
    Claim {
        statement: "a replica that is in every quorum serves every request",
        query: "r={1,2},{2,3}&w={1,2},{2,3}",
        lines: &["Minimal read quorums: 2: AB BC", "Load: 100 %", "B is in every quorum"],
    },
    Claim {
        statement: "with W = 1, a write waits for the nearest replica",
        query: "rtt=4 70 160&w=1",
        lines: &["Write latency: 4 ms", "so it is saved. It took 4 ms.", "W=1 4 ms, W=2 70 ms, W=3 160 ms"],
    },
    Claim {
        statement: "with W = 2, a write waits for the second nearest replica",
        query: "rtt=160 4 70&w=2",
        lines: &[
            "Write latency: 70 ms",
            "after 70 ms, B and C have answered, which meets W = 2",
            "so it is saved. It took 70 ms.",
        ],
    },
    Claim {
        statement: "with W = 3, a write waits for the furthest replica, also if a server coordinates",
        query: "rtt=4 70 160&w=3&do=0 write c0 r0 x=1",
        lines: &["Write latency: 160 ms", "160     c0 write x=1: done"],
    },
];

#[test]
fn reports_support_every_claim() {
    check_claims::<QuorumConfig>(CLAIMS);
}

#[test]
fn a_single_writer_leaves_neither_siblings_nor_stale_reads() {
    for query in ["r=2&conflicts=siblings", "r=2&conflicts=merge", "n=12&r=11&conflicts=siblings"] {
        check_says::<QuorumConfig>(&format!("live=on&{query}"), &["Ben got 3. "], &["stale"]);
    }
}

#[test]
fn a_client_never_stands_in_for_a_replica() {
    for options in ["", "&sloppy=on", "&sloppy=on&detect=on"] {
        let query = format!("live=on&hints=on&w=1{options}&do=0 crash r0;0 crash r1;0 crash r2");
        check_says::<QuorumConfig>(&query, &["Ana’s write", "Ben’s read"], &["was saved", "Ben got 0", "Ben got 1"]);
    }
}

#[test]
fn a_server_that_stands_in_is_named() {
    let query = |options| format!("live=on&hints=on&w=3&r=2&{options}&do=0 crash r1;0 crash r2");
    check_says::<QuorumConfig>(&query("spares=2"), &["A, D (for B) and E (for C) confirmed the 1"], &["timed out"]);
    check_says::<QuorumConfig>(&query("spares=1"), &["A and D (for B and C) confirmed the 1"], &["timed out"]);
    check_says::<QuorumConfig>(&query("sloppy=on"), &["A (also for B and C) confirmed the 1"], &["timed out"]);
    check_says::<QuorumConfig>(
        "live=on&hints=on&n=12&w=12&spares=3&do=0 crash r0",
        &["M (for A) confirmed"],
        &["timed out"],
    );
}

#[test]
fn a_duplicate_that_arrives_first_counts() {
    for percent in [10, 100] {
        check_says::<QuorumConfig>(
            &format!("live=on&dup={percent}&ben=writes"),
            &["confirmed the 1"],
            &["do not overlap"],
        );
    }
}

#[test]
fn repairs_do_not_slow_a_healthy_cluster_into_timeouts() {
    for query in ["sync=5ms", "sync=5ms&timeout=17ms", "sync=5ms&dup=100"] {
        check_says::<QuorumConfig>(&format!("live=on&r=3&{query}"), &["Ben got 3"], &["timed out"]);
    }
}

#[test]
fn the_analysis_of_a_sloppy_quorum_says_what_it_leaves_out() {
    let query = |spares| {
        format!("w=3&spares={spares}&hints=on&lat=2ms&show=quorums&do=0 crash r1;0 crash r2;1 write c0 r0 x=1")
    };
    check_says::<QuorumConfig>(
        &query(2),
        &["writes 0 (strict quorums", "Write availability: 97.03 % (strict quorums"],
        &[],
    );
    check_says::<QuorumConfig>(
        &query(1),
        &["c0 write x=1: done", "may confirm a write for several replicas, as in Riak"],
        &[],
    );
    let stale = "spares=1&hints=on&lat=2ms&do=0 write c0 r0 x=1;20 partition r0 r3 | r1 r2;21 write c0 r0 x=2;\
                 60 read c1 r1 x";
    check_says::<QuorumConfig>(stale, &["Read-write overlap: no", "Stale reads: 1"], &["share at least"]);
}

#[test]
fn a_setting_that_cannot_change_during_a_run_is_refused() {
    let refusal = "cannot change during a run";
    check_says::<QuorumConfig>("live=on&set=50ms hints=on", &[refusal], &["50ms:"]);
    check_says::<QuorumConfig>("w=AB&set=50ms r=", &["expected a time and a setting"], &["50ms:"]);
}

const LOST: &str = "Acknowledged writes lost: 1";

const NONE_LOST: &str = "Acknowledged writes lost: 0";

const OUT_OF_REACH: &str = "Out of reach, and not lost: c0 write x=1. Only servers that are down have it, and the \
    others can’t take over.";

#[test]
fn untested_properties_are_reported_as_not_tested() {
    let writes_only = "do=0 write c0 r0 x=1";
    let untested = ["Stale reads: not tested", "Linearizable: not tested", "Read your writes: not tested"];
    check_lines::<QuorumConfig>(writes_only, &untested, &[]);
    check_lines::<QuorumConfig>("do=0 read c0 r0 x", &["Acknowledged writes lost: not tested"], &[]);
}

#[test]
fn a_step_on_an_unknown_replica_is_reported() {
    check_lines::<QuorumConfig>("do=10 crash r9", &["`10 crash r9` does nothing: there is no r9, only r0 to r2"], &[]);
    check_lines::<QuorumConfig>(
        "do=0 read c2 r8 x",
        &["`0 read c2 r8 x` does nothing: there is no r8, only r0 to r2"],
        &[],
    );
}

#[test]
fn wan_reports_include_a_read_in_a_random_data_centre() {
    let text = report::<QuorumConfig>("lat=wan&r=1&w=1").text;
    assert!(text.contains("Current right after the write, in a random data centre: 33."), "{text}");
}

#[test]
fn a_write_on_crashed_replicas_is_not_lost_while_the_rest_block() {
    let quorum = "do=0 partition r0 r1 | r2;1 write c0 r0 x=1;60 crash r0;60 crash r1;70 heal;200 read c1 r2 x";
    check_lines::<QuorumConfig>(quorum, &[NONE_LOST, OUT_OF_REACH], &[]);
    // With R = 1 a single replica answers, and it lacks the write.
    check_lines::<QuorumConfig>(&format!("r=1&{quorum}"), &[LOST], &[OUT_OF_REACH]);
}

#[test]
fn missing_overlap_is_reported_even_without_a_stale_read() {
    let overlap = "Overlap: any 1 of 3 servers for a read and any 2 for a write may share none. So a read can miss the \
        last write. Not every run shows it";
    check_lines::<QuorumConfig>("r=1", &[overlap, "Stale reads: 0"], &[]);
}

#[test]
fn convergence_is_untested_with_one_live_replica() {
    let steps = "do=0 write c0 r0 x=1;20 crash r1;20 crash r2;30 read c0 r0 x;30 write c0 r0 x=2";
    check_lines::<QuorumConfig>(steps, &["Converged: not tested"], &["Converged: yes"]);
}
