//! Decides what the revision plan asks for on one day.

use faultline_platform::content::Topic;
use faultline_study::exam::Attempts;
use faultline_study::problem::ProblemKind;
use faultline_study::problem::results::{Drill, missed, next_kind};
use faultline_study::progress::Progress;
use faultline_study::progress::activity::Activity;
use faultline_study::scheduler::{Day, LocalTime};

use super::remedy::{Remedy, remedy};
use crate::pages::quiz::due::StudyScope;

/// The most missed problems that a day asks again.
const N_RETRIES_MAX: usize = 3;

/// One thing to do.
#[derive(Debug, PartialEq)]
pub enum PlanTask {
    Revise(Remedy),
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

/// Lists a day's work in order: the teaching of the topics that went badly, then cards, then problems.
pub fn daily_tasks(scope: &StudyScope, progress: &Progress, activity: &Activity, now: LocalTime) -> Vec<PlanTask> {
    let remedies = scope.active.iter().filter_map(|topic| remedy(topic, progress, activity));
    let mut tasks: Vec<PlanTask> = remedies.map(PlanTask::Revise).collect();
    tasks.push(PlanTask::Cards { n: scope.plan(progress, now).queue.len() });
    tasks.extend(problem_tasks(activity, &scope.active, now));
    tasks
}

fn is_today(at: u64, now: LocalTime) -> bool {
    LocalTime { at, ..now }.day() == now.day()
}

/// Lists what was missed, and one further problem unless one has been worked on today.
fn problem_tasks(activity: &Activity, topics: &[&'static Topic], now: LocalTime) -> Vec<PlanTask> {
    let mut retries = missed(activity, topics);
    // A link may have led to a problem that the student is not ready for.
    retries.retain(|drill| !matches!(drill, Drill::Problem(kind) if !kind.is_within_reach(activity)));
    let mut tasks: Vec<PlanTask> = retries.into_iter().take(N_RETRIES_MAX).map(PlanTask::Retry).collect();

    let mut scores = topics.iter().flat_map(|topic| ProblemKind::of_topic(topic)).filter_map(|it| it.score(activity));
    if !scores.any(|score| is_today(score.at, now)) {
        tasks.extend(next_kind(activity, topics).map(PlanTask::NewProblem));
    } else if tasks.is_empty() {
        tasks.push(PlanTask::ProblemDone);
    }
    tasks
}

pub fn mock_task(attempts: &Attempts, exam: Day, now: LocalTime) -> PlanTask {
    let days_left = exam.since(now.day()).saturating_sub(1);
    let has_sat_today = attempts.iter().filter_map(|attempt| attempt.submitted_at).any(|at| is_today(at, now));
    if days_left == 0 && has_sat_today { PlanTask::MockExamDone } else { PlanTask::MockExam { days_left } }
}

#[cfg(test)]
mod tests {
    use faultline_platform::content;
    use faultline_study::testing::activity;

    use super::*;

    const NOW: LocalTime = LocalTime { at: 1_764_000_000_000, utc_offset_min: 0 };

    #[test]
    fn a_day_has_the_missed_problems_and_one_more_at_the_student_s_level() {
        let quorums = [content::topic("quorums").expect("a topic")];
        let kind = |id| ProblemKind::of_part(id).expect("a kind");
        let (overlap, sizes) = (kind("problem-overlap-a"), kind("problem-n-r-w-a"));
        let tasks = |entries: &str| problem_tasks(&activity(entries), &quorums, NOW);
        let solved =
            |at: u64| ["a", "b", "c"].map(|part| format!("right,quorums,problem-overlap-{part},{at} ")).concat();
        assert_eq!(tasks(""), [PlanTask::NewProblem(overlap)]);
        assert_eq!(tasks("wrong,quorums,problem-votes-b,1"), [PlanTask::NewProblem(overlap)]);
        assert_eq!(tasks(&solved(1)), [PlanTask::NewProblem(sizes)]);
        assert_eq!(
            tasks(&(solved(1) + "wrong,quorums,problem-n-r-w-b,2")),
            [PlanTask::Retry(Drill::Problem(sizes)), PlanTask::NewProblem(overlap)]
        );
        assert_eq!(tasks(&solved(NOW.at)), [PlanTask::ProblemDone]);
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
