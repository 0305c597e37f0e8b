//! An exam timer that tolerates changes to the wall clock.
//!
//! Elapsed time is the sum of the intervals between ticks. A forward jump counts in full, as it must when the page was
//! closed, and a backward jump counts as zero. So setting the clock back gains at most one tick interval.

/// Elapsed time of an exam.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Clock {
    /// Start time as Unix milliseconds.
    pub began: u64,
    /// Milliseconds elapsed up to the last tick.
    pub spent_ms: u64,
    /// Time of the last tick as Unix milliseconds.
    pub seen: u64,
}

impl Clock {
    /// Starts a clock at `now`.
    pub fn begin(now: u64) -> Clock {
        Clock { began: now, spent_ms: 0, seen: now }
    }

    /// Advances the clock to the wall-clock time `now`.
    #[must_use]
    pub fn at(self, now: u64) -> Clock {
        let step_ms = now.saturating_sub(self.seen);
        Clock { spent_ms: self.spent_ms.saturating_add(step_ms), seen: now, ..self }
    }

    /// Returns the wall-clock time at which the limit was or will be reached, as of the last tick.
    pub fn ends(self, limit_ms: u64) -> u64 {
        let over_ms = self.spent_ms.saturating_sub(limit_ms);
        self.seen.saturating_add(self.left_ms(limit_ms)).saturating_sub(over_ms)
    }

    /// Returns the milliseconds left until the limit.
    pub fn left_ms(self, limit_ms: u64) -> u64 {
        limit_ms.saturating_sub(self.spent_ms)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    /// Asserts the elapsed time after `ticks`, for an exam that started at 1000.
    fn check(looks: &[u64], spent_ms: u64) {
        let clock = looks.iter().fold(Clock::begin(1_000), |clock, now| clock.at(*now));
        assert_eq!((clock.spent_ms, clock.began), (spent_ms, 1_000), "{looks:?}");
    }

    #[test]
    fn time_goes_on_while_the_page_is_closed() {
        check(&[], 0);
        check(&[1_500, 2_000], 1_000);
        check(&[2_000, 900_000], 899_000);
    }

    #[test]
    fn a_clock_that_is_set_back_gives_no_time_back() {
        check(&[2_000, 500], 1_000);
        check(&[2_000, 500, 800], 1_300);
        // Set back, then advanced to its earlier value: both intervals really passed.
        check(&[2_000, 1_000, 2_000], 2_000);
    }

    #[test]
    fn what_is_left_never_wraps() {
        let late = Clock::begin(0).at(u64::MAX).at(0).at(u64::MAX);
        assert_eq!((late.left_ms(60_000), late.spent_ms), (0, u64::MAX));
        assert_eq!(Clock::begin(5).at(1_005).left_ms(1_500), 500);
    }

    #[test]
    fn the_end_is_known_before_and_after() {
        let ends = |looks: &[u64]| looks.iter().fold(Clock::begin(1_000), |clock, now| clock.at(*now)).ends(60_000);
        assert_eq!((ends(&[]), ends(&[31_000]), ends(&[500_000])), (61_000, 61_000, 61_000));
        // Set back by 30 s after 30 s.
        assert_eq!(ends(&[31_000, 1_000]), 31_000);
    }

    proptest! {
        /// Each step is the real time that passes and an optional change to the wall clock.
        #[test]
        fn whatever_is_done_to_the_clock_time_passes(
            steps in prop::collection::vec((0_u64..10_000, prop::option::of(0_u64..1_000_000)), 0..40),
        ) {
            let (mut wall, mut passed_ms) = (500_000, 0);
            let mut clock = Clock::begin(wall);
            for (passes_ms, set_to) in steps {
                wall += passes_ms;
                clock = clock.at(wall);
                passed_ms += passes_ms;
                if let Some(set_to) = set_to {
                    wall = set_to;
                    clock = clock.at(wall);
                }
            }
            prop_assert!(clock.spent_ms >= passed_ms);
        }
    }
}
