//! Chooses and describes the one step that Continue opens, on Quiz, on the home page, in Course and after a round.

use faultline_lab_kit::problem_link;
use faultline_platform::content::{self, Lab, Topic};
use faultline_platform::format::{join_words, pluralise};
use faultline_platform::navigation::Location;
use faultline_platform::query;
use faultline_platform::route::{REVISION_SHEET_QUERY, Route, section_query};
use faultline_study::exam::{Attempt, ExamConfig};
use faultline_study::problem::results::Drill;
use faultline_study::round::ROUND_LENGTH;
use faultline_study::scheduler::estimate_minutes;

use super::remedy::Remedy;
use super::{Planner, Task, Teaching};
use crate::pages::quiz::cards::DailySet;

const PROBLEM_MINUTES: u64 = 5;
const SHEET_MINUTES: u64 = 10;
/// A round with more topics is not named after them.
const N_TOPICS_NAMED: usize = 3;

/// What Continue opens, in words.
#[derive(Debug, Clone, PartialEq)]
pub struct NextStep {
    pub kind: StepKind,
    pub to: Location,
    /// The line above the title, such as "Next · 6 min".
    pub place: String,
    pub title: String,
    pub about: String,
    /// The text of the button.
    pub label: String,
    pub topic: Option<&'static Topic>,
    /// Whether the student has done nothing yet.
    pub is_first: bool,
}

#[derive(Debug, Clone, Copy, PartialEq)]
pub enum StepKind {
    Story(&'static Lab),
    Lesson,
    Cards,
    Problem,
    Exam,
    Sheet,
}

impl NextStep {
    /// `noun` completes "Continue with".
    fn new(kind: StepKind, to: (Route, String), noun: &str, title: &str, about: &str, minutes: u64) -> NextStep {
        NextStep {
            kind,
            to: Location { route: to.0, query: to.1 },
            place: format!("Next · {minutes} min"),
            title: title.to_owned(),
            about: about.to_owned(),
            label: format!("Continue with {noun}"),
            topic: None,
            is_first: false,
        }
    }
}

/// Returns the page and the query that ask a problem or a calculation with the numbers of `seed`.
pub fn drill_location(drill: Drill, seed: u64) -> (Route, String) {
    match drill {
        Drill::Problem(kind) => (Route::lab(kind.lab), problem_link::numbered(kind.number(seed))),
        Drill::Calculation(card) => (Route::Practice, query::write(&[("template", card.to_owned())])),
    }
}

impl Planner<'_> {
    pub fn next_step(&self) -> NextStep {
        if self.is_first_visit() {
            let step = self.cards_step(DailySet::Due).unwrap_or_else(|| self.extra_step());
            let place = step.place.replace("Next", "Start here");
            return NextStep { place, label: step.label.replace("Continue", "Start"), is_first: true, ..step };
        }

        let planned = || self.today().to_do.first().and_then(|task| self.step_of(*task));
        self.open_attempt().or_else(|| self.left_teaching()).or_else(planned).unwrap_or_else(|| self.extra_step())
    }

    /// Returns what Quiz offers beside `step`: a story on a first visit, and later the cards that are waiting.
    pub fn second_choice(&self, step: &NextStep) -> Option<NextStep> {
        let (other, label) = match step.kind {
            StepKind::Cards => {
                let teaching = self.first_teaching().filter(|_| step.is_first)?;
                let label =
                    if teaching.kind == StepKind::Lesson { "Or read a lesson first" } else { "Or play a story first" };
                (teaching, label)
            }
            _ => (self.cards_step(DailySet::Due)?, "Or answer today’s cards"),
        };
        Some(NextStep { label: label.to_owned(), ..other })
    }

    fn first_teaching(&self) -> Option<NextStep> {
        self.untaught().first().map(|teaching| self.teaching_step(*teaching))
    }

    fn step_of(&self, task: Task) -> Option<NextStep> {
        Some(match task {
            Task::Teach(teaching) => match self.remedies.iter().find(|remedy| remedy.teaching == teaching) {
                Some(remedy) => self.remedy_step(remedy),
                None => self.teaching_step(teaching),
            },
            Task::Cards { .. } => self.cards_step(DailySet::Due)?,
            Task::Problem(drill) => self.problem_step(drill),
            Task::MockExam => self.mock_exam_step(),
            Task::Sheet => sheet_step(),
        })
    }

    /// Offers the latest homework or exam, if it is not handed in or not marked.
    fn open_attempt(&self) -> Option<NextStep> {
        let attempts = self.attempts.latest_first();
        let is_latest_at_its_exam =
            |attempt: &Attempt| attempts.iter().find(|it| it.exam_id == attempt.exam_id) == Some(&attempt);

        // A mock exam that was left on an earlier day has been given up.
        let is_current =
            |attempt: &Attempt| attempt.config().is_homework() || self.day_of(attempt.changed_at) == self.now.day();
        let is_open = |attempt: &Attempt| !attempt.is_over(self.now.at) || attempt.awaits_marking();
        let attempt = attempts.iter().find(|it| is_open(it) && is_current(it) && is_latest_at_its_exam(it))?;

        let config = attempt.config();
        let (noun, about) = if attempt.awaits_marking() {
            ("marking", "You have written answers that are not marked yet.")
        } else if config.minutes.is_some() {
            ("the questions", "You have not handed it in, and its clock is running.")
        } else {
            ("the questions", "You have not handed it in. Your answers so far are kept.")
        };
        let step =
            NextStep::new(StepKind::Exam, (Route::Exam, attempt.paper.query.clone()), noun, config.name(), about, 0);
        Some(NextStep { place: "Unfinished".to_owned(), ..step })
    }

