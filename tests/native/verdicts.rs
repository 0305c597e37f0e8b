//! Regression tests for verdicts that were once wrong, each with the run that exposed the bug.

use faultline::labs;
use faultline::platform::query;

/// Asserts that the report for an unencoded query has the lines in `has` and none in `lacks`.
#[track_caller]
fn check(lab: &str, query: &str, has: &[&str], lacks: &[&str]) {
    let descriptor = labs::descriptor(lab).expect(lab);
    let text = (descriptor.report)(&query::encode_query(query)).text;
    for line in has {
        assert!(text.lines().any(|it| it == *line), "{lab}?{query} lacks `{line}`:\n{text}");
    }
    for line in lacks {
        assert!(!text.lines().any(|it| it == *line), "{lab}?{query} has `{line}`:\n{text}");
    }
}

const LOST: &str = "Acknowledged writes lost: 1";

#[test]
fn a_permanent_leader_crash_loses_unreplicated_writes() {
    let steps =
        "do=0 write c0 x=1;25 partition r0 c0 | r1 r2 c1 c2;25 write c0 r0 x=2;40 crash r0;100 heal;150 read c1 x";
    check("single_leader", steps, &[LOST], &[]);
    check("single_leader", &format!("{steps};200 restart r0;250 read c0 x"), &[LOST], &[]);
}

#[test]
fn a_deposed_leaders_write_is_lost_whenever_the_next_one_comes() {
    for at in [59, 62, 65, 69] {
        let steps = format!(
            "lag=0ms&do=1 write c0 r0 x=1;5 partition r0 c0 | r1 r2 c1 c2;60 write c0 r0 x=2;{at} write c1 r1 x=3;\
             70 heal;130 read c0 r0 x;131 read c1 r1 x"
        );
        check("single_leader", &steps, &[LOST], &[]);
    }
}

#[test]
fn both_panels_count_the_same_lost_writes() {
    let half_a_second =
        "do=0 write c0 x=1;100 partition r0 r1 c0 | r2 r3 c1;200 write c0 x=2;700 write c1 x=3;800 heal";
    check("multi_leader", half_a_second, &[LOST, "Writes lost to a later timestamp: 1"], &[]);
}

