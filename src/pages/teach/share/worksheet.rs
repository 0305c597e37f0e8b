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
#[derive(Clone, PartialEq)]
struct Task {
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
    let pictures: Vec<Picture> = drawn.iter().flatten().filter_map(|drawn| drawn.pictures.first().cloned()).collect();
    let has_pictures = is_ready && !pictures.is_empty();
    let on_save = Callback::from(move |_| {
        let pictures = pictures.clone();
        spawn_local(async move {
            for (nth, picture) in (1..).zip(pictures) {
                save("png", &Picture { name: format!("{}-{nth}", picture.name), ..picture }).await;
            }
        });
    });
    let progress = match () {
        () if drawn.len() < tasks.len() => "Drawing the pictures …",
        () if drawn.iter().any(Option::is_none) => {
            "Some pictures could not be drawn here. Open the lab by itself, on a web server that does not send \
             “X-Frame-Options: DENY” or “frame-ancestors 'none'”."
        }
        () => "",
    };
    // `static/print.js` prints the page behind the dialogue.
    let print_run = request.run.as_ref().map(|_| {
        html! {
            <div class="take">
                <button type="button" name="print">{ "Print this run instead" }</button>
                { hint("The picture, the settings, the results and a QR code.") }
            </div>
        }
    });
    let on_answers = has_answers.setter();
    let on_paged = is_paged.setter();
    let form = html! {
        <>
            <p class="lead">{ "The questions on paper. Each picture stops before the answer." }</p>
            { hint("Later pictures and sentences continue the run, so check that they do not give an earlier answer away.") }
            { checkbox("paged", "One question a page, to hand out in turn".to_owned(), *is_paged, move |is_on| on_paged.set(is_on)) }
            { checkbox("answers", "Show the answers".to_owned(), *has_answers, move |is_on| on_answers.set(is_on)) }
            <button type="button" class="primary" disabled={!is_ready} onclick={|_| browser::print()}>{ "Print" }</button>
            <button type="button" disabled={!has_pictures} onclick={on_save}>{ "Save the pictures" }</button>
            { status(progress) }
            { for print_run }
        </>
    };
    let title = request.story.as_ref().map_or_else(|| request.route.title(), |story| story.title.clone());
    let task = |(nth, task): (usize, &Task)| task.view(drawn.get(nth).and_then(Option::as_ref), *has_answers);
    // The closing sentences lead to no task, and may sum up the answers.
    let closing = request.story.as_ref().filter(|_| *has_answers).map(|story| last_sentences(&story.exercises.story));
    let sheet = html! {
        <article class="worksheet">
            <header><h3 dir="auto">{ title }</h3><span>{ "Name" }</span></header>
            { for request.story.as_ref().map(|story| credit(&story.by)) }
            <ol class={is_paged.then_some("paged")}>{ for tasks.iter().enumerate().map(task) }</ol>
            <p dir="auto">{ closing.unwrap_or_default() }</p>
            <p hidden={!tasks.is_empty()}>{ "Add a question or a goal to the story to get a worksheet." }</p>
        </article>
    };
    halves(form, sheet)
}

