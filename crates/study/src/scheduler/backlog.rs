//! Spreads the backlog of overdue cards over several days after a break.
//!
//! ```text
//! 60 cards overdue    20 today    14    13    13    then new cards resume
//! ```
//!
//! Due dates do not change. A postponed card just waits for its day, which does not count as a lapse. Nothing is
//! postponed if an exam is too near for that.

use faultline_platform::local_date::Day;

/// Number of days without a review that count as a break.
const BREAK_DAYS: u32 = 5;
/// Maximum number of backlog cards per day. A backlog up to this size is not spread.
pub const BACKLOG_PER_DAY_MAX: usize = 20;
/// Number of days over which the remainder is spread, if the daily maximum allows.
const N_DAYS: u32 = 3;

/// Returns the day on which the student came back from the latest break, given the review days in order. If there has
/// been no review since the break, that is `today`.
pub fn return_day(days: impl Iterator<Item = Day>, today: Day) -> Option<Day> {
    let mut last = None::<Day>;
    let mut returned_on = None;
    for day in days.filter(|day| *day <= today).chain([today]) {
        if last.is_some_and(|last| day.since(last) > BREAK_DAYS) {
            returned_on = Some(day);
        }
        last = last.max(Some(day));
    }
    returned_on
}

/// Returns the most days that it takes to clear a backlog.
pub fn n_days_to_clear(n_backlog: usize) -> u32 {
    (n_backlog.div_ceil(BACKLOG_PER_DAY_MAX) as u32).max(N_DAYS + 1)
}

/// Returns how many backlog cards to review on the day `n_days_since` days after the return.
pub fn daily_share(n_backlog: usize, n_days_since: u32) -> usize {
    if n_days_since == 0 {
        return n_backlog.min(BACKLOG_PER_DAY_MAX);
    }
    let n_left = (N_DAYS + 1).saturating_sub(n_days_since).max(1) as usize;
    n_backlog.div_ceil(n_left.max(n_backlog.div_ceil(BACKLOG_PER_DAY_MAX)).max(1))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn daily_shares(mut n_backlog: usize) -> Vec<usize> {
        let mut shares = Vec::new();
        while n_backlog > 0 {
            shares.push(daily_share(n_backlog, shares.len() as u32));
            n_backlog -= shares[shares.len() - 1];
        }
        shares
    }

    #[test]
    fn the_backlog_is_spread_evenly_within_the_daily_maximum() {
        assert_eq!(daily_shares(60), [20, 14, 13, 13]);
        assert_eq!(daily_shares(23), [20, 1, 1, 1]);
        assert_eq!(daily_shares(80), [20; 4]);
        assert_eq!(daily_shares(130), [20, 19, 19, 18, 18, 18, 18]);
        for n_backlog in 0..400 {
            assert!(daily_shares(n_backlog).iter().all(|share| *share <= BACKLOG_PER_DAY_MAX), "{n_backlog}");
        }
    }

    #[test]
    fn a_break_is_five_days_without_an_answer() {
        let returned_on =
            |days: &[i64], today| return_day(days.iter().map(|day| Day(*day)), Day(today)).map(|day| day.0);
        assert_eq!(returned_on(&[], 10), None);
        assert_eq!(returned_on(&[1, 2, 3], 8), None, "four days without a review");
        assert_eq!(returned_on(&[1, 2, 3], 9), Some(9));
        assert_eq!(returned_on(&[1, 2, 9, 9, 10], 11), Some(9));
        assert_eq!(returned_on(&[1, 9, 10, 20], 22), Some(20), "the latest break counts");
    }
}
