//! The days around today, up to the exam. Later days assume that the student keeps to the plan.

use faultline_study::problem::ProblemKind;
use faultline_study::problem::results::Drill;
use faultline_study::scheduler::Day;

use super::today::Agenda;
use super::{Planner, Task};

const N_DAYS_SHOWN: u32 = 7;

#[derive(Debug, PartialEq)]
pub struct PlannedDay {
    pub day: Day,
    pub done: Vec<Task>,
    pub to_do: Vec<Task>,
}

impl Planner<'_> {
    /// Returns up to seven days before the `exam`, which is not past. They include yesterday, and as many earlier days
    /// of the plan as there is room for.
    pub fn week(&self, exam: Day) -> Vec<PlannedDay> {
        let today = self.now.day();
        let n_days_left = exam.since(today).max(1);
        let n_days_past = today.since(self.day_of(self.progress.settings.at));
        let n_before = n_days_past.min(N_DAYS_SHOWN.saturating_sub(n_days_left).max(1));

        let past = (1..=n_before).rev().map(|n_ago| Day(today.0 - i64::from(n_ago)));
        let mut days: Vec<_> = past.map(|day| PlannedDay { day, done: self.done_on(day), to_do: Vec::new() }).collect();

        let Agenda { done, to_do } = self.today();
        let later = self.later_days(exam, n_days_left.min(N_DAYS_SHOWN - n_before), &to_do);
        days.push(PlannedDay { day: today, done, to_do });
        days.extend(later);
        days
    }

    /// Plans the days after today, of `n_days` that start with today.
    fn later_days(&self, exam: Day, n_days: u32, to_do_today: &[Task]) -> Vec<PlannedDay> {
        let mut untaught = self.untaught();
        untaught.retain(|teaching| !to_do_today.contains(&Task::Teach(*teaching)));
        let forecast = self.schedule.forecast(n_days);

        let mut days = Vec::new();
        for (ahead, [n_reviews, n_new]) in (0..).zip(forecast).skip(1) {
            let day = self.now.day().plus(ahead);
            let n_left = n_reviews + n_new;
            let cards = (n_left > 0).then_some(Task::Cards { n_done: 0, n_left });
            if exam.since(day) == 1 {
                let to_do = [Some(Task::MockExam), cards, Some(Task::Sheet)].into_iter().flatten().collect();
                days.push(PlannedDay { day, done: Vec::new(), to_do });
                continue;
            }

            let mut to_do: Vec<Task> =
                untaught.drain(..self.n_stories_on(day, untaught.len())).map(Task::Teach).collect();
            to_do.extend(cards);

            // Which problem it will be depends on the answers until then.
            let mut topics = self.scope.active.iter().filter(|topic| untaught.iter().all(|it| it.topic() != **topic));
            let kind = topics.find_map(|topic| ProblemKind::of_topic(topic).next());
            to_do.extend(kind.map(|kind| Task::Problem(Drill::Problem(kind))));
            days.push(PlannedDay { day, done: Vec::new(), to_do });
        }
        days
    }
}
