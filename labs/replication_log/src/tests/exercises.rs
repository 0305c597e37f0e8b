//! The lab's story, questions and goals, played through the reducer.

use faultline_lab_kit::page_state::{Move, scene};
use faultline_lab_tests::page::{RenderedPage, open, press};
use faultline_platform::content;

use crate::LogConfig;

#[test]
fn the_last_goal_of_a_story_shows_its_solution() {
    let story = &content::exercises("replication_log").story;
    let (last, start) = (&story[story.len() - 1], press(&open::<LogConfig>(""), Move::OpenStep(story.len() - 1)));
    assert!(RenderedPage::new(&start).text_of(&["moves"]).contains("Show me"));
    let shown = press(&start, Move::ShowSolution);
    assert_eq!(shown.mode().goal(), Some(last));
    assert!(*shown.scene() == scene::parse::<LogConfig>(last.solution.as_ref().expect("a solution")));
    let summary = press(&press(&shown, Move::GoalReached), Move::OpenStep(story.len()));
    assert!(summary.scene() == shown.scene(), "the summary keeps it");
    assert!(open::<LogConfig>(&summary.to_query()).screen() == summary.screen(), "and so does its link");
    assert!(press(&start, Move::OpenStep(story.len())).scene() == start.scene(), "a skipped goal stays unsolved");
}
