//! The lab's story, questions and goals, played through the reducer.

use faultline_lab_tests::goals::check_unreached;
use faultline_lab_tests::page::{RenderedPage, open, set};

use crate::StormConfig;

#[test]
fn a_run_that_misses_the_point_reaches_no_goal() {
    check_unreached::<StormConfig>("storm-shortest-outage", &[("queue", "1")]);
    check_unreached::<StormConfig>("storm-shortest-outage", &[("load", "400")]);
}

#[test]
fn a_range_of_short_outages_starts_a_storm() {
    let start = open::<StormConfig>("challenge=storm-shortest-outage");
    let is_reached = |length| RenderedPage::new(&set(&start, "for", length)).has_class("takeaway");
    assert_eq!(["1s", "2s", "3s", "4s", "5s", "6s"].map(is_reached), [true, true, true, true, true, false]);
}

#[test]
fn seeking_is_withheld_only_before_a_question_about_the_same_run() {
    let has_question_ahead = |query| open::<StormConfig>(query).has_question_ahead();
    assert_eq!(["step=1&guess=1", "step=6", "mode=play"].map(has_question_ahead), [true, false, false]);
}
