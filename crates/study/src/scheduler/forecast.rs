//! The daily quota of new cards, the forecast of future reviews, and the history of past ones.

use faultline_platform::local_date::{Day, LocalTime};

use super::backlog;
use super::fsrs_state::CardMemory;
use super::schedule::Schedule;
use crate::progress::{Progress, StudySettings};

/// Maximum number of new cards per day before an exam, unless the student has chosen a higher pace.
const BEFORE_EXAM_MAX: usize = 40;

/// Returns the quota of new cards for a day that starts with `n_unseen` unseen cards.
///
/// With an exam date, the unseen cards are spread over the remaining days, keeping the last day and a tenth of the
/// others for review. The quota is recomputed daily, so it absorbs skipped days. It has a daily cap, even if some cards
/// then remain unseen.
pub fn new_card_quota(settings: StudySettings, day: Day, n_unseen: usize) -> usize {
    match settings.exam.map_or(0, |exam| exam.since(day)) as usize {
        0 => settings.new_per_day.into(),
        n_days => per_day(n_unseen, n_days).min(daily_cap(settings)),
    }
}

/// Returns whether seeing `n_unseen` cards in `n_days` would exceed the daily cap.
pub fn exceeds_daily_cap(settings: StudySettings, n_unseen: usize, n_days: u32) -> bool {
    per_day(n_unseen, n_days.max(1) as usize) > daily_cap(settings)
}

fn daily_cap(settings: StudySettings) -> usize {
    BEFORE_EXAM_MAX.max(settings.new_per_day.into())
}

fn per_day(n_unseen: usize, n_days: usize) -> usize {
    let n_before_eve = (n_days - 1).max(1);
    n_unseen.div_ceil(n_before_eve - n_before_eve / 10)
}

impl Schedule<'_> {
    /// Returns (cards seen, total cards).
    pub fn n_seen(&self) -> (usize, usize) {
        (self.memories().count(), self.cards.len())
    }

    /// Returns whether the exam is too soon to see every card before it.
    pub fn is_exam_too_near(&self) -> bool {
        let (n_seen, n_cards) = self.n_seen();
        let n_days = self.settings.exam.map_or(0, |exam| exam.since(self.today));
        n_days > 0 && exceeds_daily_cap(self.settings, n_cards - n_seen + self.n_started(), n_days)
    }

    /// Forecasts [reviews, new cards] for each of `n_days`, starting today. Assumes that the student answers every card
    /// and rates it Good.
    pub fn forecast(&self, n_days: u32) -> Vec<[usize; 2]> {
        let mut memories = Vec::new();
        let mut backlog = Vec::new();
        let mut n_unseen = 0;
        for (id, memory) in &self.cards {
            match memory {
                Some(memory) if self.backlog.contains(id) => backlog.push(*memory),
                Some(memory) => memories.push(*memory),
                None => n_unseen += 1,
            }
        }

        let mut days = Vec::new();
        for day in (0..n_days).map(|ahead| self.today.plus(ahead)) {
            let after_good = |memory: &CardMemory| self.scheduler.after_good(Some(memory), day).unwrap_or(*memory);

            let mut n_due = 0;
            for memory in memories.iter_mut().filter(|memory| self.scheduler.due(memory) <= day) {
                n_due += 1;
                *memory = after_good(memory);
            }

            let is_catching_up = !backlog.is_empty();
            let n_from_backlog = self.n_from_backlog(day, backlog.len());
            memories.extend(backlog.drain(..n_from_backlog).map(|memory| after_good(&memory)));

            let n_new = self.quota_left(day, n_unseen, is_catching_up).min(n_unseen);
            n_unseen -= n_new;
            if let Some(new) = self.scheduler.after_good(None, day) {
                memories.extend(std::iter::repeat_n(new, n_new));
            }

            days.push([n_due + n_from_backlog, n_new]);
        }
        days
    }

    /// Returns how many of the `n_left` cards in the backlog are asked on `day`.
    fn n_from_backlog(&self, day: Day, n_left: usize) -> usize {
        if day == self.today {
            return self.n_backlog_today;
        }
        let days_since_return = self.returned_on.map_or(0, |returned_on| day.since(returned_on));
        backlog::daily_share(n_left, days_since_return)
    }

    /// Returns how many new cards may still be started on `day`.
    fn quota_left(&self, day: Day, n_unseen: usize, is_catching_up: bool) -> usize {
        if day == self.today {
            self.new_today.saturating_sub(self.n_started())
        } else if is_catching_up {
            0
        } else {
            new_card_quota(self.settings, day, n_unseen)
        }
    }
}

