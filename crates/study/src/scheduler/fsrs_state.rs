//! A card's FSRS memory state, replayed from its reviews, and the intervals that follow from it.

use faultline_platform::local_date::Day;
use fsrs::{DEFAULT_PARAMETERS, FSRS, FSRSItem, FSRSReview, MemoryState};

use crate::progress::Rating;

/// Maximum review interval, in days.
const INTERVAL_MAX: f32 = 36_500.0;

/// A card's FSRS state (stability and difficulty) and its review dates.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct CardMemory {
    state: MemoryState,
    /// The day of the first review.
    pub first: Day,
    /// The day of the latest review.
    pub last: Day,
    /// Time of the latest review as Unix milliseconds.
    pub last_at: u64,
    /// Whether the latest rating was Again.
    pub is_again: bool,
}

/// The parts of a review that FSRS needs.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ReviewStep {
    pub day: Day,
    pub at: u64,
    pub rating: Rating,
}

/// Computes review intervals for a desired retention.
pub struct Scheduler {
    fsrs: FSRS,
    retention: f32,
}

impl Scheduler {
    /// Creates a scheduler for a desired retention within [`crate::progress::StudySettings::RETENTION_PERCENT`].
    pub fn new(retention_percent: u8) -> Scheduler {
        let Ok(fsrs) = FSRS::new(&DEFAULT_PARAMETERS) else { unreachable!("the crate's own parameters are valid") };
        Scheduler { fsrs, retention: f32::from(retention_percent) / 100.0 }
    }

    /// Replays a card's reviews, in time order, into its memory state. Returns `None` if there are none.
    pub fn replay(&self, steps: &[ReviewStep]) -> Option<CardMemory> {
        let first = steps.first()?;
        let last = steps.last()?;
        let mut day = first.day;
        let review = |step: &ReviewStep| {
            // Days never run backwards, despite clock changes and travel between time zones.
            let delta_t = step.day.since(day);
            day = day.max(step.day);
            FSRSReview { rating: step.rating as u32 + 1, delta_t }
        };
        let reviews = steps.iter().map(review).collect();
        let state = self.fsrs.memory_state(FSRSItem { reviews }, None).ok()?;
        Some(CardMemory {
            state,
            first: first.day,
            last: day,
            last_at: last.at,
            is_again: last.rating == Rating::Again,
        })
    }

    /// Returns the card's due day. After Again it is due the same day.
    pub fn due(&self, memory: &CardMemory) -> Day {
        memory.last.plus(if memory.is_again { 0 } else { self.interval(memory.state.stability) })
    }

    /// Returns the next interval in days for each rating, from Again to Easy.
    pub fn intervals(&self, memory: Option<&CardMemory>, today: Day) -> [u32; 4] {
        let elapsed = memory.map_or(0, |memory| today.since(memory.last));
        let Ok(next) = self.fsrs.next_states(memory.map(|memory| memory.state), self.retention, elapsed) else {
            return [0, 1, 1, 1];
        };
        [0, self.days(next.hard.interval), self.days(next.good.interval), self.days(next.easy.interval)]
    }

    /// Returns the memory state after a Good review on day `on`.
    pub fn after_good(&self, memory: Option<&CardMemory>, on: Day) -> Option<CardMemory> {
        let elapsed = memory.map_or(0, |memory| on.since(memory.last));
        let next = self.fsrs.next_states(memory.map(|memory| memory.state), self.retention, elapsed).ok()?;
        let first = memory.map_or(on, |memory| memory.first);
        Some(CardMemory { state: next.good.memory, first, last: on, last_at: 0, is_again: false })
    }

    fn interval(&self, stability: f32) -> u32 {
        self.days(self.fsrs.next_interval(Some(stability), self.retention, 0))
    }

    /// Rounds an interval to whole days, at least one.
    fn days(&self, interval: f32) -> u32 {
        interval.round().clamp(1.0, INTERVAL_MAX) as u32
    }
}

