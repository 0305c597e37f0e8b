//! The form beside the picture: for a new step, for the open one, or for "What you learned".

use faultline_model::tick::Tick;
use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

use super::apply_settings::ApplySettings;
use super::bench::Desk;
use super::capture::{self, continues, end_of, events_since, last_request, scene_on_screen, step_run};
use super::goal_form::{GoalForm, first_limit};
use super::happened::{start_of, stretch};
use super::question_form;
use super::state::{Editor, Place};
use crate::pages::teach::own_work::{icon_button, new_id};
use crate::platform::browser;
use crate::platform::query::is_live;
use crate::study::own::story_copy::copy_into;
use crate::study::own::story_file::{N_STEPS_MAX, StoryStep};
use crate::study::own::story_step::{
    self, BUTTON_MAX, StepKind, TEXT_MAX, kind, rearrange, scene, set_run, starts_new_run,
};
use crate::ui::icon::{self, icon};
use crate::ui::widgets::{dynamic_text, hint, placeholder, radio_group};

const N_LEARNED: usize = 3;

pub fn form(desk: &Desk) -> Html {
    let editor = &desk.editor;
    let (heading, tools, body) = match (editor.view.place, editor.step()) {
        (_, Some((index, step))) => (format!("Step {}", index + 1), tools(editor, index), step_form(desk, index, step)),
        (Place::New { index, has_origin }, _) => {
            ("New step".to_owned(), placeholder(), new_step(desk, index, has_origin))
        }
        _ => ("What you learned".to_owned(), placeholder(), learned(editor)),
    };
    html! {
        <section class="step-form" aria-label="This step">
            <header><h2>{ dynamic_text(heading) }</h2>{ tools }</header>
            <p class="step-message" data-announce="">{ for Some(editor.view.message.clone()).filter(|it| !it.is_empty()).map(dynamic_text) }</p>
            <><div key={format!("{:?}", editor.step().map(|(index, _)| index))}>{ body }</div></>
        </section>
    }
}

/// Moves the focus into the form, once that has been rendered.
pub fn focus_first_field() {
    browser::focus_after_render(".step-form :is(textarea, .primary)".to_owned(), browser::focus_into_view);
}

pub fn text_area(label: &'static str, n_rows: u8, value: &str, on_input: Callback<String>) -> Html {
    let oninput = on_input.reform(|event: InputEvent| event.target_unchecked_into::<HtmlTextAreaElement>().value());
    // A text from a file may be longer already.
    let chars_max = TEXT_MAX.max(value.chars().count());
    let note = (value.chars().count() >= TEXT_MAX).then(|| html! { <small data-announce="">{ format!("At most {TEXT_MAX} characters, so that it fits a phone.") }</small> });
    html! {
        <label class="field">
            <span>{ label }</span>
            <textarea dir="auto" rows={n_rows.to_string()} maxlength={chars_max.to_string()} value={value.to_owned()} {oninput} />
            { for note }
        </label>
    }
}

pub fn text_line(
    label: &'static str,
    hint: &'static str,
    value: &str,
    chars_max: usize,
    on_input: Callback<String>,
) -> Html {
    let oninput = on_input.reform(|event: InputEvent| event.target_unchecked_into::<HtmlInputElement>().value());
    html! {
        <label class="field">
            <span>{ label }</span>
            <input type="text" dir="auto" placeholder={hint} maxlength={chars_max.to_string()} value={value.to_owned()} {oninput} />
        </label>
    }
}

// --- A new step

