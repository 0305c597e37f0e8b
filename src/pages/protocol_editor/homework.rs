//! The homework form: a teacher customises a challenge's wording, starter program, guarantee and test scenario, and
//! gets a URL for students or an HTML snippet for a course page. The URL holds the whole task; nothing is uploaded.

use faultline_script::challenges::{PROMISES, named};
use web_sys::HtmlTextAreaElement;
use yew::platform::spawn_local;
use yew::prelude::*;

use super::params::{Draft, QUESTION_MAX, Task};
use super::strings;
use crate::pages::downloads::STANDARDS;
use crate::pages::embed_snippet::markup::{escaped, script};
use crate::pages::topic_checkboxes::checkbox;
use crate::platform::browser;
use crate::platform::navigation::{Link, Site, use_site};
use crate::platform::query::{Fields, QUERY_MAX};
use crate::platform::route::Route;
use crate::ui::widgets::{button, changing, hint, paragraph, select};

/// Elements hidden in the embed, so that students solve the task themselves.
const HIDDEN: &str = "hint,solution";
/// Minimum height of the embed, in pixels.
const HEIGHT: u32 = 900;

#[derive(Properties, PartialEq)]
pub struct HomeworkProps {
    /// The editor's current state. Its program and scenario can become part of the homework.
    pub draft: Draft,
}

/// The teacher's input in the form.
#[derive(Clone, Default, PartialEq)]
struct Choice {
    question: Option<String>,
    /// Query value of a different guarantee to check, or empty.
    promise: String,
    has_program: bool,
    has_run: bool,
}

impl Choice {
    fn task(&self, draft: &Draft) -> Task {
        let mut task = named(draft.task.challenge.name).map_or_else(|| draft.task.clone(), Task::of);
        if let Some((_, promise, _)) = PROMISES.iter().find(|(word, ..)| *word == self.promise) {
            task.challenge = task.challenge.promising(*promise);
        }
        let question = self.question.as_ref().map(|question| question.trim().to_owned());
        task.question = question.filter(|question| !question.is_empty() && question != task.challenge.question);
        let starter = Some(&draft.program).filter(|program| self.has_program && *program != task.challenge.starter);
        task.starter = starter.cloned();
        if self.has_run {
            task.run = draft.scenario.steps.clone();
        }
        task
    }
}

/// The form, shown when the user expands the homework section.
#[component]
pub fn Homework(HomeworkProps { draft }: &HomeworkProps) -> Html {
    let site = use_site();
    let choice = use_state_eq(Choice::default);
    let copy_status = use_state(|| "");
    let task = choice.task(draft);
    let set = {
        let (choice, copy_status) = (choice.clone(), copy_status.setter());
        move |next: Choice| {
            copy_status.set("");
            choice.set(next);
        }
    };
    let on_question = {
        let (choice, set) = (choice.clone(), set.clone());
        Callback::from(move |event: InputEvent| {
            let field: HtmlTextAreaElement = event.target_unchecked_into();
            set(Choice { question: Some(field.value()), ..(*choice).clone() });
        })
    };
    let on_promise = {
        let (choice, set) = (choice.clone(), set.clone());
        Callback::from(move |promise: String| set(Choice { promise, ..(*choice).clone() }))
    };
    let on_program = {
        let (choice, set) = (choice.clone(), set.clone());
        move |has_program: bool| set(Choice { has_program, ..(*choice).clone() })
    };
    let on_run = {
        let choice = choice.clone();
        move |has_run: bool| set(Choice { has_run, ..(*choice).clone() })
    };
    let challenge = named(draft.task.challenge.name).unwrap_or(&faultline_script::challenges::LADDER[0]);
    let promises = PROMISES.iter().filter(|(_, promise, _)| challenge.can_promise(*promise));
    let promises = promises.map(|(word, promise, goal)| {
        let goal = if *promise == challenge.promise { challenge.goal } else { goal };
        ((*word).to_owned(), goal.to_owned())
    });
    let promised = PROMISES.iter().find(|(_, promise, _)| *promise == task.challenge.promise);
    let question = choice.question.clone().unwrap_or_else(|| challenge.question.to_owned());
    let query = task.to_query();
    let on_link = {
        let (site, query) = (site.clone(), query.clone());
        copies(move || address(&site, &query), &copy_status)
    };
    let on_element = {
        let (site, task) = (site.clone(), task.clone());
        copies(move || element(&site, &task), &copy_status)
    };
    html! {
        <div class="homework">
            { paragraph(strings::HOMEWORK_LEAD) }
            <label class="field">
                <span>{ "What students read" }</span>
                <textarea rows="3" maxlength={QUESTION_MAX.to_string()} value={question} oninput={on_question} />
            </label>
            { select("What the program has to keep", promises.collect(), promised.map_or("", |(word, ..)| word), on_promise) }
            { checkbox("program", strings::WITH_PROGRAM.to_owned(), choice.has_program, on_program) }
            { checkbox("run", strings::WITH_RUN.to_owned(), choice.has_run, on_run) }
            if query.len() > QUERY_MAX {
                { hint("This is too long for a link. Shorten the program.") }
            } else {
                <p class="actions">
                    { button("Copy the link for students", on_link) }
                    { button("Copy the HTML for a course page", on_element) }
                    <Link to={Route::Write} query={query.clone()}>{ "Open it as they see it" }</Link>
                </p>
            }
            <p role="status" class="hint">{ changing(*copy_status) }</p>
            <p class="on-a-host">
                { strings::PACKAGES }
                { for STANDARDS.iter().map(|(word, standard)| {
                    let file = format!("faultline-{word}-{}.zip", challenge.name);
                    let href = format!("{}packages/{file}", site.href(&Route::Home, ""));
                    html! { <><a {href} download={file}>{ *standard }</a>{ ", " }</> }
                }) }
                <Link to={Route::Teachers}>{ "all challenges" }</Link>{ "." }
            </p>
        </div>
    }
}

/// Returns the homework's absolute URL.
fn address(site: &Site, query: &str) -> String {
    browser::absolute(&site.href(&Route::Write, query))
}

/// Renders the `<faultline-lab>` snippet for a course page.
fn element(site: &Site, task: &Task) -> String {
    let query = task.to_query();
    let own = Fields::parse(&query).take_all(&["say", "starter", "promise", "run"]);
    let own: String = own.iter().map(|(key, value)| format!(" {key}=\"{}\"", escaped(value))).collect();
    let (root, name) = (browser::absolute(&site.href(&Route::Home, "")), task.challenge.name);
    let (link, title) = (escaped(&address(site, &query)), escaped(task.challenge.title));
    format!(
        "{}\n<faultline-lab write=\"{name}\"{own} hide=\"{HIDDEN}\" height=\"{HEIGHT}\">\n  \
         <a href=\"{link}\">{title}</a>\n</faultline-lab>\n",
        script(&root),
    )
}

/// Returns a click handler that builds a text and copies it to the clipboard.
fn copies(text: impl Fn() -> String + 'static, copy_status: &UseStateHandle<&'static str>) -> Callback<MouseEvent> {
    let copy_status = copy_status.setter();
    Callback::from(move |_: MouseEvent| {
        let (text, copy_status) = (text(), copy_status.clone());
        spawn_local(async move {
            copy_status.set(if browser::copy(&text).await.is_ok() { "Copied." } else { strings::NOT_COPIED });
        });
    })
}
