//! The exercises of the labs that have been loaded: each lab's story, Play scene, goals and predictions.

use std::sync::{LazyLock, Mutex};

use faultline_content::exercise::{LabExercises, exercises_file};

use super::files::local_file;
use super::lock;

/// A story that a lecturer has made, ready to be played.
#[derive(Debug, Clone, PartialEq)]
pub struct OwnStory {
    /// The id under which the student's progress notes that it is finished.
    pub id: String,
    /// The same for each step.
    pub step_ids: Vec<String>,
    pub title: String,
    /// Who says that they wrote it, or empty.
    pub by: String,
    /// The value of `story` in its link.
    pub link: String,
    /// The text of its file.
    pub file: String,
    /// Its lab's exercises, with this story in place of the lab's own.
    pub exercises: LabExercises,
}

static LOADED: Mutex<Vec<(&str, &LabExercises)>> = Mutex::new(Vec::new());

/// Returns a lab's exercises if they are loaded. In native builds they always are.
pub fn loaded_exercises(lab: &str) -> Option<&'static LabExercises> {
    let find = || lock(&LOADED).iter().find(|(id, _)| *id == lab).map(|(_, exercises)| *exercises);
    if find().is_none() {
        let bytes = local_file(&exercises_file(lab))?;
        register_exercises(super::lab(lab)?.id, LabExercises::decode(bytes)?);
    }
    find()
}

/// Returns a lab's exercises, or none at all if they are not loaded. A lab's own page renders only once they are.
pub fn exercises(lab: &str) -> &'static LabExercises {
    static NONE: LazyLock<LabExercises> = LazyLock::new(LabExercises::default);
    loaded_exercises(lab).unwrap_or(&NONE)
}

/// Registers a lab's exercises as loaded.
pub fn register_exercises(lab: &'static str, exercises: LabExercises) {
    // Leaked: they are needed for the lifetime of the page.
    lock(&LOADED).push((lab, Box::leak(Box::new(exercises))));
}