    /// Offers the story or lesson that the student left, unless they have moved on to cards or it is outside their exam.
    fn left_teaching(&self) -> Option<NextStep> {
        let (route, left_at) = self.activity.left_unfinished(self.now.at)?;
        let teaching = match route {
            Route::Lab(lab) => Teaching::Story(lab),
            Route::Topic(topic) => Teaching::Lesson(topic),
            _ => return None,
        };

        let has_moved_on = self.progress.reviews().last().is_some_and(|review| review.at > left_at);
        let is_wanted = match (self.exam(), teaching) {
            (None, _) => true,
            (Some(_), Teaching::Story(_)) => self.scope.active.contains(&teaching.topic()) && !self.is_last_day(),
            // The plan sends a student to one section, and must not then ask for the whole lesson.
            (Some(_), Teaching::Lesson(_)) => false,
        };
        (is_wanted && !has_moved_on).then(|| self.teaching_step(teaching))
    }

    fn teaching_step(&self, teaching: Teaching) -> NextStep {
        let step = match teaching {
            Teaching::Story(lab) => self.story_step(lab),
            Teaching::Lesson(topic) => lesson_step(topic),
        };
        NextStep { topic: Some(teaching.topic()), ..step }
    }

    fn story_step(&self, lab: &'static Lab) -> NextStep {
        let progress = self.activity.lab(lab);
        let to = (Route::Lab(lab), progress.query());
        let minutes = lab.summary().minutes.into();
        let step = NextStep::new(StepKind::Story(lab), to, "a story", lab.title, lab.question, minutes);

        match progress.step {
            Some(nth) => NextStep { place: format!("You stopped at step {nth} of {}", progress.n_steps), ..step },
            None => step,
        }
    }

    fn remedy_step(&self, remedy: &Remedy) -> NextStep {
        let mut step = self.teaching_step(remedy.teaching);
        step.about = format!(
            "You missed {} of your last {} questions on this topic at the first try.",
            remedy.n_missed, remedy.n_answered
        );
        if let Some(anchor) = remedy.section {
            step.to.query = section_query(anchor);
        }
        step
    }

    fn cards_step(&self, set: DailySet) -> Option<NextStep> {
        let mut cards =
            if set == DailySet::Due { self.queue.clone() } else { set.cards(self.scope, self.progress, self.now) };
        cards.truncate(ROUND_LENGTH);

        let mut names: Vec<String> = Vec::new();
        for topic in cards.iter().filter_map(|card| content::topic_of_card(card)) {
            if !names.iter().any(|name| name == topic.short) {
                names.push(topic.short.to_owned());
            }
        }
        let title = match names.len() {
            0 => return None,
            1..=N_TOPICS_NAMED => join_words(&names, "and"),
            n => format!("Cards from {n} topics"),
        };

        let noun = if cards.len() == ROUND_LENGTH { "ten cards".to_owned() } else { pluralise(cards.len(), "card") };
        let about = "Quick questions, each explained straight away.";
        let minutes = estimate_minutes(self.progress, cards.len());
        Some(NextStep::new(StepKind::Cards, (Route::Study, set.query(None)), &noun, &title, about, minutes))
    }

    fn problem_step(&self, drill: Drill) -> NextStep {
        let (title, is_retry) = match drill {
            Drill::Problem(kind) => (kind.title, kind.score(self.activity).is_some_and(|score| score.n_wrong > 0)),
            Drill::Calculation(_) => ("A calculation", true),
        };
        let about = if is_retry {
            "You lost a mark here last time. The numbers are new."
        } else {
            "Work through an exam problem, one part at a time."
        };
        let to = drill_location(drill, self.now.at);
        let step = NextStep::new(StepKind::Problem, to, "a problem", title, about, PROBLEM_MINUTES);
        NextStep { topic: Task::Problem(drill).topic(), ..step }
    }

    fn mock_exam_step(&self) -> NextStep {
        let about = "Questions against the clock. Some need a written answer.";
        let minutes = ExamConfig::default().minutes.unwrap_or_default().into();
        NextStep::new(
            StepKind::Exam,
            (Route::Exam, String::new()),
            "the mock exam",
            "Rehearse for the exam",
            about,
            minutes,
        )
    }

    /// Offers something optional, once the day's work is done.
    fn extra_step(&self) -> NextStep {
        let cards = || self.cards_step(DailySet::New).filter(|_| !self.is_last_day());
        let step = self.first_teaching().or_else(cards).unwrap_or_else(sheet_step);
        NextStep { place: "That is all for today. If you want more:".to_owned(), ..step }
    }
}

fn lesson_step(topic: &'static Topic) -> NextStep {
    let outline = content::outline(topic);
    let to = (Route::Topic(topic), String::new());
    NextStep::new(StepKind::Lesson, to, "a lesson", topic.title, outline.question, outline.lesson_minutes.into())
}

fn sheet_step() -> NextStep {
    let to = (Route::Cards, REVISION_SHEET_QUERY.to_owned());
    let about = "Each topic has one page, with your own mistakes on it.";
    NextStep::new(StepKind::Sheet, to, "the revision sheet", "One last look", about, SHEET_MINUTES)
}
