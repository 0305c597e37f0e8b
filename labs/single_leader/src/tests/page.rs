//! What the lab's page shows and says for a query.

use faultline_lab_tests::descriptions::{assert_has, page};
use faultline_lab_tests::instants::bubbles_of_step;
use faultline_lab_tests::one_picture::{check_drawn, check_one_picture};

use crate::LeaderConfig;

#[test]
fn leaders_logs_and_beliefs_are_described() {
    let text = page::<LeaderConfig>("followers=2&do=0 write c0 x=1;30 crash r2;40 write c0 x=2&at=90ms").description();
    assert_has(
        &text,
        &["a leader and 2 followers.", "A (leader) and B (follower) hold a log that ends with 1 and 2.", "C is down"],
    );
}

#[test]
fn every_story_step_challenge_figure_and_card_has_the_labs_own_picture() {
    check_one_picture::<LeaderConfig>("replica-logs");
}

#[test]
fn the_picture_shows_what_decided_the_outcome() {
    let fenced =
        "0 write c0 r0 x=7;5 partition r0 c0 | r1 r2 c1;60 write c0 r0 x=8;62 write c1 r1 x=9;70 heal;110 read c0 r0 x";
    check_drawn::<LeaderConfig>("failover=off&reads=own&do=0 write c1 x=1;8 read c1 x", "Got 1 answered by A");
    check_drawn::<LeaderConfig>(&format!("lag=0ms&at=113ms&do={fenced}"), "Ana Got 9 8 is gone");
}

#[test]
fn a_question_about_a_crash_keeps_its_premise() {
    assert_eq!(bubbles_of_step::<LeaderConfig>(2), ["Saved 2", "Read"]);
}
