//! A run that has reached a limit takes no more presses, names that limit, and keeps a link that opens.

use faultline::lab_kit::cluster_page::dispatch::{ActionTime, live_actions};
use faultline::lab_kit::page_state::PageState;
use faultline::lab_kit::sim::scenario::SimConfig;
use faultline::labs::{cap, families, membership, multi_leader, quorum, raft, single_leader};
use faultline::platform::query::{QUERY_MAX, encode_query};
use faultline::viz::cluster::actions::UserActionKind;
use faultline_model::scenario::{AT_MAX, Action, STEPS_MAX};
use faultline_model::tick::Tick;

use super::page::{Page, open, set};

const LATER: Tick = Tick::from_millis(200);

/// Opens the lab's live run, advanced to `until`, with these further settings.
fn open_live<C: SimConfig>(until: Tick, settings: &str) -> PageState<C> {
    let (mut config, warnings) = C::from_query(&encode_query(&format!("live=on&{settings}")));
    assert_eq!(warnings, [], "{}", C::LAB);
    config.scenario_mut().live.until = Some(until);
    open(&config.to_query())
}

fn act<C: SimConfig>(state: &PageState<C>, time: ActionTime, kind: UserActionKind) -> PageState<C> {
    let is_gesture = false;
    let actions = live_actions(state, time, kind, is_gesture);
    actions.into_iter().fold(state.clone(), |state, action| state.reduce(action))
}

fn crash<C: SimConfig>(state: &PageState<C>, at: Tick) -> PageState<C> {
    act(state, ActionTime { at, now: at }, UserActionKind::Step(Action::Crash(0)))
}

fn assert_caption<C: SimConfig>(state: &PageState<C>, limit: &str) {
    let caption = Page::new(state).text_of(&["stage-caption"]);
    assert!(caption.contains(limit), "{}: {caption}", C::LAB);
}

fn check_time_limit<C: SimConfig>() {
    let just_before = Tick(AT_MAX.0 - 1);
    let crashed = crash(&open_live::<C>(just_before, "do="), just_before);
    assert_eq!(crashed.scene().scenario().steps.len(), 1, "{}", C::LAB);
    assert_eq!(open::<C>(&crashed.to_query()).warnings, [], "{}", C::LAB);

    let ended = open_live::<C>(AT_MAX, "do=");
    assert_eq!(crash(&ended, AT_MAX).to_query(), ended.to_query());
}

fn check_step_limit<C: SimConfig>() {
    let steps = vec!["150 heal"; STEPS_MAX].join(";");
    let full = open_live::<C>(LATER, &format!("do={steps}"));
    assert_eq!(crash(&full, LATER).to_query(), full.to_query());
    assert_caption(&full, "limit of 200 steps");

    // A press in the past discards the later steps, and so has room.
    let rewound = ActionTime { at: Tick::from_millis(100), now: LATER };
    let forked = act(&full, rewound, UserActionKind::Step(Action::Crash(0)));
    assert_eq!(forked.scene().scenario().steps.len(), 1, "{}", C::LAB);
}

fn check_limits<C: SimConfig>() {
    check_time_limit::<C>();
    check_step_limit::<C>();
}

#[test]
fn every_live_run_stops_at_its_limits_of_time_and_steps() {
    check_limits::<cap::Spec>();
    check_limits::<families::Spec>();
    check_limits::<membership::Spec>();
    check_limits::<multi_leader::Spec>();
    check_limits::<quorum::Spec>();
    check_limits::<raft::Spec>();
    check_limits::<single_leader::Spec>();
}

#[test]
fn a_run_at_its_end_takes_no_setting_change_and_names_the_time() {
    let ended = open_live::<single_leader::Spec>(AT_MAX, "do=");
    let time = ActionTime { at: AT_MAX, now: AT_MAX };

    let changed = act(&ended, time, UserActionKind::Set("acks", "1".to_owned()));
    assert_eq!(changed.to_query(), ended.to_query());
    assert_caption(&ended, "time limit of 60 simulated seconds");
}

#[test]
fn a_run_with_too_many_setting_changes_names_them() {
    let changes = vec!["150ms r=2"; STEPS_MAX].join(";");
    let full = open_live::<quorum::Spec>(LATER, &format!("set={changes}"));
    assert_caption(&full, "limit of 200 setting changes");
}

/// Returns steps that take 100 bytes of a query each.
fn long_steps(n_steps: usize) -> String {
    let step = "100.125..100.875/0.125 partition r0 r1 r2 r3 r4 r5 r6 r7 r8 r9 r10 r11 r12 | c0 c1 c2 c3 c4 c5 c6 c7";
    vec![step; n_steps].join(";")
}

#[test]
fn a_run_whose_link_is_full_takes_no_press() {
    let full = open_live::<quorum::Spec>(LATER, &format!("do={}", long_steps(158)));
    assert_eq!(crash(&full, LATER).to_query(), full.to_query());
}

#[test]
fn no_edit_makes_a_link_too_long() {
    let steps = long_steps(STEPS_MAX);
    assert!(steps.len() > QUERY_MAX);

    let state = open::<quorum::Spec>("do=0+heal");
    assert_ne!(set(&state, "do", &long_steps(1)).to_query(), state.to_query());
    assert_eq!(set(&state, "do", &steps).to_query(), state.to_query());
}
