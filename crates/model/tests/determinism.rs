//! Checks the golden fingerprints of `fingerprints.rs` natively. The app's browser tests check the same
//! tables.

use faultline_model::compat::{CHANGES, VERSION};
use faultline_model::reliability::block_diagram::{COMPONENTS_MAX, Diagram};

use crate::fingerprints::{
    EVALUATIONS, LARGE, OVER_TIME, PLACED, PLANS, RUNS, SCENARIOS, down_bits, fingerprint, over_time_fingerprint,
    placed_fingerprint, plan_fingerprint, run_fingerprint,
};

#[test]
fn every_version_after_the_first_has_a_change_note() {
    let versions: Vec<u32> = CHANGES.iter().map(|(version, _)| *version).collect();
    assert_eq!(versions, (1..VERSION).map(|before| before + 1).collect::<Vec<_>>());
    for (version, change) in CHANGES {
        assert!(
            change.len() > 20 && !change.ends_with('.'),
            "version {version}: `{change}` must be a clause without a full stop"
        );
    }
}

#[test]
fn outage_simulations_match_their_golden_fingerprints() {
    let got: Vec<_> = SCENARIOS.iter().map(|&(text, seed, _)| (text, seed, fingerprint(text, seed))).collect();
    let golden: Vec<_> =
        SCENARIOS.iter().map(|&(text, seed, expected)| (text, seed, Ok(expected.to_owned()))).collect();
    assert_eq!(got, golden);
}

#[test]
fn evaluations_match_their_golden_bits() {
    let line = |text: &str, beta: u32, bits: Result<u64, String>| format!("{text} β={beta}: {bits:x?}");
    let got: Vec<_> = EVALUATIONS.iter().map(|&(text, beta, _)| line(text, beta, down_bits(text, beta))).collect();
    let golden: Vec<_> = EVALUATIONS.iter().map(|&(text, beta, bits)| line(text, beta, Ok(bits))).collect();
    assert_eq!(got, golden);
}

#[test]
fn cluster_runs_match_their_golden_fingerprints() {
    let got: Vec<_> = RUNS.iter().map(|&(name, latency, _)| (name, latency, run_fingerprint(name, latency))).collect();
    let golden: Vec<_> =
        RUNS.iter().map(|&(name, latency, expected)| (name, latency, Ok(expected.to_owned()))).collect();
    assert_eq!(got, golden);
}

#[test]
fn overload_and_routing_runs_match_their_golden_fingerprints() {
    let got: Vec<_> =
        OVER_TIME.iter().map(|&(name, seed, _)| (name, seed, over_time_fingerprint(name, seed))).collect();
    let golden: Vec<_> =
        OVER_TIME.iter().map(|&(name, seed, expected)| (name, seed, Ok(expected.to_owned()))).collect();
    assert_eq!(got, golden);
}

#[test]
fn rebalancing_plans_match_their_golden_fingerprints() {
    let got: Vec<_> = PLANS.iter().map(|&(scheme, changes, _)| (scheme, plan_fingerprint(scheme, changes))).collect();
    let golden: Vec<_> = PLANS.iter().map(|&(scheme, _, expected)| (scheme, Ok(expected.to_owned()))).collect();
    assert_eq!(got, golden);
}

#[test]
fn key_placements_match_their_golden_fingerprints() {
    let got: Vec<_> =
        PLACED.iter().map(|&(kind, access, _)| (kind, access, placed_fingerprint(kind, access))).collect();
    let golden: Vec<_> = PLACED.iter().map(|&(kind, access, expected)| (kind, access, expected.to_owned())).collect();
    assert_eq!(got, golden);
}

#[test]
fn the_large_diagram_is_at_the_component_limit() {
    let diagram: Diagram = LARGE.parse().expect("a diagram");
    let structure = diagram.structure();
    assert_eq!(structure.instances.len() as u64, COMPONENTS_MAX);
    let n_mentions = structure
        .ops
        .iter()
        .filter(|op| matches!(op, faultline_model::reliability::block_diagram::structure::Op::Instance(_)));
    assert!(n_mentions.count() > structure.instances.len(), "some instances are shared");
}
