//! The homework form: a teacher customises a challenge's wording, starter program, guarantee and test scenario, and
//! shares it as a link or an embed. The URL holds the whole task; nothing is uploaded.

use faultline_platform::browser::storage::{read_session, write_session};
use faultline_platform::navigation::{Link, Site, use_site};
use faultline_platform::query::{self, QUERY_MAX, QueryParams};
use faultline_platform::route::Route;
use faultline_platform::share_request::ShareRequest;
use faultline_script::challenges::{CHALLENGES, Challenge, GUARANTEES, by_name};
use faultline_ui::widgets::{button, checkbox, hint, paragraph, select};
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use super::help::NEEDS_REWRITE;
use super::link::TOO_LONG;
use super::params::{EditorParams, QUESTION_MAX, Task};
use crate::pages::teach::package_maker::{PackageMaker, use_package_maker};
use crate::pages::teach::packages::{CHALLENGES_QUERY, STANDARDS};

/// The start of the sessionStorage key that holds the form's input for a task.
const DRAFT_KEY_PREFIX: &str = "faultline.task-draft.";

#[derive(Properties, PartialEq)]
pub struct HomeworkProps {
    /// The editor's current state. Its program and scenario can become part of the homework.
    pub params: EditorParams,
}

/// The teacher's input in the form.
#[derive(Clone, Default, PartialEq)]
struct HomeworkOptions {
    question: Option<String>,
    /// Query value of a different guarantee to check, or empty.
    guarantee: String,
    has_program: bool,
    has_run: bool,
}

impl HomeworkOptions {
    fn from_query(query: &str) -> HomeworkOptions {
        let mut params = QueryParams::parse(query);
        HomeworkOptions {
            question: params.take_text("say"),
            guarantee: params.take_text("promise").unwrap_or_default(),
            has_program: params.has("program"),
            has_run: params.has("run"),
        }
    }

    fn to_query(&self) -> String {
        let mut pairs = Vec::new();
        pairs.extend(self.question.clone().map(|question| ("say", question)));
        pairs.extend((!self.guarantee.is_empty()).then(|| ("promise", self.guarantee.clone())));
        pairs.extend(self.has_program.then(|| ("program", "1".to_owned())));
        pairs.extend(self.has_run.then(|| ("run", "1".to_owned())));
        query::write(&pairs)
    }

    /// Returns the task on screen, with the changes that the teacher has made in the form.
    fn task(&self, params: &EditorParams) -> Task {
        let mut task = params.task.clone();
        let original = built_in(&task);

        if let Some((_, guarantee, _)) = GUARANTEES.iter().find(|(slug, ..)| *slug == self.guarantee) {
            task.challenge = original.with_guarantee(*guarantee);
        }
        if let Some(question) = self.question.as_deref().map(str::trim) {
            task.question = (!question.is_empty() && question != original.question).then(|| question.to_owned());
        }
        if self.has_program {
            task.starter = Some(params.program.source.clone()).filter(|source| source != original.starter);
        }
        if self.has_run {
            task.run = params.scenario.steps.clone();
        }
        task
    }
}

/// Returns the task's challenge without a teacher's guarantee.
fn built_in(task: &Task) -> &'static Challenge {
    by_name(task.challenge.name).unwrap_or(&CHALLENGES[0])
}

/// Returns the form's input, which outlasts a reload and a visit to another page.
#[hook]
fn use_draft(task: &Task) -> UseStateHandle<HomeworkOptions> {
    let key = format!("{DRAFT_KEY_PREFIX}{}", task.id());
    let options = use_state_eq(|| HomeworkOptions::from_query(&read_session(&key).unwrap_or_default()));
    use_effect_with(options.to_query(), move |query| {
        if !query.is_empty() || read_session(&key).is_some() {
            write_session(&key, query);
        }
    });
    options
}

const HOMEWORK_LEAD: &str =
    "Adapt the task, and give students the link or embed it in a course page. Both contain the whole task.";
const WITH_PROGRAM: &str = "Students start from the program in the editor";

