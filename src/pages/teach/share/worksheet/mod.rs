//! The output Worksheet: a story's questions and goals on paper, or the run on screen. Each picture stops before the
//! answer.

mod paper;
mod task;

use std::rc::Rc;

use faultline_platform::browser;
use faultline_platform::format::join_words;
use faultline_platform::navigation::use_site;
use faultline_platform::share_request::ShareRequest;
use faultline_ui::widgets::{checkbox, hint, status};
use yew::platform::spawn_local;
use yew::prelude::*;

use self::paper::{PrintedTask, sheet};
use self::task::{WorksheetTask, tasks};
use super::halves;
use super::picture::{Drawn, Picture, save};

const HAND_OUT_IN_TURN: &str =
    "A later picture or sentence may answer an earlier question. Print on one side, and hand the pages out in turn.";

#[derive(Properties, PartialEq)]
pub struct WorksheetOutputProps {
    pub request: ShareRequest,
}

#[component]
pub fn WorksheetOutput(WorksheetOutputProps { request }: &WorksheetOutputProps) -> Html {
    let site = use_site();
    let has_answers = use_state_eq(|| false);
    // Only a built-in story says which of its tasks give others away.
    let is_paged = use_state_eq(|| request.story.is_some());
    let tasks = use_memo((), |()| tasks(&site, request));
    let ticked_steps =
        use_state_eq(|| tasks.iter().filter(|task| !task.is_left_out).map(|task| task.step).collect::<Vec<_>>());
    let drawn = use_drawings(&tasks);

    let with_pictures = tasks.iter().enumerate().map(|(nth, task)| (task, drawn.get(nth).and_then(Option::as_ref)));
    let printed: Vec<PrintedTask> = with_pictures.filter(|(task, _)| ticked_steps.contains(&task.step)).collect();
    let is_ready = drawn.len() == tasks.len() && !printed.is_empty();

    let form = html! {
        <>
            <p class="lead">{ "The questions on paper. Each picture stops before the answer." }</p>
            { for request.story.is_some().then(|| hint(HAND_OUT_IN_TURN)) }
            { switch("paged", "One question a page, to hand out in turn", &is_paged) }
            { switch("answers", "Show the answers", &has_answers) }
            <button type="button" class="primary" disabled={!is_ready} onclick={|_| browser::print()}>{ "Print" }</button>
            { save_button(&printed, is_ready) }
            { status(progress(&drawn, tasks.len(), printed.len())) }
            { task_picker(&tasks, &ticked_steps) }
            { for request.run.is_some().then(print_run_button) }
        </>
    };
    halves(form, sheet(request, &printed, *has_answers, *is_paged))
}

/// Renders a checkbox for each task, with the ticked questions whose answers it tells.
fn task_picker(tasks: &[WorksheetTask], ticked_steps: &UseStateHandle<Vec<usize>>) -> Html {
    let row = |task: &WorksheetTask| {
        let step = task.step;
        let state = ticked_steps.clone();
        let on_change = move |is_on: bool| {
            let mut steps = (*state).clone();
            steps.retain(|other| *other != step);
            steps.extend(is_on.then_some(step));
            steps.sort_unstable();
            state.set(steps);
        };

        let name = last_sentence(&task.text).to_owned();
        let warning = leak_warning(task, tasks, ticked_steps);
        html! {
            <div key={step}>
                { checkbox("task", name, ticked_steps.contains(&step), on_change) }
                <small data-announce="">{ warning }</small>
            </div>
        }
    };
    html! { <fieldset class="task-picker" hidden={tasks.len() < 2}><legend>{ "Questions" }</legend>{ for tasks.iter().map(row) }</fieldset> }
}

/// Says which ticked questions a task gives away, or else which give it away, by their numbers on the sheet.
fn leak_warning(task: &WorksheetTask, tasks: &[WorksheetTask], ticked_steps: &[usize]) -> String {
    let ticked = || (1..).zip(tasks.iter().filter(|other| ticked_steps.contains(&other.step)));
    let numbers = |is_meant: &dyn Fn(&WorksheetTask) -> bool| {
        let numbers: Vec<String> =
            ticked().filter(|(_, other)| is_meant(other)).map(|(nth, _): (usize, _)| nth.to_string()).collect();
        let noun = if numbers.len() == 1 { "question" } else { "questions" };
        (!numbers.is_empty()).then(|| format!("{noun} {}", join_words(&numbers, "and")))
    };

    if let Some(told) = numbers(&|other| task.gives_away.contains(&other.step)) {
        return format!("Gives away {told}.");
    }
    let telling = numbers(&|other| other.gives_away.contains(&task.step));
    telling.map(|telling| format!("Given away by {telling}.")).unwrap_or_default()
}

/// Returns the sentence that asks.
fn last_sentence(text: &str) -> &str {
    text.rsplit(". ").next().unwrap_or(text)
}

fn switch(key: &'static str, name: &str, state: &UseStateHandle<bool>) -> Html {
    let setter = state.setter();
    checkbox(key, name.to_owned(), **state, move |is_on| setter.set(is_on))
}

/// Renders the button that saves each task's main picture.
fn save_button(tasks: &[PrintedTask], is_ready: bool) -> Html {
    let pictures: Vec<Picture> = tasks.iter().filter_map(|(_, drawn)| (*drawn)?.pictures.first().cloned()).collect();
    let disabled = !is_ready || pictures.is_empty();
    let onclick = Callback::from(move |_| {
        let pictures = pictures.clone();
        spawn_local(async move {
            for (nth, picture) in (1..).zip(pictures) {
                save("png", &Picture { name: format!("{}-{nth}", picture.name), ..picture }).await;
            }
        });
    });
    html! { <button type="button" {disabled} {onclick}>{ "Save the pictures" }</button> }
}

fn progress(drawn: &[Option<Drawn>], n_tasks: usize, n_ticked: usize) -> &'static str {
    if n_tasks == 0 {
        "Add a question or a goal to the story to get a worksheet."
    } else if n_ticked == 0 {
        "Tick at least one question."
    } else if drawn.len() < n_tasks {
        "Drawing the pictures …"
    } else if drawn.iter().any(Option::is_none) {
        "Some pictures could not be drawn here. Open the lab by itself, on a web server that does not send \
         “X-Frame-Options: DENY” or “frame-ancestors 'none'”."
    } else {
        ""
    }
}

/// Renders the button with which `static/print.js` prints the page behind the dialogue.
fn print_run_button() -> Html {
    html! {
        <div class="take">
            <button type="button" name="print">{ "Print this run instead" }</button>
            { hint("The picture, the settings, the results and a QR code.") }
        </div>
    }
}

/// Draws the tasks' pictures one after another, and returns those so far. `None` stands for one that failed.
#[hook]
fn use_drawings(tasks: &Rc<Vec<WorksheetTask>>) -> Vec<Option<Drawn>> {
    let drawn = use_state(Vec::new);
    let setter = drawn.setter();
    let tasks = tasks.clone();
    use_effect_with((), move |()| {
        spawn_local(async move {
            let mut all = Vec::new();
            for task in tasks.iter() {
                all.push(task.draw().await);
                setter.set(all.clone());
            }
        });
    });
    (*drawn).clone()
}
