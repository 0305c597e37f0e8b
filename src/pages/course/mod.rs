//! The course page: the student's progress, every topic as a numbered stop on one path, and the ten pillars.
//!
//! At `progress/`, it opens with the student's cards unfolded.

pub mod capacity_calculator;
mod card_progress;
mod heatmap;
mod lesson_end;
pub mod lesson_figure;
mod lesson_fold;
mod lesson_text;
pub mod myths;
mod path;
mod problem_progress;
mod review_forecast;
pub mod topic;
mod totals;

use faultline_platform::content::{self, PARTS, Pillar, Topic};
use faultline_platform::course_path::CORE_LABS;
use faultline_platform::navigation::{Link, use_site};
use faultline_platform::route::{PILLARS_QUERY, Route};
use faultline_platform::{attachment, course_path};
use faultline_study::own::joined::Joined;
use faultline_study::progress::activity::use_activity;
use faultline_study::progress::storage::LocalStorage;
use faultline_study::progress::use_progress;
use faultline_ui::icon::{self, icon};
use faultline_ui::lazy_view;
use yew::prelude::*;

use self::path::Path;
use self::totals::{activity_warning, course_totals};
use crate::pages::common::fold::use_lazy_fold;
use crate::pages::quiz::onward::{continue_link, use_next_step, use_student};

lazy_view! { static CARDS: () = catalogue_cards::load_card_progress(card_progress::render); }

/// The course's topics in order, with the student's progress and next step.
#[component]
pub fn CoursePage() -> Html {
    let site = use_site();
    let is_at_pillars = site.location.query == PILLARS_QUERY;
    let is_at_cards = site.location.route == Route::Progress;
    let title = site.location.route.title();
    let cards_fold = use_lazy_fold("Your cards and reviews", is_at_cards, &CARDS, ());

    // A student who has opened a lecturer's course gets that one.
    use_effect_with(site.navigation_id, move |_| {
        let is_at_top = !is_at_pillars && !is_at_cards;
        if is_at_top && let Some(joined) = Joined::load(&LocalStorage) {
            site.replace_query.emit(format!("{}={}", attachment::COURSE, joined.link));
        }
    });

    let activity = use_activity();
    let progress_handle = use_progress();
    let progress = progress_handle.progress;

    let student = use_student();
    let step = use_next_step(student.has_saved_work()).filter(|step| !step.is_first);
    let first_step = Route::Lab(CORE_LABS[0]);
    let (current_topic, current_step) = match &step {
        Some(step) => (step.topic, &step.to.route),
        None => (course_path::topics().next(), &first_step),
    };
    let path = Path { activity: &activity, progress: &progress, current_topic, current_step };
    let n_finished = course_path::topics().filter(|topic| activity.is_topic_finished(topic, &progress)).count();

    html! {
        <div class="page">
            <header class="page-intro">
                <div>
                    <h1 tabindex="-1">{ title }</h1>
                    <p>{ introduction(n_finished) }</p>
                </div>
                if let Some(step) = &step {
                    { continue_link(step) }
                } else {
                    <Link to={first_step.clone()} class="button primary">{ "Start with topic 1" }{ icon(icon::ARROW) }</Link>
                }
            </header>
            { activity_warning(progress_handle.status) }
            <div class="course-standing">{ course_totals(&activity) }{ cards_fold }</div>
            <div id="labs">{ for (0..PARTS.len()).map(|index| path.part(index)) }</div>
            { pillars(is_at_pillars) }
        </div>
    }
}

fn introduction(n_finished: usize) -> String {
    let n_topics = course_path::topics().count();
    let finished = if n_finished == 0 { String::new() } else { format!(" You have finished {n_finished}.") };
    format!(
        "{n_topics} topics in order. Play the story and test yourself with the cards. The lesson has the details.{finished}"
    )
}

fn pillars(is_requested: bool) -> Html {
    let headings = ["Pillar", "What it means", "Taught in"].map(|name| html! { <th scope="col">{ name }</th> });
    html! {
        <section class="pillars" id="pillars" data-asked={is_requested.then_some("")}>
            <h2>{ "For revision" }</h2>
            <p>
                { "Before an exam, also work through the " }<Link to={Route::Practice}>{ "Problems" }</Link>
                { ": calculations with new numbers each time." }
            </p>
            <details class="page-fold" open={is_requested}>
                <summary>{ "The ten pillars of a reliable system" }</summary>
                <table>
                    <thead><tr>{ for headings }</tr></thead>
                    <tbody>{ for content::PILLARS.iter().map(pillar_row) }</tbody>
                </table>
            </details>
        </section>
    }
}

fn pillar_row(pillar: &'static Pillar) -> Html {
    let topics = course_path::topics().filter(|topic| content::outline(topic).pillars.contains(&pillar.id));
    let link = |topic: &'static Topic| html! { <Link to={Route::Topic(topic)}>{ topic.title }</Link> };
    html! {
        <tr>
            <th scope="row">{ pillar.title }</th>
            <td>{ pillar.line }</td>
            <td><div class="taught">{ for topics.map(link) }</div></td>
        </tr>
    }
}
