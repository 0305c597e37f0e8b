//! Story data: the guided steps that each lab opens with, written in `content/<topic>/stories.toml`. A preset can also
//! be presented as a story.

use std::sync::Mutex;

use faultline_model::tick::Tick;

#[cfg(any(feature = "texts", not(target_arch = "wasm32")))]
use super::STORIES;
use super::{Preset, lock};

/// A story step: either a caption with a run and a "next" button, or a question about the next step's run.
#[derive(Debug, PartialEq)]
pub struct Step {
    /// The caption or question.
    pub say: &'static str,
    /// The outcome. Empty if `say` covers it.
    pub then: &'static str,
    /// The label of the "next" button.
    pub next: &'static str,
    /// The key of the setting that changed since the previous step, or empty.
    pub control: &'static str,
    /// Other values of `control` for which the text is still true, separated by spaces.
    other_values: &'static str,
    /// The time at which playback starts. It ends at the scenario's playhead.
    pub from: Tick,
    /// The lab's query string, not percent-encoded.
    pub scenario: &'static str,
    /// A question's choices. The first is the correct one.
    pub choices: Vec<&'static str>,
}

impl Step {
    /// Parses a tab-separated line written by the build script.
    fn parse(line: &'static str) -> Step {
        let mut fields = line.split('\t');
        let mut next = || fields.next().unwrap_or_default();
        Step {
            say: next(),
            then: next(),
            next: next(),
            control: next(),
            other_values: next(),
            from: Tick(next().parse::<u64>().unwrap_or_default() * 1_000),
            scenario: next(),
            choices: fields.collect(),
        }
    }

    /// Returns whether the step's text is still true when `control` has this value instead of the scenario's. A step
    /// that states no outcome is true for all values.
    pub fn holds_with(&self, value: &str) -> bool {
        let holds_for_all = self.then.is_empty() && self.other_values.is_empty();
        !self.control.is_empty() && (holds_for_all || self.other_values.split(' ').any(|other| other == value))
    }

    /// Returns whether the step asks for a prediction of the next step's run.
    pub fn is_question(&self) -> bool {
        !self.choices.is_empty()
    }
}

/// A lab's story, with the text of Play mode.
#[derive(Debug)]
pub struct Story {
    lab: &'static str,
    /// What to try in Play mode.
    pub play: &'static str,
    /// The sentences of the summary after the last step.
    pub learned: Vec<&'static str>,
    pub steps: Vec<Step>,
}

static LOADED_STORIES: Mutex<Vec<&Story>> = Mutex::new(Vec::new());

/// Returns a lab's story if it is loaded. In native builds it always is.
pub fn story(lab: &str) -> Option<&'static Story> {
    let find = || lock(&LOADED_STORIES).iter().copied().find(|story| story.lab == lab);
    #[cfg(any(feature = "texts", not(target_arch = "wasm32")))]
    if find().is_none() {
        let (lab, lines) = STORIES.iter().find(|(id, _)| *id == lab)?;
        register_story(lab, lines);
    }
    find()
}

/// Returns the steps of a lab's story, or nothing if it is not loaded.
pub fn story_steps(lab: &str) -> &'static [Step] {
    story(lab).map_or(&[], |story| &story.steps)
}

/// Parses the lines of a lab's story, and registers it as loaded.
pub fn register_story(lab: &'static str, lines: &'static str) {
    let mut lines = lines.lines();
    let mut notes = lines.next().unwrap_or_default().split('\t');
    let play = notes.next().unwrap_or_default();
    let story = Story { lab, play, learned: notes.collect(), steps: lines.map(Step::parse).collect() };
    // Leaked: it is needed for the lifetime of the page.
    lock(&LOADED_STORIES).push(Box::leak(Box::new(story)));
}

static PRESET_STORIES: Mutex<Vec<(&str, &[Step])>> = Mutex::new(Vec::new());

/// Converts a preset into a two-step story: the question, then the run that answers it.
pub fn preset_story(preset: &'static Preset) -> &'static [Step] {
    let mut cache = lock(&PRESET_STORIES);
    if let Some((_, steps)) = cache.iter().find(|(id, _)| *id == preset.id) {
        return steps;
    }
    let step = |then, choices| Step {
        say: preset.question,
        then,
        next: "",
        control: "",
        other_values: "",
        from: Tick::ZERO,
        scenario: preset.scenario,
        choices,
    };
    let mut choices = preset.choices.clone();
    if preset.correct < choices.len() {
        choices.swap(0, preset.correct);
    }
    let steps: &[Step] = vec![step("", choices), step(preset.claim, Vec::new())].leak();
    cache.push((preset.id, steps));
    steps
}
