//! The review schedule at a point in time, and today's queue derived from it.

use faultline_platform::local_date::{Day, LocalTime};

use super::backlog::{self, BACKLOG_PER_DAY_MAX};
use super::forecast::{exceeds_daily_cap, new_card_quota};
use super::fsrs_state::{CardMemory, ReviewStep, Scheduler};
use crate::progress::{Progress, StudySettings, sorted_indices};

/// All cards with their memory states at a point in time.
pub struct Schedule<'a> {
    pub(super) scheduler: Scheduler,
    pub settings: StudySettings,
    /// Today's quota of new cards.
    pub new_today: usize,
    pub today: Day,
    /// The cards in the order they are introduced. Unseen ones have no memory state.
    pub(super) cards: Vec<(&'a str, Option<CardMemory>)>,
    /// How many of `cards` share the quota of new cards. The rest are only reviewed.
    n_planned: usize,
    /// Cards overdue since a break, in the order they will be asked.
    pub(super) backlog: Vec<&'a str>,
    /// Number of backlog cards scheduled for today.
    pub(super) n_backlog_today: usize,
    /// The day of return from a break, while a backlog remains. No new cards are introduced until it is cleared.
    pub returned_on: Option<Day>,
}

/// Today's queue and its statistics.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct DailyPlan<'a> {
    /// Due cards (most overdue first), then new cards in order, then cards missed today.
    pub queue: Vec<&'a str>,
    /// Number of reviews in the queue, including cards missed today.
    pub n_due: usize,
    /// Number of new cards in the queue.
    pub n_new: usize,
    /// Days until the next non-empty queue after today, and the number of reviews due then.
    pub next: Option<(u32, usize)>,
    /// Number of backlog cards postponed to later days.
    pub n_postponed: usize,
    /// Number of unseen cards that are not in today's queue.
    pub n_unseen: usize,
}

impl<'a> Schedule<'a> {
    /// Replays the review log for `cards`, given in the order they are introduced.
    pub fn new(cards: impl Iterator<Item = &'a str>, progress: &Progress, now: LocalTime) -> Schedule<'a> {
        Schedule::with_reviews(cards.collect(), &[], progress, now)
    }

    /// Like [`Self::new`], and also reviews the `seen` cards of other topics, which do not use up the quota.
    pub fn with_reviews(mut ids: Vec<&'a str>, seen: &[&'a str], progress: &Progress, now: LocalTime) -> Schedule<'a> {
        let settings = progress.settings;
        let today = now.day();
        let scheduler = Scheduler::new(settings.retention_percent);

        let n_planned = ids.len();
        ids.extend(seen);
        let histories = review_histories(&ids, progress, now);

        let answered = progress.reviews().iter().filter(|review| review.rating.is_some() && !review.is_far_after(now));
        let returned_on = backlog::return_day(answered.map(|review| review.day(now)), today);
        let overdue = returned_on.map_or_else(Vec::new, |day| overdue_cards(&scheduler, &ids, &histories, day));

        let cards = ids.into_iter().zip(histories).map(|(id, steps)| (id, scheduler.replay(&steps))).collect();
        let mut schedule = Schedule {
            scheduler,
            settings,
            new_today: 0,
            today,
            cards,
            n_planned,
            backlog: Vec::new(),
            n_backlog_today: 0,
            returned_on: None,
        };

