//! The lab's story, questions and goals, played through the reducer.

use faultline_lab_tests::goals::{check_fixed, check_unreached};
use faultline_lab_tests::page::{RenderedPage, open};

use crate::HealingConfig;

#[test]
fn a_run_that_misses_the_point_reaches_no_goal() {
    check_unreached::<HealingConfig>("healing-update-unnoticed", &[("surge", "0"), ("missing", "0")]);
}

#[test]
fn a_challenge_fixes_the_settings_that_would_miss_its_point() {
    check_fixed::<HealingConfig>("healing-update-unnoticed", "pods", "1");
    check_fixed::<HealingConfig>("healing-nobody-feels-the-five-minutes", "limit", "10");
}

#[test]
fn the_headroom_must_cover_the_fullest_node() {
    let is_reached = |(nodes, pods): (u8, u8)| {
        let query = format!("challenge=healing-nobody-feels-the-five-minutes&busy=80&nodes={nodes}&pods={pods}&run=8");
        RenderedPage::at::<HealingConfig>(&query).has_class("takeaway")
    };
    assert_eq!([(4, 7), (5, 9), (1, 9), (5, 10), (6, 11)].map(is_reached), [false, false, false, true, true]);
}

#[test]
fn seeking_is_withheld_only_before_a_question_about_the_same_run() {
    let has_question_ahead = |query| open::<HealingConfig>(query).has_question_ahead();
    assert_eq!(["step=1", "step=5", "mode=play"].map(has_question_ahead), [true, true, false]);
}
