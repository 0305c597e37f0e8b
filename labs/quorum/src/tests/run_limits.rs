//! A run that has reached a limit takes no more presses, names that limit, and keeps a link that opens.

use faultline_lab_tests::page::{open, set};
use faultline_lab_tests::run_limits::{LATER, assert_caption, crash, open_live};
use faultline_model::sim::scenario::STEPS_MAX;
use faultline_platform::query::QUERY_MAX;

use crate::QuorumConfig;

/// Returns steps that take 100 bytes of a query each.
fn long_steps(n_steps: usize) -> String {
    let step = "100.125..100.875/0.125 partition r0 r1 r2 r3 r4 r5 r6 r7 r8 r9 r10 r11 r12 | c0 c1 c2 c3 c4 c5 c6 c7";
    vec![step; n_steps].join(";")
}

#[test]
fn a_run_with_too_many_setting_changes_names_them() {
    let changes = vec!["150ms r=2"; STEPS_MAX].join(";");
    let full = open_live::<QuorumConfig>(LATER, &format!("set={changes}"));
    assert_caption(&full, "limit of 200 setting changes");
}

#[test]
fn a_run_whose_link_is_full_takes_no_press() {
    let full = open_live::<QuorumConfig>(LATER, &format!("do={}", long_steps(158)));
    assert_eq!(crash(&full, LATER).to_query(), full.to_query());
}

#[test]
fn no_edit_makes_a_link_too_long() {
    let steps = long_steps(STEPS_MAX);
    assert!(steps.len() > QUERY_MAX);

    let state = open::<QuorumConfig>("do=0+heal");
    assert_ne!(set(&state, "do", &long_steps(1)).to_query(), state.to_query());
    assert_eq!(set(&state, "do", &steps).to_query(), state.to_query());
}