        let (n_seen, n_cards) = schedule.n_seen();
        let n_unseen_before_today = n_cards - n_seen + schedule.n_started();
        if let Some(returned_on) = returned_on
            && overdue.len() > BACKLOG_PER_DAY_MAX
            && schedule.has_time_to_catch_up(overdue.len(), n_unseen_before_today)
        {
            schedule.catch_up(returned_on, overdue);
        }
        // No new cards are introduced while a backlog remains.
        if schedule.returned_on.is_none() {
            schedule.new_today = new_card_quota(settings, today, n_unseen_before_today);
        }
        schedule
    }

    /// Returns whether catching up would take less than half the days until the exam, and leave enough of them for the
    /// unseen cards.
    fn has_time_to_catch_up(&self, n_overdue: usize, n_unseen: usize) -> bool {
        let Some(exam) = self.settings.exam.filter(|exam| *exam >= self.today) else { return true };

        let n_days_needed = backlog::n_days_to_clear(n_overdue);
        let n_days_after = exam.since(self.today).saturating_sub(n_days_needed);
        n_days_after > n_days_needed && !exceeds_daily_cap(self.settings, n_unseen, n_days_after)
    }

    /// Spreads the cards that were overdue at the return over several days.
    fn catch_up(&mut self, returned_on: Day, overdue: Vec<OverdueCard<'a>>) {
        let n_done = overdue.iter().filter(|overdue| overdue.answered == Some(self.today)).count();
        let backlog: Vec<&str> =
            overdue.iter().filter(|overdue| overdue.answered.is_none()).map(|overdue| overdue.id).collect();
        if backlog.len() + n_done > 0 {
            self.n_backlog_today = backlog::daily_share(backlog.len() + n_done, self.today.since(returned_on))
                .saturating_sub(n_done)
                .min(backlog.len());
            self.backlog = backlog;
            self.returned_on = Some(returned_on);
        }
    }

    /// Iterates over the memory states of the cards that have been seen.
    pub(super) fn memories(&self) -> impl Iterator<Item = &CardMemory> {
        self.cards.iter().filter_map(|(_, memory)| memory.as_ref())
    }

    /// Counts the planned cards first seen today.
    pub fn n_started(&self) -> usize {
        let memories = self.cards[..self.n_planned].iter().filter_map(|(_, memory)| memory.as_ref());
        memories.filter(|memory| memory.first == self.today).count()
    }

    /// Builds today's queue from the cards that pass `filter`. The quota of new cards is shared by all cards.
    pub fn plan(&self, filter: impl Fn(&str) -> bool) -> DailyPlan<'a> {
        let n_new_max = self.new_today.saturating_sub(self.n_started());
        let postponed = &self.backlog[self.n_backlog_today..];

        let mut plan = DailyPlan::default();
        let mut due = Vec::new();
        let mut new = Vec::new();
        let mut again = Vec::new();
        for (id, memory) in self.cards.iter().filter(|(id, _)| filter(id)) {
            match memory {
                None if new.len() < n_new_max => new.push(*id),
                None => plan.n_unseen += 1,
                Some(_) if postponed.contains(id) => plan.n_postponed += 1,
                // Missed today, so it is asked again at the end of the queue.
                Some(memory) if memory.is_again && memory.last >= self.today => {
                    insert_ranked(&mut again, memory.last_at, id)
                }
                Some(memory) => match self.scheduler.due(memory) {
                    due_on if due_on <= self.today => insert_ranked(&mut due, due_on, id),
                    due_on => plan.next = Some(merge_next_due(plan.next, due_on.since(self.today))),
                },
            }
        }

        plan.next = self.next_queue(&plan);
        plan.n_due = due.len() + again.len();
        plan.n_new = new.len();

        let due = due.into_iter().map(|(_, id)| id);
        let again = again.into_iter().map(|(_, id)| id);
        plan.queue = due.chain(new).chain(again).collect();
        plan
    }

    /// Returns a plan's next queue, which is tomorrow's if postponed or new cards are waiting.
    fn next_queue(&self, plan: &DailyPlan) -> Option<(u32, usize)> {
        let n_due_tomorrow = if let Some((1, n)) = plan.next { n } else { 0 };
        if plan.n_postponed > 0 {
            return Some((1, n_due_tomorrow + backlog::daily_share(plan.n_postponed, 1)));
        }

        let has_new_tomorrow =
            plan.n_unseen > 0 && new_card_quota(self.settings, self.today.plus(1), plan.n_unseen) > 0;
        if has_new_tomorrow { Some((1, n_due_tomorrow)) } else { plan.next }
    }

    /// Returns a card's next interval in days for each rating, from Again to Easy.
    pub fn intervals(&self, card: &str) -> [u32; 4] {
        let memory = self.cards.iter().find(|(id, _)| *id == card).and_then(|(_, memory)| memory.as_ref());
        self.scheduler.intervals(memory, self.today)
    }
}

/// Returns the rated reviews of each card in `ids`, in time order.
fn review_histories(ids: &[&str], progress: &Progress, now: LocalTime) -> Vec<Vec<ReviewStep>> {
    let order = sorted_indices(ids);
    let mut histories: Vec<Vec<ReviewStep>> = ids.iter().map(|_| Vec::new()).collect();
    for review in progress.reviews().iter().filter(|review| !review.is_far_after(now)) {
        if let Some(rating) = review.rating
            && let Ok(index) = order.binary_search_by(|at| ids[*at].cmp(&review.card))
        {
            histories[order[index]].push(ReviewStep { day: review.day(now), at: review.at, rating });
        }
    }
    histories
}

/// A card that was due when the student returned from a break.
struct OverdueCard<'a> {
    id: &'a str,
    /// The day of its first review since then.
    answered: Option<Day>,
}

