//! The output Worksheet: a story's questions and goals on paper, or the run on screen. Each picture stops before the
//! answer. A lecturer's sentences come before the task that they lead to. Those of a built-in story are left out,
//! because they explain the answer before them.

use std::rc::Rc;

use yew::platform::spawn_local;
use yew::prelude::*;

use super::halves;
use super::picture::{Drawn, Picture, concealed_url, draw, draw_silent, has_frames, question_url, save, still_url};
use crate::content::{self, Answer, Exercise, strip_terms};
use crate::lab_kit::guide::choices::choice_order;
use crate::lab_kit::settings::setting::FINGERPRINT_KEY;
use crate::pages::teach::byline::credit;
use crate::pages::teach::own_work::lockable;
use crate::platform::browser;
use crate::platform::navigation::{Site, use_site};
use crate::platform::query::{Query, encode_query, with_value};
use crate::platform::route::Route;
use crate::platform::share_request::ShareRequest;
use crate::ui::widgets::{checkbox, hint, status};

const ANY_SOLUTION: &str = "Any change that meets the goal is correct.";

/// One numbered task.
#[derive(Clone, Default, PartialEq)]
struct WorksheetTask {
    /// The sentence steps since the task before.
    lead_in: String,
    text: String,
    goal: Option<Goal>,
    /// The choices in the order that students see, each with whether it is correct.
    choices: Vec<(String, bool)>,
    answer: String,
    /// The page with its picture.
    url: Option<String>,
    /// For a goal, the page with its run as an open question. The goal's own page shows that run's results, which may
    /// answer another task on the sheet.
    concealed_url: Option<String>,
}

/// What a goal adds to its task.
#[derive(Clone, PartialEq)]
struct Goal {
    /// What it counts. Other conditions are read off its page.
    count: Option<String>,
    hint: String,
}

#[derive(Properties, PartialEq)]
pub struct WorksheetOutputProps {
    pub request: ShareRequest,
}

#[component]
pub fn WorksheetOutput(WorksheetOutputProps { request }: &WorksheetOutputProps) -> Html {
    let site = use_site();
    let has_answers = use_state_eq(|| false);
    let is_paged = use_state_eq(|| false);
    let tasks = use_memo((), |()| tasks(&site, request));
    let drawn = use_drawings(&tasks);
    let is_ready = drawn.len() == tasks.len() && !tasks.is_empty();

    let form = html! {
        <>
            <p class="lead">{ "The questions on paper. Each picture stops before the answer." }</p>
            { hint("Later pictures and sentences continue the run, so check that they do not give an earlier answer \
                    away.") }
            { switch("paged", "One question a page, to hand out in turn", &is_paged) }
            { switch("answers", "Show the answers", &has_answers) }
            <button type="button" class="primary" disabled={!is_ready} onclick={|_| browser::print()}>{ "Print" }</button>
            { save_button(&drawn, is_ready) }
            { status(progress(&drawn, tasks.len())) }
            { for request.run.is_some().then(print_run_button) }
        </>
    };
    halves(form, sheet(request, &tasks, &drawn, *has_answers, *is_paged))
}

fn switch(key: &'static str, name: &str, state: &UseStateHandle<bool>) -> Html {
    let setter = state.setter();
    checkbox(key, name.to_owned(), **state, move |is_on| setter.set(is_on))
}