/// Counts the reviews on each of the last `n_days`, oldest first and ending today.
pub fn reviews_per_day(progress: &Progress, now: LocalTime, n_days: usize) -> Vec<usize> {
    let today = now.day();
    let mut counts = vec![0; n_days];
    for review in progress.reviews().iter().filter(|review| review.rating.is_some()) {
        let day = review.day(now);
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
    use crate::scheduler::schedule::tests::{CARDS, noon, progress};

    #[test]
    fn the_calendar_counts_each_review_once() {
        let progress = progress("f 97.9 good, e 100.9 good, d 100.9 again, c 60.9 hard, x 100.9 good");
        assert_eq!(reviews_per_day(&progress, noon(100), 5), [0, 1, 0, 0, 3]);
        assert_eq!(reviews_per_day(&progress, noon(99), 3), [1, 0, 0]);
    }

    #[test]
    fn the_forecast_counts_due_and_new_cards() {
        let progress = progress("f 97.9 good, e 100.9 good, d 100.9 again, c 60.9 hard");
        let schedule = Schedule::new(CARDS.into_iter(), &progress, noon(100));
        // Two cards were new today, which fills the quota. The last two are new tomorrow and due two days later.
        assert_eq!(schedule.forecast(4), [[3, 0], [1, 2], [1, 0], [3, 0]]);
    }

    /// Returns the new cards on each day before an exam, for a student who follows the plan except on days off.
    fn until_exam(mut n_unseen: usize, n_days: i64, is_day_off: fn(i64) -> bool) -> Vec<usize> {
        let settings = StudySettings { exam: Some(Day(n_days)), ..StudySettings::default() };
        let day = |day| {
            let n_new = if is_day_off(day) { 0 } else { new_card_quota(settings, Day(day), n_unseen) };
            n_unseen -= n_new;
            n_new
        };
        (0..n_days).map(day).collect()
    }

    #[test]
    fn before_an_exam_every_card_is_seen_and_the_last_days_bring_few_new_ones() {
        for (n_cards, n_days) in [(480, 60), (330, 14), (300, 90), (50, 3), (7, 1), (20, 200)] {
            for is_day_off in [|_| false, |day| day % 7 == 4] {
                let new = until_exam(n_cards, n_days, is_day_off);
                assert_eq!(new.iter().sum::<usize>(), n_cards, "{new:?}");
                let last: usize = new[new.len() - new.len() / 8..].iter().sum();
                assert!(last * 8 <= n_cards, "{last} of {n_cards} in the last eighth of the days: {new:?}");
            }
        }
        assert_eq!(until_exam(60, 7, |_| false), [10, 10, 10, 10, 10, 10, 0]);
        // The daily cap holds even if cards remain unseen.
        assert!(until_exam(600, 7, |_| false).iter().all(|n_new| *n_new == BEFORE_EXAM_MAX));
        // It does not slow down a student who has chosen a higher pace.
        let eager = StudySettings { exam: Some(Day(3)), new_per_day: 100, ..StudySettings::default() };
        assert_eq!((new_card_quota(eager, Day(0), 191), exceeds_daily_cap(eager, 191, 3)), (96, false));
        // From the day of the exam, the normal quota applies.
        assert_eq!(new_card_quota(StudySettings { exam: Some(Day(5)), ..StudySettings::default() }, Day(5), 300), 10);
    }
}
