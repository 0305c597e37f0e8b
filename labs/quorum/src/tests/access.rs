//! What each mode and each host shows and allows.

use expect_test::expect;
use faultline_lab_kit::page_state::{HostOptions, PageState};

use crate::QuorumConfig;

fn describe(query: &str, host: HostOptions) -> String {
    let access = PageState::<QuorumConfig>::new(query, host).access();
    let shown = access.shown;
    let all = [
        ("picture", shown.picture),
        ("controls", shown.controls),
        ("results", shown.results),
        ("theory", shown.theory),
        ("clock", shown.clock),
        ("faults", access.can_inject_faults),
        ("examples", access.can_replace_scene),
        ("N", !access.locks("n")),
    ];
    let withheld: Vec<&str> = all.iter().filter(|(_, is_offered)| !is_offered).map(|(name, _)| *name).collect();
    format!("{query} withholds [{}]\n", withheld.join(", "))
}

#[test]
fn each_mode_withholds_what_would_give_its_answer_away() {
    let queries = [
        "step=1",
        "step=3",
        "step=4",
        "step=summary",
        "mode=play",
        "mode=challenges",
        "challenge=stale-read",
        "challenge=new-then-old",
        "challenge=new-then-old&guess=1",
        "present=Why",
    ];
    expect![[r#"
        step=1 withholds [clock]
        step=3 withholds [controls, results, theory, clock]
        step=4 withholds [theory, clock]
        step=summary withholds [controls, clock]
        mode=play withholds []
        mode=challenges withholds [controls, clock]
        challenge=stale-read withholds []
        challenge=new-then-old withholds [controls, results, theory, clock, faults]
        challenge=new-then-old&guess=1 withholds [controls]
        present=Why withholds [results, theory, clock, faults]
    "#]]
    .assert_eq(&queries.map(|query| describe(query, HostOptions::default())).concat());
}

#[test]
fn a_host_locks_settings_and_withholds_a_presets_picture() {
    let locking = HostOptions { locked_keys: Some("n,do".into()), ..HostOptions::default() };
    assert_eq!(describe("r=1", locking), "r=1 withholds [faults, examples, N]\n");
    let asking = HostOptions { preset: Some("new-then-old".into()), is_in_frame: true, ..HostOptions::default() };
    assert!(describe("", asking.clone()).contains("picture"));
    assert!(!describe("guess=1", asking).contains("picture"));
}