/// Renders the button that saves each task's main picture.
fn save_button(drawn: &[Option<Drawn>], is_ready: bool) -> Html {
    let pictures: Vec<Picture> = drawn.iter().flatten().filter_map(|drawn| drawn.pictures.first().cloned()).collect();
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

fn progress(drawn: &[Option<Drawn>], n_tasks: usize) -> &'static str {
    if drawn.len() < n_tasks {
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

fn sheet(
    request: &ShareRequest,
    tasks: &[WorksheetTask],
    drawn: &[Option<Drawn>],
    has_answers: bool,
    is_paged: bool,
) -> Html {
    let story = request.story.as_ref();
    let title = story.map_or_else(|| request.route.title(), |story| story.title.clone());
    let items = tasks.iter().enumerate();
    let items = items.map(|(nth, task)| task.view(drawn.get(nth).and_then(Option::as_ref), has_answers));
    let closing = match story {
        // The closing sentences lead to no task, and may sum up the answers.
        Some(story) if has_answers => last_sentences(&story.exercises.story),
        _ => String::new(),
    };

    html! {
        <article class="worksheet">
            <header><h3 dir="auto">{ title }</h3><span>{ "Name" }</span></header>
            { for story.map(|story| credit(&story.by)) }
            <ol class={is_paged.then_some("paged")}>{ for items }</ol>
            <p dir="auto">{ closing }</p>
            <p hidden={!tasks.is_empty()}>{ "Add a question or a goal to the story to get a worksheet." }</p>
        </article>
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

fn tasks(site: &Site, request: &ShareRequest) -> Vec<WorksheetTask> {
    let ShareRequest { route, query, story, .. } = request;
    let Route::Lab(lab) = route else { return Vec::new() };
    let (steps, attachment) = match story {
        Some(story) => (&story.exercises.story, query.as_str()),
        None if query.starts_with("step=") => (&content::exercises(lab.id).story, ""),
        None => return vec![WorksheetTask::about_run(site, request)],
    };

    let mut tasks = Vec::new();
    for (index, step) in steps.iter().enumerate().filter(|(_, step)| step.answer != Answer::None) {
        let mut task = WorksheetTask::new(lab.id, step, steps.get(index + 1));
        if has_frames(site) {
            task.url = Some(still_url(site, route, &format!("step={}&{attachment}", index + 1)));
            task.concealed_url =
                concealed_scene(steps, step).map(|scene| concealed_url(site, route, &encode_query(scene)));
        }
        if story.is_some() {
            task.lead_in = last_sentences(&steps[..index]);
        }
        tasks.push(task);
    }
    tasks
}

/// Joins the sentence steps with which `steps` end. One that answers the question before it is left out.
fn last_sentences(steps: &[Exercise]) -> String {
    let start = match steps.iter().rposition(|step| step.answer != Answer::None) {
        Some(task) if steps[task].is_question() && steps[task].outcomes.is_empty() => task + 2,
        Some(task) => task + 1,
        None => 0,
    };
    let texts = steps.iter().skip(start).flat_map(|step| [&step.prompt, &step.takeaway]);
    texts.filter(|text| !text.is_empty()).map(|text| strip_terms(text)).collect::<Vec<_>>().join(" ")
}

/// Returns the run to draw for a goal in a story with questions. If the goal starts where the answer to one of them
/// ends, that is the question's run.
fn concealed_scene<'a>(steps: &'a [Exercise], goal: &'a Exercise) -> Option<&'a str> {
    if !goal.is_goal() || !steps.iter().any(Exercise::is_question) {
        return None;
    }

    let goal_run = run_key(goal);
    let mut questions = steps.iter().filter(|step| step.is_question());
    let answered = questions.find(|step| step.outcome(None).is_some_and(|answer| run_key(&answer.shown) == goal_run));
    Some(&answered.unwrap_or(goal).scene.query)
}

/// Returns a text that is the same for all steps that show the same run, wherever they stop it.
fn run_key(step: &Exercise) -> String {
    let settings = with_value(&with_value(&step.scene.query, "at", None), FINGERPRINT_KEY, None);
    let mut pairs: Vec<&str> = Query::new(&settings).pairs().collect();
    pairs.sort_unstable();
    pairs.join("&")
}

/// Names the settings that a step locks, after a space.
fn locks_sentence(lab: &str, step: &Exercise) -> String {
    let settings = lockable(lab, &step.scene.query);
    let locked = settings.iter().filter(|(key, _)| step.locked.iter().any(|it| it == key)).map(|(_, label)| *label);
    let locked = locked.collect::<Vec<_>>().join("; ");
    if locked.is_empty() { String::new() } else { format!(" Do not change: {locked}.") }
}

/// Returns a step's answer. That of a question without outcomes is in the `next` step.
fn answer_text(step: &Exercise, next: Option<&Exercise>) -> String {
    let sentence = match (step.outcome(None), next) {
        (Some(outcome), _) => outcome.shown.takeaway.clone(),
        (None, Some(next)) if step.is_question() => format!("{} {}", next.prompt, next.takeaway),
        _ => step.takeaway.clone(),
    };
    let number = if let Answer::Number { answer, .. } = &step.answer { format!("{answer}. ") } else { String::new() };

    let answer = number + &strip_terms(&sentence);
    if answer.is_empty() && step.is_goal() { ANY_SOLUTION.to_owned() } else { answer }
}

impl WorksheetTask {
    /// Creates a step's task, without its picture.
    fn new(lab: &str, step: &Exercise, next: Option<&Exercise>) -> WorksheetTask {
        let is_right =
            |nth: usize| step.outcomes.get(nth).map_or(step.correct() == Some(nth), |outcome| outcome.is_right);
        let choices = choice_order(step).into_iter().map(|nth| (step.choices()[nth].clone(), is_right(nth))).collect();

        let text = strip_terms(&step.prompt) + &locks_sentence(lab, step);
        let count = content::exercises(lab).count_condition(step);
        let goal = step.is_goal().then(|| Goal { count, hint: step.hint.clone() });
        WorksheetTask { text, goal, choices, answer: answer_text(step, next), ..WorksheetTask::default() }
    }

    /// Creates the task that asks about the run on screen.
    fn about_run(site: &Site, request: &ShareRequest) -> WorksheetTask {
        WorksheetTask {
            text: "What happens, and why?".to_owned(),
            answer: request.run.as_ref().map(|run| run.report.clone()).unwrap_or_default(),
            url: question_url(site, request),
            ..WorksheetTask::default()
        }
    }

    async fn draw(&self) -> Option<Drawn> {
        let drawn = draw(Some(self.url.clone()?), true, false).await.ok()?;
        let Some(url) = &self.concealed_url else { return Some(drawn) };
        Some(Drawn { pictures: draw_silent(url).await.ok()?.pictures, ..drawn })
    }

    fn view(&self, drawn: Option<&Drawn>, has_answers: bool) -> Html {
        let checks = drawn.map(|drawn| drawn.checks.join("; ")).filter(|checks| !checks.is_empty());
        let checks = checks.or_else(|| self.goal.as_ref()?.count.clone());
        let hint = self.goal.as_ref().map(|goal| &goal.hint).filter(|hint| !hint.is_empty());

        let choices = self.choices.iter().map(|(text, is_right)| {
            let mark = if has_answers && *is_right { "✓" } else { "" };
            html! { <li><i>{ mark }</i>{ text.clone() }</li> }
        });
        let answer = if has_answers { self.answer.clone() } else { String::new() };

        html! {
            <li>
                <div dir="auto">
                    <p hidden={self.lead_in.is_empty()}>{ format!("Before this picture: {}", self.lead_in) }</p>
                    <p>{ self.text.clone() }</p>
                    <div>{ for checks.map(|checks| html! { <p>{ format!("Goal: {checks}") }</p> }) }</div>
                    <div>{ for hint.map(|hint| html! { <p>{ format!("Hint: {hint}") }</p> }) }</div>
                    <ul>{ for choices }</ul>
                    <p class="answer-line" hidden={!self.choices.is_empty() && !has_answers}>{ answer }</p>
                    <div hidden={self.goal.is_none() || has_answers}>
                        <p class="answer-line" />
                        <p class="answer-line" />
                    </div>
                </div>
                { for drawn.and_then(figure) }
            </li>
        }
    }
}

/// Renders the main picture, with its settings as the caption.
fn figure(drawn: &Drawn) -> Option<Html> {
    let Picture { title, shows, src, .. } = drawn.pictures.first()?;
    let settings: Vec<String> = drawn.settings.iter().map(|(label, value)| format!("{label}: {value}")).collect();
    Some(html! {
        <figure>
            <img src={src.clone()} alt={format!("{title}. {shows}")} />
            <figcaption>{ settings.join(" · ") }</figcaption>
        </figure>
    })
}
