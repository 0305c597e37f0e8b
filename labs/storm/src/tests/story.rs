//! The retry storm lab: its story, played by its presses, and what its picture shows.

use faultline_lab_kit::page_state::{Move, PageState};
use faultline_lab_tests::page::{RenderedPage, open, press, press_part};
use faultline_platform::query::encode_query;

use crate::StormConfig;
use crate::settings::presses::Press;

fn at(query: &str) -> PageState<StormConfig> {
    open(&encode_query(query))
}

fn next(state: &PageState<StormConfig>) -> PageState<StormConfig> {
    press(state, Move::OpenStep(state.next_step().expect("the step is done").0))
}

/// Checks the text of parts of the picture, each named by its class.
#[track_caller]
fn check(state: &PageState<StormConfig>, expected: &[(&str, &str)]) {
    let page = RenderedPage::new(state);
    for (class, text) in expected {
        let drawn = page.visible_text(class);
        assert!(drawn.contains(text), "{}: `{class}` has “{drawn}”, not “{text}”", state.to_query());
    }
}

#[test]
fn the_story_is_played_by_its_presses() {
    let first = at("");
    check(&first, &[("storm-page", "For you"), ("storm-queue", "Queue: empty")]);
    assert!(
        !RenderedPage::new(&first).has_class("storm-breaker")
            && RenderedPage::new(&first).visible_text("storm-detour").is_empty()
    );

    let stalled = press_part(&first, Press::Stall);
    check(&stalled, &[("storm-wire", "4 new/s + 4 retries/s"), ("storm-queue", "Queue: 28 20 already timed out")]);
    let storm = press(&next(&stalled), Move::Answer(Some(2)));
    check(&storm, &[("storm-page", "Timeout"), ("storm-server", "wasted work"), ("stage-caption", "8 a second")]);

    let opened = press_part(&next(&storm), Press::Stall);
    check(&opened, &[("current", "open"), ("storm-page", "Error"), ("storm-detour", "fail fast")]);
    let degraded = press_part(&next(&opened), Press::FallbackOn);
    check(&degraded, &[("storm-page", "Best sellers"), ("storm-queue", "Queue: 12 12 already timed out")]);
    let drained = press(&next(&degraded), Move::Answer(Some(1)));
    check(&drained, &[("storm-queue", "Queue: empty"), ("stage-caption", "is open"), ("storm-page", "Best sellers")]);

    let trial = next(&drained);
    check(&trial, &[("current", "half-open"), ("storm-breaker", "1 trial request")]);
    check(&next(&trial), &[("current", "closed"), ("storm-page", "For you"), ("stage-caption", "recovered")]);
}

#[test]
fn a_trial_that_fails_opens_the_breaker_again() {
    let stalled = "load=4&capacity=5&random=off&vary=off&for=0s&breaker=simple&do=2s stall";
    check(&at(&format!("{stalled}&at=9.5s")), &[("current", "half-open"), ("storm-queue", "Queue: 13")]);
    check(&at(&format!("{stalled}&at=10s")), &[("stage-caption", "is open"), ("storm-breaker", "5 s left")]);
}

#[test]
fn a_large_run_has_the_chart_and_a_small_one_the_strip() {
    let parts = |query| ["over-time", "storm-strip"].map(|class| RenderedPage::new(&at(query)).has_class(class));
    assert_eq!(["run=60s", "load=9&run=60s"].map(parts), [[true, false], [false, true]]);
}

#[test]
fn a_breaker_with_little_traffic_ends_closed_in_front_of_a_failing_server() {
    let end = at("challenge=storm-two-calls&guess=3");
    check(&end, &[("storm-server", "rejects all"), ("stage-caption", "rejects every request"), ("current", "closed")]);
}

#[test]
fn a_full_list_of_presses_takes_no_more_and_says_so() {
    let full = at(&format!("load=4&at=5s&do={}", "1s stall;2s resume;".repeat(20)));
    assert!(full.warnings.is_empty() && press_part(&full, Press::Stall).screen() == full.screen());
    check(&full, &[("stage-caption", "Undo one, or start again")]);
}
