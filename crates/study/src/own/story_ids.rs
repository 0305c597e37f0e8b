//! The ids of a lecturer's story and of its steps. They are given once, and students' progress is kept under them.
//!
//! They are separate from storage keys, so a file that has to be stored as a copy still makes the same handouts.

use faultline_model::units::prng::Fnv1a;

use super::story_file::{Story, StoryStep, finished, to_text_in};
use super::story_step::{StepKind, kind, scene};
use super::{FORMAT_WITHOUT_IDS, hashed_id, normalised_id, unused_id};

/// Gives ids to a story and its steps where they have none. A story without one may have been handed out already, so
/// it also notes what its students' progress is kept under.
pub(super) fn identify(story: &mut Story, id: &str) {
    if story.id.is_empty() {
        note_former_ids(story);
        id.clone_into(&mut story.id);
    }
    for index in 0..story.steps.len() {
        let step = &story.steps[index];
        let id = normalised_id(&step.id);
        let is_usable = !id.is_empty() && story.steps[..index].iter().all(|before| before.id != id);
        let is_taken = |id: &str| story.steps.iter().any(|other| other.id == id);
        story.steps[index].id = if is_usable { id } else { unused_id(&derived_step_id(step), is_taken) };
    }
}

fn note_former_ids(story: &mut Story) {
    if !story.steps.is_empty() {
        story.former_id = text_hash(story);
    }
    for (number, step) in (1..).zip(&mut story.steps) {
        step.former_number = (kind(step) != StepKind::Sentence).then_some(number);
    }
}

/// Hashes a step's run and its answer, so that a file without ids can be reworded and reordered too.
fn derived_step_id(step: &StoryStep) -> String {
    let choice = step.outcomes.iter().find(|outcome| outcome.right).map(|outcome| &outcome.choice);
    let number = step.number.as_ref().map(|number| &number.answer);
    let counter = step.count.as_ref().map(|count| &count.of);
    let answer = choice.into_iter().chain(number).chain(counter).chain(step.goal.keys());
    hashed_id(&answer.fold(scene(step).to_owned(), |text, part| text + "\n" + part))
}

fn text_hash(story: &Story) -> String {
    let mut hash = Fnv1a::default();
    hash.bytes(to_text_in(&finished(story), FORMAT_WITHOUT_IDS).as_bytes());
    format!("{:x}", hash.finalize())
}

/// Returns the subject under which a student's activity notes that they have finished a story.
pub fn progress_id(story: &Story) -> String {
    match story.id.as_str() {
        "" => format!("own-{}", text_hash(story)),
        id => format!("own-{}-{id}", story.lab.get_ref()),
    }
}

/// Returns the subjects under which the activity notes that each step was opened. A step's number may change.
pub fn step_progress_ids(story: &Story) -> Vec<String> {
    let story_id = progress_id(story);
    story.steps.iter().map(|step| format!("{story_id}-{}", hashed_id(&step.id))).collect()
}

/// Returns the subject that the story had before it got its id.
pub fn former_progress_id(story: &Story) -> String {
    format!("own-{}", story.former_id)
}
