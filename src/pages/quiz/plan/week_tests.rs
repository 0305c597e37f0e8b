//! Follows simulated students who press only Continue through the week before their exam.

use std::rc::Rc;

use faultline_model::units::prng::{self, SimRng};
use faultline_platform::content::{self, Topic};
use faultline_platform::local_date::DAY_MS;
use faultline_study::exam::{Askable, Attempt, AttemptTab, ExamConfig, Paper, PracticeHistory, QuestionSet};
use faultline_study::problem::results::Drill;
use faultline_study::problem::{Level, ProblemKind};
use faultline_study::progress::activity::Activity;
use faultline_study::progress::{Progress, Review, StudySettings};
use faultline_study::round::ROUND_LENGTH;
use faultline_study::scheduler::LocalTime;
use faultline_study::testing::{FakeStorage, activity};

use super::{Planner, SHEET_SUBJECT, StepKind, Student, Task, Teaching};
use crate::pages::quiz::due::StudyScope;

const START: LocalTime = LocalTime { at: 1_763_971_200_000, utc_offset_min: 0 };
const TOPICS: [&str; 9] = [
    "quorums",
    "cap",
    "reliability",
    "single-leader",
    "multi-leader",
    "sharding",
    "rebalancing",
    "consensus",
    "clocks",
];
const N_DAYS: u32 = 7;
/// A day with more steps than this would never end.
const N_STEPS_MAX: usize = 40;

/// A student who does whatever Continue opens, and gets a fixed share of the answers right.
struct Follower {
    topics: Vec<String>,
    percent_right: u64,
    rng: SimRng,
    now: LocalTime,
    progress: Progress,
    /// The lines of the activity log.
    entries: String,
    disk: FakeStorage,
    /// The tasks of each day.
    days: Vec<Vec<Task>>,
    /// The problems that were set, each with whether it was wholly right.
    problems: Vec<(&'static ProblemKind, bool)>,
    /// The teaching that was prescribed for misses.
    remedies: Vec<Teaching>,
    mock_exam: Option<ExamConfig>,
}

impl Follower {
    fn after_a_week(topics: &[&str], percent_right: u64, seed: u64, missed_days: &[u32]) -> Follower {
        let settings = StudySettings { at: START.at, exam: Some(START.day().plus(N_DAYS)), ..StudySettings::default() };
        let mut student = Follower {
            topics: topics.iter().map(|&id| id.to_owned()).collect(),
            percent_right,
            rng: prng::stream(seed, "student", ""),
            now: START,
            progress: Progress::from_settings(settings),
            entries: String::new(),
            disk: FakeStorage::default(),
            days: Vec::new(),
            problems: Vec::new(),
            remedies: Vec::new(),
            mock_exam: None,
        };
        for day in 0..N_DAYS {
            student.now.at = START.at + u64::from(day) * DAY_MS as u64;
            let tasks = if missed_days.contains(&day) { Vec::new() } else { student.follow_the_plan() };
            student.days.push(tasks);
        }
        student
    }

    fn activity(&self) -> Activity {
        activity(&self.entries)
    }

    fn student(&self) -> Student {
        let scope =
            StudyScope::new(content::published_topics().collect(), &self.topics, &self.activity(), &self.progress);
        Student { scope, progress: Rc::new(self.progress.clone()), activity: Rc::new(self.activity()), now: self.now }
    }

    fn follow_the_plan(&mut self) -> Vec<Task> {
        let tasks: Vec<Task> = std::iter::from_fn(|| self.press_continue()).take(N_STEPS_MAX).collect();
        assert!(tasks.len() < N_STEPS_MAX, "{:?}", tasks.last());
        tasks
    }

    /// Does the next task, unless the day's work is done.
    fn press_continue(&mut self) -> Option<Task> {
        let student = self.student();
        let planner = Planner::with_attempts(&student, AttemptTab::load(&self.disk.view()).attempts().clone());
        let task = *planner.today().to_do.first()?;

        match (task, planner.next_step().kind) {
            (Task::Teach(teaching), StepKind::Story(_) | StepKind::Lesson) => {
                self.remedies.extend(planner.remedies.iter().map(|it| it.teaching).filter(|it| *it == teaching));
                self.learn(teaching);
            }
            (Task::Cards { .. }, StepKind::Cards) => self.answer_cards(&planner.queue),
            (Task::Problem(Drill::Problem(kind)), StepKind::Problem) => self.solve(kind),
            (Task::MockExam, StepKind::Exam) => self.sit_mock_exam(&student),
            (Task::Sheet, StepKind::Sheet) => self.log(&format!("reading,{SHEET_SUBJECT},")),
            (task, kind) => panic!("the plan has {task:?} first, but Continue opens {kind:?}"),
        }
        Some(task)
    }

    fn learn(&mut self, teaching: Teaching) {
        assert_eq!(teaching.finished_at(&self.activity()), None, "{teaching:?} is finished");
        match teaching {
            Teaching::Story(lab) => self.log(&format!("story,{},", lab.id)),
            Teaching::Lesson(topic) => self.log(&format!("reading,{},", topic.id)),
        }
    }

    fn answer_cards(&mut self, queue: &[&str]) {
        for card in queue.iter().take(ROUND_LENGTH) {
            let has_read_answer =
                self.progress.latest(card).is_some_and(|review| review.day(self.now) == self.now.day());
            let rating = if has_read_answer || self.is_right() { "good" } else { "again" };
            self.now.at += 20_000;
            self.progress.merge(&[Review::parse(&format!("{card},{},{rating},choice,,0", self.now.at)).unwrap()]);
        }
    }