#[test]
fn lost_writes_are_counted_alike_in_every_family() {
    check(
        "families",
        "",
        &["Multi-leader: Acknowledged writes lost: 1", "Leaderless: Acknowledged writes lost: 1"],
        &["Single-leader: Acknowledged writes lost: 1"],
    );
    // Only r2 stores x=3, and only r0 has the hint or the update for it. Both crash.
    let both = "do=0 write c0 x=1;500 partition r0 c0 | r1 r2 c1 c2;510 write c0 x=3;550 crash r0;900 heal";
    check(
        "families",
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
    check("families", "", &["Single-leader: 1140    c2 read y (asks r2)", "Single-leader: 1142    c2 read y: 1"], &[]);
}

#[test]
fn untested_properties_are_reported_as_not_tested() {
    let writes_only = "do=0 write c0 r0 x=1";
    let untested = ["Stale reads: not tested", "Linearizable: not tested", "Read your writes: not tested"];
    check("quorum", writes_only, &untested, &[]);
    check("single_leader", writes_only, &untested, &[]);
    check("quorum", "do=0 read c0 r0 x", &["Acknowledged writes lost: not tested"], &[]);
}

#[test]
fn answered_and_unanswered_requests_are_counted_consistently() {
    let partitioned = "failover=off&acks=1&do=0 write c0 r0 x=1;20 partition r0 | r1 r2;30 write c0 r0 x=2";
    check("single_leader", partitioned, &["Requests answered: 1 of 2", "Writes without an answer: 1"], &[]);
}

#[test]
fn siblings_with_equal_values_stay_distinct() {
    check(
        "multi_leader",
        "story=likes&conflicts=siblings",
        &[
            "r0 (up): likes=11, likes=11",
            "c0 increment likes=1 and c1 increment likes=1 did not know of each other: both are kept as siblings, and each \
             lacks what the other counted",
        ],
        &[],
    );
}

#[test]
fn a_step_on_an_unknown_replica_is_reported() {
    check("quorum", "do=10 crash r9", &["`10 crash r9` does nothing: there is no r9, only r0 to r2"], &[]);
    check("quorum", "do=0 read c2 r8 x", &["`0 read c2 r8 x` does nothing: there is no r8, only r0 to r2"], &[]);
}

#[test]
fn schemes_are_compared_on_the_same_keys_or_not_at_all() {
    let descriptor = labs::descriptor("rebalancing").expect("a lab");
    let text = (descriptor.report)("n=1000&v=256&keys=1000000&do=add").text;
    assert!(text.contains("20,000 of the keys, too few to compare how even the servers are"), "{text}");
}

#[test]
fn wan_reports_include_a_read_in_a_random_data_centre() {
    let descriptor = labs::descriptor("quorum").expect("a lab");
    let text = (descriptor.report)("lat=wan&r=1&w=1").text;
    assert!(text.contains("Current right after the write, in a random data centre: 33."), "{text}");
}

// --- Lost or merely unavailable

const NONE_LOST: &str = "Acknowledged writes lost: 0";
const OUT_OF_REACH: &str = "Out of reach, and not lost: c0 write x=1. Only servers that are down have it, and the \
    others can’t take over.";

#[test]
fn a_write_on_crashed_replicas_is_not_lost_while_the_rest_block() {
    let raft = "do=0 hold r0 > r2;1 write c0 r0 x=1;60 crash r0;60 crash r1;900 read c1 r2 x";
    check("raft", raft, &[NONE_LOST, OUT_OF_REACH], &[]);
    check("raft", &format!("{raft};1500 restart r1;3000 read c1 r2 x"), &[NONE_LOST], &[OUT_OF_REACH]);
    let quorum = "do=0 partition r0 r1 | r2;1 write c0 r0 x=1;60 crash r0;60 crash r1;70 heal;200 read c1 r2 x";
    check("quorum", quorum, &[NONE_LOST, OUT_OF_REACH], &[]);
    // With R = 1 a single replica answers, and it lacks the write.
    check("quorum", &format!("r=1&{quorum}"), &[LOST], &[OUT_OF_REACH]);
    let agreed = "do=0 hold r0 > r2;1 write c0 r0 x=1;60 crash r0;60 crash r1;200 read c2 r2 x";
    check("cap", &format!("side=cp&{agreed}"), &[&format!("CP: {NONE_LOST}"), &format!("CP: {OUT_OF_REACH}")], &[]);
}

#[test]
fn without_failover_a_crashed_leaders_writes_are_not_lost() {
    let steps = "do=0 partition r0 | r1 r2;1 write c0 r0 x=1;6 crash r0;7 heal;400 read c2 r2 x";
    check("single_leader", &format!("failover=off&{steps}"), &[NONE_LOST, OUT_OF_REACH], &[]);
    check("single_leader", steps, &[LOST], &[OUT_OF_REACH]);
    // Another server is down, so no majority can elect a leader.
    check("single_leader", &format!("{steps};8 crash r1"), &[NONE_LOST, OUT_OF_REACH], &[]);
}

// --- Time without a working leader

#[test]
fn an_isolated_leader_does_not_count_as_working() {
    let partitioned = "do=0 write c1 r1 x=1;30 partition r0 | r1 r2;50 write c1 r1 x=2;900 heal";
    check("raft", partitioned, &["Elections won: 1", "Without a working leader: 164.055 ms"], &[]);
    // The leader keeps acknowledging writes alone, unless each needs a follower's acknowledgement.
    let steps = "do=0 write c0 r0 x=1;30 partition r0 | r1 r2;300 heal";
    check("single_leader", &format!("failover=off&acks=0&{steps}"), &["Without a working leader: 0 ms"], &[]);
    check("single_leader", &format!("failover=off&acks=1&{steps}"), &["Without a working leader: 270 ms"], &[]);
}

// --- Conflicts with unacknowledged writes

#[test]
fn a_write_lost_to_a_conflict_is_reported_with_the_conflict() {
    // In the second run, both writes have the same coordinator.
    for query in ["", "between=20ms&do=0 crash r0;10 add c0 cart=milk;12 add c1 cart=eggs"] {
        check(
            "families",
            query,
            &["Leaderless: Acknowledged writes lost: 1", "Leaderless: Conflicting writes: 1"],
            &[],
        );
    }
}

// --- Timeouts

#[test]
fn a_timed_out_write_counts_as_unanswered_not_refused() {
    let steps = "acks=2&failover=off&do=0 write c0 x=1;20 crash r1;30 write c0 x=2;300 read c2 r2 x";
    check("single_leader", steps, &["Writes without an answer: 1"], &["Writes refused: 1"]);
    let crashed = "side=cp&do=0 write c0 r0 x=1;20 crash r1;30 write c1 r1 x=2";
    check("cap", crashed, &["CP: Requests without an answer: 1"], &["CP: Refused: 1"]);
}

// --- Limits of a single run

#[test]
fn missing_overlap_is_reported_even_without_a_stale_read() {
    let overlap = "Overlap: any 1 of 3 servers for a read and any 2 for a write may share none. So a read can miss the \
        last write. Not every run shows it";
    check("quorum", "r=1", &[overlap, "Stale reads: 0"], &[]);
}

#[test]
fn an_alert_after_the_run_is_not_reported_as_never() {
    check("alarm", "errors=0s 3%", &["Last 3 days, burn rate 1: not within the run (formula: 2.4 h)"], &[]);
    // An error rate of 0.5 % is five times the error budget.
    check("alarm", "errors=0s 0.5%", &["Last hour, burn rate 14.4: never (formula: never)"], &[]);
}

#[test]
fn convergence_is_untested_with_one_live_replica() {
    let steps = "do=0 write c0 r0 x=1;20 crash r1;20 crash r2;30 read c0 r0 x;30 write c0 r0 x=2";
    check("quorum", steps, &["Converged: not tested"], &["Converged: yes"]);
}

#[test]
fn a_lost_write_that_no_read_reveals_is_explained() {
    let split = "first=off&do=0 partition r0 c0 | r1 r2 c1;400 write c0 r0 x=1;410 write c1 r1 x=2;900 heal;\
        1500 read c1 r1 x";
    let unseen = "Linearizability judges only the answers, and no answer shows that a write is lost.";
    check("raft", split, &[LOST, "Linearizable: yes", unseen], &[]);
    check("cap", "side=ap", &["AP: One of them had already been replaced by another lost write."], &[]);
}

#[test]
fn the_optimal_checkpoint_interval_credits_youngs_formula() {
    let query = "checkpoint=1m&failure=6h";
    check("saved", query, &["Best time between checkpoints, by Young’s formula: 26 min 50.0 s"], &[]);
}
