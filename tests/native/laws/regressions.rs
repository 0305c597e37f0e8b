//! Queries that once gave an impossible result.

use faultline::labs;
use faultline::platform::query::encode_query;

/// Checks that a report has every `expected` text and no `forbidden` one. `query` is not encoded.
#[track_caller]
fn check(lab: &str, query: &str, expected: &[&str], forbidden: &[&str]) {
    let report = (labs::descriptor(lab).expect("a lab").report)(&encode_query(query));
    let notes: Vec<&str> = report.warnings.iter().map(|warning| warning.message.as_str()).collect();
    let text = format!("{}\n{}", notes.join("\n"), report.text);
    for part in expected {
        assert!(text.contains(part), "{query} does not say “{part}”:\n{text}");
    }
    for part in forbidden {
        assert!(!text.contains(part), "{query} says “{part}”:\n{text}");
    }
    assert_eq!(super::wording::mistakes_in_report(&report.text), [].into(), "{query}");
}

#[test]
fn a_single_writer_leaves_neither_siblings_nor_stale_reads() {
    for query in ["r=2&conflicts=siblings", "r=2&conflicts=merge", "n=12&r=11&conflicts=siblings"] {
        check("quorum", &format!("live=on&{query}"), &["Ben got 3. "], &["stale"]);
    }
}

#[test]
fn a_client_never_stands_in_for_a_replica() {
    for options in ["", "&sloppy=on", "&sloppy=on&detect=on"] {
        let query = format!("live=on&hints=on&w=1{options}&do=0 crash r0;0 crash r1;0 crash r2");
        check("quorum", &query, &["Ana’s write", "Ben’s read"], &["was saved", "Ben got 0", "Ben got 1"]);
    }
}

#[test]
fn a_server_that_stands_in_is_named() {
    let query = |options| format!("live=on&hints=on&w=3&r=2&{options}&do=0 crash r1;0 crash r2");
    check("quorum", &query("spares=2"), &["A, D (for B) and E (for C) confirmed the 1"], &["timed out"]);
    check("quorum", &query("spares=1"), &["A and D (for B and C) confirmed the 1"], &["timed out"]);
    check("quorum", &query("sloppy=on"), &["A (also for B and C) confirmed the 1"], &["timed out"]);
    check("quorum", "live=on&hints=on&n=12&w=12&spares=3&do=0 crash r0", &["M (for A) confirmed"], &["timed out"]);
}

#[test]
fn a_duplicate_that_arrives_first_counts() {
    for percent in [10, 100] {
        check("quorum", &format!("live=on&dup={percent}&ben=writes"), &["confirmed the 1"], &["do not overlap"]);
    }
}

#[test]
fn repairs_do_not_slow_a_healthy_cluster_into_timeouts() {
    for query in ["sync=5ms", "sync=5ms&timeout=17ms", "sync=5ms&dup=100"] {
        check("quorum", &format!("live=on&r=3&{query}"), &["Ben got 3"], &["timed out"]);
    }
}

#[test]
fn the_analysis_of_a_sloppy_quorum_says_what_it_leaves_out() {
    let query = |spares| {
        format!("w=3&spares={spares}&hints=on&lat=2ms&show=quorums&do=0 crash r1;0 crash r2;1 write c0 r0 x=1")
    };
    check("quorum", &query(2), &["writes 0 (strict quorums", "Write availability: 97.03 % (strict quorums"], &[]);
    check("quorum", &query(1), &["c0 write x=1: done", "may confirm a write for several replicas, as in Riak"], &[]);
    let stale = "spares=1&hints=on&lat=2ms&do=0 write c0 r0 x=1;20 partition r0 r3 | r1 r2;21 write c0 r0 x=2;\
                 60 read c1 r1 x";
    check("quorum", stale, &["Read-write overlap: no", "Stale reads: 1"], &["share at least"]);
}

#[test]
fn a_storm_is_over_only_once_requests_are_answered() {
    for query in ["load=2&capacity=1", "load=1&for=60s&run=60s", "timeout=30s&for=60s&tries=4"] {
        check("storm", query, &["Recovered: not within the run"], &["get answers again"]);
    }
}

#[test]
fn a_storm_under_a_light_load_does_not_recover_in_its_last_seconds() {
    for query in ["load=4&capacity=5&from=2s&for=4s", "load=4&capacity=5&random=off&vary=off&from=2s&for=4s"] {
        check("storm", query, &["Recovered: not within the run"], &["get answers again"]);
    }
}

#[test]
fn a_lull_in_timeouts_is_no_recovery() {
    check("storm", "load=100&timeout=0.01s", &["Recovered: no clear time"], &["get answers again"]);
}

#[test]
fn the_storm_formula_respects_the_queue_limit() {
    check("storm", "queue=300", &["Recovered: as soon as", "Closed form, recovered: no formula"], &[]);
    check("storm", "queue=1000&tries=1", &["Recovered: 39 s", "Closed form, recovered: 35 s"], &[]);
}

#[test]
fn a_formula_that_does_not_apply_is_left_out() {
    check("cache", "show=rules&room=1", &["LFU: 1.7 % hits ± 0.0;"], &[]);
    check("healing", "trouble=load&ready=off&scale=50", &["Every request is answered"], &["closed form"]);
}

#[test]
fn the_end_of_a_run_is_not_the_end_of_time() {
    check("healing", "tolerate=900", &["Who did it: nobody: not within the run"], &["does not recover"]);
    check("healing", "trouble=database&pods=9&run=3", &["the database is still slow"], &["quick again"]);
    check("healing", "ready=off&run=3", &["answered: after 55 s (closed form: 40 to 55 s)"], &[]);
}

#[test]
fn a_bad_result_is_blamed_on_its_own_cause() {
    check("multi_leader", "live=on&do=0 slow r0 15", &["Ana sent the 1 first, but it was delayed"], &["skew"]);
    let repaired = "live=400ms&followers=0&between=0s&lat=10ms\
                    &do=156.1 partition r0 | r1;230.1 crash r1;322.2 restart r1;322.3 heal r0 | r1";
    check(
        "multi_leader",
        repaired,
        &["Oslo missed the 12, because the network was partitioned", "Cleo’s 18 is lost"],
        &["missed the 18"],
    );
    let query = "live=on&workload=value&do=0 crash r0;90 restart r0;90 partition r0 > c0";
    check(
        "cap",
        query,
        &["AP: Ana’s write of 3 timed out. The reply from S1 did not arrive, because its link to Ana was cut"],
        &["ask the others"],
    );
}

#[test]
fn a_setting_that_cannot_change_during_a_run_is_refused() {
    let refusal = "cannot change during a run";
    check("single_leader", "live=on&set=50ms failover=off;60ms acks=1", &[refusal, "for one follower"], &["50ms:"]);
    check("cap", "live=on&set=50ms lat=9ms", &[refusal], &["50ms:"]);
    check("quorum", "live=on&set=50ms hints=on", &[refusal], &["50ms:"]);
    check("quorum", "w=AB&set=50ms r=", &["expected a time and a setting"], &["50ms:"]);
}

#[test]
fn one_of_a_kind_is_singular() {
    check("rebalancing", "n=1", &["Cluster: 1 server, "], &[]);
    check("rebalancing", "keys=1&shards=1", &["1 key, ", "1 shard in the end"], &[]);
}
