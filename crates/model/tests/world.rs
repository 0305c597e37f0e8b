//! Tests of client routing, sites and leadership intervals.

use expect_test::{Expect, expect};
use faultline_model::analysis::leadership::{
    LeadershipInterval, leadership_intervals, without_able_leader, without_leader,
};
use faultline_model::sim::scenario::ms;
use faultline_model::sim::trace::Recording;
use faultline_model::units::tick::Tick;

use crate::support::{RunMode, parse};

fn recording_of(text: &str) -> Box<dyn Recording> {
    let (cluster, setup) = parse(text);
    cluster.run_with(&setup, &RunMode::Whole).recording
}

/// Asserts each operation's invocation and response times and its coordinator.
fn assert_routing(text: &str, expect: Expect) {
    let recording = recording_of(text);
    let line = |operation: &faultline_model::sim::history::Operation| {
        let returned = operation.returned.map(ms).unwrap_or_default();
        format!("{}–{returned} {operation}: r{}\n", ms(operation.invoked), operation.replica)
    };
    expect.assert_eq(&recording.operations().iter().map(line).collect::<String>());
}

/// Asserts a run's leadership intervals and its leaderless time.
fn assert_leadership(text: &str, expect: Expect) {
    let recording = recording_of(text);
    let line = |LeadershipInterval { replica, term, from, to }: &LeadershipInterval| {
        format!("r{replica} in term {term}: {}–{}\n", ms(*from), to.map(ms).unwrap_or_default())
    };
    let lines: String = leadership_intervals(&*recording).iter().map(line).collect();
    expect.assert_eq(&format!("{lines}{} of {} ms without", ms(without_leader(&*recording)), ms(recording.end())));
}

#[test]
fn a_client_asks_its_own_replica_even_if_that_is_down() {
    assert_routing(
        "single-leader n=3
         network clients=5 patience=10 routing=own
         0 crash r1
         1 read c0 x
         1 read c1 x
         1 read c4 x
         1 read c3 r2 x",
        expect![[r#"
            1–3 c0 read x: r0
            1–11 c1 read x: r1
            1–11 c4 read x: r1
            1–3 c3 read x: r2
        "#]],
    );
}

#[test]
fn a_sticky_client_switches_for_good_when_its_replica_is_down() {
    assert_routing(
        "single-leader n=3
         network clients=2 patience=10 routing=sticky
         0 read c1 x
         10 crash r1
         11 crash r2
         12 read c1 x
         20 restart r1
         21 read c1 x
         30 read c1 r2 x
         50 read c1 x",
        expect![[r#"
            0–2 c1 read x: r1
            12–14 c1 read x: r0
            21–23 c1 read x: r0
            30–40 c1 read x: r2
            50–52 c1 read x: r0
        "#]],
    );
}

#[test]
fn a_sticky_client_switches_after_a_timeout() {
    assert_routing(
        "single-leader n=3
         network clients=2 patience=10 routing=sticky
         0 partition c1 | r1
         1 read c1 x
         20 heal
         30 read c1 x
         40 read c1 x",
        expect![[r#"
            1–11 c1 read x: r1
            30–32 c1 read x: r2
            40–42 c1 read x: r2
        "#]],
    );
}

#[test]
fn round_robin_skips_crashed_replicas() {
    assert_routing(
        "single-leader n=3
         network clients=2 patience=10 routing=rotate
         0 read c1 x
         10 read c1 x
         20 crash r0
         21 read c1 x
         30 read c1 x
         40 restart r0
         41 read c1 x",
        expect![[r#"
            0–2 c1 read x: r1
            10–12 c1 read x: r2
            21–23 c1 read x: r1
            30–32 c1 read x: r2
            41–43 c1 read x: r0
        "#]],
    );
}

#[test]
fn a_client_keeps_its_replica_if_all_are_down() {
    assert_routing(
        "single-leader n=2
         network clients=2 patience=10 routing=sticky
         0 crash r0
         0 crash r1
         1 read c1 x",
        expect![[r#"
            1–11 c1 read x: r1
        "#]],
    );
}

#[test]
fn clients_are_spread_over_sites_and_use_the_local_replica() {
    assert_routing(
        "single-leader n=4
         network clients=3 sites=2 between=50
         0 read c0 x
         0 read c1 x
         0 read c2 x
         10 read c1 r1 x",
        expect![[r#"
            0–2 c0 read x: r0
            0–2 c1 read x: r2
            0–2 c2 read x: r0
            10–112 c1 read x: r1
        "#]],
    );
}

#[test]
fn a_message_between_sites_takes_longer_each_way() {
    assert_routing(
        "single-leader n=4 reads=leader acks=1
         network clients=2 sites=2 between=50 latency=2ms
         0 write c0 x=1
         0 read c1 x
         300 write c1 x=2",
        expect![[r#"
            0–6 c0 write x=1: r0
            0–104 c1 read x: r2
            300–408 c1 write x=2: r2
        "#]],
    );
}

#[test]
fn leadership_ends_with_a_crash_a_newer_term_or_never() {
    assert_leadership(
        "single-leader n=3 failover=on ping=20 timeout=30 retry=40
         network clients=1 seed=1 settle=10
         10 crash r0
         100 restart r0
         200 crash r1
         400 read c0 r2 x",
        expect![[r#"
            r0 in term 1: 0–10
            r1 in term 2: 46.189–200
            r0 in term 1: 100–102
            r0 in term 3: 246.189–
            82.378 of 412 ms without"#]],
    );
}

#[test]
fn overlapping_leaders_leave_no_leaderless_time() {
    assert_leadership(
        "single-leader n=3 failover=on ping=20 timeout=30 retry=40
         network clients=1 seed=1 settle=10
         5 partition r0 | r1 r2
         100 heal
         200 read c0 r2 x",
        expect![[r#"
            r0 in term 1: 0–127.189
            r1 in term 2: 46.189–
            0 of 212 ms without"#]],
    );
}

/// Asserts the milliseconds, out of 100, in which no leader could reach a quorum of 1, 2 and 3 replicas.
#[track_caller]
fn assert_time_without_quorum(steps: &str, expect: [u64; 3]) {
    let recording = recording_of(&format!("single-leader n=3\nnetwork patience=10\n{steps}\n90 read c0 x"));
    let without = [1, 2, 3].map(|n_needed| without_able_leader(&*recording, n_needed, Tick(100_000)));
    assert_eq!(without, expect.map(|ms| Tick(ms * 1_000)), "{steps}");
}

#[test]
fn time_without_a_quorum_depends_on_the_quorum_size() {
    assert_time_without_quorum("10 crash r1", [0, 0, 90]);
    assert_time_without_quorum("10 crash r1\n30 restart r1\n40 crash r0\n45 restart r0", [5, 5, 25]);
    assert_time_without_quorum("10 partition r0 | r1 r2\n20 heal r0 | r1\n40 heal", [0, 10, 30]);
    // A one-way partition is enough, and partitions from clients do not count.
    assert_time_without_quorum("10 partition r1 > r0\n20 partition r0 | c0", [0, 0, 90]);
    assert_time_without_quorum("10 crash r7\n20 partition r0 | r7", [0, 0, 0]);
}

#[test]
fn a_cold_standby_leads_when_it_has_started_up() {
    assert_leadership(
        "single-leader n=2 failover=on ping=20 timeout=30 majority=off startup=70
         network clients=1 seed=1 settle=10
         10 crash r0
         300 read c0 r1 x",
        expect![[r#"
            r0 in term 1: 0–10
            r1 in term 2: 120.214–
            110.214 of 312 ms without"#]],
    );
}