    fn solve(&mut self, kind: &'static ProblemKind) {
        assert!(kind.level <= self.earned_level(kind.lab), "{} is too hard", kind.id);
        let results: Vec<bool> = (0..kind.n_parts).map(|_| self.is_right()).collect();
        for (part, is_right) in results.iter().enumerate() {
            let verdict = if *is_right { "right" } else { "wrong" };
            self.log(&format!("{verdict},{},{}", kind.topic().id, kind.part_id(part)));
        }
        self.problems.push((kind, !results.contains(&false)));
    }

    fn sit_mock_exam(&mut self, student: &Student) {
        let history = PracticeHistory { progress: &student.progress, activity: &student.activity, now: self.now.at };
        let config = ExamConfig { topics: student.scope.exam_topics(), n: 8, ..ExamConfig::default() };
        let config = config.with_listed_questions(Some(history));

        let paper = Paper::new(&config, &QuestionSet::new(&config, |_, _| None));
        let mut attempt = Attempt::begin(paper, self.now.at);
        self.now.at += 60_000;
        attempt.submitted_at = Some(self.now.at);
        AttemptTab::load(&self.disk.view()).begin(&self.disk.view(), attempt);
        self.mock_exam = Some(config);
    }

    /// Works out a level from the problems so far, without the activity log.
    fn earned_level(&self, lab: &str) -> Level {
        let solved = self.problems.iter().filter(|(kind, is_solved)| *is_solved && kind.lab == lab);
        solved.map(|(kind, _)| kind.level.next().unwrap_or(kind.level)).max().unwrap_or(Level::Story)
    }

    fn is_right(&mut self) -> bool {
        prng::uniform_53(&mut self.rng) % 100 < self.percent_right
    }

    fn log(&mut self, entry: &str) {
        self.now.at += 60_000;
        self.entries += &format!("{entry},{}\n", self.now.at);
    }

    /// Returns the day on which the student first did a task.
    fn day_of(&self, task: Task) -> Option<usize> {
        self.days.iter().position(|tasks| tasks.contains(&task))
    }
}

fn topic(id: &str) -> &'static Topic {
    content::topic(id).unwrap()
}

#[test]
fn continue_leads_through_every_story_to_one_mock_exam_on_the_last_day_even_after_missed_days() {
    for missed_days in [&[][..], &[1, 2], &[3, 4], &[0, 5]] {
        let student = Follower::after_a_week(&TOPICS, 80, 0, missed_days);

        let story_days = TOPICS.map(|id| student.day_of(Task::Teach(Teaching::of_topic(topic(id)))));
        let is_in_time = |day: &&Option<usize>| day.is_some_and(|day| day < 6);
        // The stories of a missed last day of teaching give way to the mock exam.
        let n_expected = if missed_days.contains(&5) { 8 } else { 9 };
        assert_eq!(story_days.iter().filter(is_in_time).count(), n_expected, "{missed_days:?}: {story_days:?}");

        let last_day = &student.days[6];
        assert_eq!(student.day_of(Task::MockExam), Some(6));
        assert_eq!((last_day.first(), last_day.last()), (Some(&Task::MockExam), Some(&Task::Sheet)));
        assert_eq!(last_day.iter().filter(|task| **task == Task::MockExam).count(), 1);
        assert_eq!(student.mock_exam.unwrap().written_questions().len(), 3);
    }
}

#[test]
fn a_student_who_is_mostly_right_moves_up_and_is_left_to_practise() {
    for seed in 0..5 {
        let student = Follower::after_a_week(&TOPICS[..3], 93, seed, &[]);
        assert_eq!(student.problems[0].0.level, Level::Story);
        assert!(student.problems.iter().any(|(kind, _)| kind.level >= Level::Lesson), "{seed}");
        assert_eq!(student.remedies, [], "{seed}");
    }
}

#[test]
fn a_student_who_is_mostly_wrong_is_sent_to_each_story_and_then_to_its_lesson() {
    for seed in 0..5 {
        let student = Follower::after_a_week(&TOPICS[..3], 15, seed, &[]);
        let n_from_story = student.problems.iter().filter(|(kind, _)| kind.level == Level::Story).count();
        assert!(4 * n_from_story >= 3 * student.problems.len(), "{seed}");

        for topic in TOPICS[..3].iter().map(|id| topic(id)) {
            let tasks = student.days.concat();
            let taught: Vec<_> =
                tasks.iter().filter(|it| matches!(it, Task::Teach(_)) && it.topic() == Some(topic)).collect();
            let is_in_order =
                matches!(taught[..], [Task::Teach(Teaching::Story(_)), Task::Teach(Teaching::Lesson(_)), ..]);
            assert!(is_in_order, "{seed}: {taught:?}");
        }
    }
}

#[test]
fn the_mock_exam_has_problems_at_their_level_and_none_of_the_cards_of_the_day_before() {
    for percent_right in [93, 15] {
        let student = Follower::after_a_week(&TOPICS[..3], percent_right, 0, &[]);
        let questions = student.mock_exam.as_ref().unwrap().questions();
        assert_eq!(questions.len(), 5);

        let day_before = START.day().plus(N_DAYS - 2);
        for question in questions {
            if let Askable::Problem(kind) = question {
                assert!(kind.level <= student.earned_level(kind.lab), "{}", kind.id);
            }
            let mut reviews = student.progress.reviews().iter().filter(|review| review.card == question.id());
            assert!(reviews.all(|review| review.day(student.now) != day_before), "{}", question.id());
        }
    }
}
