//! The Continue that every page shares: its step, its button and its picture.

use faultline_platform::browser;
use faultline_platform::content::TextBundle;
use faultline_platform::loader::use_text_bundles;
use faultline_platform::navigation::{Link, Location};
use faultline_platform::route::Route;
use faultline_study::progress::activity::use_activity;
use faultline_study::progress::use_progress;
use faultline_study::scheduler::LocalTime;
use faultline_ui::follow_up::DetourLink;
use faultline_ui::icon::{self, icon};
use faultline_ui::lazy::use_lazy_if;
use faultline_ui::lazy_view;
use faultline_ui::widgets::dynamic_text;
use yew::prelude::*;

use super::due::use_study_scope;
use super::plan::{NextStep, Planner, StepKind, Student};
use crate::pages::common::sketches;
use crate::pages::common::thumbnail::thumbnail;

lazy_view! { static NEXT_STEP: Student => NextStep = quiz::load_next_step(next_step); }

fn next_step(student: &Student) -> NextStep {
    Planner::new(student).next_step()
}

#[hook]
pub fn use_student() -> Student {
    let scope = use_study_scope();
    let progress = use_progress().progress;
    let activity = use_activity();
    // Prerendering must be deterministic.
    let now = if browser::IS_BROWSER { browser::local_time() } else { LocalTime { at: 0, utc_offset_min: 0 } };
    Student { scope, progress, activity, now }
}

/// Returns the step that Quiz offers, once it `is_needed` and the planner has loaded.
#[hook]
pub fn use_next_step(is_needed: bool) -> Option<NextStep> {
    let student = use_student();
    let plan = use_lazy_if(&NEXT_STEP, is_needed).get().filter(|_| is_needed && student.scope.is_loaded);
    let step = plan.map(|plan| plan(&student));
    use_step_texts(step.as_ref());
    step
}

/// Loads the cards of a lesson's topic, which tell the planner the section that the student needs.
#[hook]
pub fn use_step_texts(step: Option<&NextStep>) {
    let lesson_topic = step.filter(|step| step.kind == StepKind::Lesson).and_then(|step| step.topic);
    use_text_bundles(lesson_topic.into_iter().map(TextBundle::Cards).collect());
}

/// Renders the main button. A page that has no Continue of its own gets a bar that leads back to the plan.
pub fn continue_link(step: &NextStep) -> Html {
    let class = "button primary";
    let label = html! { <>{ dynamic_text(step.label.clone()) }{ icon(icon::ARROW) }</> };
    let to = step.to.clone();
    if !matches!(to.route, Route::Lab(_) | Route::Topic(_)) {
        return html! { <Link to={to.route} query={to.query} {class}>{ label }</Link> };
    }

    let then = Location { route: Route::Quiz, query: String::new() };
    html! { <DetourLink {to} {then} then_label="Continue with your plan" {class}>{ label }</DetourLink> }
}

/// Draws a step on squared paper.
pub fn step_picture(step: &NextStep) -> Html {
    let picture = match step.kind {
        StepKind::Story(lab) => thumbnail(lab),
        StepKind::Cards => sketches::flashcards(),
        StepKind::Problem => sketches::problem(),
        StepKind::Exam => sketches::exam(),
        StepKind::Lesson | StepKind::Sheet => sketches::pages(),
    };
    html! { <div class="step-picture squared">{ picture }</div> }
}
