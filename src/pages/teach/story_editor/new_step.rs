//! The form for a picture that is not part of the story yet. It adds the picture as a step, or gives it to one.

use faultline_lab_kit::layout::run_handle::RunHandle;
use faultline_model::units::tick::Tick;
use faultline_platform::query::is_live;
use faultline_study::own::story_copy::copy_into;
use faultline_study::own::story_file::{N_STEPS_MAX, StoryStep};
use faultline_study::own::story_step::{self, StepKind, kind, rearrange, scene, set_run};
use faultline_ui::icon::{self, icon};
use faultline_ui::widgets::dynamic_text;
use yew::prelude::*;

use super::apply_settings::ApplySettings;
use super::bench::Desk;
use super::capture::{self, continues, end_of, events_since, scene_on_screen, step_run};
use super::form::focus_first_field;
use super::happened::{start_of, stretch};
use super::state::Place;
use crate::pages::teach::own_work::new_id;

/// Renders the form that adds the picture as a step at `index`. It `has_origin` if the author got it by changing the
/// picture of the step before.
pub fn new_step(desk: &Desk, index: usize, has_origin: bool) -> Html {
    let steps = &desk.editor.story.steps;
    let is_full = steps.len() >= N_STEPS_MAX;
    let text = if is_full {
        format!("A story has at most {N_STEPS_MAX} steps. Delete one to add another.")
    } else if has_origin {
        // Steps are numbered from 1, so `index` is the number of the step before.
        format!("You have changed the picture of step {index}. It is not part of the story yet.")
    } else {
        how_to_add(&desk.run).to_owned()
    };

    let replace_buttons = steps.iter().enumerate().filter_map(|(nth, step)| {
        let is_origin = has_origin && nth + 1 == index;
        // The picture can also replace the next step, if that needs a check.
        let is_next = nth == index;
        let is_replaceable = is_origin || (is_next && step.changed);
        let is_offered = is_replaceable && kind(step) != StepKind::Scripted;
        is_offered.then(|| replace_button(desk, nth, is_next))
    });
    let on_copy = desk.callback(|Desk { editor, run, .. }, _| {
        editor.change(|story| copy_into(story, run.layout.exercises));
        editor.open(Place::Step(0));
    });
    let on_add = (!is_full).then(|| desk.callback(move |desk, _| report(desk, add(desk, index))));

    html! {
        <>
            <p class="say">{ dynamic_text(text) }</p>
            <p hidden={!steps.is_empty()}>
                <button type="button" class="plain" onclick={on_copy}>
                    { "Or start from a copy of the built-in story" }
                </button>
            </p>
            <div class="step-buttons">
                <>{ for has_origin.then(|| html! { <ApplySettings desk={desk.clone()} index={index - 1} /> }) }</>
                <>{ for replace_buttons }</>
                <button type="button" class="primary" disabled={is_full} onclick={on_add}>
                    { icon(icon::PLUS) }{ "Add this as a step" }
                </button>
            </div>
        </>
    }
}

fn how_to_add(run: &RunHandle) -> &'static str {
    if run.layout.playhead().is_none() {
        "Change the picture or a setting. Then add it as a step."
    } else if run.description.events.is_some() {
        "Make something happen: crash a server, cut a link or change a setting. Then add it as a step."
    } else {
        "Change the picture or a setting, and pause the run where this step should end."
    }
}

fn replace_button(desk: &Desk, index: usize, follows: bool) -> Html {
    let onclick = desk.callback(move |desk, _| report(desk, replace(desk, index, follows)));
    html! {
        <button key={index} type="button" {onclick}>
            { dynamic_text(format!("Use this picture for step {} instead", index + 1)) }
        </button>
    }
}

fn report(desk: &Desk, outcome: Result<usize, String>) {
    match outcome {
        Ok(index) => desk.editor.open(Place::Step(index)),
        Err(error) => desk.editor.say(error),
    }
    focus_first_field();
}

/// Inserts the picture as a step, and returns its index.
fn add(desk: &Desk, index: usize) -> Result<usize, String> {
    let Desk { editor, run, .. } = desk;
    let shown = scene_on_screen(run)?;
    let before = index.checked_sub(1).and_then(|before| editor.story.steps.get(before)).map_or("", scene);
    let from = start_after(desk, &shown, before);
    let events = events_since(run, from);
    let button = capture::proposed_button(run.layout.lab, before, &shown, &events);

    let mut step = StoryStep {
        id: new_id(),
        say: capture::proposed_sentence(capture::request_on_screen(&events, end_of(&shown))),
        ..StoryStep::default()
    };
    step.proposed = step.say.clone();
    set_run(&mut step, &step_run(run, shown, from));
    wait_for_run(&mut step);

    editor.change(|story| rearrange(&mut story.steps, |steps| steps.insert(index.min(steps.len()), (button, step))));
    Ok(index)
}

/// Returns the time from which the scene `shown` plays, in a step that follows the scene `before`.
fn start_after(desk: &Desk, shown: &str, before: &str) -> Tick {
    match stretch(desk) {
        Some((from, _)) if is_live(shown) => from,
        Some(_) if continues(shown, before) && end_of(before) < end_of(shown) => end_of(before),
        _ => Tick::ZERO,
    }
}

/// Returns whether a step plays a stretch of its run.
pub fn plays(step: &StoryStep) -> bool {
    end_of(scene(step)).0 / Tick::MILLISECOND.0 > step.from_ms.into()
}

/// Holds a plain step's sentence back until its run has played, so that the text is not ahead of the picture.
pub fn wait_for_run(step: &mut StoryStep) {
    if kind(step) == StepKind::Sentence && plays(step) {
        step.then = std::mem::take(&mut step.say);
    }
}

/// Gives a step the picture as its run, and returns its index. `follows` says that the picture was made from the step
/// before it. The next step keeps its run, which may no longer follow, so it needs a check too.
fn replace(desk: &Desk, index: usize, follows: bool) -> Result<usize, String> {
    let Desk { editor, run, .. } = desk;
    let shown = scene_on_screen(run)?;
    let mut step = editor.story.steps[index].clone();
    let from = if follows && index > 0 {
        start_after(desk, &shown, scene(&editor.story.steps[index - 1]))
    } else if start_of(&step) <= end_of(&shown) {
        start_of(&step)
    } else {
        Tick::ZERO
    };

    let shown = if kind(&step) == StepKind::Goal { capture::without_fingerprint(&shown) } else { shown };
    let proposed = capture::proposed_sentence(capture::request_on_screen(&events_since(run, from), end_of(&shown)));
    story_step::propose(&mut step, proposed);
    set_run(&mut step, &step_run(run, shown, from));

    editor.change(|story| {
        story.steps[index] = step;
        story.steps[index..].iter_mut().take(2).for_each(|step| step.changed = true);
    });
    Ok(index)
}
