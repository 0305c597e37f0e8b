//! Follows two simulated students through a week of their revision plans.

use faultline_model::units::prng::{self, SimRng};
use faultline_platform::content::{self, Topic};
use faultline_study::exam::{Askable, ExamConfig, PracticeHistory};
use faultline_study::problem::results::Drill;
use faultline_study::problem::{Level, ProblemKind};
use faultline_study::progress::activity::Activity;
use faultline_study::progress::{Progress, Review, StudySettings};
use faultline_study::scheduler::LocalTime;
use faultline_study::testing::activity;

use super::remedy::{Remedy, Source};
use super::tasks::{PlanTask, daily_tasks};
use crate::pages::quiz::due::StudyScope;

const START: LocalTime = LocalTime { at: 1_764_000_000_000, utc_offset_min: 0 };
const TOPICS: [&str; 3] = ["reliability", "quorums", "cap"];
const N_DAYS: u32 = 7;

/// A student who does whatever the plan says, and gets a fixed share of the answers right.
struct Student {
    percent_right: u64,
    rng: SimRng,
    now: LocalTime,
    progress: Progress,
    /// The lines of the activity log.
    entries: String,
    /// The problems that were set, each with whether it was wholly right.
    problems: Vec<(&'static ProblemKind, bool)>,
    remedies: Vec<Remedy>,
}

impl Student {
    fn after_a_week(percent_right: u64, seed: u64) -> Student {
        let settings = StudySettings { at: 1, exam: Some(START.day().plus(N_DAYS)), ..StudySettings::default() };
        let mut student = Student {
            percent_right,
            rng: prng::stream(seed, "student", ""),
            now: START,
            progress: Progress::from_settings(settings),
            entries: String::new(),
            problems: Vec::new(),
            remedies: Vec::new(),
        };
        for day in 0..u64::from(N_DAYS) {
            student.now.at = START.at + day * 86_400_000;
            student.follow_the_plan();
        }
        student
    }

    fn activity(&self) -> Activity {
        activity(&self.entries)
    }

    fn scope(&self) -> StudyScope {
        let selected = TOPICS.map(str::to_owned);
        StudyScope::new(content::published_topics().collect(), &selected, &self.activity(), &self.progress)
    }

    fn follow_the_plan(&mut self) {
        let tasks = daily_tasks(&self.scope(), &self.progress, &self.activity(), self.now);
        let mut after_teaching = tasks.iter().skip_while(|task| matches!(task, PlanTask::Revise(_)));
        assert!(after_teaching.all(|task| !matches!(task, PlanTask::Revise(_))), "teaching comes first");

        for task in tasks {
            match task {
                PlanTask::Revise(remedy) => self.revise(remedy),
                PlanTask::Cards { .. } => self.answer_cards(),
                PlanTask::NewProblem(kind) | PlanTask::Retry(Drill::Problem(kind)) => self.solve(kind),
                _ => {}
            }
        }
    }

    fn revise(&mut self, remedy: Remedy) {
        match remedy.source {
            Source::Story(lab) => self.log(&format!("story,{},", lab.id)),
            Source::Lesson(_) => self.log(&format!("reading,{},", remedy.topic.id)),
        }
        assert_eq!(super::remedy::remedy(remedy.topic, &self.progress, &self.activity()), None);
        self.remedies.push(remedy);
    }

    fn answer_cards(&mut self) {
        for card in self.scope().plan(&self.progress, self.now).queue {
            let rating = if self.is_right() { "good" } else { "again" };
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

    fn mock_exam(&self) -> Vec<Askable> {
        let history = PracticeHistory { progress: &self.progress, activity: &self.activity(), now: self.now.at };
        let config = ExamConfig { topics: self.scope().exam_topics(), ..ExamConfig::default() };
        config.with_listed_questions(Some(history)).questions()
    }

    fn hardest_problem(&self) -> Option<Level> {
        self.problems.iter().map(|(kind, _)| kind.level).max()
    }

    fn sources_for(&self, topic: &Topic) -> Vec<&Source> {
        self.remedies.iter().filter(|remedy| remedy.topic == topic).map(|remedy| &remedy.source).collect()
    }
}

#[test]
fn a_student_who_is_mostly_right_moves_up_and_is_left_to_practise() {
    for seed in 0..5 {
        let student = Student::after_a_week(93, seed);
        assert_eq!(student.problems[0].0.level, Level::Story);
        assert!(student.hardest_problem() >= Some(Level::Lesson), "{seed}");
        assert_eq!(student.remedies, [], "{seed}");
    }
}

#[test]
fn a_student_who_is_mostly_wrong_is_sent_to_each_story_and_then_to_its_lesson() {
    for seed in 0..5 {
        let student = Student::after_a_week(15, seed);
        let n_from_story = student.problems.iter().filter(|(kind, _)| kind.level == Level::Story).count();
        assert!(4 * n_from_story >= 3 * student.problems.len(), "{seed}");

        for topic in TOPICS.map(|id| content::topic(id).unwrap()) {
            let sources = student.sources_for(topic);
            assert!(matches!(sources[..], [Source::Story(_), Source::Lesson(Some(_)), ..]), "{seed}: {sources:?}");
        }
    }
}

#[test]
fn the_mock_exam_at_the_end_has_problems_at_their_level_and_none_of_the_day_s_cards() {
    for percent_right in [93, 15] {
        let student = Student::after_a_week(percent_right, 0);
        let exam = student.mock_exam();
        assert_eq!(exam.len(), 20);
        assert!(exam.iter().any(|question| matches!(question, Askable::Problem(_))));

        for question in exam {
            if let Askable::Problem(kind) = question {
                assert!(kind.level <= student.earned_level(kind.lab), "{}", kind.id);
            }
            let seen_on = student.progress.latest(question.id()).map(|review| review.day(student.now));
            assert_ne!(seen_on, Some(student.now.day()), "{}", question.id());
        }
    }
}
