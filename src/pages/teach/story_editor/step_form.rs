//! The form for the open step: its kind, its texts, and the buttons that move and delete it.

use faultline_study::own::story_file::StoryStep;
use faultline_study::own::story_step::{self, BUTTON_MAX, StepKind, kind, rearrange, scene, set_run, starts_new_run};
use faultline_ui::icon;
use faultline_ui::widgets::{dynamic_text, hint, radio_group};
use yew::prelude::*;

use super::bench::Desk;
use super::capture::{self, end_of, events_since, last_request, step_run};
use super::form::{focus_first_field, text_area, text_line};
use super::goal_form::{GoalForm, first_limit};
use super::happened::start_of;
use super::new_step::{plays, wait_for_run};
use super::question_form;
use super::state::{Editor, Place};
use crate::pages::teach::own_work::{icon_button, removal_button};

pub fn tools(editor: &Editor, index: usize) -> Html {
    let on_earlier = (index > 0).then(|| on_move(editor, index, index - 1));
    let on_later = (index + 1 < editor.story.steps.len()).then(|| on_move(editor, index, index + 1));
    let on_delete = editor.callback(move |editor, _| {
        editor.change(|story| rearrange(&mut story.steps, |steps| drop(steps.remove(index))));
        editor.open_new_step();
        editor.say(format!("Step {} is deleted. Undo brings it back.", index + 1));
        focus_first_field();
    });

    html! {
        <div>
            <span aria-hidden="true">{ "Move" }</span>
            { icon_button(icon::LEFT, "Move earlier".to_owned(), on_earlier) }
            { icon_button(icon::RIGHT, "Move later".to_owned(), on_later) }
            { removal_button(icon::BIN, "Delete this step".to_owned(), Some(on_delete)) }
        </div>
    }
}

fn on_move(editor: &Editor, from: usize, to: usize) -> Callback<MouseEvent> {
    editor.callback(move |editor, _| {
        editor.change(|story| rearrange(&mut story.steps, |steps| steps.swap(from, to)));
        editor.open(Place::Step(to));
    })
}

/// Renders the form for the step at `index`, whose fields depend on its kind.
pub fn step_form(desk: &Desk, index: usize, step: &StoryStep) -> Html {
    let editor = &desk.editor;
    let kind = kind(step);
    let fields = match kind {
        StepKind::Sentence => sentence_fields(editor, step),
        StepKind::Choices | StepKind::Number => question_form::fields(editor, step),
        StepKind::Goal => goal_fields(desk, step),
        StepKind::Scripted => scripted_fields(editor, step),
    };
    let kind_selector = StepKind::EDITABLE.iter().position(|known| *known == kind).map(|nth| {
        let on_select = desk.callback(|desk, nth: usize| set_kind(desk, StepKind::EDITABLE[nth]));
        radio_group("Kind of step", &StepKind::EDITABLE.map(StepKind::name), nth, on_select)
    });

    let on_accept = editor.callback(|editor, _| editor.change_step(|step| step.changed = false));
    let on_finish = editor.callback(move |editor, _| {
        match editor.step().and_then(|(_, step)| story_step::problem(step)) {
            Some(problem) => editor.say(format!("This step {}.", problem.to_lowercase())),
            None => editor.open_new_step(),
        }
        focus_first_field();
    });

    html! {
        <>
            <p class="step-message" hidden={!step.changed}>
                { dynamic_text(changed_note(&editor.story.steps, index)) }{ " " }
                <button type="button" class="plain" onclick={on_accept}>{ "It still fits" }</button>
            </p>
            <>{ for kind_selector }</>
            <><div key={kind.name()}>{ fields }</div></>
            <>{ for button_field(editor, index) }</>
            <div class="step-buttons">
                <button type="button" class="primary" onclick={on_finish}>{ "Finish this step" }</button>
            </div>
        </>
    }
}

fn sentence_fields(editor: &Editor, step: &StoryStep) -> Html {
    if plays(step) {
        return html! {
            <>
                { then_field(editor, step, "What students read", 4) }
                { say_field(editor, step, "Before that, while the run plays (optional)", 2) }
            </>
        };
    }
    html! { <>{ say_field(editor, step, "What students read", 5) }{ then_field_if_used(editor, step) }</> }
}

