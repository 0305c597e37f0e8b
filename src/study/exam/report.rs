//! Grades an exam attempt: total and per-topic score, time taken, and each answer with the correct one.

use super::attempt::Attempt;
use super::config::ExamConfig;
use super::item::{ExamTask, Item};
use super::question_set::QuestionSet;
use super::report_escape::{NO_ANSWER, escape};
use super::sitting::{ShownAnswer, Sitting};
use crate::content::{Distractor, Topic, feedback_for};
use crate::platform::course_path::in_course_order;
use crate::platform::local_date::DAY_MS;
use crate::study::progress::{Rating, Review};
use crate::study::question::Grade;
use crate::ui::format::pluralise;

/// Prefix of the line with the student's name.
pub const NAME_PREFIX: &str = "Name:";
/// Prefix of the line with the title of homework.
pub const TITLE_PREFIX: &str = "Title: ";
/// Prefix of the line with the id of homework. Its link has the id too, but mail programs cut and rewrite links.
pub const ID_PREFIX: &str = "Homework id: ";

/// How long after it was begun homework that ran out of time withholds its right answers.
const WITHHELD_MS: u64 = 7 * DAY_MS as u64;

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
            text += &item_text(item, grade);
            if shows_key {
                text += &key_text(item, grade);
            }
        }
        text
    }
}

