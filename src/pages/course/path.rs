//! The parts of the course, with each topic's steps and the student's progress in them.

use faultline_lab_kit::problem_link;
use faultline_platform::content::{self, Lab, PARTS, Part, Topic};
use faultline_platform::course_path;
use faultline_platform::navigation::Link;
use faultline_platform::route::Route;
use faultline_study::progress::Progress;
use faultline_study::progress::activity::{Activity, Kind};
use faultline_study::scheduler::estimate_minutes;
use yew::prelude::*;

use crate::pages::common::progress_marks::{done_mark, lab_done_mark};
use crate::pages::common::sketches;
use crate::pages::common::thumbnail::thumbnail;
use crate::pages::write::exercises::{EXERCISES, WriteExercise};

/// The student's position and progress along the course.
pub struct Path<'a> {
    pub activity: &'a Activity,
    pub progress: &'a Progress,
    pub current_topic: Option<&'static Topic>,
    /// The page that the main button opens.
    pub current_step: &'a Route,
}

impl Path<'_> {
    pub fn part(&self, at: usize) -> Html {
        let Part { title, tagline, .. } = PARTS[at];
        let first = 1 + PARTS[..at].iter().flat_map(course_path::topics_in).count();
        let topics = (first..).zip(course_path::topics_in(&PARTS[at]));
        let minutes: u64 = course_path::topics_in(&PARTS[at]).map(minutes).sum();
        let duration = format!("About {} min", minutes.next_multiple_of(5));
        html! {
            <section class="course-part">
                <header><h2>{ title }</h2><p>{ tagline }</p><small>{ duration }</small></header>
                <ol start={first.to_string()}>{ for topics.map(|(number, topic)| self.topic(number, topic)) }</ol>
                { for (at + 1 == PARTS.len()).then(closing_exercise) }
            </section>
        }
    }

    fn topic(&self, number: usize, topic: &'static Topic) -> Html {
        let is_done = self.activity.is_topic_finished(topic, self.progress);
        let is_current = self.current_topic == Some(topic);
        let cards = self.progress.count(content::essential_cards(topic).iter().copied());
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
                    <div class="course-labs">{ for course_path::labs_at(topic).map(|lab| self.lab(lab)) }</div>
                    { self.lesson(topic) }
                    { self.step(Route::TopicCards(topic), String::new(), cards) }
                </div>
                { for optional_steps(topic) }
            </li>
        }
    }

    fn lesson(&self, topic: &'static Topic) -> Html {
        let is_started = self.activity.contains(Kind::Reading, topic.id, "");
        let (n_halves, note) = if self.activity.has_read(topic) {
            (2, "Read".to_owned())
        } else {
            (usize::from(is_started), format!("{} min", content::outline(topic).lesson_minutes))
        };
        let content = html! { <>{ done_mark(n_halves, 2) }{ step_text("Lesson", note) }</> };
        self.step(Route::Topic(topic), String::new(), content)
    }

    fn lab(&self, lab: &'static Lab) -> Html {
        let progress = self.activity.lab(lab);
        let mut note = match progress.step {
            Some(step) => format!("Step {step} of {}", progress.n_steps),
            None if progress.is_finished => "Story done".to_owned(),
            None => format!("Story · {} min", lab.summary().minutes),
        };
        if progress.n_solved > 0 {
            note += &format!(" · {} of {} challenges", progress.n_solved, progress.n_challenges);
        }
        let query = progress.query();
        let content = html! { <>{ lab_done_mark(progress) }{ step_text(lab.title, note) }{ thumbnail(lab) }</> };
        self.step(Route::Lab(lab), query, content)
    }

    fn step(&self, to: Route, query: String, content: Html) -> Html {
        let class = if to == *self.current_step { "tile step-tile current" } else { "tile step-tile" };
        html! { <Link {to} {query} {class}>{ content }</Link> }
    }
}

/// Estimates the minutes that a new student needs for a topic's stories, lesson and essential cards.
fn minutes(topic: &'static Topic) -> u64 {
    let stories: u64 = course_path::labs_at(topic).map(|lab| u64::from(lab.summary().minutes)).sum();
    let lesson = u64::from(content::outline(topic).lesson_minutes);
    let cards = estimate_minutes(&Progress::default(), topic.n_essential);
    stories + lesson + cards
}

fn step_text(title: &'static str, note: String) -> Html {
    html! { <span class="step-text">{ title }{ " " }<small>{ note }</small></span> }
}

/// Renders the links to a topic's exam problems and programming exercises, if it has any.
fn optional_steps(topic: &'static Topic) -> Option<Html> {
    let problem = |lab: &'static Lab| {
        html! { <Link to={Route::Lab(lab)} query={problem_link::next()}>{ "Solve an exam problem" }</Link> }
    };
    let exercise = |exercise: &WriteExercise| {
        let text = format!("Write it yourself: {}", exercise.title);
        html! { <Link to={Route::ProtocolEditor} query={exercise.query()}>{ exercise.done_mark() }{ text }</Link> }
    };
    let problems = course_path::labs_of(topic).filter(|lab| content::PROBLEM_LABS.contains(lab)).map(problem);
    let exercises = EXERCISES.iter().filter(|exercise| exercise.topic == topic.id).map(exercise);
    let links: Vec<Html> = problems.chain(exercises).collect();
    (!links.is_empty()).then(|| html! { <p class="optional-steps"><span>{ "Optional" }</span>{ for links }</p> })
}

fn closing_exercise() -> Html {
    let note = "Enter your own numbers and see what fails first.".to_owned();
    html! {
        <Link to={Route::CapacityCalculator} class="tile step-tile closing-exercise">
            { sketches::servers() }{ step_text("Closing exercise: your own service", note) }
        </Link>
    }
}
