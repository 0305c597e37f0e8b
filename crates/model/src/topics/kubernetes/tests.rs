//! Tests of the Kubernetes model against published defaults, its closed forms and its invariants.

use expect_test::{Expect, expect};
use proptest::prelude::*;

use super::closed_form::{detection_s, recovery_s, replaced_s, rollout_limits, scale_up_s};
use super::*;

/// Nine pods on three nodes, one of which fails.
const NODE_FAILURE: Settings = Settings { n_pods: 9, ..Settings::DEFAULT };
/// The load grows from two CPUs to twenty.
const GROWTH: Settings =
    Settings { incident: Incident::Load, n_pods: 3, busy_permille: 667, target_percent: Some(80), ..Settings::DEFAULT };
const UPDATE: Settings = Settings { incident: Incident::Update, busy_permille: 850, ..Settings::DEFAULT };
const BUG: Settings = Settings { incident: Incident::Bug, end_s: 3_600, ..Settings::DEFAULT };

fn check(settings: &Settings, expect: Expect) {
    let events: Vec<String> = run(settings).events.iter().map(Event::to_string).collect();
    expect.assert_eq(&events.join("\n"));
}

/// Returns the time of the first matching event, in seconds after the incident.
fn first(outcome: &KubernetesOutcome, predicate: fn(&EventKind) -> bool) -> Option<u32> {
    outcome.events.iter().find(|event| predicate(&event.kind)).map(|event| event.at_s - INCIDENT_S)
}

#[test]
fn no_pod_is_evicted_from_the_only_node() {
    let outcome = run(&Settings { n_nodes: 1, ..NODE_FAILURE });
    assert!(first(&outcome, |kind| matches!(kind, EventKind::NotReady { .. })).is_some());
    assert_eq!(first(&outcome, |kind| matches!(kind, EventKind::Evicted { .. })), None);
}

