//! Today's part of the revision plan: teaching where it is needed, cards, problems and the mock exam.

mod remedy;
mod tasks;
#[cfg(test)]
mod week_tests;

use faultline_lab_kit::problem_link;
use faultline_platform::content::{self, Block, TextBundle, Topic, plain};
use faultline_platform::format::{format_interval, pluralise};
use faultline_platform::loader::use_text_bundles;
use faultline_platform::navigation::{Link, Location};
use faultline_platform::route::Route;
use faultline_platform::{browser, query};
use faultline_study::exam::ExamConfig;
use faultline_study::problem::results::Drill;
use faultline_study::progress::activity::use_activity;
use faultline_study::progress::use_progress;
use faultline_study::scheduler::{Day, LocalTime};
use faultline_ui::follow_up::DetourLink;
use faultline_ui::widgets::dynamic_text;
use yew::prelude::*;

use self::remedy::{Remedy, Source};
use self::tasks::{PlanTask, daily_tasks, mock_task};
use super::cards::DailySet;
use super::due::StudyScope;
use super::saved_exams::stored_attempts;

const MOCK_MINUTES: u8 = 30;

#[derive(Properties, Clone, PartialEq)]
pub struct TodayProps {
    pub scope: StudyScope,
    pub now: LocalTime,
    /// The day of the exam, which is after today.
    pub exam: Day,
}

pub fn render(props: &TodayProps) -> Html {
    html! { <Today ..props.clone() /> }
}

#[component]
fn Today(TodayProps { scope, now, exam }: &TodayProps) -> Html {
    let progress = use_progress().progress;
    let activity = use_activity();
    let seed = *use_state(|| browser::new_seed().unwrap_or_default());
    let attempts = use_state(stored_attempts);

    let mut tasks = daily_tasks(scope, &progress, &activity, *now);
    let mock = mock_task(&attempts, *exam, *now);
    let mut later = Vec::new();
    match mock {
        PlanTask::MockExam { days_left: 1.. } => later.push(mock),
        _ => tasks.push(mock),
    }

    use_text_bundles(tasks.iter().flat_map(texts_of).collect());

    html! {
        <section class="today" aria-labelledby="today">
            <h2 id="today">{ "Your plan for today" }</h2>
            <ol>{ for tasks.iter().map(|task| row(task, scope, seed)) }</ol>
            <ul aria-label="Later" hidden={later.is_empty()}>{ for later.iter().map(|task| row(task, scope, seed)) }</ul>
        </section>
    }
}

/// Lists the texts that a task's row is worded from.
fn texts_of(task: &PlanTask) -> Vec<TextBundle> {
    match *task {
        PlanTask::Revise(Remedy { topic, source: Source::Lesson(_), .. }) => {
            vec![TextBundle::Cards(topic), TextBundle::Concept(topic)]
        }
        PlanTask::Retry(Drill::Calculation(_)) => vec![TextBundle::Lists],
        _ => Vec::new(),
    }
}

/// Returns the page and the query that ask a problem or a calculation with the numbers of `seed`.
pub fn drill_location(drill: Drill, seed: u64) -> (Route, String) {
    match drill {
        Drill::Problem(kind) => (Route::lab(kind.lab), problem_link::numbered(kind.number(seed))),
        Drill::Calculation(card) => (Route::Practice, query::write(&[("template", card.to_owned())])),
    }
}

fn row(task: &PlanTask, scope: &StudyScope, seed: u64) -> Html {
    match *task {
        PlanTask::Revise(ref remedy) => remedy_row(remedy),
        PlanTask::Cards { n: 0 } => done_row("Today’s cards are done."),
        PlanTask::Cards { n } => {
            let note = "Essential cards, and reviews".to_owned();
            link_row(format!("Answer {}", pluralise(n, "card")), (Route::Study, DailySet::Due.query(None)), note)
        }
        PlanTask::Retry(drill @ Drill::Problem(kind)) => {
            let note = "You lost a mark here last time. The numbers are new".to_owned();
            problem_row(format!("Try again: {}", kind.title), drill_location(drill, seed), note)
        }
        PlanTask::Retry(drill @ Drill::Calculation(card)) => {
            let prompt = content::prompts().iter().find(|entry| entry.id == card).map(|entry| entry.text.clone());
            link_row("Try again: a calculation".to_owned(), drill_location(drill, seed), prompt.unwrap_or_default())
        }
        PlanTask::NewProblem(kind) => {
            let location = drill_location(Drill::Problem(kind), seed);
            problem_row(format!("Solve a problem: {}", kind.title), location, kind.level.name().to_owned())
        }
        PlanTask::ProblemDone => done_row("Today’s problem is done."),
        PlanTask::MockExam { days_left } => mock_exam_row(scope, days_left),
        PlanTask::MockExamDone => done_row("The mock exam is done."),
    }
}

fn remedy_row(remedy: &Remedy) -> Html {
    let Remedy { topic, n_missed, n_answered, .. } = *remedy;
    let label = match remedy.source {
        Source::Story(lab) => format!("Play the story: {}", lab.title),
        Source::Lesson(anchor) => {
            let heading = anchor.and_then(|anchor| heading(topic, anchor));
            format!("Read the lesson: {}", heading.as_deref().unwrap_or(topic.title))
        }
    };
    let note = format!("You missed {n_missed} of your last {n_answered} questions on “{}”", topic.title);
    detour_row(label, remedy.location(), note)
}

fn problem_row(label: String, (route, query): (Route, String), note: String) -> Html {
    detour_row(label, Location { route, query }, note)
}

/// Renders a row whose page leads back to the plan.
fn detour_row(label: String, to: Location, note: String) -> Html {
    let then = Location { route: Route::Quiz, query: String::new() };
    html! {
        <li>
            <DetourLink {to} {label} {then} then_label="Go on with today’s plan" />
            { " · " }<small>{ dynamic_text(note) }</small>
        </li>
    }
}

/// Returns a heading of a topic's lesson, once that has loaded.
fn heading(topic: &'static Topic, anchor: &str) -> Option<String> {
    TextBundle::Concept(topic).texts()?.concept.iter().find_map(|block| match block {
        Block::Heading { id, text, .. } if id == anchor => Some(plain(text)),
        _ => None,
    })
}

fn mock_exam_row(scope: &StudyScope, days_left: u32) -> Html {
    let config = ExamConfig { topics: scope.exam_topics(), minutes: Some(MOCK_MINUTES), ..ExamConfig::default() };
    let name = if days_left == 0 { "Sit a mock exam" } else { "Later: sit a mock exam" };
    let note = match days_left {
        0 => format!("{MOCK_MINUTES} minutes. Then review your mistakes"),
        days => format!("Planned {}, the day before your exam", planned_for(days)),
    };
    link_row(name.to_owned(), (Route::Exam, config.to_unseeded_query()), note)
}

fn link_row(name: String, (to, query): (Route, String), note: String) -> Html {
    html! { <li><Link {to} {query}>{ dynamic_text(name) }</Link>{ " · " }<small>{ dynamic_text(note) }</small></li> }
}

fn done_row(text: &str) -> Html {
    html! { <li class="done">{ dynamic_text(format!("✓ {text}")) }</li> }
}

fn planned_for(days: u32) -> String {
    if days == 1 { "for tomorrow".to_owned() } else { format_interval(days) }
}
