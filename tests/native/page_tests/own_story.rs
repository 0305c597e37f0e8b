//! A lecturer's story, whose questions and goals an LMS package scores.

use faultline::content::{self, OwnStory};
use faultline::lab_kit::page_state::{Action, HostOptions, Mode, Move, PageState, Phase, scene};
use faultline::lab_kit::settings::setting::Config;
use faultline::labs::{commit, quorum};

use super::page::{press, set};

/// Opens a step of a lecturer's copy of the lab's story.
fn open_copy<C: Config>(index: usize) -> PageState<C> {
    let story = OwnStory {
        id: "copy".to_owned(),
        step_ids: Vec::new(),
        title: "Copy".to_owned(),
        by: String::new(),
        link: String::new(),
        file: String::new(),
        exercises: content::exercises(C::LAB).clone(),
    };
    let host = HostOptions { own_story: Some(Box::leak(Box::new(story))), ..HostOptions::default() };
    PageState::new(&format!("step={}", index + 1), host)
}

#[test]
fn changing_the_scene_of_a_question_does_not_unlock_the_later_steps() {
    let story = &content::exercises(quorum::Spec::LAB).story;
    let index = story.iter().position(|step| step.is_question()).expect("the story has a question");
    let asked = open_copy::<quorum::Spec>(index);

    let taken_over = set(&asked, "n", "5");
    assert!(matches!(taken_over.mode(), Mode::Story { phase: Phase::TakenOver, .. }));
    assert_eq!(taken_over.n_passed, index);

    let answered = press(&asked, Move::Answer(Some(0)));
    assert_eq!(set(&answered, "n", "5").n_passed, answered.n_passed);
    assert!(answered.n_passed > index);
}

#[test]
fn a_story_is_finished_only_if_no_step_was_skipped() {
    let n_steps = content::exercises(quorum::Spec::LAB).story.len();
    let first = open_copy::<quorum::Spec>(0);
    let skipped = press(&first, Move::OpenStep(n_steps));
    assert!(!skipped.is_story_finished());

    let last = press(&first, Move::OpenStep(n_steps - 1));
    assert!(!press(&last, Move::OpenStep(n_steps)).is_story_finished());

    let played = (1..=n_steps).fold(first, |state, index| press(&state, Move::OpenStep(index)));
    assert!(played.is_story_finished());

    let resumed = open_copy::<quorum::Spec>(n_steps - 1);
    assert!(press(&resumed, Move::OpenStep(n_steps)).is_story_finished());
}

#[test]
fn making_the_next_steps_scene_does_not_leave_a_goal_unjudged() {
    let story = &content::exercises(commit::Spec::LAB).story;
    let index = story.iter().position(|step| step.is_goal()).expect("the story has a goal");
    let next_scene: commit::Spec = scene::parse(&story[index + 1].scene.query);

    let change = Box::new(move |config: &mut commit::Spec| *config = next_scene);
    let edited = open_copy::<commit::Spec>(index).reduce(Action::Edit { is_gesture: false, change });
    assert!(matches!(edited.mode(), Mode::Story { index: open, .. } if *open == index));
}
