//! The lab's story, questions and goals, played through the reducer.

use faultline_lab_kit::page_state::Move;
use faultline_lab_tests::goals::check_fixed;
use faultline_lab_tests::page::{RenderedPage, open, press};

use crate::FlipsConfig;

#[test]
fn a_challenge_fixes_the_settings_that_would_miss_its_point() {
    check_fixed::<FlipsConfig>("three-are-too-many", "lost", "5");
}

#[test]
fn a_question_stays_above_its_verdict_when_the_next_step_answers_it() {
    let asked = press(&open::<FlipsConfig>(""), Move::OpenStep(1));
    assert!(RenderedPage::new(&asked).text_of(&["ask"]).starts_with("Does the checksum detect the error?"));
    assert!(
        RenderedPage::new(&press(&asked, Move::Answer(Some(1))))
            .text_of(&["asked"])
            .starts_with("Does the checksum detect the error?")
    );
}