#[cfg(test)]
impl CardMemory {
    /// Returns the predicted probability of recall on day `on`, for simulated students.
    pub fn retrievability(&self, on: Day) -> f32 {
        fsrs::current_retrievability(self.state, on.since(self.last) as f32, fsrs::FSRS6_DEFAULT_DECAY)
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    /// Parses a history such as `again 0, good 3`: each rating with the days since the previous one.
    fn steps(text: &str) -> Vec<ReviewStep> {
        let mut day = Day(20_000);
        let step = |(at, text): (usize, &str)| {
            let (name, days) = text.split_once(' ').expect("a rating and days");
            day = day.plus(days.parse().expect("days"));
            let names = ["again", "hard", "good", "easy"];
            let rating = Rating::ALL[names.iter().position(|it| *it == name).expect("a rating")];
            ReviewStep { day, at: at as u64, rating }
        };
        text.split(", ").enumerate().map(step).collect()
    }

    fn memory(text: &str) -> CardMemory {
        Scheduler::new(90).replay(&steps(text)).expect("some reviews")
    }

    /// The expected values come from the tests of `fsrs-rs`.
    #[test]
    fn memory_states_match_the_fsrs_reference_values() {
        let MemoryState { stability, difficulty } = memory("again 0, good 0, good 1, good 3, good 8, good 21").state;
        assert!((stability - 53.62691).abs() < 1e-4 && (difficulty - 6.357_486_7).abs() < 1e-4);
        for (rating, stability, difficulty) in [
            ("again", 0.212, 6.4133),
            ("hard", 1.2931, 5.112_170_7),
            ("good", 2.3065, 2.118_104),
            ("easy", 8.2956, 1.0),
        ] {
            assert_eq!(memory(&format!("{rating} 0")).state, MemoryState { stability, difficulty });
        }
    }

    /// `tests/e2e/unit/fsrs.test.js` checks the same table against `ts-fsrs`.
    #[test]
    fn memory_states_and_intervals_match_ts_fsrs() {
        let is_near = |ours: f32, theirs: f32| (ours - theirs).abs() <= 2e-4 * theirs.abs() + 1e-5;
        let mut n_lines = 0;
        for line in include_str!("../../../../tests/native/fsrs.txt").lines() {
            let (history, rest) = line.split_once(": ").expect("a history and its outcome");
            let numbers: Vec<f32> = rest.split(' ').map(|number| number.parse().expect("a number")).collect();
            let state = memory(history).state;
            assert!(is_near(state.stability, numbers[0]) && is_near(state.difficulty, numbers[1]), "{line}: {state:?}");
            for (at, retention_percent) in [80, 90, 97].into_iter().enumerate() {
                let ours = Scheduler::new(retention_percent).interval(state.stability) as f32;
                // Allow one day for rounding differences.
                assert!((ours - numbers[at + 2]).abs() <= 1.0 + 2e-4 * ours, "{line}: {ours} at {retention_percent} %");
            }
            n_lines += 1;
        }
        assert!(n_lines > 200);
    }

    #[test]
    fn previewed_intervals_match_the_actual_ones() {
        for history in ["good 0", "again 0, good 0", "easy 0, hard 9, again 30", "good 0, good 2, good 9"] {
            for percent in [80, 90, 97] {
                let scheduler = Scheduler::new(percent);
                let before = scheduler.replay(&steps(history)).expect("some reviews");
                for elapsed in [0, 1, 20] {
                    let previewed = scheduler.intervals(Some(&before), before.last.plus(elapsed));
                    for (rating, previewed) in ["again", "hard", "good", "easy"].iter().zip(previewed) {
                        let after =
                            scheduler.replay(&steps(&format!("{history}, {rating} {elapsed}"))).expect("some reviews");
                        assert_eq!(scheduler.due(&after).since(after.last), previewed, "{history}, {rating} {elapsed}");
                    }
                }
            }
        }
        assert_eq!(Scheduler::new(90).intervals(None, Day(0)), [0, 1, 2, 8]);
    }

    #[test]
    fn a_review_dated_before_the_previous_one_counts_as_the_same_day() {
        let step = |day, at| ReviewStep { day: Day(day), at, rating: Rating::Good };
        let scheduler = Scheduler::new(90);
        let back = scheduler.replay(&[step(100, 1), step(98, 2)]).expect("two reviews");
        let same = scheduler.replay(&[step(100, 1), step(100, 2)]).expect("two reviews");
        assert_eq!(back, same);
        assert!(back.retrievability(Day(90)) == 1.0);
    }

    proptest! {
        #[test]
        fn recall_decays_and_intervals_are_ordered_for_any_history(
            history in prop::collection::vec((0_i64..4, -5_i64..4_000), 1..40),
            percent in 80_u8..=97,
        ) {
            let mut day = 0;
            let steps: Vec<ReviewStep> = history.iter().enumerate().map(|(at, (rating, days))| {
                day += days;
                ReviewStep { day: Day(day), at: at as u64, rating: Rating::ALL[*rating as usize] }
            }).collect();
            let scheduler = Scheduler::new(percent);
            let memory = scheduler.replay(&steps).expect("some reviews");
            let probabilities = [0, 1, 10, 1_000].map(|days| memory.retrievability(memory.last.plus(days)));
            prop_assert!(probabilities[0] == 1.0 && probabilities.windows(2).all(|pair| pair[0] > pair[1] && pair[1] > 0.0));
            let [again, hard, good, easy] = scheduler.intervals(Some(&memory), memory.last.plus(3));
            prop_assert!(again == 0 && 1 <= hard && hard <= good && good <= easy && easy <= 36_500);
            prop_assert!(scheduler.due(&memory) >= memory.last);
        }
    }
}
