//! Tests of scripted runs against the built-in incident, the closed forms and the cluster's invariants.

use proptest::prelude::*;

use super::closed_form::{detection_s, replaced_s};
use super::*;

const SIX_PODS: Settings = Settings { n_pods: 6, toleration_s: 60, end_s: 400, ..Settings::DEFAULT };

/// Runs actions in their notation, without an incident.
fn run_actions(settings: &Settings, actions: &[&str]) -> DetailedOutcome {
    let actions = actions.iter().map(|text| TimedAction::parse(text).expect(text)).collect();
    run_script(settings, &Script { has_incident: false, actions })
}

fn final_pods(result: &DetailedOutcome) -> Vec<(u16, u8)> {
    let last = result.outcome.snapshots.last().expect("a snapshot");
    last.pods.iter().map(|pod| (pod.id, pod.node)).collect()
}

/// Returns the second and the node of each eviction.
fn evictions(result: &DetailedOutcome) -> Vec<(u32, u8)> {
    let eviction = |event: &Event| match event.kind {
        EventKind::Evicted { node, .. } => Some((event.at_s, node)),
        _ => None,
    };
    result.outcome.events.iter().filter_map(eviction).collect()
}

#[test]
fn without_an_incident_nothing_happens() {
    for incident in [Incident::NodeFailure, Incident::Load, Incident::Update, Incident::Database, Incident::Bug] {
        let result = run_actions(&Settings { incident, asks_database: true, ..SIX_PODS }, &[]);
        assert_eq!((result.outcome.events.len(), result.disturbed_s), (0, None));
        assert!(result.outcome.snapshots.iter().all(|snapshot| *snapshot == result.outcome.snapshots[0]));
    }
}

#[test]
fn switching_off_the_last_node_equals_the_built_in_incident() {
    assert_eq!(run_actions(&SIX_PODS, &["60s off C"]).outcome.snapshots, run(&SIX_PODS).snapshots);
}

#[test]
fn any_node_is_replaced_in_the_time_of_the_closed_form() {
    for action in ["5s off A", "20s off B", "133s off C"] {
        let result = run_actions(&SIX_PODS, &[action]);
        assert_eq!(result.errors_end_after_s(), Some(detection_s(&SIX_PODS)[1]), "{action}");
        assert_eq!(result.converged_after_s(), Some(replaced_s(&SIX_PODS)[1]), "{action}");
    }
}

#[test]
fn a_deleted_pod_is_replaced_in_its_start_up_time() {
    let result = run_actions(&SIX_PODS, &["20s delete 5"]);
    assert_eq!((result.outcome.snapshots[20].pods.len(), &result.details[20].created_on), (5, &vec![1]));
    assert_eq!(result.details[21].pods[5].started_in_s, Some(29));
    assert_eq!((result.errors_end_after_s(), result.converged_after_s()), (Some(0), Some(30)));
}

#[test]
fn a_node_keeps_its_pods_only_if_it_returns_before_the_eviction() {
    let early = run_actions(&SIX_PODS, &["20s off C", "134s on C"]);
    assert_eq!(final_pods(&early), final_pods(&run_actions(&SIX_PODS, &[])));
    assert_eq!(early.converged_after_s(), Some(114 + 30));
    let late = run_actions(&SIX_PODS, &["20s off C", "136s on C"]);
    assert!(final_pods(&late).iter().all(|(_, node)| *node != 2));
}

#[test]
fn the_timers_of_a_node_end_at_its_events() {
    let result = run_actions(&SIX_PODS, &["20s off B"]);
    let times: Vec<u32> = result.outcome.events.iter().map(|event| event.at_s).collect();
    assert_eq!(result.details[50].nodes[1].detection_in_s, Some(times[0] - 50));
    assert_eq!(result.details[100].nodes[1].eviction_in_s, Some(times[1] - 100));
}

#[test]
fn the_toleration_begins_afresh_when_the_first_node_returns() {
    // The toleration of A has run for 20 s when the last node is marked not ready.
    let result = run_actions(&SIX_PODS, &["0s off A", "20s off B", "20s off C", "200s on B"]);
    assert_eq!(result.outcome.snapshots[199].pods.len(), 6);
    assert_eq!(result.details[200].nodes[0].eviction_in_s, Some(60));
    assert_eq!(evictions(&result), [(260, 0), (260, 2)]);
    assert_eq!(result.details[260].created_on, [1; 4]);
}

