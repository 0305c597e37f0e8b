//! Scenario and property tests of the overload simulation.

use expect_test::{Expect, expect};
use proptest::prelude::*;

use super::*;

const MANUAL: Overload = Overload { mode: RebalancingMode::Human, ..Overload::DEFAULT };
const CRASH: Overload = Overload { incident: Incident::Crash, load_percent: 50, ..Overload::DEFAULT };

fn check(settings: Overload, expect: Expect) {
    expect.assert_eq(&run(&settings).to_string());
}

#[test]
fn automatic_rebalancing_of_a_hot_spot_cascades() {
    let outcome = run(&Overload::DEFAULT);
    assert!(outcome.n_suspected_max >= 4 && outcome.n_false_positives > 10, "{outcome}");
    let last = outcome.last_failure_s().unwrap_or(0);
    assert!(last > INCIDENT_S + 20 * 60, "requests fail long after the incident: {last} s");
}

#[test]
fn nothing_moves_until_the_operator_responds() {
    check(
        MANUAL,
        expect![[r#"
            2:00 the keys of server A become popular
            2:33 server A does not answer in time (it is slow, not dead): an alarm is raised
            12:00 the extra requests end
            12:17 server A answers in time again
            22:33 the human looks
            22:33 all servers answer in time: there is nothing to do
        "#]],
    );
    let (automatic, manual) = (run(&Overload::DEFAULT), run(&MANUAL));
    assert!(manual.n_failed * 4 < automatic.n_failed, "{} and {}", manual.n_failed, automatic.n_failed);
    assert_eq!((manual.n_transfers, manual.n_suspected_max), (0, 1));
}

#[test]
fn automation_replaces_a_crashed_node_faster_than_an_operator() {
    check(
        CRASH,
        expect![[r#"
            2:00 server A crashes
            2:05 server A does not answer in time (it is dead): the cluster declares it dead
            2:05 other servers take over 10 shards of server A
            7:45 every shard has its copy again, and the shards are spread evenly
        "#]],
    );
    check(
        Overload { mode: RebalancingMode::Human, ..CRASH },
        expect![[r#"
            2:00 server A crashes
            2:05 server A does not answer in time (it is dead): an alarm is raised
            22:05 the human looks
            22:05 server A is dead: the human gives its shards to the others
            22:05 other servers take over 10 shards of server A
        "#]],
    );
    let (automatic, manual) = (run(&CRASH), run(&Overload { mode: RebalancingMode::Human, ..CRASH }));
    assert!(automatic.failed_permille() == 0 && manual.failed_permille() > 50);
}

#[test]
fn throttled_transfers_make_automation_the_better_choice() {
    let throttled = Overload { throttle_percent: 10, ..Overload::DEFAULT };
    check(
        throttled,
        expect![[r#"
            2:00 the keys of server A become popular
            2:33 server A does not answer in time (it is slow, not dead): the cluster declares it dead
            2:33 other servers take over 10 shards of server A
            2:39 server A answers in time again
            12:00 the extra requests end
            24:17 every shard has its copy again, and the shards are spread evenly
        "#]],
    );
    assert_eq!(run(&throttled).n_failed, 0);
    assert!(run(&Overload { mode: RebalancingMode::Human, ..throttled }).n_failed > 0);
}

#[test]
fn long_detector_timeout_prevents_the_cascade() {
    let outcome = run(&Overload { timeout_s: CLIENT_TIMEOUT_S as u8, ..Overload::DEFAULT });
    assert_eq!((outcome.n_false_positives, outcome.n_transfers), (0, 0));
}

#[test]
fn operator_can_add_a_node_or_shed_load() {
    let soon = Overload { after_min: 2, ..MANUAL };
    check(
        Overload { action: OperatorAction::AddNode, ..soon },
        expect![[r#"
            2:00 the keys of server A become popular
            2:33 server A does not answer in time (it is slow, not dead): an alarm is raised
            4:33 the human looks
            4:33 server A is only slow: the human adds a server
            7:00 server A answers in time again
            12:00 the extra requests end
        "#]],
    );
    let [wait, shed, add] = [OperatorAction::Wait, OperatorAction::Shed, OperatorAction::AddNode]
        .map(|order| run(&Overload { action: order, ..soon }));
    assert!(add.n_failed < wait.n_failed && add.snapshots[DURATION_S as usize - 1].len() == 7);
    assert!(shed.n_late * 2 < wait.n_late, "{} and {}", shed.n_late, wait.n_late);
}

#[test]
fn alert_time_follows_from_queue_growth() {
    // With arrival rate a and capacity c, the queueing delay grows by (a − c)/c seconds per second.
    for (extra_percent, timeout_s) in [(100, 5), (80, 5), (150, 2), (120, 8)] {
        let outcome = run(&Overload { extra_percent, timeout_s, ..MANUAL });
        let excess = outcome.snapshots[INCIDENT_S as usize][0].requests - CAPACITY;
        let seconds = (u32::from(timeout_s) * CAPACITY).div_ceil(excess);
        let alert = outcome.events.iter().find(|event| matches!(event.kind, EventKind::Suspected { .. }));
        let expected = INCIDENT_S + seconds + u32::from(timeout_s);
        assert!(alert.is_some_and(|alert| alert.at_s.abs_diff(expected) <= 1), "{expected}: {outcome}");
    }
}

fn any_settings() -> impl Strategy<Value = Overload> {
    let incident = prop_oneof![Just(Incident::Hot), Just(Incident::Surge), Just(Incident::Crash)];
    let order = prop_oneof![Just(OperatorAction::Wait), Just(OperatorAction::Shed), Just(OperatorAction::AddNode)];
    let mode = prop_oneof![Just(RebalancingMode::Cluster), Just(RebalancingMode::Human)];
    let counts = (NODES_MIN..=NODES_MAX, 1_u8..=100, 0_u16..=300, 1_u8..=30);
    let costs = (1_u8..=60, 1_u8..=90, 1_u16..=60_000, 0_u8..=40);
    (counts, costs, incident, order, mode, 0_u64..100).prop_map(|(counts, costs, incident, order, mode, seed)| {
        let (n_nodes, load_percent, extra_percent, extra_min) = counts;
        let (timeout_s, throttle_percent, shard_mb, after_min) = costs;
        Overload {
            n_nodes,
            load_percent,
            incident,
            extra_percent,
            extra_min,
            timeout_s,
            throttle_percent,
            shard_mb,
            mode,
            after_min,
            action: order,
            seed,
        }
    })
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(64))]

    #[test]
    fn every_request_is_answered_fails_or_waits(settings in any_settings()) {
        let outcome = run(&settings);
        prop_assert_eq!(outcome.n_asked, outcome.n_answered + outcome.n_failed + outcome.n_waiting);
        prop_assert_eq!(outcome.n_failed, outcome.failed.iter().map(|failed| u64::from(*failed)).sum::<u64>());
        prop_assert!(outcome.n_late <= outcome.n_answered);
    }

    #[test]
    fn every_shard_has_one_owner_in_every_second(settings in any_settings()) {
        let n_shards = usize::from(settings.n_nodes) * SHARDS_EACH;
        for snapshots in run(&settings).snapshots {
            prop_assert_eq!(snapshots.iter().map(|snapshot| usize::from(snapshot.n_shards)).sum::<usize>(), n_shards);
        }
    }

    #[test]
    fn no_node_is_suspected_without_overload(settings in any_settings()) {
        let unloaded = Overload { load_percent: settings.load_percent.min(80), extra_percent: 0, ..settings };
        let outcome = run(&Overload { incident: Incident::Hot, ..unloaded });
        prop_assert_eq!((outcome.n_false_positives, outcome.n_transfers, outcome.n_failed), (0, 0, 0));
    }

    #[test]
    fn detector_timeout_of_client_timeout_has_no_false_positives(settings in any_settings()) {
        let timeout_s = settings.timeout_s.max(CLIENT_TIMEOUT_S as u8);
        prop_assert_eq!(run(&Overload { timeout_s, ..settings }).n_false_positives, 0);
    }
}