fn goal_fields(desk: &Desk, step: &StoryStep) -> Html {
    let editor = &desk.editor;
    let on_hint = editor.on_step_input("hint", |step, hint| step.hint = hint);
    html! {
        <>
            { say_field(editor, step, "The task, in your words", 2) }
            <GoalForm desk={desk.clone()} step={step.clone()} />
            { text_area("Hint (optional)", 2, &step.hint, on_hint) }
            { then_field(editor, step, "Solution (optional)", 2) }
        </>
    }
}

fn scripted_fields(editor: &Editor, step: &StoryStep) -> Html {
    let on_ask = editor.on_step_input("ask", |step, ask| step.ask = ask);
    html! {
        <>
            { hint("This step has a run for each answer. You can reword it here, and change the rest in the story’s \
                    file.") }
            { say_field(editor, step, "What students read", 3) }
            <div hidden={step.ask.is_empty()}>{ text_area("Question or task", 2, &step.ask, on_ask) }</div>
            { then_field_if_used(editor, step) }
        </>
    }
}

fn say_field(editor: &Editor, step: &StoryStep, label: &'static str, n_rows: u8) -> Html {
    text_area(label, n_rows, &step.say, editor.on_step_input("say", |step, say| step.say = say))
}

fn then_field(editor: &Editor, step: &StoryStep, label: &'static str, n_rows: u8) -> Html {
    text_area(label, n_rows, &step.then, editor.on_step_input("then", |step, then| step.then = then))
}

fn then_field_if_used(editor: &Editor, step: &StoryStep) -> Html {
    html! { <div hidden={step.then.is_empty()}>{ then_field(editor, step, "Once the run has played", 3) }</div> }
}

/// Renders the field for the button that opens a step. That button is stored in the step before.
fn button_field(editor: &Editor, index: usize) -> Option<Html> {
    let index_before = index.checked_sub(1)?;
    let before = &editor.story.steps[index_before];
    let has_one_button = before.choices.is_empty() && before.outcomes.iter().all(|outcome| outcome.next.is_none());
    if !has_one_button {
        return None;
    }

    let on_input = editor.on_input("button", move |story, text| story.steps[index_before].next = text);
    Some(text_line("The button that opens this step", "Continue", &before.next, BUTTON_MAX, on_input))
}

fn changed_note(steps: &[StoryStep], index: usize) -> String {
    match index.checked_sub(1).map(|before| &steps[before]) {
        Some(before) if starts_new_run(before, &steps[index]) => format!(
            "This step no longer goes on from step {index}, so students will read that a new run starts. To go on \
             instead, select step {index}, act in the picture and use that for this step."
        ),
        Some(_) => "This picture, or the one before it, has changed. Check what you wrote.".to_owned(),
        None => "The picture has changed. Check what you wrote.".to_owned(),
    }
}

fn set_kind(Desk { editor, run, .. }: &Desk, kind: StepKind) {
    let Some((index, former)) = editor.step() else { return };
    let is_goal = kind == StepKind::Goal;
    let limit = if is_goal { first_limit(run) } else { None };
    if is_goal && limit.is_none() {
        return editor.say("This run has no goals to choose from.".to_owned());
    }

    let shown = scene(former);
    let from = start_of(former);
    let proposal = capture::proposal(last_request(&events_since(run, from), end_of(shown)));
    let mut step = story_step::with_kind(former, kind, &proposal, limit.as_ref().map(|(limit, _)| limit));

    // What the run proposed describes it, and is no task.
    let is_authors_text = step.say != step.proposed && !step.say.is_empty();
    if !is_authors_text && let Some((_, task)) = limit {
        step.say = task;
    }
    story_step::restore_texts(&mut step, &editor.set_aside(former));

    // Students change a goal's run, so it has no fingerprint to keep to.
    let shown = if is_goal { capture::without_fingerprint(shown) } else { shown.to_owned() };
    set_run(&mut step, &step_run(run, shown, from));
    wait_for_run(&mut step);

    editor.change_step(|open| *open = step);
    editor.open(Place::Step(index));
}
