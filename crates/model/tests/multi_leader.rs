//! Tests of multi-leader replication as clients observe it: write latency, lost writes, and cases without conflicts.

use expect_test::expect;
use faultline_model::analysis::checks::{WriteOrder, acked_write_lost, converged};
use faultline_model::protocols::multi_leader::{Loss, Note, losses};
use faultline_model::protocols::version::CausalOrder;
use faultline_model::sim::scenario::ms;
use faultline_model::units::ids::OpId;
use proptest::prelude::*;

use crate::support::strategies::{self, StepKinds, scenarios};
use crate::support::{AnyProtocol, FinalState, FinalStateRunner, parse};

fn run(scenario: &str) -> FinalState {
    let (cluster, setup) = parse(scenario);
    cluster.run_with(&setup, &FinalStateRunner)
}

/// Describes the acknowledged writes that are lost at the end.
fn lost_writes(state: &FinalState) -> Vec<String> {
    let operations = state.recording.operations();
    let verdict = acked_write_lost::check(&WriteOrder::new(operations), &state.replicas, state.recording.end());
    verdict.violations.iter().map(|violation| violation.sentence(operations)).collect()
}

/// Returns a scenario in which two sites, 100 ms apart, both write periodically.
fn two_sites_text(conflicts: &str) -> String {
    format!(
        "multi-leader sites=2 followers=1 conflicts={conflicts}
         network latency=2ms between=100 clients=2 settle=500
         0..800/200 write c0 x
         10..410/200 write c1 x"
    )
}

fn two_sites(conflicts: &str) -> FinalState {
    run(&two_sites_text(conflicts))
}

#[test]
fn a_write_waits_for_no_other_site() {
    let state = two_sites("lww");
    let writes = state.recording.operations().iter().filter(|operation| operation.command.is_write());
    let times: Vec<u64> = writes.map(|write| write.returned.expect("an answer").0 - write.invoked.0).collect();
    assert_eq!(times, [2_000; 8]);
}

#[test]
fn losses_lists_the_writes_lost_to_last_write_wins() {
    let (cluster, setup) = parse(&two_sites_text("lww"));
    let AnyProtocol::MultiLeader(protocol) = cluster else { panic!("multi-leader") };
    let trace = faultline_model::sim::world::run(&protocol, &setup).trace;
    let name = |op: OpId| trace.operations[op.0 as usize].to_string();
    let line = |loss: &Loss| format!("{} {} is lost to {}", ms(loss.at), name(loss.lost), name(loss.winner));
    let lines: Vec<String> = losses(&trace).iter().map(line).collect();
    expect![[r#"
        113 c0 write x=0 is lost to c1 write x=1
        313 c0 write x=2 is lost to c1 write x=3
        513 c0 write x=4 is lost to c1 write x=5"#]]
    .assert_eq(&lines.join("\n"));
}

#[test]
fn the_durability_check_finds_a_lost_concurrent_write() {
    let state = run("multi-leader sites=2 conflicts=lww
         network between=100 clients=2 settle=500
         0 write c0 x=1
         0 write c1 x=2");
    assert_eq!(lost_writes(&state), ["c0 write x=1 at 0 was done, and is lost: the replicas that are up hold 2"]);
    assert!(converged::check(&state.replicas, state.recording.end()).holds());
}

#[test]
fn siblings_and_merging_lose_no_writes() {
    assert_eq!(lost_writes(&two_sites("siblings")), [""; 0]);
    assert_eq!(lost_writes(&two_sites("merge")), [""; 0]);
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(400))]

    #[test]
    fn vector_order_agrees_with_replaces(
        scenario in scenarios(strategies::multi_leader(), strategies::network(), StepKinds::Any),
    ) {
        let (AnyProtocol::MultiLeader(protocol), setup) = parse(&scenario.text()) else { panic!("multi-leader") };
        for note in &faultline_model::sim::world::run(&protocol, &setup).trace.notes {
            let Note::Compares { new, held, .. } = note else { continue };
            let expect = match (new.replaces(held), held.replaces(new)) {
                (true, false) => CausalOrder::After,
                (false, true) => CausalOrder::Before,
                (false, false) => CausalOrder::Concurrent,
                (true, true) => panic!("{new:?} and {held:?} replace each other"),
            };
            assert_eq!(new.vector().compare(&held.vector()), expect, "{note}\n{}", scenario.text());
        }
    }
}

#[test]
fn a_key_that_is_written_at_one_site_has_no_conflict() {
    let state = run("multi-leader sites=3 followers=1 conflicts=siblings
         network latency=2ms..40ms between=100 clients=6 settle=500
         0..800/40 write c0 x
         7..807/40 write c3 x
         0..800/40 write c1 y
         9..809/40 write c4 y");
    let log = state.recording.story();
    assert!(log.contains(": after") && !log.contains("concurrent"), "{log}");
    assert_eq!(lost_writes(&state), [""; 0]);
}
