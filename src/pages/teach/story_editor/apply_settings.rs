//! The button that applies a changed setting to a step and to those after it.

use faultline_platform::format::join_words;
use faultline_study::own::story_step::{StepKind, kind, scene};
use faultline_ui::widgets::dynamic_text;
use yew::prelude::*;

use super::bench::Desk;
use super::capture::scene_on_screen;
use super::form::focus_first_field;
use super::later_steps::{SettingEdit, changed_settings, with_settings};
use super::state::Place;

#[derive(Properties)]
pub struct ApplySettingsProps {
    pub desk: Desk,
    /// The index of the step from which the picture was made.
    pub index: usize,
}

/// Never equal, because the button follows the run.
impl PartialEq for ApplySettingsProps {
    fn eq(&self, _: &Self) -> bool {
        false
    }
}

#[component]
pub fn ApplySettings(ApplySettingsProps { desk, index }: &ApplySettingsProps) -> Html {
    let index = *index;
    // Reading the scene runs the simulation again.
    let is_offered = use_memo((desk.run.layout.state_key.clone(), index), |_| !edits(desk, index).is_empty());
    html! {
        <button type="button" hidden={!*is_offered} onclick={desk.callback(move |desk, _| apply(desk, index))}>
            { dynamic_text(format!("Use this setting from step {} on", index + 1)) }
        </button>
    }
}

fn edits(Desk { editor, run, .. }: &Desk, index: usize) -> Vec<SettingEdit> {
    let step = editor.story.steps.get(index).filter(|step| kind(step) != StepKind::Scripted);
    match (step, scene_on_screen(run)) {
        (Some(step), Ok(shown)) => changed_settings(run.layout.lab, scene(step), &shown),
        _ => Vec::new(),
    }
}

fn apply(desk: &Desk, index: usize) {
    let editor = &desk.editor;
    let steps = match with_settings(&editor.story.steps, index, &edits(desk, index), desk.run.description.replay) {
        Ok(steps) => steps,
        Err(error) => return editor.say(error),
    };
    let flagged: Vec<String> =
        (index..steps.len()).filter(|nth| steps[*nth].changed).map(|nth| (nth + 1).to_string()).collect();
    let result = match &flagged[..] {
        [] => "Every step has the same outcome as before.".to_owned(),
        [only] => format!("Check the outcome of step {only}."),
        _ => format!("Check the outcomes of steps {}.", join_words(&flagged, "and")),
    };
    editor.change(|story| story.steps = steps);
    editor.open(Place::Step(index));
    editor.say(format!("The setting applies from this step on. {result}"));
    focus_first_field();
}