/// Draws the tasks' pictures one after another, and returns those so far. `None` stands for one that failed.
#[hook]
fn use_drawings(tasks: &Rc<Vec<Task>>) -> Vec<Option<Drawn>> {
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

fn tasks(site: &Site, request: &ShareRequest) -> Vec<Task> {
    let ShareRequest { route, query, story, run } = request;
    let Route::Lab(lab) = route else { return Vec::new() };
    let (steps, attachment) = match story {
        Some(story) => (&story.exercises.story, query.as_str()),
        None if query.starts_with("step=") => (&content::exercises(lab.id).story, ""),
        None => {
            let text = "What happens, and why?".to_owned();
            let answer = run.as_ref().map(|run| run.report.clone());
            return vec![Task {
                lead_in: String::new(),
                text,
                goal: None,
                choices: Vec::new(),
                answer: answer.unwrap_or_default(),
                url: question_url(site, request),
                concealed_url: None,
            }];
        }
    };
    let task = |(index, step): (usize, &Exercise)| {
        let url = has_frames(site).then(|| still_url(site, route, &format!("step={}&{attachment}", index + 1)));
        let concealed_url = url.as_ref().and_then(|_| {
            let scene = concealed_scene(steps, step)?;
            Some(concealed_url(site, route, &encode_query(scene)))
        });
        let lead_in = if story.is_some() { last_sentences(&steps[..index]) } else { String::new() };
        Task { lead_in, concealed_url, ..Task::new(lab.id, step, steps.get(index + 1), url) }
    };
    steps.iter().enumerate().filter(|(_, step)| step.answer != Answer::None).map(task).collect()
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
    let run = |step: &Exercise| {
        let settings = with_value(&with_value(&step.scene.query, "at", None), FINGERPRINT_KEY, None);
        let mut pairs: Vec<&str> = Query::new(&settings).pairs().collect();
        pairs.sort_unstable();
        pairs.join("&")
    };
    let questions = || steps.iter().filter(|step| step.is_question());
    let answered = questions().find(|step| step.outcome(None).is_some_and(|answer| run(&answer.shown) == run(goal)));
    (goal.is_goal() && questions().next().is_some()).then(|| answered.unwrap_or(goal).scene.query.as_str())
}

impl Task {
    fn new(lab: &str, step: &Exercise, next: Option<&Exercise>, url: Option<String>) -> Task {
        let is_right =
            |nth: usize| step.outcomes.get(nth).map_or(step.correct() == Some(nth), |outcome| outcome.is_right);
        let choices = choice_order(step).into_iter().map(|nth| (step.choices()[nth].clone(), is_right(nth))).collect();
        let sentence = match (step.outcome(None), next) {
            (Some(outcome), _) => outcome.shown.takeaway.clone(),
            (None, Some(next)) if step.is_question() => format!("{} {}", next.prompt, next.takeaway),
            _ => step.takeaway.clone(),
        };
        let number =
            if let Answer::Number { answer, .. } = &step.answer { format!("{answer}. ") } else { String::new() };
        let settings = lockable(lab, &step.scene.query);
        let locked = settings.iter().filter(|(key, _)| step.locked.iter().any(|it| it == key)).map(|(_, label)| *label);
        let locked = locked.collect::<Vec<_>>().join("; ");
        let note = if locked.is_empty() { locked } else { format!(" Do not change: {locked}.") };
        let text = strip_terms(&step.prompt) + &note;
        let answer = number + &strip_terms(&sentence);
        let count = content::exercises(lab).count_condition(step);
        let goal = step.is_goal().then(|| Goal { count, hint: step.hint.clone() });
        let answer = if answer.is_empty() && step.is_goal() { ANY_SOLUTION.to_owned() } else { answer };
        Task { lead_in: String::new(), text, goal, choices, answer, url, concealed_url: None }
    }

    async fn draw(&self) -> Option<Drawn> {
        let drawn = draw(Some(self.url.clone()?), true, false).await.ok()?;
        let Some(url) = &self.concealed_url else { return Some(drawn) };
        Some(Drawn { pictures: draw_silent(url).await.ok()?.pictures, ..drawn })
    }

    fn view(&self, drawn: Option<&Drawn>, has_answers: bool) -> Html {
        let choice = |(text, is_right): &(String, bool)| {
            html! { <li><i>{ if has_answers && *is_right { "✓" } else { "" } }</i>{ text.clone() }</li> }
        };
        let checks = drawn.map(|drawn| drawn.checks.join("; ")).filter(|checks| !checks.is_empty());
        let checks = checks.or_else(|| self.goal.as_ref()?.count.clone());
        let hint = self.goal.as_ref().map(|goal| &goal.hint).filter(|hint| !hint.is_empty());
        let figure = drawn.and_then(|drawn| {
            let Picture { title, shows, src, .. } = drawn.pictures.first()?;
            let settings: Vec<String> = drawn.settings.iter().map(|(label, value)| format!("{label}: {value}")).collect();
            Some(html! { <figure><img src={src.clone()} alt={format!("{title}. {shows}")} /><figcaption>{ settings.join(" · ") }</figcaption></figure> })
        });
        html! {
            <li>
                <div dir="auto">
                    <p hidden={self.lead_in.is_empty()}>{ format!("Before this picture: {}", self.lead_in) }</p>
                    <p>{ self.text.clone() }</p>
                    <div>{ for checks.map(|checks| html! { <p>{ format!("Goal: {checks}") }</p> }) }</div>
                    <div>{ for hint.map(|hint| html! { <p>{ format!("Hint: {hint}") }</p> }) }</div>
                    <ul>{ for self.choices.iter().map(choice) }</ul>
                    <p class="answer-line" hidden={!self.choices.is_empty() && !has_answers}>
                        { if has_answers { self.answer.clone() } else { String::new() } }
                    </p>
                    <div hidden={self.goal.is_none() || has_answers}><p class="answer-line" /><p class="answer-line" /></div>
                </div>
                { for figure }
            </li>
        }
    }
}
