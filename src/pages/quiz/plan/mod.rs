//! The student's plan: what is left for today, the days until the exam, and the one step that Continue opens.
//!
//! Nothing here is saved. The plan follows from the answers, the activity and the attempts, so it absorbs missed days.

mod next_step;
mod remedy;
mod task;
mod today;
mod week;
#[cfg(test)]
mod week_tests;

use std::rc::Rc;

use faultline_platform::browser;
use faultline_study::exam::{AttemptTab, Attempts};
use faultline_study::progress::Progress;
use faultline_study::progress::activity::Activity;
use faultline_study::progress::storage::{EXAM, LocalStorage};
use faultline_study::scheduler::{Day, LocalTime, Schedule};

pub use self::next_step::{NextStep, StepKind, drill_location};
use self::remedy::{Remedy, remedy};
pub use self::task::{SHEET_SUBJECT, Task, Teaching};
pub use self::week::PlannedDay;
use super::due::StudyScope;

/// Everything that the plan follows from.
#[derive(Clone)]
pub struct Student {
    pub scope: StudyScope,
    pub progress: Rc<Progress>,
    pub activity: Rc<Activity>,
    pub now: LocalTime,
}

impl Student {
    /// Returns whether there is anything to plan from. It parses nothing, so a first visit need not load the planner.
    pub fn has_saved_work(&self) -> bool {
        let has_attempts = || EXAM.read_all(&LocalStorage).is_ok_and(|texts| !texts.is_empty());
        let has_begun = !self.progress.reviews().is_empty() || !self.activity.is_empty();
        self.scope.is_loaded && (has_begun || self.progress.settings.exam.is_some() || has_attempts())
    }
}

/// A student's plan at one time.
pub struct Planner<'a> {
    scope: &'a StudyScope,
    progress: &'a Progress,
    activity: &'a Activity,
    attempts: Attempts,
    now: LocalTime,
    schedule: Schedule<'static>,
    /// The cards that are left for today.
    queue: Vec<&'static str>,
    /// The teaching for the topics that are going badly.
    remedies: Vec<Remedy>,
}

impl<'a> Planner<'a> {
    /// Plans with the attempts that the browser has stored.
    pub fn new(student: &'a Student) -> Planner<'a> {
        let is_stored = browser::IS_BROWSER && student.scope.is_loaded;
        let attempts = if is_stored { AttemptTab::load(&LocalStorage).attempts().clone() } else { Attempts::default() };
        Planner::with_attempts(student, attempts)
    }

    fn with_attempts(student: &'a Student, attempts: Attempts) -> Planner<'a> {
        let Student { scope, progress, activity, now } = student;
        let schedule = scope.schedule(progress, *now);
        let queue = schedule.plan(|_| true).queue;

        // A topic is taught at most once a day, or a bad day would alternate between its lesson and its cards.
        let is_today = |at: u64| LocalTime { at, ..*now }.day() == now.day();
        let topics = scope.active.iter().filter(|topic| !activity.taught_at(topic).is_some_and(is_today));
        let remedies = topics.filter_map(|topic| remedy(topic, progress, activity)).collect();
        Planner { scope, progress, activity, attempts, now: *now, schedule, queue, remedies }
    }

    /// Returns the day of the exam, unless it is past.
    pub fn exam(&self) -> Option<Day> {
        self.progress.settings.exam.filter(|exam| *exam >= self.now.day())
    }

    /// Returns whether the student has done nothing yet, and has set no date.
    pub fn is_first_visit(&self) -> bool {
        let has_attempts = self.attempts.iter().next().is_some();
        self.progress.reviews().is_empty() && self.activity.is_empty() && !has_attempts && self.exam().is_none()
    }

    /// Returns whether the exam is too soon to see every card before it.
    pub fn is_exam_too_near(&self) -> bool {
        self.schedule.is_exam_too_near()
    }

    fn day_of(&self, at: u64) -> Day {
        LocalTime { at, ..self.now }.day()
    }
}
