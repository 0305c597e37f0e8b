//! Grades an exam attempt: total and per-topic score, time taken, and each answer with the correct one.

use faultline_platform::content::{Distractor, Topic, feedback_for};
use faultline_platform::course_path::in_course_order;
use faultline_platform::format::pluralise;
use faultline_platform::local_date::DAY_MS;

use super::attempt::Attempt;
use super::config::ExamConfig;
use super::item::{ExamTask, Item};
use super::question_set::QuestionSet;
use super::report_escape::{NO_ANSWER, escape};
use super::sitting::{ShownAnswer, Sitting};
use crate::progress::{Rating, Review};
use crate::question::Grade;

/// Prefix of the line with the student's name.
pub const NAME_PREFIX: &str = "Name:";
/// Prefix of the line with the title of homework.
pub const TITLE_PREFIX: &str = "Title: ";
/// Prefix of the line with the id of homework. Its link has the id too, but mail programs cut and rewrite links.
pub const ID_PREFIX: &str = "Homework id: ";
/// What stands in place of an answer's verdict while the right answers are withheld.
pub const WITHHELD: &str = "mark withheld";

/// How long after it was begun homework that ran out of time withholds its right answers.
pub const WITHHELD_MS: u64 = 7 * DAY_MS as u64;

/// A graded attempt.
#[derive(Debug, Clone, PartialEq)]
pub struct Report<'a> {
    pub config: &'a ExamConfig,
    pub questions: &'a QuestionSet,
    pub attempt: &'a Attempt,
    /// One entry per question, in order.
    pub answers: &'a [ShownAnswer],
    /// One grade per question, in order.
    pub grades: Vec<Grade>,
    /// Whether this attempt, or another at the same questions, has run out of time and may still get more.
    may_get_extra_time: bool,
}

impl<'a> Report<'a> {
    pub fn new(sitting: &'a Sitting) -> Report<'a> {
        let Sitting { attempt, version, answers } = sitting;
        let grades = sitting.items().iter().zip(answers).map(|(item, answer)| item.grade(answer.response.as_ref()));
        Report {
            config: &version.config,
            questions: &version.questions,
            attempt,
            answers,
            grades: grades.collect(),
            may_get_extra_time: attempt.clock.left_ms(version.config.limit_ms()) == 0,
        }
    }

    /// Takes account of the time, and of the browser's `others` at this exam. A student whose time has run out could otherwise start
    /// afresh, hand in at once and read the right answers.
    #[must_use]
    pub fn beside(self, others: &[&Attempt], now: u64) -> Report<'a> {
        // The fingerprint includes the time limit, so the attempt that has the extra time is not held back.
        let mut at_same_paper = others.iter().filter(|other| other.paper.fingerprint == self.attempt.paper.fingerprint);
        let is_recent = |attempt: &Attempt| now < attempt.clock.started_at.saturating_add(WITHHELD_MS);
        let may_get_extra_time = self.is_timed_out() && is_recent(self.attempt)
            || at_same_paper.any(|other| other.is_timed_out(now) && is_recent(other));
        Report { may_get_extra_time, ..self }
    }

    /// Returns (right answers, answers asked for).
    pub fn score(&self) -> (usize, usize) {
        (self.grades.iter().filter(|grade| grade.is_right).count(), self.grades.len())
    }

    /// Returns (marks earned, marks), in one topic or in all.
    pub fn marks(&self, topic: Option<&Topic>) -> (usize, usize) {
        let items = || self.items().filter(|(item, _)| topic.is_none_or(|topic| item.topic() == topic));
        let earned = items().filter(|(_, grade)| grade.is_right).map(|(item, _)| item.marks()).sum();
        (earned, items().map(|(item, _)| item.marks()).sum())
    }

    /// Iterates over the questions with their grades.
    pub fn items(&self) -> impl Iterator<Item = (&'a Item, &Grade)> {
        self.questions.items.iter().zip(&self.grades)
    }