/// Formats a question and the student's answer for a report.
fn item_text(item: &Item, grade: &Grade) -> String {
    let verdict = if grade.is_right { "right" } else { "not right" };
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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::study::exam::Version;
    use crate::study::exam::question_set::tests::{
        config, paper, pose, question_set, report_text, right_response, sitting,
    };
    use crate::study::progress::Progress;
    use crate::study::question::{QuestionKind, Response};

    /// Runs `check` on a six-question exam with two correct answers, one wrong and three unanswered.
    fn with_report(check: impl Fn(&Report)) {
        let query = "seed=7&n=6&minutes=10&topics=cap,quorums";
        let items = question_set(query).items;
        let wrong = match &items[2].card().unwrap().kind {
            QuestionKind::Choice(_) => Response::Choice(1),
            QuestionKind::Order(order) => Response::Order(order.clone()),
            QuestionKind::Number(_) => Response::Text("?".into()),
        };

        let mut attempt = Attempt::begin(paper(query), 1_000_000);
        attempt.clock = attempt.clock.tick(1_125_500);
        for (item, response) in items.iter().zip([right_response(&items[0]), right_response(&items[1]), wrong]) {
            attempt.answer(item, Some(response));
        }
        attempt.submitted_at = Some(1_125_500);
        check(&Report::new(&sitting(&attempt)));
    }

    #[test]
    fn the_score_is_the_sum_of_its_topics() {
        with_report(|report| {
            assert_eq!(report.score(), (2, 6));
            let topics = report.by_topic();
            assert_eq!(topics.iter().map(|(_, _, n)| n).sum::<usize>(), 6);
            assert_eq!(topics.iter().map(|(_, n_right, _)| n_right).sum::<usize>(), 2);
            assert_eq!(report.time(), "2 min 5 s");
        });
    }

    #[test]
    fn the_text_names_the_exam_and_each_answer() {
        with_report(|report| {
            let text = report.text("https://example.org/exam/?seed=7");
            let head =
                format!("Faultline: 2 of 6 right in 2 min 5 s\nExam {}, seed 7, 6 ques", report.questions.fingerprint);
            assert!(text.starts_with(&head), "{text}");
            assert!(text.contains("https://example.org/exam/?seed=7\n"), "{text}");
            let count = |needle: &str| text.matches(needle).count();
            assert_eq!((count("(right)"), count("(not right)"), count("   right: ")), (2, 4, 4));
            assert_eq!((count("   answered: nothing"), usize::from(count("   belief: ") > 1)), (3, 0));
        });
    }

    #[test]
    fn a_mistake_links_to_the_run_of_its_own_question() {
        let query = "seed=205209&n=5&topics=reliability,quorums&edition=2";
        assert_eq!(question_set(query).items[0].id(), "common-cause-pair");
        let text = report_text(query, 0, |at, _| (at == 0).then_some(Response::Choice(1)));
        assert!(text.contains("   run: availability d=a 99.9% | b 99.9%&beta=5\n"), "{text}");
    }

    const EXAM: &str = "seed=7&n=1&minutes=5&topics=reliability&questions=number-parallel&homework=a";
    const LIMIT_MS: u64 = 300_000;

    fn homework() -> String {
        format!("{EXAM}&title=A")
    }

    /// Returns an attempt with a wrong answer, which has ended after `spent_ms`.
    fn ended(query: &str, spent_ms: u64) -> Attempt {
        let mut attempt = Attempt::begin(paper(query), 0);
        attempt.answer(&question_set(query).items[0], Some(Response::Text("1 %".into())));
        attempt.clock = attempt.clock.tick(spent_ms);
        attempt.submitted_at = Some(spent_ms);
        attempt
    }

    /// Asserts whether the key is on the page, in the text, and on its way to the Quiz.
    fn check_key(report: &Report, is_shown: bool) {
        let ways = [report.shows_key(), report.text("").contains("   right: "), !report.reviews(0).is_empty()];
        assert_eq!(ways, [is_shown; 3], "{}", report.text(""));
    }

    #[test]
    fn only_homework_that_ran_out_of_time_withholds_the_key() {
        check_key(&Report::new(&sitting(&ended(&homework(), LIMIT_MS))), false);
        check_key(&Report::new(&sitting(&ended(&homework(), 9))), true);
        check_key(&Report::new(&sitting(&ended(EXAM, LIMIT_MS))), true);
    }

    #[test]
    fn the_key_is_shown_a_week_after_the_homework_was_begun() {
        let timed_out = ended(&homework(), LIMIT_MS);
        let [own, afresh] = [&timed_out, &ended(&homework(), 9)].map(sitting);
        for (now, is_shown) in [(WITHHELD_MS - 1, false), (WITHHELD_MS, true)] {
            check_key(&Report::new(&own).beside(&[], now), is_shown);
            check_key(&Report::new(&afresh).beside(&[&timed_out], now), is_shown);
        }
    }

    #[test]
    fn a_link_without_the_title_does_not_show_the_key() {
        let attempt = ended(&homework(), LIMIT_MS);
        let version = Version::new(&config(EXAM), &question_set(EXAM), &attempt, pose).unwrap();
        check_key(&Report::new(&Sitting::new(attempt, version)), false);
    }

    #[test]
    fn starting_afresh_does_not_show_the_key_but_using_the_extra_time_does() {
        let timed_out = ended(&homework(), LIMIT_MS);
        let left_running = Attempt::begin(paper(&homework()), 0);
        let in_time = ended(&homework(), 9);

        let afresh = sitting(&in_time);
        for (other, is_shown) in [(&timed_out, false), (&left_running, false), (&in_time, true)] {
            check_key(&Report::new(&afresh).beside(&[other], LIMIT_MS), is_shown);
        }

        let extended = sitting(&ended(&homework().replace("minutes=5", "minutes=10"), LIMIT_MS + 9));
        check_key(&Report::new(&extended).beside(&[&timed_out], LIMIT_MS), true);
    }

    #[test]
    fn answers_become_reviews_once() {
        with_report(|report| {
            let reviews = report.reviews(60);
            let ratings: Vec<_> = reviews.iter().map(|review| review.rating).collect();
            assert_eq!(ratings, [Rating::Good, Rating::Good, Rating::Again].map(Some));
            let mut progress = Progress::default();
            progress.merge(&reviews);
            assert_eq!(progress.merge(&report.reviews(60)).n_added, 0);
        });
    }

    #[test]
    fn an_unsubmitted_attempt_gives_no_reviews() {
        with_report(|report| {
            let attempt = Attempt { submitted_at: None, ..report.attempt.clone() };
            assert!(Report::new(&sitting(&attempt)).reviews(0).is_empty());
        });
    }

    #[test]
    fn durations_are_formatted() {
        for (ms, expected) in
            [(0, "0 s"), (59_999, "59 s"), (60_000, "1 min"), (125_500, "2 min 5 s"), (90_120_000, "25 h 2 min")]
        {
            assert_eq!(format_duration(ms), expected);
        }
    }
}