/// Lists the cards that were due on the day of return, most overdue first.
fn overdue_cards<'a>(
    scheduler: &Scheduler,
    ids: &[&'a str],
    histories: &[Vec<ReviewStep>],
    returned_on: Day,
) -> Vec<OverdueCard<'a>> {
    let mut overdue = Vec::new();
    for (id, steps) in ids.iter().zip(histories) {
        let (before, since) = steps.split_at(steps.partition_point(|step| step.day < returned_on));
        let due = scheduler.replay(before).map(|memory| scheduler.due(&memory));
        if let Some(due) = due.filter(|due| *due <= returned_on) {
            let answered = since.first().map(|step| step.day);
            let index = overdue.partition_point(|(before, _): &(Day, OverdueCard)| *before <= due);
            overdue.insert(index, (due, OverdueCard { id, answered }));
        }
    }
    overdue.into_iter().map(|(_, overdue)| overdue).collect()
}

/// Inserts a card into a list sorted by rank, after any of equal rank.
fn insert_ranked<'a, R: PartialOrd>(list: &mut Vec<(R, &'a str)>, rank: R, id: &'a str) {
    let index = list.partition_point(|(before, _)| *before <= rank);
    list.insert(index, (rank, id));
}

/// Updates the earliest (days until due, number of cards) with a card that is due in `days`.
fn merge_next_due(next: Option<(u32, usize)>, days: u32) -> (u32, usize) {
    match next {
        Some((known, n)) if known < days => (known, n),
        Some((known, n)) if known == days => (known, n + 1),
        _ => (days, 1),
    }
}

#[cfg(test)]
pub(super) mod tests {
    use expect_test::{Expect, expect};
    use faultline_model::units::prng;
    use faultline_platform::content;
    use rand::RngExt;

    use super::*;
    use crate::progress::Review;

    const HOUR_MS: u64 = 3_600_000;
    const DAY_MS: u64 = 24 * HOUR_MS;
    pub const CARDS: [&str; 6] = ["f", "e", "d", "c", "b", "a"];

    /// Noon of a day, in UTC.
    pub fn noon(day: u64) -> LocalTime {
        LocalTime { at: day * DAY_MS + 12 * HOUR_MS, utc_offset_min: 0 }
    }

    /// Builds a review log from reviews written as `card day.hour rating`.
    pub fn progress(reviews: &str) -> Progress {
        let mut progress = Progress::default();
        progress.settings.new_per_day = 2;
        for text in reviews.split(", ").filter(|text| !text.is_empty()) {
            let [card, time, rating] = text.split(' ').collect::<Vec<_>>()[..] else { panic!("{text}") };
            let (day, hour) = time.split_once('.').expect("a day and an hour");
            let [day, hour] = [day, hour].map(|number| number.parse::<u64>().expect("a number"));
            let line = format!("{card},{},{rating},recall,,0", day * DAY_MS + hour * HOUR_MS);
            progress.merge(&[Review::parse(&line).expect("a review")]);
        }
        progress
    }

    fn check(reviews: &str, day: u64, expect: Expect) {
        let progress = progress(reviews);
        let plan = Schedule::new(CARDS.into_iter(), &progress, noon(day)).plan(|_| true);
        let next = plan.next.map_or("never".to_owned(), |(days, n)| format!("{n} in {days} days"));
        expect.assert_eq(&format!("{} · {} due, {} new · {next}", plan.queue.join(" "), plan.n_due, plan.n_new));
    }

    #[test]
    fn the_queue_has_due_then_new_then_missed_cards() {
        check("", 100, expect!["f e · 0 due, 2 new · 0 in 1 days"]);
        check("f 100.9 good", 100, expect!["e · 0 due, 1 new · 0 in 1 days"]);
        check("f 100.9 again", 100, expect!["e f · 1 due, 1 new · 0 in 1 days"]);
        check("f 100.9 again, e 100.10 hard", 100, expect!["f · 1 due, 0 new · 1 in 1 days"]);
        check("f 100.9 good, e 100.10 hard", 100, expect![" · 0 due, 0 new · 1 in 1 days"]);
        check("f 100.9 good, e 100.10 hard", 101, expect!["e d c · 1 due, 2 new · 1 in 1 days"]);
        check("f 100.9 good, e 100.10 hard", 110, expect!["e f d c · 2 due, 2 new · 0 in 1 days"]);
        // Missed yesterday, so it is the most overdue.
        check("f 100.9 good, e 101.10 again", 102, expect!["e f d c · 2 due, 2 new · 0 in 1 days"]);
    }

    #[test]
    fn two_missed_cards_alternate() {
        check("e 100.9 again, f 100.10 again", 100, expect!["e f · 2 due, 0 new · 0 in 1 days"]);
        check("e 100.9 again, f 100.10 again, e 100.11 again", 100, expect!["f e · 2 due, 0 new · 0 in 1 days"]);
    }

    #[test]
    fn an_undone_review_leaves_no_trace() {
        check("f 100.9 undone", 100, expect!["f e · 0 due, 2 new · 0 in 1 days"]);
    }