/// The homework section, with its form.
#[component]
pub fn Homework(HomeworkProps { params }: &HomeworkProps) -> Html {
    let site = use_site();
    let maker = use_package_maker();
    let options = use_draft(&params.task);

    let on_question = {
        let options = options.clone();
        Callback::from(move |event: InputEvent| {
            let field: HtmlTextAreaElement = event.target_unchecked_into();
            options.set(HomeworkOptions { question: Some(field.value()), ..(*options).clone() });
        })
    };
    let on_guarantee = {
        let options = options.clone();
        Callback::from(move |guarantee: String| options.set(HomeworkOptions { guarantee, ..(*options).clone() }))
    };
    let on_program = {
        let options = options.clone();
        move |has_program: bool| options.set(HomeworkOptions { has_program, ..(*options).clone() })
    };
    let on_run = {
        let options = options.clone();
        move |has_run: bool| options.set(HomeworkOptions { has_run, ..(*options).clone() })
    };

    let task = options.task(params);
    let challenge = built_in(&task);
    let question = options.question.clone().unwrap_or_else(|| task.question().to_owned());
    let query = task.to_query();

    let form = html! {
        <div class="homework">
            { paragraph(HOMEWORK_LEAD) }
            <label class="field">
                <span>{ "What students read" }</span>
                <textarea rows="3" maxlength={QUESTION_MAX.to_string()} value={question} oninput={on_question} />
            </label>
            { guarantee_select(challenge, &task, on_guarantee) }
            { checkbox("program", WITH_PROGRAM.to_owned(), options.has_program, on_program) }
            { checkbox("run", "Their program must also pass the run on display".to_owned(), options.has_run, on_run) }
            if query.len() > QUERY_MAX {
                { hint(TOO_LONG) }
            } else if options.has_program && params.program.needs_rewrite {
                { hint(NEEDS_REWRITE) }
            } else {
                { share_actions(&site, query) }
            }
            { package_buttons(&maker, challenge) }
        </div>
    };
    html! {
        <details class="for-teachers">
            <summary>{ "Set it as homework" }</summary>
            { form }
        </details>
    }
}

/// Renders the guarantees by which the built-in `challenge` can be judged, with the task's selected.
fn guarantee_select(challenge: &Challenge, task: &Task, on_change: Callback<String>) -> Html {
    let supported = GUARANTEES.iter().filter(|(_, guarantee, _)| challenge.supports_guarantee(*guarantee));
    let choices = supported.map(|(slug, guarantee, goal)| {
        let goal = if *guarantee == challenge.guarantee { challenge.goal } else { goal };
        ((*slug).to_owned(), goal.to_owned())
    });
    let selected = GUARANTEES.iter().find(|(_, guarantee, _)| *guarantee == task.challenge.guarantee);
    select("Guarantee to check", choices.collect(), selected.map_or("", |(slug, ..)| slug), on_change)
}

fn share_actions(site: &Site, query: String) -> Html {
    let request = ShareRequest { route: Route::ProtocolEditor, query: query.clone(), story: None, run: None };
    html! {
        <p class="actions">
            { button("Share the task", site.share.reform(move |_| request.clone())) }
            <Link to={Route::ProtocolEditor} {query}>{ "Open it as they see it" }</Link>
        </p>
    }
}

/// Renders the buttons that download the challenge as an LMS package.
fn package_buttons(maker: &PackageMaker, challenge: &Challenge) -> Html {
    let downloads = STANDARDS.iter().map(|(slug, standard)| {
        let onclick = maker.on_ready_made(slug, format!("-{}", challenge.name));
        html! { <button type="button" aria-disabled={maker.is_busy().to_string()} {onclick}>{ *standard }</button> }
    });

    html! {
        <div class="courses on-a-host">
            { paragraph("Download the unchanged challenge as a course package that reports a score:") }
            <p class="actions">
                { for downloads }
                <Link to={Route::OwnCourse} query={CHALLENGES_QUERY}>{ "Package all challenges" }</Link>
            </p>
            { maker.view() }
        </div>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const CUSTOM: &str = "c=wait-for-two&say=Why&starter=x&promise=converged&run=1+crash+r0";

    fn shared_query(options: HomeworkOptions) -> String {
        options.task(&EditorParams::from_query(CUSTOM).0).to_query()
    }

    #[test]
    fn a_draft_is_read_back_as_it_was_typed() {
        let question = Some("Why is R + W > N & not 100%?\nSay so.".to_owned());
        let options = HomeworkOptions { question, guarantee: "converged".to_owned(), has_program: true, has_run: true };
        assert!(HomeworkOptions::from_query(&options.to_query()) == options);
        assert!(HomeworkOptions::from_query("") == HomeworkOptions::default());
    }

    #[test]
    fn a_customised_task_keeps_what_the_teacher_does_not_change() {
        assert_eq!(shared_query(HomeworkOptions::default()), CUSTOM);
        assert_eq!(shared_query(HomeworkOptions { has_program: true, ..HomeworkOptions::default() }), CUSTOM);

        let reworded = HomeworkOptions { question: Some(" How ".to_owned()), ..HomeworkOptions::default() };
        assert_eq!(shared_query(reworded), CUSTOM.replace("Why", "How"));

        let built_in_guarantee = HomeworkOptions { guarantee: "nothing-lost".to_owned(), ..HomeworkOptions::default() };
        assert_eq!(shared_query(built_in_guarantee), CUSTOM.replace("&promise=converged", ""));
    }
}
