//! An exam timer that tolerates changes to the wall clock.
//!
//! Elapsed time is the sum of the intervals between ticks. A forward jump counts in full, as it must when the page was
//! closed, and a backward jump counts as zero. So setting the clock back gains at most one tick interval.

/// Elapsed time of an exam.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ExamClock {
    /// Start time as Unix milliseconds.
    pub started_at: u64,
    /// Milliseconds elapsed up to the last tick.
    pub spent_ms: u64,
    /// Time of the last tick as Unix milliseconds.
    pub last_tick: u64,
}

impl ExamClock {
    /// Starts a clock at `now`.
    pub fn begin(now: u64) -> ExamClock {
        ExamClock { started_at: now, spent_ms: 0, last_tick: now }
    }

    /// Advances the clock to the wall-clock time `now`.
    #[must_use]
    pub fn tick(self, now: u64) -> ExamClock {
        let step_ms = now.saturating_sub(self.last_tick);
        ExamClock { spent_ms: self.spent_ms.saturating_add(step_ms), last_tick: now, ..self }
    }

    /// Returns the wall-clock time at which the limit was or will be reached, as of the last tick.
    pub fn deadline(self, limit_ms: u64) -> u64 {
        let over_ms = self.spent_ms.saturating_sub(limit_ms);
        self.last_tick.saturating_add(self.left_ms(limit_ms)).saturating_sub(over_ms)
    }

    /// Returns the milliseconds left until the limit.
    pub fn left_ms(self, limit_ms: u64) -> u64 {
        limit_ms.saturating_sub(self.spent_ms)
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    /// Asserts the elapsed time after `ticks`, for an exam that started at 1000.
    fn check(ticks: &[u64], spent_ms: u64) {
        let clock = ticks.iter().fold(ExamClock::begin(1_000), |clock, now| clock.tick(*now));
        assert_eq!((clock.spent_ms, clock.started_at), (spent_ms, 1_000), "{ticks:?}");
    }

    #[test]
    fn time_elapses_while_the_page_is_closed() {
        check(&[], 0);
        check(&[1_500, 2_000], 1_000);
        check(&[2_000, 900_000], 899_000);
    }

    #[test]
    fn setting_the_clock_back_gains_no_time() {
        check(&[2_000, 500], 1_000);
        check(&[2_000, 500, 800], 1_300);
        // Set back, then advanced to its earlier value: both intervals really passed.
        check(&[2_000, 1_000, 2_000], 2_000);
    }

    #[test]
    fn remaining_time_saturates() {
        let late = ExamClock::begin(0).tick(u64::MAX).tick(0).tick(u64::MAX);
        assert_eq!((late.left_ms(60_000), late.spent_ms), (0, u64::MAX));
        assert_eq!(ExamClock::begin(5).tick(1_005).left_ms(1_500), 500);
    }

    #[test]
    fn the_deadline_is_the_same_before_and_after_it_passes() {
        let deadline =
            |ticks: &[u64]| ticks.iter().fold(ExamClock::begin(1_000), |clock, now| clock.tick(*now)).deadline(60_000);
        assert_eq!((deadline(&[]), deadline(&[31_000]), deadline(&[500_000])), (61_000, 61_000, 61_000));
        // Set back by 30 s after 30 s.
        assert_eq!(deadline(&[31_000, 1_000]), 31_000);
    }

    proptest! {
        /// Each step is the real time that passes and an optional change to the wall clock.
        #[test]
        fn elapsed_time_is_never_less_than_real_time(
            steps in prop::collection::vec((0_u64..10_000, prop::option::of(0_u64..1_000_000)), 0..40),
        ) {
            let (mut wall, mut passed_ms) = (500_000, 0);
            let mut clock = ExamClock::begin(wall);
            for (passes_ms, set_to) in steps {
                wall += passes_ms;
                clock = clock.tick(wall);
                passed_ms += passes_ms;
                if let Some(set_to) = set_to {
                    wall = set_to;
                    clock = clock.tick(wall);
                }
            }
            prop_assert!(clock.spent_ms >= passed_ms);
        }
    }
}
