//! The days around today: what was done on those before, and what those after will bring.

use super::backlog;
use super::fsrs_state::Memory;
use super::schedule::Schedule;
use crate::platform::local_date::{Day, Moment};
use crate::study::progress::{Pace, Progress};

/// No more cards are new on a day before an exam.
const BEFORE_EXAM_MAX: usize = 40;

/// How many cards are new on a day that begins with so many unseen ones.
///
/// An exam is planned backwards: the last tenth of the time is for what was seen already. Counted anew each day, this
/// takes in what was left out on a day. Nobody reads more than forty a day, so that too many cards do not all come.
pub fn new_on(pace: Pace, day: Day, n_unseen: usize) -> usize {
    match pace.exam.map_or(0, |exam| exam.since(day)) as usize {
        0 => pace.new_a_day.into(),
        n_days => a_day(n_unseen, n_days).min(BEFORE_EXAM_MAX),
    }
}

/// Whether more cards are to be seen in so many days than anybody reads.
pub fn is_too_much(n_unseen: usize, n_days: u32) -> bool {
    a_day(n_unseen, n_days.max(1) as usize) > BEFORE_EXAM_MAX
}

fn a_day(n_unseen: usize, n_days: usize) -> usize {
    n_unseen.div_ceil(n_days - n_days / 10)
}

impl Schedule<'_> {
    /// How many cards were seen, and how many there are.
    pub fn n_seen(&self) -> (usize, usize) {
        (self.memories().count(), self.cards.len())
    }

    /// Whether there is an exam, and too little time to see every card before it.
    pub fn is_exam_too_near(&self) -> bool {
        let (n_seen, n_cards) = self.n_seen();
        let n_days = self.pace.exam.map_or(0, |exam| exam.since(self.today));
        n_days > 0 && is_too_much(n_cards - n_seen + self.n_started(), n_days)
    }

    /// What each of the next days brings, today first, if the student answers all of it and knows it: how many cards
    /// that were seen before, and how many new ones.
    pub fn forecast(&self, n_days: u32) -> Vec<[usize; 2]> {
        let of = |is_waiting| {
            let cards = self.cards.iter().filter(move |(id, _)| self.waiting.contains(id) == is_waiting);
            cards.filter_map(|(_, memory)| *memory).collect::<Vec<Memory>>()
        };
        let (mut memories, mut waiting) = (of(false), of(true));
        let mut n_unseen = self.cards.len() - memories.len() - waiting.len();
        let day = |ahead: u32| {
            let day = self.today.plus(ahead);
            let known = |memory: &Memory| self.scheduler.known(Some(memory), day).unwrap_or(*memory);
            let mut n_due = 0;
            for memory in memories.iter_mut().filter(|memory| self.scheduler.due(memory) <= day) {
                n_due += 1;
                *memory = known(memory);
            }
            let is_catching_up = !waiting.is_empty();
            let n_part = match (ahead, self.back) {
                (0, _) => self.n_waiting_today,
                (_, back) => backlog::part(waiting.len(), back.map_or(0, |back| day.since(back))),
            };
            memories.extend(waiting.drain(..n_part).map(|memory| known(&memory)));
            let n_new = match ahead {
                0 => self.new_today.saturating_sub(self.n_started()),
                _ if is_catching_up => 0,
                _ => new_on(self.pace, day, n_unseen),
            };
            let n_new = n_new.min(n_unseen);
            n_unseen -= n_new;
            memories
                .extend(self.scheduler.known(None, day).into_iter().flat_map(|new| std::iter::repeat_n(new, n_new)));
            [n_due + n_part, n_new]
        };
        (0..n_days).map(day).collect()
    }
}

/// How many reviews there were on each of the days up to today, the oldest day first.
pub fn reviews_a_day(progress: &Progress, now: Moment, n_days: usize) -> Vec<usize> {
    let today = now.day();
    let mut counts = vec![0; n_days];
    for review in progress.reviews().iter().filter(|review| review.rating.is_some()) {
        let day = now.day_of(review);
        if day <= today
            && let Some(from_last) = n_days.checked_sub(1 + today.since(day) as usize)
        {
            counts[from_last] += 1;
        }
    }
    counts
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::study::scheduler::schedule::tests::{CARDS, noon, progress};

    #[test]
    fn the_calendar_counts_each_review_once() {
        let progress = progress("f 97.9 good, e 100.9 good, d 100.9 again, c 60.9 hard, x 100.9 good");
        assert_eq!(reviews_a_day(&progress, noon(100), 5), [0, 1, 0, 0, 3]);
        assert_eq!(reviews_a_day(&progress, noon(99), 3), [1, 0, 0]);
    }

    #[test]
    fn the_forecast_has_what_is_due_and_what_the_pace_makes_new() {
        let progress = progress("f 97.9 good, e 100.9 good, d 100.9 again, c 60.9 hard");
        let schedule = Schedule::new(CARDS.into_iter(), &progress, noon(100));
        // Two were new today, which is the pace; the last two are new tomorrow, and come again two days later.
        assert_eq!(schedule.forecast(4), [[3, 0], [1, 2], [1, 0], [3, 0]]);
    }

    /// How many of so many cards are new on each day until an exam, if the student keeps to the plan but for some days.
    fn until_exam(mut n_unseen: usize, n_days: i64, is_off: fn(i64) -> bool) -> Vec<usize> {
        let pace = Pace { exam: Some(Day(n_days)), ..Pace::default() };
        let day = |day| {
            let n_new = if is_off(day) { 0 } else { new_on(pace, Day(day), n_unseen) };
            n_unseen -= n_new;
            n_new
        };
        (0..n_days).map(day).collect()
    }

    #[test]
    fn before_an_exam_every_card_is_seen_and_the_last_days_bring_few_new_ones() {
        for (n_cards, n_days) in [(480, 60), (330, 14), (300, 90), (50, 3), (7, 1), (20, 200)] {
            for is_off in [|_| false, |day| day % 7 == 4] {
                let new = until_exam(n_cards, n_days, is_off);
                assert_eq!(new.iter().sum::<usize>(), n_cards, "{new:?}");
                let last: usize = new[new.len() - new.len() / 8..].iter().sum();
                assert!(last * 8 <= n_cards, "{last} of {n_cards} in the last eighth of the days: {new:?}");
            }
        }
        // What nobody could read does not come; the plan says so.
        assert!(until_exam(600, 7, |_| false).iter().all(|n_new| *n_new == BEFORE_EXAM_MAX));
        // On the day of the exam and after it, the usual pace holds.
        assert_eq!(new_on(Pace { exam: Some(Day(5)), ..Pace::default() }, Day(5), 300), 10);
    }
}