    #[test]
    fn a_future_dated_review_is_ignored_until_its_time() {
        let future_dated = "f 100.9 good, f 4000.9 easy";
        check(future_dated, 101, expect!["e d · 0 due, 2 new · 1 in 1 days"]);
        check(future_dated, 103, expect!["f e d · 1 due, 2 new · 0 in 1 days"]);
        // A clock that is an hour fast is tolerated.
        check("f 100.13 good", 100, expect!["e · 0 due, 1 new · 0 in 1 days"]);
    }

    #[test]
    fn reviews_before_4_am_count_for_the_previous_day() {
        check("f 101.2 good, e 101.3 good", 101, expect!["d c · 0 due, 2 new · 2 in 1 days"]);
        check("f 101.2 good, e 101.3 good", 102, expect!["f e d c · 2 due, 2 new · 0 in 1 days"]);
    }

    #[test]
    fn a_filter_limits_the_queue_but_shares_the_new_card_quota() {
        let progress = progress("f 100.9 good, a 90.9 good");
        let schedule = Schedule::new(CARDS.into_iter(), &progress, noon(100));
        let plan = schedule.plan(|id| matches!(id, "a" | "b" | "c"));
        assert_eq!(plan.queue, ["a", "c"]);
        assert_eq!((plan.n_due, plan.n_new), (1, 1));
    }

    #[test]
    fn catching_up_never_takes_the_days_that_an_exam_needs() {
        let ids: Vec<String> = (0..400).map(|n| format!("card-{n}")).collect();
        let first_day: Vec<String> = ids[..30].iter().map(|id| format!("{id} 100.9 good")).collect();
        let mut progress = progress(&first_day.join(", "));

        // The student returns on day 110.
        for (exam, n_cards, expected) in
            [(111, 60, (30, 30, 0)), (120, 400, (30, 40, 0)), (120, 60, (20, 0, 10)), (105, 60, (20, 0, 10))]
        {
            progress.settings.exam = Some(Day(exam));
            let plan = Schedule::new(ids[..n_cards].iter().map(String::as_str), &progress, noon(110)).plan(|_| true);
            assert_eq!((plan.n_due, plan.n_new, plan.n_postponed), expected, "{n_cards} cards by day {exam}");
        }
    }

    /// Results of a simulated month: the student studies every evening, with ten new cards a day, and recalls each card
    /// with its predicted probability.
    struct Month {
        n_seen: usize,
        /// Number of answers in the longest session.
        longest_session: u64,
        /// Number of due reviews. `n_known` of them were recalled.
        n_asked: usize,
        n_known: usize,
    }

    fn month() -> Month {
        let ids: Vec<&str> =
            content::published_topics().flat_map(|topic| content::card_ids(topic.id)).copied().collect();
        let mut rng = prng::stream(1, "a month of study", "student");
        let mut progress = Progress::default();
        let mut month = Month { n_seen: 0, longest_session: 0, n_asked: 0, n_known: 0 };
        for day in 1_000..1_030 {
            for n_today in 0.. {
                let now = LocalTime { at: day * DAY_MS + 19 * HOUR_MS + n_today * 30_000, utc_offset_min: 0 };
                let schedule = Schedule::new(ids.iter().copied(), &progress, now);
                let Some(card) = schedule.plan(|_| true).queue.first().copied() else { break };
                let memory = schedule.cards.iter().find(|(id, _)| *id == card).and_then(|(_, memory)| *memory);
                let before = memory.map(|memory| f64::from(memory.retrievability(schedule.today)));
                let is_known = rng.random_bool(before.unwrap_or(0.6));
                match before {
                    None => month.n_seen += 1,
                    // Skip same-day repeats, whose predicted recall is certain.
                    Some(recall) if recall > 0.999 => {}
                    Some(_) => {
                        (month.n_asked, month.n_known) = (month.n_asked + 1, month.n_known + usize::from(is_known))
                    }
                }
                let rating = if is_known { "good" } else { "again" };
                let line = format!("{card},{},{rating},recall,,0", now.at);
                progress.merge(&[Review::parse(&line).expect("a review")]);
                month.longest_session = month.longest_session.max(n_today + 1);
                assert!(n_today < 150, "day {day} does not end");
            }
        }
        month
    }

    #[test]
    fn a_simulated_month_has_short_sessions_and_meets_the_retention() {
        let Month { n_seen, longest_session, n_asked, n_known } = month();
        assert_eq!(n_seen, 300, "ten new cards every day");
        assert!((30..90).contains(&longest_session), "{longest_session} cards on the longest evening");
        // The default desired retention is 90%. The result can be lower, because a card missed yesterday decays faster
        // than the minimum interval of one day.
        let share = n_known as f64 / n_asked as f64;
        assert!((0.85..0.93).contains(&share), "{n_known} of {n_asked} known");
    }
}
