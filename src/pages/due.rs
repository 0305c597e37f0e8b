//! Builds the review schedule shared by the home page, the quiz and the progress page.

use crate::content::{self, Topic};
use crate::study::progress::{Progress, Standing};
use crate::study::scheduler::{Moment, Schedule, in_turn};

/// Builds the schedule at `now`. New cards come round-robin from the selected topics. Cards already seen in other
/// topics keep their state and are still reviewed when due.
pub fn schedule(known: &[&'static Topic], aim: &[String], progress: &Progress, now: Moment) -> Schedule<'static> {
    let learnt = learnt(known, aim);
    let cards = |topic: &&'static Topic| content::card_ids(topic.id);
    let others = known.iter().filter(|topic| !learnt.contains(topic));
    let others: Vec<&str> = others.flat_map(cards).copied().collect();
    let standings = progress.standings(&others);
    let seen = others.iter().zip(standings).filter(|(_, standing)| *standing != Standing::New).map(|(id, _)| *id);
    let new = in_turn(&learnt.iter().map(cards).collect::<Vec<_>>());
    Schedule::new(new.into_iter().chain(seen), progress, now)
}

/// Returns the topics being studied: the selected ones that exist, or all topics if there are none.
pub fn learnt(known: &[&'static Topic], aim: &[String]) -> Vec<&'static Topic> {
    let chosen: Vec<&Topic> = known.iter().copied().filter(|topic| aim.iter().any(|id| id == topic.id)).collect();
    if chosen.is_empty() { known.to_vec() } else { chosen }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::study::progress::{Pace, Review};
    use crate::study::scheduler::Day;
    use faultline_model::prng;
    use rand::RngExt;

    #[test]
    fn a_day_brings_new_cards_of_several_topics_of_the_exam_and_none_of_others() {
        let known: Vec<&Topic> = content::open_topics().collect();
        let now = Moment { at: 1_764_000_000_000, zone_min: 0 };
        let topics = |aim: &[&str], progress: &Progress| {
            let aim: Vec<String> = aim.iter().map(|id| (*id).to_owned()).collect();
            let plan = schedule(&known, &aim, progress, now).plan(|_| true);
            let mut topics: Vec<&str> =
                plan.queue.iter().filter_map(|id| content::topic_of_card(id)).map(|topic| topic.id).collect();
            topics.dedup();
            topics
        };
        let none = Progress::default();
        assert_eq!(topics(&[], &none), ["reliability", "fault-tolerance", "single-leader", "multi-leader"]);
        assert_eq!(topics(&["cap", "quorums"], &none), ["quorums", "cap", "quorums", "cap"]);
        assert_eq!(topics(&["no-such"], &none).len(), 4, "all of them");
        // A card seen in another topic is still reviewed when due.
        let mut progress = Progress::default();
        let card = content::card_ids("sharding")[0];
        progress.merge(&[Review::parse(&format!("{card},1763700000000,again,choice,,0")).expect("a review")]);
        assert_eq!(topics(&["cap"], &progress), ["sharding", "cap"]);
    }

    /// A simulated student preparing for an exam, who gets 65% of new cards and 88% of reviews right.
    struct Student {
        aim: Vec<String>,
        progress: Progress,
        luck: prng::Stream,
    }

    impl Student {
        /// Answers one day's queue and returns the number of answers.
        fn study(&mut self, day: u64) -> usize {
            let known: Vec<&Topic> = content::open_topics().collect();
            for n_answers in 0.. {
                let now = Moment { at: (day * 24 + 19) * 3_600_000 + n_answers * 30_000, zone_min: 0 };
                let plan = schedule(&known, &self.aim, &self.progress, now).plan(|_| true);
                let Some(card) = plan.queue.first() else { return n_answers as usize };
                let is_new = self.progress.latest(card).is_none();
                let rating = if self.luck.random_bool(if is_new { 0.65 } else { 0.88 }) { "good" } else { "again" };
                let line = format!("{card},{},{rating},choice,,0", now.at);
                self.progress.merge(&[Review::parse(&line).expect("a review")]);
            }
            unreachable!("each evening ends")
        }

        /// Returns (cards seen, total cards) for each selected topic.
        fn seen(&self) -> Vec<(usize, usize)> {
            let of = |id: &String| self.progress.count(content::card_ids(id).iter().copied());
            self.aim.iter().map(of).map(|counts| (counts.n_answered, counts.n_cards)).collect()
        }
    }

    #[test]
    fn three_weeks_meet_every_topic_and_a_break_costs_neither_an_evening_nor_the_exam() {
        const FIRST: u64 = 20_000;
        const EXAM: u64 = FIRST + 50;
        let aim = ["single-leader", "quorums", "cap", "sharding", "consensus"].map(str::to_owned).to_vec();
        let pace = Pace { at: 1, exam: Some(Day(EXAM as i64)), ..Pace::default() };
        let luck = prng::stream(1, "three weeks and a break", "student");
        let mut student = Student { aim, progress: Progress::with(pace), luck };
        let before: Vec<usize> = (FIRST..FIRST + 21).map(|day| student.study(day)).collect();
        assert!(student.seen().iter().all(|(n_seen, _)| *n_seen > 5), "{:?}", student.seen());
        let usual = before[7..].iter().sum::<usize>() / 14;
        let after: Vec<usize> = (FIRST + 28..EXAM).map(|day| student.study(day)).collect();
        assert!(after.iter().all(|n_answers| *n_answers <= 2 * usual), "usually {usual}, then {after:?}");
        assert!(student.seen().iter().all(|(n_seen, n_cards)| n_seen == n_cards), "{:?}", student.seen());
    }
}
