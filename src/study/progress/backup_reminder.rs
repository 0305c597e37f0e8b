//! Decides when to remind the student to make a backup.
//!
//! A browser may evict a site's data, as Safari does after seven days without a visit. So after the first few answers
//! the page requests persistent storage (`navigator.storage.persist()`). If the browser refuses, the student is
//! reminded of a backup once a week.

use super::review_log::Progress;

const WEEK_MS: u64 = 7 * 24 * 3_600_000;
/// Number of answers after which persistent storage is requested.
pub const PERSIST_AFTER_ANSWERS: usize = 3;

/// Returns whether a review made since the last backup is at least a week old. Times are Unix milliseconds.
pub fn is_due(progress: &Progress, backed_up_at: u64, now: u64) -> bool {
    let mut since = progress.reviews().iter().filter(|review| review.at > backed_up_at);
    since.next().is_some_and(|review| review.at.saturating_add(WEEK_MS) <= now)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_backup_is_due_a_week_after_the_first_unsaved_review() {
        const DAY_MS: u64 = WEEK_MS / 7;
        let text = format!("faultline-progress,2\na,{},good,,,\nb,{},good,,,\n", DAY_MS, 5 * DAY_MS);
        let (progress, _) = Progress::parse(&text).expect("the text is valid");
        for (backed_up_day, day, is_due_then) in
            [(0, 2, false), (0, 7, false), (0, 8, true), (3, 8, false), (3, 12, true), (6, 99, false)]
        {
            let is_due = is_due(&progress, backed_up_day * DAY_MS, day * DAY_MS);
            assert_eq!(is_due, is_due_then, "backed up on day {backed_up_day}, day {day}");
        }
        assert!(!is_due(&Progress::default(), 0, u64::MAX));
    }
}
