//! Opens a lab's story as if it were a lecturer's own.

use faultline_lab_kit::descriptor::LabSpec;
use faultline_lab_kit::page_state::{HostOptions, PageState};
use faultline_platform::content::{self, OwnStory};

/// Opens a step of a lecturer's copy of the lab's story.
pub fn open_copy<C: LabSpec>(index: usize) -> PageState<C> {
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
