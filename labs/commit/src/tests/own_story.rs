//! A lecturer's story, whose questions and goals an LMS package scores.

use faultline_lab_kit::page_state::{Action, Mode, scene};
use faultline_lab_kit::settings::setting::Config;
use faultline_lab_tests::own_story::open_copy;
use faultline_platform::content;
use faultline_ui::undo_step::UndoStep;

use crate::CommitConfig;

#[test]
fn making_the_next_steps_scene_does_not_leave_a_goal_unjudged() {
    let story = &content::exercises(CommitConfig::LAB).story;
    let index = story.iter().position(|step| step.is_goal()).expect("the story has a goal");
    let next_scene: CommitConfig = scene::parse(&story[index + 1].scene.query);

    let change = Box::new(move |config: &mut CommitConfig| *config = next_scene);
    let edited = open_copy::<CommitConfig>(index).reduce(Action::Edit { undo_step: UndoStep::New, change });
    assert!(matches!(edited.mode(), Mode::Story { index: open, .. } if *open == index));
}