fn new_step(desk: &Desk, index: usize, has_origin: bool) -> Html {
    let Desk { editor, run, .. } = desk;
    let steps = &editor.story.steps;
    let is_full = steps.len() >= N_STEPS_MAX;
    let text = match run.layout.playhead() {
        _ if is_full => format!("A story has at most {N_STEPS_MAX} steps. Delete one to add another."),
        _ if has_origin => format!("You have changed the picture of step {index}. It is not part of the story yet."),
        Some(_) if run.shared.events.is_some() => {
            "Make something happen: crash a server, cut a link or change a setting. Then add it as a step.".to_owned()
        }
        Some(_) => "Change the picture or a setting, and pause the run where this step should end.".to_owned(),
        None => "Change the picture or a setting. Then add it as a step.".to_owned(),
    };
    let on_copy = desk.callback(|Desk { editor, run, .. }, _| {
        editor.change(|story| copy_into(story, run.layout.exercises));
        editor.open(Place::Step(0));
    });
    // The picture can also replace the next step, if that needs a check.
    let replace_button = |(nth, step): (usize, &StoryStep)| {
        let is_offered =
            (has_origin && nth + 1 == index || step.changed && nth == index) && kind(step) != StepKind::Scripted;
        is_offered.then(|| html! {
            <button key={nth} type="button" onclick={desk.callback(move |desk, _| report(desk, replace(desk, nth, nth == index)))}>
                { dynamic_text(format!("Use this picture for step {} instead", nth + 1)) }
            </button>
        })
    };
    let on_add = (!is_full).then(|| desk.callback(move |desk, _| report(desk, add(desk, index))));
    html! {
        <>
            <p class="say">{ dynamic_text(text) }</p>
            <p hidden={!steps.is_empty()}>
                <button type="button" class="plain" onclick={on_copy}>{ "Or start from a copy of the built-in story" }</button>
            </p>
            <div class="step-buttons">
                <>{ for has_origin.then(|| html! { <ApplySettings desk={desk.clone()} index={index - 1} /> }) }</>
                <>{ for steps.iter().enumerate().filter_map(replace_button) }</>
                <button type="button" class="primary" disabled={is_full} onclick={on_add}>{ icon(icon::PLUS) }{ "Add this as a step" }</button>
            </div>
        </>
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
fn plays(step: &StoryStep) -> bool {
    end_of(scene(step)).0 / 1_000 > step.from_ms.into()
}

/// Holds a plain step's sentence back until its run has played, so that the text is not ahead of the picture.
fn wait_for_run(step: &mut StoryStep) {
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
    let from = match index.checked_sub(1).filter(|_| follows) {
        Some(before) => start_after(desk, &shown, scene(&editor.story.steps[before])),
        None => Some(start_of(&step)).filter(|from| *from <= end_of(&shown)).unwrap_or_default(),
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

// --- The open step

fn tools(editor: &Editor, index: usize) -> Html {
    let move_to = |to: Option<usize>| {
        let to = to.filter(|to| *to < editor.story.steps.len())?;
        Some(editor.callback(move |editor, _| {
            editor.change(|story| rearrange(&mut story.steps, |steps| steps.swap(index, to)));
            editor.open(Place::Step(to));
        }))
    };
    let on_delete = editor.callback(move |editor, _| {
        editor.change(|story| rearrange(&mut story.steps, |steps| drop(steps.remove(index))));
        editor.open_new_step();
        editor.say(format!("Step {} is deleted. Undo brings it back.", index + 1));
        focus_first_field();
    });
    html! {
        <div>
            <span aria-hidden="true">{ "Move" }</span>
            { icon_button(icon::LEFT, "Move earlier".to_owned(), move_to(index.checked_sub(1))) }
            { icon_button(icon::RIGHT, "Move later".to_owned(), move_to(Some(index + 1))) }
            { icon_button(icon::BIN, "Delete this step".to_owned(), Some(on_delete)) }
        </div>
    }
}

fn step_form(desk: &Desk, index: usize, step: &StoryStep) -> Html {
    let editor = &desk.editor;
    let kind = kind(step);
    let sentence =
        |label, n_rows| text_area(label, n_rows, &step.say, editor.on_step_input("say", |step, say| step.say = say));
    let then = text_area(
        "Once the run has played",
        3,
        &step.then,
        editor.on_step_input("then", |step, then| step.then = then),
    );
    let then = html! { <div hidden={step.then.is_empty()}>{ then }</div> };
    let fields = match kind {
        StepKind::Sentence if plays(step) => {
            let on_then = editor.on_step_input("then", |step, then| step.then = then);
            html! { <>{ text_area("What students read", 4, &step.then, on_then) }{ sentence("Before that, while the run plays (optional)", 2) }</> }
        }
        StepKind::Sentence => html! { <>{ sentence("What students read", 5) }{ then }</> },
        StepKind::Choices | StepKind::Number => question_form::fields(editor, step),
        StepKind::Goal => {
            let on_hint = editor.on_step_input("hint", |step, hint| step.hint = hint);
            let on_solution = editor.on_step_input("then", |step, then| step.then = then);
            html! {
                <>
                    { sentence("The task, in your words", 2) }
                    <GoalForm desk={desk.clone()} step={step.clone()} />
                    { text_area("Hint (optional)", 2, &step.hint, on_hint) }
                    { text_area("Solution (optional)", 2, &step.then, on_solution) }
                </>
            }
        }
        StepKind::Scripted => {
            let ask =
                text_area("Question or task", 2, &step.ask, editor.on_step_input("ask", |step, ask| step.ask = ask));
            let note =
                "This step has a run for each answer. You can reword it here, and change the rest in the story’s file.";
            html! { <>{ hint(note) }{ sentence("What students read", 3) }<div hidden={step.ask.is_empty()}>{ ask }</div>{ then }</> }
        }
    };
    let kinds = StepKind::EDITABLE.iter().position(|known| *known == kind).map(|nth| {
        let on_select = desk.callback(|desk, nth: usize| set_kind(desk, StepKind::EDITABLE[nth]));
        radio_group("Kind of step", &StepKind::EDITABLE.map(StepKind::name), nth, on_select)
    });
    let before =
        index.checked_sub(1).filter(|before| editor.story.steps[*before].outcomes.iter().all(|it| it.next.is_none()));
    let button = before.filter(|before| editor.story.steps[*before].choices.is_empty()).map(|before| {
        let on_input = editor.on_input("button", move |story, text| story.steps[before].next = text);
        text_line("The button that opens this step", "Continue", &editor.story.steps[before].next, BUTTON_MAX, on_input)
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
            <>{ for kinds }</>
            <><div key={kind.name()}>{ fields }</div></>
            <>{ for button }</>
            <div class="step-buttons"><button type="button" class="primary" onclick={on_finish}>{ "Finish this step" }</button></div>
        </>
    }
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
    let limit = (kind == StepKind::Goal).then(|| first_limit(run)).flatten();
    if kind == StepKind::Goal && limit.is_none() {
        return editor.say("This run has no goals to choose from.".to_owned());
    }
    let shown = scene(former);
    let from = start_of(former);
    let events = events_since(run, from);
    let last = last_request(&events, end_of(shown));
    let mut step =
        story_step::with_kind(former, kind, &capture::proposal(last), limit.as_ref().map(|(limit, _)| limit));
    // What the run proposed describes it, and is no task.
    if let Some((_, task)) = limit.filter(|_| step.say == step.proposed || step.say.is_empty()) {
        step.say = task;
    }
    // Students change a goal's run, so it has no fingerprint to keep to.
    let shown = if kind == StepKind::Goal { capture::without_fingerprint(shown) } else { shown.to_owned() };
    set_run(&mut step, &step_run(run, shown, from));
    wait_for_run(&mut step);
    editor.change_step(|open| *open = step);
    editor.open(Place::Step(index));
}

// --- The summary

fn learned(editor: &Editor) -> Html {
    let sentence = |(nth, label): (usize, &'static str)| {
        let on_input = editor.on_input(label, move |story, text| {
            story.learned.resize(story.learned.len().max(nth + 1), String::new());
            story.learned[nth] = text;
        });
        text_area(label, 3, editor.story.learned.get(nth).map_or("", String::as_str), on_input)
    };
    let labels: [&str; N_LEARNED] = ["First sentence", "Second sentence", "Third sentence"];
    html! { <>{ hint("Up to three sentences to remember, shown after the last step. All are optional.") }{ for labels.into_iter().enumerate().map(sentence) }</> }
}
