//! The course page: every topic as a numbered stop on one path, then the ten pillars for revision.

pub mod capacity_calculator;
pub mod course_progress;
mod lesson_end;
pub mod lesson_figure;
mod lesson_fold;
mod lesson_text;
pub mod myths;
pub mod topic;

use yew::prelude::*;

use crate::content::{self, Lab, PARTS, Part, Pillar, Topic};
use crate::pages::common::progress_marks::{done_mark, lab_done_mark};
use crate::pages::common::thumbnail::thumbnail;
use crate::platform::navigation::{Link, use_site};
use crate::platform::route::{PILLARS_QUERY, Route};
use crate::platform::{attachment, course_path};
use crate::study::own::joined::Joined;
use crate::study::progress::activity::{Activity, use_activity};
use crate::study::progress::storage::LocalStorage;
use crate::study::progress::{Progress, use_progress};
use crate::ui::icon::{self, icon};

#[component]
pub fn CoursePage() -> Html {
    let site = use_site();
    let is_at_pillars = site.location.query == PILLARS_QUERY;
    // A student who has opened a lecturer's course gets that one.
    use_effect_with(site.navigation_id, move |_| {
        if let Some(joined) = Joined::load(&LocalStorage).filter(|_| !is_at_pillars) {
            site.replace_query.emit(format!("{}={}", attachment::COURSE, joined.link));
        }
    });
    let activity = use_activity();
    let progress = use_progress().progress;
    let resume = activity.resume_point(&progress);
    let (to, query, action) = match &resume {
        Some(point) => (point.route.clone(), point.query.clone(), format!("Continue: {}", point.title)),
        None => (course_path::steps().next().unwrap_or(Route::Labs), String::new(), "Start with topic 1".to_owned()),
    };
    let current_topic = resume.as_ref().map_or_else(|| course_path::topics().next(), |point| point.topic);
    let path = Path { activity: &activity, progress: &progress, current_topic, current_step: &to };
    let finished = match course_path::topics().filter(|topic| activity.is_topic_finished(topic, &progress)).count() {
        0 => String::new(),
        n => format!(" You have finished {n}."),
    };
    let n_topics = course_path::topics().count();
    html! {
        <div class="page">
            <header class="page-intro">
                <div>
                    <h1 tabindex="-1">{ "Course" }</h1>
                    <p>{ format!("{n_topics} topics in order. Read the lesson, break the labs, then test yourself with the cards.{finished}") }</p>
                </div>
                <Link to={to.clone()} {query} class="button primary">{ action }{ icon(icon::ARROW) }</Link>
            </header>
            { for (0..PARTS.len()).map(|at| path.part(at)) }
            <section class="pillars" id="pillars" data-asked={is_at_pillars.then_some("")}>
                <h2>{ "For revision: ten pillars of a reliable system" }</h2>
                <table>
                    <thead>
                        <tr>{ for ["Pillar", "What it means", "Taught in"].map(|name| html! { <th scope="col">{ name }</th> }) }</tr>
                    </thead>
                    <tbody>{ for content::PILLARS.iter().map(pillar_row) }</tbody>
                </table>
            </section>
        </div>
    }
}

/// The student's position and progress along the course.
struct Path<'a> {
    activity: &'a Activity,
    progress: &'a Progress,
    current_topic: Option<&'static Topic>,
    /// The page that the main button opens.
    current_step: &'a Route,
}

impl Path<'_> {
    fn part(&self, at: usize) -> Html {
        let Part { title, tagline, .. } = PARTS[at];
        let first = 1 + PARTS[..at].iter().flat_map(course_path::topics_in).count();
        let topics = (first..).zip(course_path::topics_in(&PARTS[at]));
        html! {
            <section class="course-part">
                <header><h2>{ title }</h2><p>{ tagline }</p></header>
                <ol start={first.to_string()}>{ for topics.map(|(number, topic)| self.topic(number, topic)) }</ol>
            </section>
        }
    }

    fn topic(&self, number: usize, topic: &'static Topic) -> Html {
        let is_done = self.activity.is_topic_finished(topic, self.progress);
        let is_current = self.current_topic == Some(topic);
        let is_read = self.activity.has_read(topic);
        let cards = self.progress.count(content::card_ids(topic.id).iter().copied());
        let lesson = step_text("Lesson", if is_read { "Read" } else { "Not read yet" }.to_owned());
        let lesson = html! { <>{ done_mark(usize::from(is_read), 1) }{ lesson }</> };
        let known = step_text("Cards", format!("{} of {} known", cards.n_known, cards.n_cards));
        let cards = html! { <>{ done_mark(cards.n_known, cards.n_cards) }{ known }</> };
        html! {
            <li class={classes!("course-topic", is_done.then_some("done"))} aria-current={is_current.then_some("step")}>
                <span class="topic-number">{ number }</span>
                <div>
                    <h3><Link to={Route::Topic(topic)}>{ topic.title }</Link></h3>
                    <p>{ content::outline(topic).question }</p>
                </div>
                <div class="course-steps">
                    { self.step(Route::Topic(topic), String::new(), lesson) }
                    <div class="course-labs">{ for course_path::labs_of(topic).map(|lab| self.lab(lab)) }</div>
                    { self.step(Route::TopicCards(topic), String::new(), cards) }
                </div>
            </li>
        }
    }

    fn lab(&self, lab: &'static Lab) -> Html {
        let progress = self.activity.lab(lab);
        let note = match progress.step {
            Some(step) => format!("Step {step} of {}", progress.n_steps),
            None if progress.is_finished && progress.n_solved > 0 => {
                format!("Story done · {} of {} challenges", progress.n_solved, progress.n_challenges)
            }
            None if progress.is_finished => "Story done".to_owned(),
            None => format!("Lab · {} min", lab.summary().minutes),
        };
        let query = progress.query();
        let content = html! { <>{ lab_done_mark(progress) }{ step_text(lab.title, note) }{ thumbnail(lab) }</> };
        self.step(Route::Lab(lab), query, content)
    }

    fn step(&self, to: Route, query: String, content: Html) -> Html {
        let class = if to == *self.current_step { "tile current" } else { "tile" };
        html! { <Link {to} {query} {class}>{ content }</Link> }
    }
}

fn step_text(title: &'static str, note: String) -> Html {
    html! { <span class="step-text">{ title }{ " " }<small>{ note }</small></span> }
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
