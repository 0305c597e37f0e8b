//! A lecturer's story, whose questions and goals an LMS package scores.

use faultline_lab_kit::page_state::{Mode, Move, Phase};
use faultline_lab_kit::settings::setting::Config;
use faultline_lab_tests::own_story::open_copy;
use faultline_lab_tests::page::{press, set};
use faultline_platform::content;

use crate::QuorumConfig;

#[test]
fn changing_the_scene_of_a_question_does_not_unlock_the_later_steps() {
    let story = &content::exercises(QuorumConfig::LAB).story;
    let index = story.iter().position(|step| step.is_question()).expect("the story has a question");
    let asked = open_copy::<QuorumConfig>(index);

    let taken_over = set(&asked, "n", "5");
    assert!(matches!(taken_over.mode(), Mode::Story { phase: Phase::TakenOver, .. }));
    assert_eq!(taken_over.n_passed, index);

    let answered = press(&asked, Move::Answer(Some(0)));
    assert_eq!(set(&answered, "n", "5").n_passed, answered.n_passed);
    assert!(answered.n_passed > index);
}

#[test]
fn a_story_is_finished_only_if_no_step_was_skipped() {
    let n_steps = content::exercises(QuorumConfig::LAB).story.len();
    let first = open_copy::<QuorumConfig>(0);
    let skipped = press(&first, Move::OpenStep(n_steps));
    assert!(!skipped.is_story_finished());

    let last = press(&first, Move::OpenStep(n_steps - 1));
    assert!(!press(&last, Move::OpenStep(n_steps)).is_story_finished());

    let played = (1..=n_steps).fold(first, |state, index| press(&state, Move::OpenStep(index)));
    assert!(played.is_story_finished());

    let resumed = open_copy::<QuorumConfig>(n_steps - 1);
    assert!(press(&resumed, Move::OpenStep(n_steps)).is_story_finished());
}