#[test]
fn evictions_stop_once_three_nodes_and_55_percent_are_not_ready() {
    // For each size of cluster from two nodes, the most nodes that can fail together and still be evicted.
    for (n_nodes, n_evicted_max) in (2..).zip([1, 2, 2, 2, 3, 3, 4, 4, 5]) {
        for n_failed in 1..=n_nodes {
            let actions = (0..n_failed).map(|node| TimedAction::new(20, Action::PowerOff(node))).collect();
            let result = run_script(&Settings { n_nodes, ..SIX_PODS }, &Script { has_incident: false, actions });
            let expected = if n_failed <= n_evicted_max { n_failed } else { 0 };
            assert_eq!(evictions(&result).len(), usize::from(expected), "{n_failed} of {n_nodes}");
        }
    }
}

#[test]
fn stopped_evictions_resume_when_a_node_returns() {
    let settings = Settings { n_nodes: 5, ..Settings::DEFAULT };
    let result = run_actions(&settings, &["20s off A", "20s off B", "20s off C", "500s on C"]);
    assert_eq!(result.details[499].nodes[0].eviction_in_s, None);
    assert_eq!(evictions(&result), [(800, 0), (800, 1)]);
}

#[test]
fn a_toleration_that_has_begun_runs_out_although_evictions_have_stopped() {
    let result = run_actions(&Settings { n_nodes: 5, ..SIX_PODS }, &["20s off A", "40s off B", "40s off C"]);
    assert_eq!(evictions(&result), [(135, 0)]);
}

#[test]
fn scaling_down_spares_a_node_that_has_just_returned() {
    // A and B have three pods each when C returns and gets the newest.
    let result = run_actions(&SIX_PODS, &["20s off C", "200s on C", "210s replicas 7", "300s replicas 5"]);
    let nodes: Vec<u8> = final_pods(&result).into_iter().map(|(_, node)| node).collect();
    assert_eq!(nodes, [0, 1, 0, 1, 2]);
}

#[test]
fn one_step_down_ranks_the_nodes_only_once() {
    let result = run_actions(&Settings { n_pods: 7, ..SIX_PODS }, &["20s replicas 4"]);
    assert_eq!(result.details[20].deleted, [6, 3, 0]);
}

#[test]
fn a_surplus_is_taken_from_the_pods_that_are_not_ready() {
    let result = run_actions(&SIX_PODS, &["20s off A", "80s replicas 3"]);
    assert_eq!(result.details[80].deleted, [3, 0, 5]);
}

#[test]
fn an_action_without_an_object_is_recorded_as_ineffective() {
    let result = run_actions(&SIX_PODS, &["1s delete 7", "2s off D", "3s on A", "4s replicas 6"]);
    assert_eq!(result.actions.iter().map(|record| record.has_effect).collect::<Vec<_>>(), [false; 4]);
    assert_eq!(result.outcome, run_actions(&SIX_PODS, &[]).outcome);
}

#[test]
fn malformed_actions_are_rejected() {
    for text in ["", "20 off A", "20s off", "20s off 2", "20s delete 0", "20s replicas 0", "20s replicas 101"] {
        assert_eq!(TimedAction::parse(text), None, "{text}");
    }
}

fn any_action() -> impl Strategy<Value = TimedAction> {
    let action = prop_oneof![
        (0..12_u16).prop_map(Action::DeletePod),
        (0..4_u8).prop_map(Action::PowerOff),
        (0..4_u8).prop_map(Action::PowerOn),
        (1..12_u8).prop_map(Action::SetReplicas),
    ];
    (0..200_u32, action).prop_map(|(at_s, action)| TimedAction::new(at_s, action))
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(64))]

    #[test]
    fn the_notation_round_trips(action in any_action()) {
        prop_assert_eq!(TimedAction::parse(&action.to_string()), Some(action));
    }

    #[test]
    fn the_cluster_converges_if_a_node_is_left(actions in prop::collection::vec(any_action(), 0..12)) {
        let result = run_script(&SIX_PODS, &Script { has_incident: false, actions });
        let has_node = result.details[399].nodes.iter().any(|node| node.silent_s.is_none());
        prop_assert_eq!(result.converged_after_s().is_some(), has_node);
    }
}
