//! Simulates a student who prepares for an exam, and gets 65 % of new cards and 88 % of reviews right.

use faultline_model::units::prng;
use rand::RngExt;

use super::{Day, LocalTime, Schedule, interleave};
use crate::progress::{Progress, Review, StudySettings};

/// The numbers of cards in the exam's topics.
const TOPIC_SIZES: [usize; 5] = [69, 49, 50, 53, 17];

struct Student {
    topics: Vec<Vec<String>>,
    progress: Progress,
    rng: prng::SimRng,
}

impl Student {
    /// Answers one day's queue and returns the number of answers.
    fn study(&mut self, day: u64) -> usize {
        let topics: Vec<Vec<&str>> =
            self.topics.iter().map(|cards| cards.iter().map(String::as_str).collect()).collect();
        let cards = interleave(&topics.iter().map(Vec::as_slice).collect::<Vec<_>>());
        for n_answers in 0.. {
            let now = LocalTime { at: (day * 24 + 19) * 3_600_000 + n_answers * 30_000, utc_offset_min: 0 };
            let plan = Schedule::new(cards.iter().copied(), &self.progress, now).plan(|_| true);
            let Some(card) = plan.queue.first() else { return n_answers as usize };
            let is_new = self.progress.latest(card).is_none();
            let rating = if self.rng.random_bool(if is_new { 0.65 } else { 0.88 }) { "good" } else { "again" };
            let line = format!("{card},{},{rating},choice,,0", now.at);
            self.progress.merge(&[Review::parse(&line).expect("a review")]);
        }
        unreachable!("the daily queue is finite")
    }

    /// Returns the number of cards seen in each topic.
    fn seen(&self) -> Vec<usize> {
        self.topics.iter().map(|cards| self.progress.count(cards.iter().map(String::as_str)).n_answered).collect()
    }
}

#[test]
fn a_break_neither_overloads_a_day_nor_leaves_cards_unseen() {
    const FIRST: u64 = 20_000;
    const EXAM: u64 = FIRST + 50;
    let topics =
        (0..).zip(TOPIC_SIZES).map(|(topic, n)| (0..n).map(|card| format!("t{topic}-{card}")).collect()).collect();
    let settings = StudySettings { at: 1, exam: Some(Day(EXAM as i64)), ..StudySettings::default() };
    let rng = prng::stream(1, "three weeks and a break", "student");
    let mut student = Student { topics, progress: Progress::from_settings(settings), rng };
    let before: Vec<usize> = (FIRST..FIRST + 21).map(|day| student.study(day)).collect();
    assert!(student.seen().iter().all(|n_seen| *n_seen > 5), "{:?}", student.seen());
    let usual = before[7..].iter().sum::<usize>() / 14;
    let after: Vec<usize> = (FIRST + 28..EXAM).map(|day| student.study(day)).collect();
    assert!(after.iter().all(|n_answers| *n_answers <= 2 * usual), "usually {usual}, then {after:?}");
    assert_eq!(student.seen(), TOPIC_SIZES);
}
