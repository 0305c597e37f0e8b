//! Decides when to remind a student or an author to make a backup.
//!
//! A browser may evict a site's data, as Safari does after seven days without a visit. So after the first few answers,
//! or a change to a story, course or deck, the page requests persistent storage (`navigator.storage.persist()`). If the
//! browser refuses, the user is reminded of a backup once a week.

use std::cell::Cell;

use yew::platform::spawn_local;

use super::review_log::Progress;
use crate::platform::browser::{self, storage};

/// Storage key for the time at which the user last saved or postponed a backup.
pub const BACKED_UP_KEY: &str = "faultline.progress.backed-up";
const WEEK_MS: u64 = 7 * 24 * 3_600_000;
/// Number of answers after which persistent storage is requested.
pub const PERSIST_AFTER_ANSWERS: usize = 3;

/// Returns whether a review made since the last backup is at least a week old. Times are Unix milliseconds.
pub fn is_due(progress: &Progress, backed_up_at: u64, now: u64) -> bool {
    progress.reviews().iter().any(|review| is_overdue(review.at, backed_up_at, now))
}

/// Returns whether a change is in no backup and at least a week old. Times are Unix milliseconds.
pub fn is_overdue(changed_at: u64, backed_up_at: u64, now: u64) -> bool {
    changed_at > backed_up_at && changed_at.saturating_add(WEEK_MS) <= now
}

/// Returns when a backup was last saved or postponed, or 0.
pub fn backed_up_at() -> u64 {
    storage::read(BACKED_UP_KEY).ok().flatten().and_then(|at| at.parse().ok()).unwrap_or(0)
}

/// Requests persistent storage, once per visit. The result is ignored, because the reminder checks again in a week.
pub fn request_persistence() {
    thread_local! {
        static HAS_ASKED: Cell<bool> = const { Cell::new(false) };
    }
    if browser::IS_BROWSER && !HAS_ASKED.replace(true) {
        spawn_local(async {
            browser::request_persistent_storage().await;
        });
    }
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
