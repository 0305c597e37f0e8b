//! The lab's story, questions and goals, played through the reducer.

use faultline_lab_tests::page::{RenderedPage, open};

use crate::MultiConfig;

#[test]
fn an_unlisted_goal_keeps_its_step_editor() {
    assert!(RenderedPage::new(&open::<MultiConfig>("challenge=overtake")).offers_script());
}
