//! Builds the review schedule shared by the home page, the Quiz page, the daily cards and the progress page.

use crate::content::{self, Topic};
use crate::study::progress::{Mastery, Progress};
use crate::study::scheduler::{LocalTime, Schedule, interleave};

/// Builds the schedule at `now`. New cards come round-robin from the selected topics. Cards already seen in other
/// topics keep their state and are still reviewed when due.
pub fn schedule(
    all_topics: &[&'static Topic],
    selected_ids: &[String],
    progress: &Progress,
    now: LocalTime,
) -> Schedule<'static> {
    let active = active_topics(all_topics, selected_ids);
    let cards = |topic: &&'static Topic| content::card_ids(topic.id);
    let others = all_topics.iter().filter(|topic| !active.contains(topic));
    let others: Vec<&str> = others.flat_map(cards).copied().collect();
    let masteries = progress.masteries(&others);
    let seen = others.iter().zip(masteries).filter(|(_, mastery)| *mastery != Mastery::New).map(|(id, _)| *id);
    let new = interleave(&active.iter().map(cards).collect::<Vec<_>>());
    Schedule::new(new.into_iter().chain(seen), progress, now)
}

/// Returns the topics being studied: the selected ones that exist, or all topics if there are none.
pub fn active_topics(all_topics: &[&'static Topic], selected_ids: &[String]) -> Vec<&'static Topic> {
    let chosen: Vec<&Topic> =
        all_topics.iter().copied().filter(|topic| selected_ids.iter().any(|id| id == topic.id)).collect();
    if chosen.is_empty() { all_topics.to_vec() } else { chosen }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::study::progress::{Review, StudySettings};
    use crate::study::scheduler::Day;
    use faultline_model::prng;
    use rand::RngExt;

    #[test]
    fn new_cards_are_interleaved_from_selected_topics_only() {
        let all_topics: Vec<&Topic> = content::published_topics().collect();
        let now = LocalTime { at: 1_764_000_000_000, utc_offset_min: 0 };
        let topics = |selected_ids: &[&str], progress: &Progress| {
            let selected_ids: Vec<String> = selected_ids.iter().map(|id| (*id).to_owned()).collect();
            let plan = schedule(&all_topics, &selected_ids, progress, now).plan(|_| true);
            let mut topics: Vec<&str> =
                plan.queue.iter().filter_map(|id| content::topic_of_card(id)).map(|topic| topic.id).collect();
            topics.dedup();
            topics
        };
        let none = Progress::default();
        assert_eq!(topics(&[], &none), ["reliability", "fault-tolerance", "single-leader", "multi-leader"]);
        assert_eq!(topics(&["cap", "quorums"], &none), ["quorums", "cap", "quorums", "cap"]);
        assert_eq!(topics(&["no-such"], &none).len(), 4, "falls back to all topics");
        // A card seen in another topic is still reviewed when due.
        let mut progress = Progress::default();
        let card = content::card_ids("sharding")[0];
        progress.merge(&[Review::parse(&format!("{card},1763700000000,again,choice,,0")).expect("a review")]);
        assert_eq!(topics(&["cap"], &progress), ["sharding", "cap"]);
    }

    /// A simulated student preparing for an exam, who gets 65% of new cards and 88% of reviews right.
    struct Student {
        selected_ids: Vec<String>,
        progress: Progress,
        rng: prng::SimRng,
    }

    impl Student {
        /// Answers one day's queue and returns the number of answers.
        fn study(&mut self, day: u64) -> usize {
            let all_topics: Vec<&Topic> = content::published_topics().collect();
            for n_answers in 0.. {
                let now = LocalTime { at: (day * 24 + 19) * 3_600_000 + n_answers * 30_000, utc_offset_min: 0 };
                let plan = schedule(&all_topics, &self.selected_ids, &self.progress, now).plan(|_| true);
                let Some(card) = plan.queue.first() else { return n_answers as usize };
                let is_new = self.progress.latest(card).is_none();
                let rating = if self.rng.random_bool(if is_new { 0.65 } else { 0.88 }) { "good" } else { "again" };
                let line = format!("{card},{},{rating},choice,,0", now.at);
                self.progress.merge(&[Review::parse(&line).expect("a review")]);
            }
            unreachable!("the daily queue is finite")
        }

        /// Returns (cards seen, total cards) for each selected topic.
        fn seen(&self) -> Vec<(usize, usize)> {
            let count = |id: &String| self.progress.count(content::card_ids(id).iter().copied());
            self.selected_ids.iter().map(count).map(|counts| (counts.n_answered, counts.n_cards)).collect()
        }
    }

    #[test]
    fn a_break_neither_overloads_a_day_nor_leaves_cards_unseen() {
        const FIRST: u64 = 20_000;
        const EXAM: u64 = FIRST + 50;
        let selected_ids = ["single-leader", "quorums", "cap", "sharding", "consensus"].map(str::to_owned).to_vec();
        let settings = StudySettings { at: 1, exam: Some(Day(EXAM as i64)), ..StudySettings::default() };
        let rng = prng::stream(1, "three weeks and a break", "student");
        let mut student = Student { selected_ids, progress: Progress::from_settings(settings), rng };
        let before: Vec<usize> = (FIRST..FIRST + 21).map(|day| student.study(day)).collect();
        assert!(student.seen().iter().all(|(n_seen, _)| *n_seen > 5), "{:?}", student.seen());
        let usual = before[7..].iter().sum::<usize>() / 14;
        let after: Vec<usize> = (FIRST + 28..EXAM).map(|day| student.study(day)).collect();
        assert!(after.iter().all(|n_answers| *n_answers <= 2 * usual), "usually {usual}, then {after:?}");
        assert!(student.seen().iter().all(|(n_seen, n_cards)| n_seen == n_cards), "{:?}", student.seen());
    }
}
