//! Decides what the plan asks for today: stories first, then cards and one problem, and a mock exam on the last day.

use std::collections::BTreeSet;

use faultline_platform::content::{self, Topic};
use faultline_platform::course_path;
use faultline_study::problem::ProblemKind;
use faultline_study::problem::results::{Drill, missed, next_kind};
use faultline_study::progress::activity::Kind;
use faultline_study::scheduler::Day;

use super::{Planner, SHEET_SUBJECT, Task, Teaching};
use crate::pages::quiz::due::is_taught;

/// A day's work, in order.
#[derive(Debug, Default, PartialEq)]
pub struct Agenda {
    pub done: Vec<Task>,
    pub to_do: Vec<Task>,
}

impl Planner<'_> {
    pub(super) fn today(&self) -> Agenda {
        let today = self.now.day();
        let mut done = self.done_on(today);
        let has_done_problem = done.iter().any(|task| matches!(task, Task::Problem(_)));
        let n_taught_today = done.iter().filter(|task| self.is_planned_teaching(**task)).count();

        let mut to_do = Vec::new();
        if self.is_last_day() {
            to_do.extend((!self.has_sat_mock_exam()).then_some(Task::MockExam));
        } else {
            let untaught = self.untaught();
            let n_today = self.n_stories_on(today, untaught.len() + n_taught_today).saturating_sub(n_taught_today);
            to_do.extend(untaught.into_iter().take(n_today).map(Task::Teach));
        }

        let n_left = self.queue.len();
        if n_left > 0 {
            let remedies: Vec<Task> = self.remedies.iter().map(|remedy| Task::Teach(remedy.teaching)).collect();
            to_do.retain(|task| !remedies.contains(task));
            let after_mock_exam = usize::from(to_do.first() == Some(&Task::MockExam));
            to_do.splice(after_mock_exam..after_mock_exam, remedies);

            // A card that was missed today is still to do.
            let n_done = self.cards_on(today).iter().filter(|card| !self.queue.contains(card)).count();
            done.retain(|task| !matches!(task, Task::Cards { .. }));
            to_do.push(Task::Cards { n_done, n_left });
        }

        if self.is_last_day() {
            to_do.extend((!done.contains(&Task::Sheet)).then_some(Task::Sheet));
        } else if !has_done_problem {
            let is_ready =
                |topic: &&Topic| is_taught(topic, self.activity) || to_do.iter().any(|it| it.topic() == Some(topic));
            let topics: Vec<_> = self.scope.active.iter().copied().filter(is_ready).collect();
            to_do.extend(self.next_problem(&topics).map(Task::Problem));
        }
        Agenda { done, to_do }
    }

    /// Returns whether the exam is tomorrow, or today.
    pub(super) fn is_last_day(&self) -> bool {
        self.exam().is_some_and(|exam| exam.since(self.now.day()) <= 1)
    }

    fn has_sat_mock_exam(&self) -> bool {
        let is_on_last_day = |day: Day| self.exam().is_some_and(|exam| exam.since(day) <= 1);
        self.mock_exam_days().any(is_on_last_day)
    }

    fn mock_exam_days(&self) -> impl Iterator<Item = Day> {
        let mock_exams = self.attempts.iter().filter(|attempt| !attempt.config().is_homework());
        mock_exams.filter_map(|attempt| attempt.submitted_at).map(|at| self.day_of(at))
    }

    /// Lists the teaching that the student has not had yet, in course order. With neither an exam nor chosen topics, that
    /// is the whole course.
    pub(super) fn untaught(&self) -> Vec<Teaching> {
        let is_open = |teaching: &Teaching| teaching.finished_at(self.activity).is_none();
        if self.follows_whole_course() {
            let teaching_of = |topic: &'static Topic| {
                let lesson = topic.labs.is_empty().then_some(Teaching::Lesson(topic));
                course_path::labs_at(topic).map(Teaching::Story).chain(lesson)
            };
            return course_path::topics().flat_map(teaching_of).filter(is_open).collect();
        }

        let topics = self.scope.active.iter().copied().filter(|topic| !is_taught(topic, self.activity));
        topics.map(Teaching::of_topic).collect()
    }

    pub(super) fn follows_whole_course(&self) -> bool {
        !self.scope.is_chosen && self.exam().is_none()
    }

    fn is_planned_teaching(&self, task: Task) -> bool {
        let Task::Teach(teaching) = task else { return false };
        let topic = teaching.topic();
        self.follows_whole_course() || self.scope.active.contains(&topic) && Teaching::of_topic(topic) == teaching
    }

    /// Returns how many of the `n_left` stories a day gets. They end before the day of the mock exam.
    pub(super) fn n_stories_on(&self, day: Day, n_left: usize) -> usize {
        let Some(exam) = self.exam() else { return 1 };
        let n_days = exam.since(day).saturating_sub(1).max(1);
        n_left.div_ceil(n_days as usize)
    }

    /// Returns the latest missed problem, or else a new one at the student's level.
    pub fn next_problem(&self, topics: &[&'static Topic]) -> Option<Drill> {
        // A link may have led to a problem that the student is not ready for.
        let is_within_reach =
            |drill: &Drill| !matches!(drill, Drill::Problem(kind) if !kind.is_within_reach(self.activity));
        let retry = missed(self.activity, topics).into_iter().find(is_within_reach);
        retry.or_else(|| next_kind(self.activity, topics).map(Drill::Problem))
    }

    /// Lists what the student did on a day, as far as the logs still tell.
    pub(super) fn done_on(&self, day: Day) -> Vec<Task> {
        let is_that_day = |at: Option<u64>| at.is_some_and(|at| self.day_of(at) == day);

        let teaching = course_path::labs().map(Teaching::Story).chain(course_path::topics().map(Teaching::Lesson));
        let mut done: Vec<Task> =
            teaching.filter(|it| is_that_day(it.finished_at(self.activity))).map(Task::Teach).collect();

        let has_sat_mock_exam = self.mock_exam_days().any(|sat_on| sat_on == day);
        done.extend(has_sat_mock_exam.then_some(Task::MockExam));

        let n_done = self.cards_on(day).len();
        done.extend((n_done > 0).then_some(Task::Cards { n_done, n_left: 0 }));
        if !has_sat_mock_exam {
            done.extend(self.drills().find(|(_, at)| is_that_day(Some(*at))).map(|(drill, _)| Task::Problem(drill)));
        }
        done.extend(is_that_day(self.activity.time_of(Kind::Reading, SHEET_SUBJECT)).then_some(Task::Sheet));
        done
    }

    fn cards_on(&self, day: Day) -> BTreeSet<&str> {
        let reviews = self.progress.reviews().iter();
        reviews
            .filter(|review| review.rating.is_some() && review.day(self.now) == day)
            .map(|review| &*review.card)
            .collect()
    }

    /// Iterates over the problems and calculations that have been answered, each with its latest time.
    fn drills(&self) -> impl Iterator<Item = (Drill, u64)> {
        course_path::topics().flat_map(|topic| {
            let problem = |kind: &'static ProblemKind| Some((Drill::Problem(kind), kind.score(self.activity)?.at));
            let calculation =
                |card: &&'static str| Some((Drill::Calculation(card), self.activity.result(topic.id, card)?.at));
            ProblemKind::of_topic(topic)
                .filter_map(problem)
                .chain(content::card_ids(topic.id).iter().filter_map(calculation))
        })
    }
}