    /// Returns (topic, correct answers, questions) for each topic that was asked, in course order.
    pub fn by_topic(&self) -> Vec<(&'static Topic, usize, usize)> {
        let score_of = |topic: &'static Topic| {
            let grades = self.items().filter(|(item, _)| item.topic() == topic).map(|(_, grade)| grade.is_right);
            let (n_right, n) = grades.fold((0, 0), |(n_right, n), is_right| (n_right + usize::from(is_right), n + 1));
            (topic, n_right, n)
        };
        in_course_order(&self.config.topics).into_iter().map(score_of).filter(|(_, _, n)| *n > 0).collect()
    }

    /// Returns whether the time ran out before the exam was handed in.
    pub fn is_timed_out(&self) -> bool {
        self.attempt.clock.left_ms(self.config.limit_ms()) == 0
    }

    /// Returns whether the right answers may be shown. Homework whose time ran out may yet be given extra time.
    pub fn shows_key(&self) -> bool {
        // A link that has lost its title still opens the attempt.
        let is_homework = self.config.is_homework() || self.attempt.config().is_homework();
        !(is_homework && self.may_get_extra_time)
    }

    /// Formats the time taken.
    pub fn time(&self) -> String {
        format_duration(self.attempt.clock.spent_ms.min(self.config.limit_ms()))
    }

    /// Describes the exam in one line: fingerprint, seed, size and time limit.
    pub fn conditions(&self) -> String {
        let ExamConfig { seed, minutes, .. } = self.config;
        let questions = pluralise(self.questions.n_questions(), "question");
        let marks =
            if self.questions.has_parts() { format!(", {} marks", self.questions.n_marks()) } else { String::new() };
        let limit = minutes.map_or("no time limit".to_owned(), |minutes| format!("{minutes} min"));
        format!("Exam {}, seed {seed}, {questions}{marks}, {limit}", self.questions.fingerprint)
    }

    /// Iterates over the answers that count as practice. An unanswered question may not have been read. While the key
    /// is withheld none counts, because the Quiz would ask the missed questions again and correct them.
    fn practised(&self) -> impl Iterator<Item = (&'a Item, &Grade)> {
        let shows_key = self.shows_key();
        self.items().filter(move |(_, grade)| shows_key && grade.given.is_some())
    }

    /// Converts the answers to cards into reviews. The result is deterministic, so recording it twice has no effect.
    pub fn reviews(&self, utc_offset_min: i16) -> Vec<Review> {
        let Some(submitted_at) = self.attempt.submitted_at else { return Vec::new() };

        let mut reviews = Vec::new();
        for (item, grade) in self.practised() {
            let Some(question) = item.card() else { continue };
            reviews.push(Review {
                card: question.card.id.clone(),
                at: submitted_at,
                rating: Some(if grade.is_right { Rating::Good } else { Rating::Again }),
                mode: question.kind.answer_mode(),
                misconception: grade.distractor.and_then(Distractor::misconception_id).map(str::to_owned),
                utc_offset_min: Some(utc_offset_min),
            });
        }
        reviews
    }

    /// Saves the results of the parts of problems that were answered. Saving them twice has no effect.
    pub fn record_problems(&self) {
        let Some(submitted_at) = self.attempt.submitted_at else { return };
        for (item, grade) in self.practised() {
            if let ExamTask::Part(part) = &item.task {
                part.kind.record(part.index, grade.is_right, submitted_at);
            }
        }
    }

    /// Formats the report as plain text for a teacher. `url` is the exam's URL.
    pub fn text(&self, url: &str) -> String {
        let (n_right, n) = self.score();
        let name = self.attempt.name.trim();

        let mut text = if name.is_empty() { String::new() } else { format!("{NAME_PREFIX} {name}\n") };
        text += &format!("Faultline: {n_right} of {n} right in {}\n", self.time());
        text += &format!("{}\n", self.conditions());
        if self.config.is_homework() {
            text += &format!("{TITLE_PREFIX}{}\n", one_line(&self.config.title));
            text += &format!("{ID_PREFIX}{}\n", self.attempt.exam_id);
        }
        text += &format!("{url}\n\n");

        for (topic, n_right, n) in self.by_topic() {
            text += &format!("{}: {n_right} of {n}\n", topic.title);
        }

        let shows_key = self.shows_key();
        for (item, grade) in self.items() {
            text += &item_text(item, grade, shows_key);
            if shows_key {
                text += &key_text(item, grade);
            }
        }
        text
    }
}

/// Formats a question and the student's answer for a report.
fn item_text(item: &Item, grade: &Grade, shows_key: bool) -> String {
    // A student with extra time would know which answers to change.
    let verdict = if !shows_key {
        WITHHELD
    } else if grade.is_right {
        "right"
    } else {
        "not right"
    };
    let given = grade.given.as_ref().map_or(NO_ANSWER.to_owned(), |answer| one_line(&answer.plain()));
    format!("\n{}. {} ({verdict})\n   answered: {given}\n", item.label, one_line(&item.prompt()))
}

/// Formats the lines that correct a wrong answer.
fn key_text(item: &Item, grade: &Grade) -> String {
    let mut text = String::new();
    if !grade.is_right {
        text += &format!("   right: {}\n", one_line(&grade.right.plain()));
    }
    if let Some(note) = grade.distractor.and_then(feedback_for).filter(|note| !note.misconception.is_empty()) {
        text += &format!("   belief: {}\n", one_line(note.misconception));
    }
    // Not the counterexample to a wrong choice, which may have other numbers than the question.
    if !grade.is_right
        && let Some(run) = item.evidence()
    {
        text += &format!("   run: {} {}\n", run.lab, run.scenario);
    }
    text
}

/// Joins a card's lines and escapes them, so that none can be taken for a part of the report.
fn one_line(text: &str) -> String {
    escape(&text.split_ascii_whitespace().collect::<Vec<_>>().join(" "))
}

/// Formats a duration, such as `12 min 5 s`.
pub fn format_duration(ms: u64) -> String {
    match (ms / 60_000, ms / 1_000 % 60) {
        (min, _) if min > ExamConfig::MINUTES_MAX.into() => format!("{} h {} min", min / 60, min % 60),
        (0, s) => format!("{s} s"),
        (min, 0) => format!("{min} min"),
        (min, s) => format!("{min} min {s} s"),
    }
}