#[test]
fn failed_node_is_detected_in_40_to_55_s_and_evicted_300_s_later() {
    for (phase_s, detected_s, evicted_s) in [(0, 55, 355), (15, 40, 340)] {
        let outcome = run(&Settings { phase_s, ..NODE_FAILURE });
        assert_eq!(first(&outcome, |kind| matches!(kind, EventKind::NotReady { .. })), Some(detected_s));
        assert_eq!(first(&outcome, |kind| matches!(kind, EventKind::Evicted { .. })), Some(evicted_s));
        assert_eq!(outcome.errors_end_after_s(), Some(detected_s), "a third of the requests fail until then");
        assert_eq!(outcome.converged_after_s(), Some(evicted_s + 30));
        assert_eq!(outcome.equivalent_downtime_ms() / 100, detected_s * 10 / 3);
    }
    check(
        &NODE_FAILURE,
        expect![[r#"
            60 s: node C falls silent
            115 s: node C is “not ready”, and gets no more requests
            415 s: 3 pods on node C can be replaced now
            415 s: Kubernetes makes 3 new pods
            445 s: 3 more pods can answer"#]],
    );
}

#[test]
fn two_busy_nodes_are_overloaded_until_pods_are_replaced() {
    let outcome = run(&Settings { busy_permille: 800, ..NODE_FAILURE });
    assert_eq!(outcome.errors_end_after_s(), Some(385));
    let at = |second: u32| &outcome.snapshots[(INCIDENT_S + second) as usize];
    assert_eq!([at(54), at(55), at(384)].map(Snapshot::failed_permille), [333, 166, 166]);
    assert_eq!(at(55).pods[0].load_percent, 120);
}

#[test]
fn tenfold_load_takes_345_s_to_scale_and_less_with_headroom() {
    let outcome = run(&GROWTH);
    let replica_counts = outcome.events.iter().filter_map(|event| match event.kind {
        EventKind::Scaled { to, .. } => Some(to),
        _ => None,
    });
    assert_eq!(replica_counts.collect::<Vec<_>>(), [4, 5, 7, 9, 12, 15, 19, 24]);
    assert_eq!((outcome.errors_end_after_s(), outcome.equivalent_downtime_ms().div_ceil(1_000)), (Some(345), 181));
    assert_eq!(run(&Settings { limit: 2, ..GROWTH }).errors_end_after_s(), Some(75));
    assert_eq!(run(&Settings { target_percent: Some(50), ..GROWTH }).errors_end_after_s(), Some(120));
    assert_eq!(run(&Settings { target_percent: None, ..GROWTH }).errors_end_after_s(), None);
}

#[test]
fn an_update_leaves_at_least_3_of_3_3_of_4_and_8_of_10_pods() {
    for (n_pods, n_left) in [(3, 3), (4, 3), (10, 8)] {
        assert_eq!(run(&Settings { n_pods, ..UPDATE }).n_working_min(), n_left);
    }
    check(
        &UPDATE,
        expect![[r#"
        60 s: a new version is rolled out
        60 s: Kubernetes makes 3 new pods
        60 s: Kubernetes deletes 2 old pods
        61 s: Kubernetes makes 2 new pods
        90 s: 3 more pods can answer
        90 s: Kubernetes deletes 3 old pods
        91 s: 2 more pods can answer
        91 s: Kubernetes makes 3 new pods
        91 s: Kubernetes deletes 2 old pods
        92 s: Kubernetes makes 2 new pods
        121 s: 3 more pods can answer
        121 s: Kubernetes deletes 3 old pods
        122 s: 2 more pods can answer
        122 s: every pod has the new version"#]],
    );
    let outcome = run(&UPDATE);
    assert_eq!(outcome.snapshots[INCIDENT_S as usize + 2].pods[0].load_percent, 106);
    assert!(
        outcome.equivalent_downtime_ms() > 0
            && run(&Settings { busy_permille: 800, ..UPDATE }).equivalent_downtime_ms() == 0
    );
}

#[test]
fn update_without_a_readiness_probe_causes_an_outage() {
    let outcome = run(&Settings { has_readiness: false, busy_permille: 600, ..UPDATE });
    assert_eq!((outcome.n_working_min(), outcome.snapshots[INCIDENT_S as usize + 20].failed_permille()), (0, 1_000));
    assert_eq!(run(&Settings { busy_permille: 600, ..UPDATE }).equivalent_downtime_ms(), 0);
}

#[test]
fn broken_version_stalls_at_eight_old_and_five_new_pods() {
    let outcome = run(&Settings { version: Version::Broken, ..UPDATE });
    let last = outcome.snapshots.last().expect("a snapshot");
    let n_new = last.pods.iter().filter(|pod| pod.is_new).count();
    assert_eq!((last.pods.len() - n_new, n_new, outcome.converged_after_s()), (8, 5, None));
    assert_eq!(first(&outcome, |kind| matches!(kind, EventKind::Stuck { .. })), Some(601));
}

#[test]
fn slow_version_is_still_rolled_out() {
    let outcome = run(&Settings { version: Version::Slow, busy_permille: 600, ..UPDATE });
    assert_eq!(
        (outcome.errors_end_after_s(), outcome.snapshots.last().map(Snapshot::failed_permille)),
        (None, Some(166))
    );
    assert!(outcome.converged_after_s().is_some());
}

#[test]
fn crash_loop_backs_off_from_10_to_300_s() {
    let outcome = run(&BUG);
    let backoffs = outcome.events.iter().filter_map(|event| match event.kind {
        EventKind::Backoff { pause_s, n: 10 } => Some(pause_s),
        _ => None,
    });
    let backoffs: Vec<u16> = backoffs.collect();
    assert_eq!(backoffs[..8], [0, 10, 20, 40, 80, 160, 300, 300]);
    assert!(backoffs[8..].iter().all(|backoff| *backoff == 300) && outcome.errors_end_after_s().is_none());
}

#[test]
fn liveness_probe_on_the_database_restarts_healthy_pods() {
    let slow = Settings { incident: Incident::Database, ..Settings::DEFAULT };
    assert_eq!(run(&slow).equivalent_downtime_ms(), 0);
    let outcome = run(&Settings { asks_database: true, ..slow });
    let killed = first(&outcome, |kind| matches!(kind, EventKind::Killed { .. }));
    assert!(killed.is_some_and(|after| (20..30).contains(&after)), "three failures, 10 s apart");
    assert_eq!(outcome.n_working_min(), 0);
    // The outage outlasts its cause.
    assert!(outcome.errors_end_after_s() > Some(slow.slow_s.into()));
}

#[test]
fn update_starts_even_if_both_limits_are_zero() {
    let without = Settings { surge_percent: 0, unavailable_percent: 0, ..UPDATE };
    assert_eq!((rollout_limits(&without, 10), rollout_limits(&UPDATE, 10)), ([0, 1], [3, 2]));
    assert!(run(&without).converged_after_s().is_some());
}

fn any_settings() -> impl Strategy<Value = Settings> {
    let incident = prop_oneof![
        Just(Incident::NodeFailure),
        Just(Incident::Load),
        Just(Incident::Update),
        Just(Incident::Database),
        Just(Incident::Bug)
    ];
    let version = prop_oneof![Just(Version::Good), Just(Version::Slow), Just(Version::Broken)];
    let sizes = (1_u8..=10, 1_u8..=50, 10_u16..=1_000, 1_u8..=10, 1_u16..=300, 2_u8..=10);
    let waits = (20_u16..=300, 0_u16..=600, 0_u8..=15, 0_u16..=900);
    let probes = (any::<bool>(), any::<bool>(), 1_u8..=60, 1_u8..=10);
    let changes = (0_u8..=100, 0_u8..=100, prop::option::of(50_u8..=90), 61_u16..=1_800);
    (incident, version, sizes, waits, probes, changes).prop_map(|(incident, version, sizes, waits, probes, changes)| {
        let (n_nodes, n_pods, busy_permille, limit, start_s, load_times) = sizes;
        let (grace_s, toleration_s, phase_s, slow_s) = waits;
        let (has_readiness, asks_database, probe_s, n_failures) = probes;
        let (surge_percent, unavailable_percent, target_percent, end_s) = changes;
        Settings {
            n_nodes,
            n_pods,
            busy_permille,
            limit,
            start_s,
            incident,
            load_times,
            version,
            slow_s,
            grace_s,
            toleration_s,
            phase_s,
            has_readiness,
            asks_database,
            probe_s,
            n_failures,
            surge_percent,
            unavailable_percent,
            target_percent,
            end_s,
        }
    })
}

#[test]
fn one_second_start_needs_no_readiness_probe() {
    let settings = Settings {
        n_nodes: 2,
        n_pods: 2,
        busy_permille: 10,
        limit: 1,
        start_s: 1,
        incident: Incident::NodeFailure,
        grace_s: 20,
        toleration_s: 8,
        phase_s: 7,
        has_readiness: false,
        target_percent: None,
        end_s: 1_800,
        ..Settings::DEFAULT
    };
    assert_eq!((recovery_s(&settings), run(&settings).errors_end_after_s()), ([10, 25], Some(18)));
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(128))]

    #[test]
    fn no_failures_before_the_incident_and_never_more_than_the_load(settings in any_settings()) {
        // Without a readiness probe, pods that the autoscaler adds before the incident would fail requests.
        let outcome = run(&Settings { has_readiness: true, ..settings });
        prop_assert_eq!(outcome.snapshots.len(), usize::from(settings.end_s));
        for (second, snapshot) in outcome.snapshots.iter().enumerate() {
            prop_assert!(snapshot.failed <= snapshot.offered_load);
            prop_assert!(second >= INCIDENT_S as usize || snapshot.failed == 0);
        }
    }

    #[test]
    fn closed_forms_hold_for_a_node_failure(settings in any_settings()) {
        let settings = Settings { incident: Incident::NodeFailure, target_percent: None, end_s: 1_800, ..settings };
        prop_assume!(settings.n_nodes > 1 && settings.n_pods >= settings.n_nodes);
        let outcome = run(&settings);
        let detected = first(&outcome, |kind| matches!(kind, EventKind::NotReady { .. }));
        let [min, max] = detection_s(&settings);
        prop_assert!(detected.is_some_and(|detected| (min..=max).contains(&detected)));
        let [min, max] = recovery_s(&settings);
        prop_assert!(outcome.errors_end_after_s().is_some_and(|recovered| (min..=max).contains(&recovered)));
        let [min, max] = replaced_s(&settings);
        prop_assert!(outcome.converged_after_s().is_some_and(|converged| (min..=max).contains(&converged)));
    }

    #[test]
    fn without_an_autoscaler_the_headroom_decides(settings in any_settings()) {
        let settings = Settings { incident: Incident::Load, target_percent: None, has_readiness: true, ..settings };
        prop_assert_eq!(scale_up_s(&settings) == Some(0), run(&settings).errors_end_after_s() == Some(0));
    }

    #[test]
    fn closed_form_predicts_the_scale_up_time(settings in any_settings()) {
        let settings = Settings { incident: Incident::Load, end_s: 3_600, has_readiness: true, ..settings };
        let target = settings.target_percent.unwrap_or(80);
        // Start below the target, so that nothing scales before the incident.
        let busy_permille = settings.busy_permille.min(u16::from(target) * 10);
        let settings = Settings { target_percent: Some(target), busy_permille, ..settings };
        // Slow pods can need more than an hour, and the run must outlast the errors.
        let needed_s = scale_up_s(&settings).map_or(0, |after_s| INCIDENT_S + after_s + 60);
        let settings = Settings { end_s: settings.end_s.max(u16::try_from(needed_s).expect("a few hours")), ..settings };
        let (predicted, run) = (scale_up_s(&settings), run(&settings).errors_end_after_s());
        if u16::from(settings.limit) * 100 <= 2 * u16::from(target) {
            prop_assert_eq!(predicted, run);
        } else {
            prop_assert!(run <= predicted && run.is_some() == predicted.is_some(), "{:?} and {:?}", run, predicted);
        }
    }

    #[test]
    fn update_respects_max_surge_and_max_unavailable(settings in any_settings()) {
        let settings = Settings { incident: Incident::Update, target_percent: None, has_readiness: true, ..settings };
        let [surge, unavailable] = rollout_limits(&settings, settings.n_pods.into());
        for snapshot in run(&settings).snapshots {
            prop_assert!(snapshot.pods.len() <= usize::from(settings.n_pods) + surge as usize);
            prop_assert!(snapshot.n_working() + unavailable as usize >= settings.n_pods.into());
        }
    }
}
