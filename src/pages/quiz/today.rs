//! Today's part of the revision plan: cards, problems of the kinds that were missed, and the mock exam.

use yew::prelude::*;

use super::cards::DailySet;
use super::due::StudyScope;
use super::saved_exams::stored_attempts;
use crate::content::{self, TextBundle, Topic};
use crate::lab_kit::problem_link;
use crate::platform::browser;
use crate::platform::loader::use_text_bundles;
use crate::platform::navigation::Link;
use crate::platform::query;
use crate::platform::route::Route;
use crate::study::exam::{Attempts, ExamConfig};
use crate::study::problem::ProblemKind;
use crate::study::problem::results::{Drill, missed, next_kind};
use crate::study::progress::activity::{Activity, use_activity};
use crate::study::progress::use_progress;
use crate::study::scheduler::{Day, LocalTime};
use crate::ui::format::{format_interval, pluralise};
use crate::ui::widgets::dynamic_text;

/// The most missed problems that a day asks again.
const N_RETRIES_MAX: usize = 3;
const MOCK_MINUTES: u8 = 30;

#[derive(Properties, Clone, PartialEq)]
pub struct TodayProps {
    pub scope: StudyScope,
    pub now: LocalTime,
    /// The day of the exam, which is after today.
    pub exam: Day,
}

/// One thing to do.
#[derive(Debug, PartialEq)]
enum PlanTask {
    Cards {
        n: usize,
    },
    Retry(Drill),
    NewProblem(&'static ProblemKind),
    ProblemDone,
    /// The mock exam, which is due on the day before the real one.
    MockExam {
        days_left: u32,
    },
    MockExamDone,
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

    let mut tasks = vec![PlanTask::Cards { n: scope.plan(&progress, *now).queue.len() }];
    tasks.extend(problem_tasks(&activity, &scope.active, *now));
    let mock = mock_task(&attempts, *exam, *now);
    let mut later = Vec::new();
    match mock {
        PlanTask::MockExam { days_left: 1.. } => later.push(mock),
        _ => tasks.push(mock),
    }

    let names_cards = tasks.iter().any(|task| matches!(task, PlanTask::Retry(Drill::Calculation(_))));
    use_text_bundles(if names_cards { vec![TextBundle::Lists] } else { Vec::new() });

    html! {
        <section class="today" aria-labelledby="today">
            <h2 id="today">{ "Your plan for today" }</h2>
            <ol>{ for tasks.iter().map(|task| row(task, scope, seed)) }</ol>
            <ul aria-label="Later" hidden={later.is_empty()}>{ for later.iter().map(|task| row(task, scope, seed)) }</ul>
        </section>
    }
}

fn is_today(at: u64, now: LocalTime) -> bool {
    LocalTime { at, ..now }.day() == now.day()
}

/// Lists what was missed, and one further problem unless one has been worked on today.
fn problem_tasks(activity: &Activity, topics: &[&'static Topic], now: LocalTime) -> Vec<PlanTask> {
    let mut tasks: Vec<PlanTask> =
        missed(activity, topics).into_iter().take(N_RETRIES_MAX).map(PlanTask::Retry).collect();
    let mut scores = topics.iter().flat_map(|topic| ProblemKind::of_topic(topic)).filter_map(|it| it.score(activity));
    if !scores.any(|score| is_today(score.at, now)) {
        tasks.extend(next_kind(activity, topics).map(PlanTask::NewProblem));
    } else if tasks.is_empty() {
        tasks.push(PlanTask::ProblemDone);
    }
    tasks
}

fn mock_task(attempts: &Attempts, exam: Day, now: LocalTime) -> PlanTask {
    let days_left = exam.since(now.day()).saturating_sub(1);
    let has_sat_today = attempts.iter().filter_map(|attempt| attempt.submitted_at).any(|at| is_today(at, now));
    if days_left == 0 && has_sat_today { PlanTask::MockExamDone } else { PlanTask::MockExam { days_left } }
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
        PlanTask::Cards { n: 0 } => done_row("Today’s cards are done."),
        PlanTask::Cards { n } => {
            let note = "Essential cards, and reviews".to_owned();
            link_row(format!("Answer {}", pluralise(n, "card")), (Route::Study, DailySet::Due.query(None)), note)
        }
        PlanTask::Retry(drill @ Drill::Problem(kind)) => {
            let note = "You lost a mark here last time. The numbers are new".to_owned();
            link_row(format!("Try again: {}", kind.title), drill_location(drill, seed), note)
        }
        PlanTask::Retry(drill @ Drill::Calculation(card)) => {
            let prompt = content::prompts().iter().find(|entry| entry.id == card).map(|entry| entry.text.clone());
            link_row("Try again: a calculation".to_owned(), drill_location(drill, seed), prompt.unwrap_or_default())
        }
        PlanTask::NewProblem(kind) => {
            let location = drill_location(Drill::Problem(kind), seed);
            link_row(format!("Solve a problem: {}", kind.title), location, kind.topic().title.to_owned())
        }
        PlanTask::ProblemDone => done_row("Today’s problem is done."),
        PlanTask::MockExam { days_left } => mock_exam_row(scope, seed, days_left),
        PlanTask::MockExamDone => done_row("The mock exam is done."),
    }
}

fn mock_exam_row(scope: &StudyScope, seed: u64, days_left: u32) -> Html {
    let config = ExamConfig { seed, topics: scope.exam_topics(), minutes: Some(MOCK_MINUTES), ..ExamConfig::default() };
    let name = if days_left == 0 { "Sit a mock exam" } else { "Later: sit a mock exam" };
    let note = match days_left {
        0 => format!("{MOCK_MINUTES} minutes. Then review your mistakes"),
        days => format!("Planned {}, the day before your exam", planned_for(days)),
    };
    link_row(name.to_owned(), (Route::Exam, config.to_query()), note)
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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::study::progress::activity::activity;

    const NOW: LocalTime = LocalTime { at: 1_764_000_000_000, utc_offset_min: 0 };

    #[test]
    fn a_day_has_the_missed_problems_and_one_more() {
        let quorums = [content::topic("quorums").expect("a topic")];
        let kind = |id| ProblemKind::of_part(id).expect("a kind");
        let (votes, sizes) = (kind("problem-votes-a"), kind("problem-n-r-w-a"));
        let tasks = |entries: &str| problem_tasks(&activity(entries), &quorums, NOW);
        assert_eq!(tasks(""), [PlanTask::NewProblem(votes)]);
        assert_eq!(
            tasks("wrong,quorums,problem-votes-b,1"),
            [PlanTask::Retry(Drill::Problem(votes)), PlanTask::NewProblem(sizes)]
        );
        assert_eq!(
            tasks("wrong,quorums,problem-votes-b,1 right,quorums,problem-votes-b,1764000000000"),
            [PlanTask::ProblemDone]
        );
    }

    #[test]
    fn the_mock_exam_is_on_the_day_before_the_real_one() {
        let text = format!("faultline-exam,1\nexam,f,seed=7\nclock,1,0,0\nhanded,{}\n", NOW.at);
        let (attempts, in_days) = (Attempts::parse(&text).unwrap().0, |days| NOW.day().plus(days));
        assert_eq!(mock_task(&attempts, in_days(7), NOW), PlanTask::MockExam { days_left: 6 });
        assert_eq!(mock_task(&Attempts::default(), in_days(1), NOW), PlanTask::MockExam { days_left: 0 });
        assert_eq!(mock_task(&attempts, in_days(1), NOW), PlanTask::MockExamDone);
    }
}
