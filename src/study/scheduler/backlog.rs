//! Spreads the backlog of overdue cards over several days after a break.
//!
//! ```text
//! 60 cards overdue    20 today    14    13    13    then new cards resume
//! ```
//!
//! Due dates do not change. A postponed card just waits for its day, which does not count as a lapse.

use crate::platform::local_date::Day;

/// Number of days without a review that count as a break.
const BREAK: u32 = 5;
/// Maximum number of backlog cards per day. A backlog up to this size is not spread.
pub const AT_ONCE: usize = 20;
/// Number of days over which the remainder is spread, if the daily maximum allows.
const N_DAYS: u32 = 3;

/// Returns the day on which the student came back from the latest break, given the review days in order. If there has
/// been no review since the break, that is `today`.
pub fn returned(days: impl Iterator<Item = Day>, today: Day) -> Option<Day> {
    let (mut last, mut back) = (None::<Day>, None);
    for day in days.filter(|day| *day <= today).chain([today]) {
        if last.is_some_and(|last| day.since(last) > BREAK) {
            back = Some(day);
        }
        last = last.max(Some(day));
    }
    back
}

/// Returns how many backlog cards to review on the day `n_days_since` days after the return.
pub fn part(n_waiting: usize, n_days_since: u32) -> usize {
    if n_days_since == 0 {
        return n_waiting.min(AT_ONCE);
    }
    let n_left = (N_DAYS + 1).saturating_sub(n_days_since).max(1) as usize;
    n_waiting.div_ceil(n_left.max(n_waiting.div_ceil(AT_ONCE)).max(1))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parts(mut n_waiting: usize) -> Vec<usize> {
        let mut parts = Vec::new();
        while n_waiting > 0 {
            parts.push(part(n_waiting, parts.len() as u32));
            n_waiting -= parts[parts.len() - 1];
        }
        parts
    }

    #[test]
    fn what_waits_is_shared_out_evenly_and_never_too_much() {
        assert_eq!(parts(60), [20, 14, 13, 13]);
        assert_eq!(parts(23), [20, 1, 1, 1]);
        assert_eq!(parts(80), [20; 4]);
        assert_eq!(parts(130), [20, 19, 19, 18, 18, 18, 18]);
        for n_waiting in 0..400 {
            assert!(parts(n_waiting).iter().all(|part| *part <= AT_ONCE), "{n_waiting}");
        }
    }

    #[test]
    fn a_break_is_five_days_without_an_answer() {
        let back = |days: &[i64], today| returned(days.iter().map(|day| Day(*day)), Day(today)).map(|day| day.0);
        assert_eq!(back(&[], 10), None);
        assert_eq!(back(&[1, 2, 3], 8), None, "four days without one");
        assert_eq!(back(&[1, 2, 3], 9), Some(9));
        assert_eq!(back(&[1, 2, 9, 9, 10], 11), Some(9));
        assert_eq!(back(&[1, 9, 10, 20], 22), Some(20), "the last one counts");
    }
}
