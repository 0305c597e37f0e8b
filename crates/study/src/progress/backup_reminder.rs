//! Decides when to remind a student or an author to make a backup.
//!
//! A browser may evict a site's data, as Safari does after seven days without a visit. So after the first few answers,
//! or a change to any other work, the page requests persistent storage (`navigator.storage.persist()`). If the browser
//! refuses, the user is reminded of a backup after their first sitting, because the next visit may come too late. Later
//! reminders are at least a week apart.

use std::cell::Cell;

use faultline_platform::browser;
use faultline_platform::browser::storage::StorageError;
use yew::platform::spawn_local;

use super::review_log::Progress;
use super::storage::{EXAM, LocalStorage, PROGRAM_KEY_PREFIX, Storage};

/// Storage key for the time at which the user last saved or postponed a backup.
pub const BACKED_UP_KEY: &str = "faultline.progress.backed-up";
/// Storage key for the time of the first change to a program or an attempt since then.
const CHANGED_KEY: &str = "faultline.progress.changed";
/// The time that counts for work which was imported, or saved by a release that did not date it.
const LONG_AGO: u64 = 1;
const SITTING_MS: u64 = 30 * 60_000;
const WEEK_MS: u64 = 7 * 24 * 3_600_000;
/// Number of answers after which persistent storage is requested.
pub const PERSIST_AFTER_ANSWERS: usize = 3;

/// localStorage for programs and attempts. A write requests persistent storage, and counts towards the next reminder.
pub struct WorkStorage;

impl Storage for WorkStorage {
    fn read(&self, key: &str) -> Result<Option<String>, StorageError> {
        LocalStorage.read(key)
    }

    fn write(&self, key: &str, text: &str) -> Result<(), StorageError> {
        LocalStorage.write(key, text)?;
        note_change(&LocalStorage, browser::local_time().at);
        request_persistence();
        Ok(())
    }

    fn remove(&self, key: &str) -> Result<(), StorageError> {
        LocalStorage.remove(key)
    }
}

fn note_change(storage: &dyn Storage, now: u64) {
    if read_time(storage, CHANGED_KEY).is_none_or(|changed_at| changed_at <= backed_up_at(storage)) {
        // If storage is full, the reminder comes early rather than late.
        let _ = storage.write(CHANGED_KEY, &now.to_string());
    }
}

/// Returns whether the answers, or the programs and attempts among the storage's `keys`, are due for a backup.
pub fn is_due(storage: &dyn Storage, keys: &[String], progress: &Progress, now: u64) -> bool {
    let has_work = keys.iter().any(|key| key.starts_with(PROGRAM_KEY_PREFIX) || key.starts_with(EXAM.key));
    let work_changed_at = has_work.then(|| read_time(storage, CHANGED_KEY).unwrap_or(LONG_AGO));

    let backed_up_at = backed_up_at(storage);
    let mut changes = progress.reviews().iter().map(|review| review.at).chain(work_changed_at);
    changes.any(|changed_at| is_overdue(changed_at, backed_up_at, now))
}

/// Returns whether a change is in no backup and older than a sitting, and the last backup is at least a week old.
/// Times are Unix milliseconds.
pub fn is_overdue(changed_at: u64, backed_up_at: u64, now: u64) -> bool {
    let due_at = changed_at.saturating_add(SITTING_MS).max(backed_up_at.saturating_add(WEEK_MS));
    changed_at > backed_up_at && due_at <= now
}

/// Returns when a backup was last saved or postponed, or 0.
pub fn backed_up_at(storage: &dyn Storage) -> u64 {
    read_time(storage, BACKED_UP_KEY).unwrap_or(0)
}

fn read_time(storage: &dyn Storage, key: &str) -> Option<u64> {
    storage.read(key).ok()??.parse().ok()
}

/// Requests persistent storage, once per visit. The result is ignored, because the reminder asks again when it is due.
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
    use crate::testing::FakeStorage;

    const START: u64 = 1_764_000_000_000;
    const DAY_MS: u64 = WEEK_MS / 7;

    fn back_up(storage: &dyn Storage, now: u64) {
        storage.write(BACKED_UP_KEY, &now.to_string()).unwrap();
    }

    #[test]
    fn answers_are_due_after_the_first_sitting_and_then_once_a_week() {
        let text = format!("faultline-progress,2\na,{START},good,,,\nb,{},good,,,\n", START + 4 * DAY_MS);
        let (progress, _) = Progress::parse(&text).expect("the text is valid");
        let disk = FakeStorage::default();
        let storage = disk.view();
        let is_due_after = |ms: u64| is_due(&storage, &[], &progress, START + ms);
        assert_eq!([SITTING_MS - 1, SITTING_MS, DAY_MS].map(is_due_after), [false, true, true]);

        back_up(&storage, START + DAY_MS);
        assert_eq!([7 * DAY_MS, 8 * DAY_MS].map(is_due_after), [false, true]);

        back_up(&storage, START + 5 * DAY_MS);
        assert!(!is_due_after(99 * DAY_MS));
    }

    #[test]
    fn programs_and_attempts_are_due_from_their_first_change() {
        for key in ["faultline.write.raft", "faultline.exam"] {
            let disk = FakeStorage::default();
            let storage = disk.view();
            let is_due_after = |ms: u64| is_due(&storage, &[key.to_owned()], &Progress::default(), START + ms);
            assert!(is_due_after(0), "undated work may be old");

            note_change(&storage, START);
            note_change(&storage, START + SITTING_MS - 1);
            assert_eq!([SITTING_MS - 1, SITTING_MS].map(is_due_after), [false, true]);

            back_up(&storage, START + DAY_MS);
            assert!(!is_due_after(99 * DAY_MS));
            note_change(&storage, START + 2 * DAY_MS);
            assert_eq!([7 * DAY_MS, 8 * DAY_MS].map(is_due_after), [false, true]);
        }
    }

    #[test]
    fn no_backup_is_due_without_work() {
        let keys = ["faultline.theme".to_owned()];
        assert!(!is_due(&FakeStorage::default().view(), &keys, &Progress::default(), u64::MAX));
    }
}
