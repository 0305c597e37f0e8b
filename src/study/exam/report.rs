//! Grades an exam attempt: total and per-topic score, time taken, and each answer with the correct one.

use super::attempt::Sitting;
use super::config::Blueprint;
use super::question::{Item, Mark};
use super::question_set::Paper;
use crate::content::{Distractor, Topic, note_on, plain};
use crate::study::progress::{Rating, Review};

/// A graded attempt.
#[derive(Debug, Clone, PartialEq)]
pub struct Report<'a> {
    blueprint: &'a Blueprint,
    paper: &'a Paper,
    sitting: &'a Sitting,
    /// One grade per question, in order.
    pub marks: Vec<Mark>,
}

impl<'a> Report<'a> {
    /// Grades an attempt, which must be aligned with `questions`.
    pub fn new(blueprint: &'a Blueprint, paper: &'a Paper, sitting: &'a Sitting) -> Report<'a> {
        let marks = paper.items.iter().zip(&sitting.answers).map(|(item, answer)| item.mark(answer.given.as_ref()));
        Report { blueprint, paper, sitting, marks: marks.collect() }
    }

    /// Returns (correct answers, questions).
    pub fn score(&self) -> (usize, usize) {
        (self.marks.iter().filter(|mark| mark.is_right).count(), self.marks.len())
    }

    /// Iterates over the questions with their grades.
    pub fn items(&self) -> impl Iterator<Item = (&'a Item, &Mark)> {
        self.paper.items.iter().zip(&self.marks)
    }

    /// Returns (topic, correct answers, questions) for each topic that was asked, in teaching order.
    pub fn by_topic(&self) -> Vec<(&'static Topic, usize, usize)> {
        let of = |topic: &'static Topic| {
            let marks = self.items().filter(|(item, _)| item.topic == topic).map(|(_, mark)| mark.is_right);
            let (n_right, n) = marks.fold((0, 0), |(n_right, n), is_right| (n_right + usize::from(is_right), n + 1));
            (topic, n_right, n)
        };
        self.blueprint.topics.iter().map(|topic| of(topic)).filter(|(_, _, n)| *n > 0).collect()
    }

    /// Formats the time taken.
    pub fn time(&self) -> String {
        of_time(self.sitting.clock.spent_ms.min(self.blueprint.limit_ms()))
    }

    /// Describes the exam in one line: fingerprint, seed, size and time limit.
    pub fn conditions(&self) -> String {
        let Blueprint { seed, minutes, .. } = self.blueprint;
        format!("Exam {}, seed {seed}, {} questions, {minutes} min", self.paper.name, self.marks.len())
    }

    /// Converts the answers to reviews. Unanswered questions are skipped, since they may not have been read. The result
    /// is deterministic, so recording it twice has no effect.
    pub fn reviews(&self, zone_min: i16) -> Vec<Review> {
        let Some(handed_in) = self.sitting.handed_in else { return Vec::new() };
        let review = |(item, mark): (&Item, &Mark)| {
            mark.given.as_ref()?;
            let rating = if mark.is_right { Rating::Good } else { Rating::Again };
            Some(Review {
                card: item.card.id.clone(),
                at: handed_in,
                rating: Some(rating),
                how: item.ask.how(),
                misconception: mark.wrong.and_then(Distractor::belief).map(str::to_owned),
                zone_min: Some(zone_min),
            })
        };
        self.items().filter_map(review).collect()
    }

    /// Formats the report as plain text for a teacher. `url` is the exam's URL.
    pub fn text(&self, address: &str) -> String {
        let (n_right, n) = self.score();
        let mut text = format!("Faultline: {n_right} of {n} right in {}\n", self.time());
        text += &format!("{}\n{address}\n\n", self.conditions());
        for (topic, n_right, n) in self.by_topic() {
            text += &format!("{}: {n_right} of {n}\n", topic.title);
        }
        for (at, (item, mark)) in self.items().enumerate() {
            let sign = if mark.is_right { "right" } else { "not right" };
            text += &format!("\n{}. {} ({sign})\n", at + 1, plain(&item.text(&item.card.prompt)));
            let given = mark.given.as_ref().map_or("nothing".to_owned(), |answer| answer.plain());
            text += &format!("   answered: {given}\n");
            if !mark.is_right {
                text += &format!("   right: {}\n", mark.right.plain());
            }
            if let Some(note) = mark.wrong.and_then(note_on).filter(|note| !note.belief.is_empty()) {
                text += &format!("   belief: {}\n", note.belief);
            }
            let refuted = mark.wrong.and_then(|wrong| wrong.refuted.clone());
            if let Some(run) = refuted.or_else(|| item.evidence()).filter(|_| !mark.is_right) {
                text += &format!("   run: {} {}\n", run.lab, run.scenario);
            }
        }
        text
    }
}

/// Formats a duration, such as `12 min 5 s`.
pub fn of_time(ms: u64) -> String {
    match (ms / 60_000, ms / 1_000 % 60) {
        (0, s) => format!("{s} s"),
        (min, 0) => format!("{min} min"),
        (min, s) => format!("{min} min {s} s"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::content;
    use crate::study::exam::{Ask, Given};
    use crate::study::progress::Progress;

    /// Runs `check` on a six-question exam with two correct answers, one wrong and three unanswered.
    fn with_report(check: impl Fn(&Report)) {
        let known: Vec<&'static Topic> = content::open_topics().collect();
        let (blueprint, _) = Blueprint::from_query("seed=7&n=6&minutes=10&topics=cap,quorums", &known);
        let paper = Paper::new(&blueprint);
        let mut sitting = Sitting::begin(&paper, blueprint.to_query(), 1_000_000);
        sitting.clock = sitting.clock.at(1_125_500);
        for (at, is_right) in [(0, true), (1, true), (2, false)] {
            let given = match &paper.items[at].ask {
                Ask::Choice(_) => Given::Choice(usize::from(!is_right)),
                Ask::Order(order) if is_right => Given::Order((0..order.len()).collect()),
                Ask::Order(order) => Given::Order(order.clone()),
                Ask::Number(asked) if is_right => Given::Text(asked.shown()),
                Ask::Number(_) => Given::Text("?".into()),
            };
            sitting.answers[at].given = Some(given);
        }
        sitting.handed_in = Some(1_125_500);
        check(&Report::new(&blueprint, &paper, &sitting));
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
            let head = format!("Faultline: 2 of 6 right in 2 min 5 s\nExam {}, seed 7, 6 ques", report.paper.name);
            assert!(text.starts_with(&head), "{text}");
            assert!(text.contains("https://example.org/exam/?seed=7\n"), "{text}");
            let count = |needle: &str| text.matches(needle).count();
            assert_eq!((count("(right)"), count("(not right)"), count("   right: ")), (2, 4, 4));
            assert_eq!((count("   answered: nothing"), usize::from(count("   belief: ") > 1)), (3, 0));
        });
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
    fn an_exam_under_way_gives_no_reviews() {
        with_report(|report| {
            let sitting = Sitting { handed_in: None, ..report.sitting.clone() };
            assert!(Report::new(report.blueprint, report.paper, &sitting).reviews(0).is_empty());
        });
    }

    #[test]
    fn times_are_said() {
        for (ms, expected) in [(0, "0 s"), (59_999, "59 s"), (60_000, "1 min"), (125_500, "2 min 5 s")] {
            assert_eq!(of_time(ms), expected);
        }
    }
}
